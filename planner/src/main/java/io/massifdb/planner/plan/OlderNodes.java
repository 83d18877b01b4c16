package io.massifdb.planner.plan;

import io.massifdb.expression.collect.Each;
import io.massifdb.expression.tree.Expression;
import io.massifdb.expression.type.SqlType;
import io.massifdb.kvapi.FormatFeature;
import java.util.List;
import java.util.function.Predicate;

/// Keeps the types and functions of format version 6 at the gateway while other nodes may not know
/// them. An expression that reads a column of such a type is safe: no table has that column before
/// the version is active.
public final class OlderNodes {

  private static final ScopedValue<Predicate<FormatFeature>> ACTIVE = ScopedValue.newInstance();

  private OlderNodes() {}

  /// Makes a plan for a cluster in which some features are not active yet.
  public static <T> T during(
      Predicate<FormatFeature> active, ScopedValue.CallableOp<T, RuntimeException> planning) {
    return ScopedValue.where(ACTIVE, active).call(planning);
  }

  /// Whether the plan that is being made may rely on all nodes knowing the feature.
  public static boolean know(FormatFeature feature) {
    return !ACTIVE.isBound() || ACTIVE.get().test(feature);
  }

  /// Whether the plan that is being made may send the expression to other nodes.
  static boolean allow(Expression expression) {
    return know(FormatFeature.APPLICATION_TYPES)
        || !ExpressionTree.any(expression, OlderNodes::isNew);
  }

  /// Whether the plan that is being made may send rows of these types to other nodes.
  public static boolean allow(List<SqlType> types) {
    return know(FormatFeature.APPLICATION_TYPES)
        || Each.all(types, type -> type.feature() == FormatFeature.BASE);
  }

  /// Whether an expression over the columns of a table may be sent, whichever version is active.
  public static boolean areNoObstacle(Expression expression) {
    return !ExpressionTree.any(expression, OlderNodes::isNew)
        || ExpressionTree.any(expression, node -> node instanceof Expression.Column && isNew(node));
  }

  private static boolean isNew(Expression node) {
    return node.type().feature() != FormatFeature.BASE
        || (node instanceof Expression.Call call
            && call.function().feature() != FormatFeature.BASE);
  }
}
