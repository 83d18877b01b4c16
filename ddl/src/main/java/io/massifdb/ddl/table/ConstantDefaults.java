package io.massifdb.ddl.table;

import io.massifdb.catalog.routine.CatalogRoutines;
import io.massifdb.ddl.DdlContext;
import io.massifdb.sqlfrontend.tree.Expr;
import io.massifdb.sqlfrontend.tree.Trees;

/**
 * Whether a default is the same for all rows of a statement, such as {@code 5} or {@code now()}.
 */
final class ConstantDefaults {
  private ConstantDefaults() {}

  static boolean isOneValue(Expr expression, DdlContext context) {
    return !Trees.any(
        expression,
        node ->
            node instanceof Expr.Call call
                && CatalogRoutines.mayBeVolatile(
                    call.name(), context.catalog(), context.databaseId(), context.searchPath()));
  }
}
