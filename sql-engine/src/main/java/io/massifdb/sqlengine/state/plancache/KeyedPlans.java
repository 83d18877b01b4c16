package io.massifdb.sqlengine.state.plancache;

import io.massifdb.catalog.layout.IndexLayout;
import io.massifdb.expression.collect.Each;
import io.massifdb.planner.plan.ColumnSpan;
import io.massifdb.planner.plan.PhysicalPlan;

/// Recognises the plans that neither values nor statistics could improve.
final class KeyedPlans {
  private KeyedPlans() {}

  /// Whether the plan finds each row by a unique key, and the statement's text bounds the number of
  /// keys.
  static boolean isKeyed(PhysicalPlan plan) {
    return switch (plan) {
      case PhysicalPlan.Values _ -> true;
      case PhysicalPlan.PointGet get ->
          Each.all(
              get.spans().branches(),
              branch -> Each.all(branch, ColumnSpan.Points.class::isInstance));
      case PhysicalPlan.LookupJoin join -> {
        IndexLayout index = join.entries().index();
        yield index.unique()
            && join.keys().size() >= index.keyColumns().size()
            && isKeyed(join.input());
      }
      default -> !plan.children().isEmpty() && Each.all(plan.children(), KeyedPlans::isKeyed);
    };
  }
}
