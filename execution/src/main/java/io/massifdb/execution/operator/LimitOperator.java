package io.massifdb.execution.operator;

import io.massifdb.expression.SqlState;
import io.massifdb.expression.eval.EvaluationContext;
import io.massifdb.expression.vector.Batch;
import io.massifdb.planner.plan.PhysicalPlan.Limit;
import org.jspecify.annotations.Nullable;

/// LIMIT and OFFSET. It stops asking its input once it has its rows.
public final class LimitOperator implements Operator {
  private final Limit plan;
  private final Operator input;
  private final EvaluationContext context;
  private long toSkip;
  private long toDeliver;

  public LimitOperator(Limit plan, Operator input, EvaluationContext context) {
    this.plan = plan;
    this.input = input;
    this.context = context;
  }

  @Override
  public void open() {
    toSkip =
        Math.max(
            0,
            Expressions.count(
                plan.offset(), SqlState.INVALID_ROW_COUNT_IN_OFFSET_CLAUSE, "OFFSET", context));
    long limit =
        Expressions.count(
            plan.limit(), SqlState.INVALID_ROW_COUNT_IN_LIMIT_CLAUSE, "LIMIT", context);
    toDeliver = limit < 0 ? Long.MAX_VALUE : limit;
    input.open();
  }

  @Override
  public @Nullable Batch next() {
    while (toDeliver > 0) {
      Batch batch =
          input.next((int) Math.min(ALL, Math.min(toSkip, ALL) + Math.min(toDeliver, ALL)));
      if (batch == null) {
        return null;
      }
      int skipped = (int) Math.min(toSkip, batch.size());
      toSkip -= skipped;
      int count = (int) Math.min(batch.size() - skipped, toDeliver);
      if (count > 0) {
        toDeliver -= count;
        return batch.part(skipped, skipped + count);
      }
    }
    return null;
  }

  @Override
  public void close() {
    input.close();
  }
}
