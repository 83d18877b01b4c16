package io.massifdb.ddl.table;

import io.massifdb.expression.function.FunctionLibrary;
import io.massifdb.sqlfrontend.tree.Expr;
import io.massifdb.sqlfrontend.tree.Trees;

/**
 * Whether a default is the same for all rows of a statement, such as {@code 5} or {@code now()}.
 */
final class ConstantDefaults {
  private ConstantDefaults() {}

  static boolean isOneValue(Expr expression) {
    return !Trees.any(
        expression,
        node -> node instanceof Expr.Call call && FunctionLibrary.isVolatile(call.simpleName()));
  }
}
