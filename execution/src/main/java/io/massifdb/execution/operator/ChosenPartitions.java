package io.massifdb.execution.operator;

import com.google.common.collect.Lists;
import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.eval.Evaluator;
import io.massifdb.expression.tree.Expression;
import io.massifdb.planner.plan.PhysicalPlan;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Supplier;

/// Supplies the operators of the partitions that remain after run-time pruning, in the plan's
/// order.
public final class ChosenPartitions implements Supplier<List<Operator>> {
  private final PhysicalPlan.Append plan;
  private final Function<PhysicalPlan, Operator> operators;
  private final EvaluationContext context;

  /// Created on first use, because a run may need only one of hundreds of partitions.
  private final Map<Integer, Operator> inputs = new HashMap<>();

  public ChosenPartitions(
      PhysicalPlan.Append plan,
      Function<PhysicalPlan, Operator> operators,
      EvaluationContext context) {
    this.plan = plan;
    this.operators = operators;
    this.context = context;
  }

  @Override
  public List<Operator> get() {
    List<Integer> chosen = new ArrayList<>();
    plan.choice()
        .addTo(
            chosen,
            it -> new Expression.Constant(Evaluator.evaluateConstant(it, context), it.type()));
    return Lists.transform(
        plan.reverse() ? chosen.reversed() : chosen,
        number -> inputs.computeIfAbsent(number, it -> operators.apply(plan.inputs().get(it))));
  }
}
