package io.massifdb.execution.operator.scan;

import static java.util.Objects.requireNonNull;

import io.massifdb.execution.DataAccess;
import io.massifdb.execution.operator.Expressions;
import io.massifdb.execution.operator.Operator;
import io.massifdb.execution.operator.Portions;
import io.massifdb.expression.eval.EvaluationContext;
import io.massifdb.expression.vector.Batch;
import io.massifdb.kvapi.Key;
import io.massifdb.planner.plan.PhysicalPlan;
import java.util.BitSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// Locks the rows of a partitioned table that pass through it, each in its partition.
public final class LockPartitionRowsOperator implements Operator {
  private final PhysicalPlan.LockPartitionRows plan;
  private final Operator input;
  private final DataAccess data;
  private final EvaluationContext context;

  public LockPartitionRowsOperator(
      PhysicalPlan.LockPartitionRows plan,
      Operator input,
      DataAccess data,
      EvaluationContext context) {
    this.plan = plan;
    this.input = new Portions(input);
    this.data = data;
    this.context = context;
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
      Batch locked = locked(batch);
      if (locked.size() > 0) {
        return locked;
      }
    }
    return null;
  }

  private Batch locked(Batch batch) {
    Map<Long, IntStream.Builder> byTable = new TreeMap<>();
    BitSet kept = new BitSet();
    for (int i = 0; i < batch.size(); i++) {
      if (batch.get(i, plan.tableOid()) instanceof Long table) {
        byTable.computeIfAbsent(table, _ -> IntStream.builder()).add(batch.row(i));
      } else {
        kept.set(batch.row(i)); // an outer join found no row
      }
    }
    byTable.forEach((table, builder) -> {
      PhysicalPlan.LockRows lock = requireNonNull(plan.partitions().get(table));
      RowLocker locker =
          new RowLocker(lock.index(), new Expressions(lock.keys()), lock.locking(), data, context);
      int[] rows = builder.build().toArray();
      @Nullable Key[] keys = locker.keys(batch.select(rows, rows.length));
      Set<Key> locked = locker.fetch(keys).keySet();
      for (int i = 0; i < rows.length; i++) {
        kept.set(rows[i], locked.contains(keys[i]));
      }
    });
    return batch.select(kept.stream().toArray(), kept.cardinality());
  }

  @Override
  public void close() {
    input.close();
  }
}
