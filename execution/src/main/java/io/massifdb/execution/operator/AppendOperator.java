package io.massifdb.execution.operator;

import io.massifdb.expression.Expression;
import io.massifdb.expression.eval.EvaluationContext;
import io.massifdb.expression.eval.Evaluator;
import io.massifdb.expression.vector.Batch;
import io.massifdb.planner.plan.PhysicalPlan;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Reads the partitions that the values of this run leave, one after the other.
public final class AppendOperator implements Operator {
  private final PhysicalPlan.Append plan;
  private final Function<PhysicalPlan, Operator> operators;
  private final EvaluationContext context;

  /// Made when they are first read: of hundreds of partitions a run may need one.
  private final Map<Integer, Operator> inputs = new HashMap<>();

  private final List<Integer> chosen = new ArrayList<>();
  private int next;
  private @Nullable Operator current;

  public AppendOperator(
      PhysicalPlan.Append plan,
      Function<PhysicalPlan, Operator> operators,
      EvaluationContext context) {
    this.plan = plan;
    this.operators = operators;
    this.context = context;
  }

  @Override
  public void open() {
    chosen.clear();
    next = 0;
    plan.choice()
        .addTo(
            chosen,
            it -> new Expression.Constant(Evaluator.evaluateConstant(it, context), it.type()));
  }

  @Override
  public @Nullable Batch next() {
    return next(ALL);
  }

  @Override
  public @Nullable Batch next(int wanted) {
    while (current != null || next < chosen.size()) {
      if (current == null) {
        context.checkCancelled();
        current =
            inputs.computeIfAbsent(
                chosen.get(next++), it -> operators.apply(plan.inputs().get(it)));
        current.open();
      }
      Batch batch = current.next(wanted);
      if (batch != null) {
        return batch;
      }
      close();
    }
    return null;
  }

  @Override
  public void close() {
    Operator open = current;
    current = null;
    if (open != null) {
      open.close();
    }
  }
}
