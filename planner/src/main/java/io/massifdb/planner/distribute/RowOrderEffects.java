package io.massifdb.planner.distribute;

import io.massifdb.expression.collect.Each;
import io.massifdb.expression.type.SqlType;
import io.massifdb.planner.algebra.EqualValues;
import io.massifdb.planner.plan.AggregateCall;
import io.massifdb.planner.plan.PhysicalPlan.Aggregate;
import java.util.List;

/// Decides whether an aggregation's result is independent of row order. Only then may it read a
/// shuffle, whose rows come in no order.
final class RowOrderEffects {
  private RowOrderEffects() {}

  static boolean isOrderInsensitive(Aggregate plan) {
    List<SqlType> types = plan.input().types();
    return hasOneForm(plan.groups(), types)
        && Each.all(plan.calls(), call -> isOrderInsensitive(call, types));
  }

  private static boolean isOrderInsensitive(AggregateCall call, List<SqlType> types) {
    return call.function().isMergeable()
        && call.order().isEmpty()
        && switch (call.function().name()) {
          case "count" -> true;
          case "any_value" -> false;
          case "min", "max" -> hasOneForm(call.arguments(), types);
          default -> !call.distinct() || hasOneForm(call.arguments(), types);
        };
  }

  /// Whether equal values always look the same. For 1.0 and 1.00, the row order would decide which
  /// is shown.
  private static boolean hasOneForm(List<Integer> columns, List<SqlType> types) {
    return Each.all(columns, column -> EqualValues.haveOneForm(types.get(column)));
  }
}
