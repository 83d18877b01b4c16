package io.massifdb.execution.operator.aggregate;

import io.massifdb.execution.context.ExecutionContext;
import io.massifdb.execution.operator.Operator;
import io.massifdb.expression.hashtable.KeyFilter;
import io.massifdb.expression.program.PartialGroups;
import io.massifdb.expression.vector.Batch;
import io.massifdb.planner.plan.PhysicalPlan.PartialAggregate;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The first phase of a two-phase aggregation. When its groups grow too large it emits them and
/// starts again, so it never spills.
public final class PartialAggregateOperator implements Operator {
  private static final long GROUP_BYTES_MAX = 1 << 20;

  private final PartialAggregate plan;
  private final Operator input;
  private final ExecutionContext context;
  private final Deque<Batch> ready = new ArrayDeque<>();
  private boolean exhausted;

  public PartialAggregateOperator(PartialAggregate plan, Operator input, ExecutionContext context) {
    this.plan = plan;
    this.input = input;
    this.context = context;
  }

  @Override
  public void restrict(int column, KeyFilter keys) {
    List<Integer> groups = plan.aggregation().groups();
    if (column < groups.size()) {
      input.restrict(groups.get(column), keys);
    }
  }

  @Override
  public void open() {
    exhausted = false;
    input.open();
  }

  @Override
  public @Nullable Batch next() {
    if (ready.isEmpty() && !exhausted) {
      PartialGroups groups = new PartialGroups(plan.aggregation(), plan.input().types());
      while (!exhausted && groups.bytes() < GROUP_BYTES_MAX) {
        context.evaluation().checkCancelled();
        Batch batch = input.next();
        if (batch == null) {
          exhausted = true;
        } else {
          groups.add(batch);
        }
      }
      ready.addAll(groups.batches());
    }
    return ready.pollFirst();
  }

  @Override
  public void close() {
    ready.clear();
    input.close();
  }
}
