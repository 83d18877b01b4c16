package io.massifdb.sqlfrontend.bind.query;

import io.massifdb.expression.call.Function;
import io.massifdb.expression.registry.FunctionLibrary;
import io.massifdb.sqlfrontend.tree.Expr;
import io.massifdb.sqlfrontend.tree.JsonSyntax;
import io.massifdb.sqlfrontend.tree.Node;
import io.massifdb.sqlfrontend.tree.Trees;
import java.util.function.Predicate;

/// Classifies calls by name, before they are bound.
public final class Calls {
  private Calls() {}

  /// Whether the expression has such a call outside its sub-queries.
  public static boolean anyIn(Node node, Predicate<Expr.Call> wanted) {
    return node instanceof Expr
        && ((node instanceof Expr.Call call && wanted.test(call))
            || Trees.children(node).stream().anyMatch(child -> anyIn(child, wanted)));
  }

  public static boolean isAggregate(Expr.Call call) {
    return call.over() == null && is(call, Function.Kind.AGGREGATE);
  }

  /// Whether it computes one value of one row.
  public static boolean isScalar(Expr.Call call) {
    return call.over() == null
        && !is(call, Function.Kind.AGGREGATE)
        && !is(call, Function.Kind.SET_RETURNING);
  }

  private static boolean is(Expr.Call call, Function.Kind kind) {
    if (call.json() instanceof JsonSyntax.Constructor json && json.form().isAggregate()) {
      return kind == Function.Kind.AGGREGATE;
    }
    return FunctionLibrary.functions(call.simpleName()).stream().anyMatch(it -> it.kind() == kind);
  }
}
