package io.massifdb.execution.write.partition;

import static java.util.Objects.requireNonNull;

import io.massifdb.catalog.layout.TableLayout;
import io.massifdb.execution.context.ExecutionContext;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.vector.Batch;
import io.massifdb.planner.plan.PartitionTarget;
import io.massifdb.planner.plan.PhysicalPlan;
import io.massifdb.planner.plan.Routing;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/// The routes and plans by which a statement inserts into a partitioned table. Each table of the
/// tree is locked when it gets its first row, and may have changed by then.
@SuppressWarnings("ReferenceEquality") // Plans are large, and a changed table gives a new one.
final class LeafInserts {
  private final ExecutionContext context;
  private final Map<Long, PhysicalPlan.PartitionedWrite> opened = new HashMap<>();
  private PhysicalPlan.PartitionedWrite plan;
  private RowRouter router;

  LeafInserts(PhysicalPlan.PartitionedWrite plan, ExecutionContext context) {
    this.plan = plan;
    this.context = context;
    this.router = routerOf(plan);
  }

  private RowRouter routerOf(PhysicalPlan.PartitionedWrite write) {
    return new RowRouter(
        write.routing(),
        context.evaluation(),
        (level, rows) -> write == plan && enter(level, rows));
  }

  /// The leaves, by the numbers that [#route] gave last.
  List<PartitionTarget> targets() {
    return plan.targets();
  }

  int[] route(Batch rows) {
    while (true) {
      RowRouter used = router;
      int[] targets = used.targets(rows);
      if (used == router) {
        return targets;
      }
    }
  }

  /// Locks a level of the partition tree. Returns false if it has changed, so that the rows must be
  /// routed again.
  private boolean enter(Routing.Level level, Batch rows) {
    PhysicalPlan.PartitionedWrite current = level == plan.routing() ? plan : lock(level.tableId());
    if (current == plan) {
      return true;
    }
    requireWithin(current, level.tableId(), level.tableName(), rows);
    plan = current;
    router = routerOf(current);
    opened.clear();
    return false;
  }

  PhysicalPlan.Insert open(int leaf, Batch rows) {
    TableLayout table = plan.targets().get(leaf).table();
    PhysicalPlan.PartitionedWrite current = lock(table.tableId());
    if (current != plan) {
      requireWithin(current, table.tableId(), table.name(), rows);
    }
    int number = requireNonNull(current.leaves().get(table.tableId()));
    if (plan.statement() instanceof PhysicalPlan.Insert) {
      new LeafIdentities(current, context.evaluation()).requireOfLeaf(number);
    }
    return requireNonNull(current.targets().get(number).insert());
  }

  private PhysicalPlan.PartitionedWrite lock(long tableId) {
    return opened.computeIfAbsent(tableId, _ -> context.partitions().open(plan, tableId));
  }

  /// Fails if the rows no longer belong in this table, as when a sibling was attached that takes
  /// them from a default partition.
  private void requireWithin(
      PhysicalPlan.PartitionedWrite current, long tableId, String name, Batch rows) {
    BitSet passed = new BitSet();
    int[] targets =
        new RowRouter(
                current.routing(),
                context.evaluation(),
                (level, some) -> {
                  if (level.tableId() == tableId) {
                    IntStream.range(0, some.size()).map(some::row).forEach(passed::set);
                  }
                  return true;
                })
            .targets(rows);
    int leaf = current.leaves().getOrDefault(tableId, -1);
    if (!IntStream.range(0, rows.size())
        .map(rows::row)
        .allMatch(row -> passed.get(row) || targets[row] == leaf)) {
      throw new SqlException(
              SqlState.CHECK_VIOLATION,
              "new row for relation \"" + name + "\" violates partition constraint")
          .withDetail("Another transaction has changed the partitions since the statement began.");
    }
  }
}
