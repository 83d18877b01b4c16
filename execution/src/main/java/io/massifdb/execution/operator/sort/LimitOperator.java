package io.massifdb.execution.operator.sort;

import io.massifdb.execution.operator.BatchBuilder;
import io.massifdb.execution.operator.Expressions;
import io.massifdb.execution.operator.Operator;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.call.EvaluationContext;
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

  /// The last row within the limit, as long as rows that tie with it may follow.
  private @Nullable Batch last;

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
    last = null;
    // Opening an input can take all its work, as for a sort, so LIMIT 0 leaves it closed.
    if (toDeliver > 0) {
      input.open();
    }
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
        if (toDeliver > 0 || plan.ties().isEmpty()) {
          return batch.part(skipped, skipped + count);
        }
        BatchBuilder copy = new BatchBuilder(plan.types());
        copy.append(batch.columns(), batch.row(skipped + count - 1));
        Batch row = copy.take();
        last = row;
        return batch.part(skipped, endOfTies(batch, skipped + count, row));
      }
    }
    Batch row = last;
    Batch more = row == null ? null : input.next(1);
    int end = row == null || more == null ? 0 : endOfTies(more, 0, row);
    return more == null || end == 0 ? null : more.part(0, end);
  }

  private int endOfTies(Batch batch, int from, Batch row) {
    RowOrder order = new RowOrder(plan.ties());
    int end = from;
    while (end < batch.size()
        && order.compare(row.columns(), 0, batch.columns(), batch.row(end)) == 0) {
      end++;
    }
    last = end == batch.size() ? row : null;
    return end;
  }

  @Override
  public void close() {
    input.close();
  }
}
