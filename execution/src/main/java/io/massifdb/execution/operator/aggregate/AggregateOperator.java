package io.massifdb.execution.operator.aggregate;

import io.massifdb.execution.context.ExecutionContext;
import io.massifdb.execution.operator.Operator;
import io.massifdb.execution.spill.SpillFile;
import io.massifdb.execution.spill.SpillReader;
import io.massifdb.expression.hashtable.KeyFilter;
import io.massifdb.expression.vector.Batch;
import io.massifdb.expression.vector.Vector;
import io.massifdb.planner.plan.PhysicalPlan.Aggregate;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Hash aggregation, with one hash table per grouping set. Without calls it is DISTINCT. When the
/// groups exceed an operator's memory, the rows of further groups spill to disk ([Grouping]). After
/// the groups in memory are delivered, the spilled partitions are aggregated one at a time.
public final class AggregateOperator implements Operator {
  private record Waiting(List<Integer> set, SpillFile file, int level) {}

  private final Aggregate plan;
  private final Operator input;
  private final ExecutionContext context;
  private final Deque<Grouping> groupings = new ArrayDeque<>();
  private final Deque<Waiting> waiting = new ArrayDeque<>();
  private int next;

  public AggregateOperator(Aggregate plan, Operator input, ExecutionContext context) {
    this.plan = plan;
    this.input = input;
    this.context = context;
  }

  /// Passes the filter down only if the column is in every grouping set, so that it removes whole
  /// groups.
  @Override
  public void restrict(int column, KeyFilter keys) {
    if (column < plan.groups().size()
        && plan.groupSets().stream().allMatch(set -> set.contains(column))) {
      input.restrict(plan.groups().get(column), keys);
    }
  }

  @Override
  public void open() {
    next = 0;
    long share = context.memory().operatorBytes() / plan.groupSets().size();
    for (List<Integer> set : plan.groupSets()) {
      groupings.add(new Grouping(plan, set, 0, share, context));
    }
    List<Grouping> all = new ArrayList<>(groupings);
    try (input) {
      input.open();
      for (Batch batch = input.next(); batch != null; batch = input.next()) {
        context.evaluation().checkCancelled();
        for (Grouping grouping : all) {
          grouping.add(batch);
        }
      }
    }
    all.forEach(this::finish);
  }

  private void finish(Grouping grouping) {
    grouping.finish();
    for (SpillFile file : grouping.takeSpilled()) {
      waiting.addLast(new Waiting(grouping.set(), file, grouping.level() + 1));
      context.noteSpill(plan, file.bytes());
    }
  }

  @Override
  public @Nullable Batch next() {
    Vector[] results = Batch.vectors(plan.types(), 1);
    int rows = 0;
    while (rows < Batch.CAPACITY) {
      Grouping grouping = groupings.peekFirst();
      if (grouping == null) {
        Waiting partition = waiting.pollFirst();
        if (partition == null) {
          break;
        }
        aggregate(partition);
      } else if (next >= grouping.size()) {
        groupings.removeFirst();
        grouping.close();
        next = 0;
      } else {
        int count = Math.min(grouping.size() - next, Batch.CAPACITY - rows);
        grouping.appendResults(next, next + count, results);
        next += count;
        rows += count;
      }
    }
    return rows == 0 ? null : new Batch(rows, results);
  }

  private void aggregate(Waiting partition) {
    try (SpillFile file = partition.file()) {
      Grouping grouping =
          new Grouping(
              plan, partition.set(), partition.level(), context.memory().operatorBytes(), context);
      groupings.add(grouping);
      SpillReader reader = file.reader();
      for (Batch batch = reader.next(); batch != null; batch = reader.next()) {
        context.evaluation().checkCancelled();
        grouping.add(batch);
      }
      finish(grouping);
    }
  }

  @Override
  public void close() {
    groupings.forEach(Grouping::close);
    groupings.clear();
    waiting.forEach(partition -> partition.file().close());
    waiting.clear();
  }
}
