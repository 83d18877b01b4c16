package io.massifdb.execution.operator.scan;

import io.massifdb.execution.DataAccess;
import io.massifdb.execution.operator.Expressions;
import io.massifdb.execution.operator.Operator;
import io.massifdb.execution.operator.Portions;
import io.massifdb.expression.eval.EvaluationContext;
import io.massifdb.expression.vector.Batch;
import io.massifdb.kvapi.Key;
import io.massifdb.planner.plan.PhysicalPlan;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// Locks the rows that pass through it.
public final class LockRowsOperator implements Operator {
  private final Operator input;
  private final RowLocker locker;

  public LockRowsOperator(
      PhysicalPlan.LockRows plan, Operator input, DataAccess data, EvaluationContext context) {
    this.input = new Portions(input);
    this.locker =
        new RowLocker(plan.index(), new Expressions(plan.keys()), plan.locking(), data, context);
  }

  @Override
  public void open() {
    input.open();
  }

  @Override
  public @Nullable Batch next() {
    return next(ALL);
  }

  @Override
  public @Nullable Batch next(int wanted) {
    for (Batch batch = input.next(wanted); batch != null; batch = input.next(wanted)) {
      @Nullable Key[] keys = locker.keys(batch);
      Set<Key> locked = locker.fetch(keys).keySet();
      int[] rows =
          IntStream.range(0, keys.length)
              .filter(i -> keys[i] == null || locked.contains(keys[i]))
              .map(batch::row)
              .toArray();
      if (rows.length > 0) {
        return batch.select(rows, rows.length);
      }
    }
    return null;
  }

  @Override
  public void close() {
    input.close();
  }
}
