package io.massifdb.planner.plan;

import io.massifdb.expression.collect.Each;
import io.massifdb.expression.tree.Expression;
import io.massifdb.expression.type.SqlType;
import io.massifdb.kvapi.FormatFeature;
import java.util.List;
import java.util.function.Predicate;

/// Keeps the types and functions of newer format versions at the gateway while other nodes may not
/// know them. An expression that reads a column of such a type is safe: no table has that column
/// before the version is active.
public final class OlderNodes {

  private static final ScopedValue<Predicate<FormatFeature>> ACTIVE = ScopedValue.newInstance();

  private static final FormatFeature NEWEST = FormatFeature.newest();

  private OlderNodes() {}

  /// Makes a plan for a cluster in which some features are not active yet.
  public static <T> T during(
      Predicate<FormatFeature> active, ScopedValue.CallableOp<T, RuntimeException> planning) {
    return ScopedValue.where(ACTIVE, active).call(planning);
  }

  /// Whether the plan that is being made may rely on all nodes knowing the feature.
  private static boolean allSupport(FormatFeature feature) {
    return !ACTIVE.isBound() || ACTIVE.get().test(feature);
  }

  static boolean allow(Expression expression) {
    return allSupport(NEWEST)
        || !ExpressionTree.any(expression, node -> !allSupport(feature(node)));
  }

  /// Whether the plan that is being made may send rows of these types to other nodes.
  public static boolean allow(List<SqlType> types) {
    return allSupport(NEWEST) || Each.all(types, type -> allSupport(type.feature()));
  }

  /// Whether an expression over the columns of a table may be sent, whichever version is active.
  public static boolean isAlwaysSendable(Expression expression) {
    return !ExpressionTree.any(
        expression,
        node -> feature(node) != FormatFeature.BASE && !readsColumnOf(feature(node), expression));
  }

  /// Whether the expression reads a column that can exist only once the feature is active.
  private static boolean readsColumnOf(FormatFeature feature, Expression expression) {
    return ExpressionTree.any(
        expression,
        node -> node instanceof Expression.Column && feature(node).version() >= feature.version());
  }

  private static FormatFeature feature(Expression node) {
    return node instanceof Expression.Call call
        ? FormatFeature.later(call.type().feature(), call.function().feature())
        : node.type().feature();
  }
}
