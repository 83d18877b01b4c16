package io.massifdb.planner.effects;

import io.massifdb.expression.call.Effect;
import io.massifdb.expression.call.Function;
import io.massifdb.planner.plan.PhysicalPlan;
import java.util.function.LongFunction;
import java.util.stream.Stream;

/// Sums up the side effects of a whole plan.
public final class PlanEffects {
  private PlanEffects() {}

  /// Returns the strongest effect of the plan's expressions, defaults and checks. Triggers do not
  /// count.
  ///
  /// @param routines gives the effect of the routine with an id
  public static Effect strongest(PhysicalPlan plan, LongFunction<Effect> routines) {
    NodeCalls calls = new NodeCalls(plan, routines);
    return Stream.concat(plan.children().stream(), calls.queries().stream())
        .map(it -> strongest(it, routines))
        .reduce(calls.effect(), Effect::and);
  }

  /// Returns the functions whose effects [#strongest] sums up.
  public static Stream<Function> functions(PhysicalPlan plan) {
    NodeCalls calls = new NodeCalls(plan, _ -> Effect.NONE);
    return Stream.concat(
        calls.functions().stream(),
        Stream.concat(plan.children().stream(), calls.queries().stream())
            .flatMap(PlanEffects::functions));
  }
}
