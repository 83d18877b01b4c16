package io.massifdb.execution.write;

import static java.util.Objects.requireNonNull;

import io.massifdb.catalog.layout.TableLayout;
import io.massifdb.execution.ExecutionContext;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.vector.Batch;
import io.massifdb.planner.plan.PhysicalPlan;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.IntStream;

/// The plans by which a statement inserts into the leaves of a partitioned table. Each leaf is
/// locked when it gets its first row.
final class LeafInserts {
  private final PhysicalPlan.PartitionedWrite plan;
  private final ExecutionContext context;
  private final Map<Integer, PhysicalPlan.PartitionedWrite> opened = new HashMap<>();

  LeafInserts(PhysicalPlan.PartitionedWrite plan, ExecutionContext context) {
    this.plan = plan;
    this.context = context;
  }

  /// The plan for rows that the statement has routed to the leaf.
  @SuppressWarnings("ReferenceEquality")
  PhysicalPlan.Insert open(int leaf, Batch rows) {
    TableLayout table = plan.targets().get(leaf).table();
    PhysicalPlan.PartitionedWrite current =
        opened.computeIfAbsent(leaf, _ -> context.partitions().open(plan, table.tableId()));
    Integer number = current.leaves().get(table.tableId());
    if (number == null || (current != plan && !routesAll(current, rows, number))) {
      throw new SqlException(
              SqlState.CHECK_VIOLATION,
              "new row for relation \"" + table.name() + "\" violates partition constraint")
          .withDetail("Another transaction has changed the partitions since the statement began.");
    }
    if (plan.statement() instanceof PhysicalPlan.Insert) {
      new LeafIdentities(current, context.evaluation()).requireOfLeaf(number);
    }
    return requireNonNull(current.targets().get(number).insert());
  }

  /// A default partition gives up the values of a sibling that is attached meanwhile.
  private boolean routesAll(PhysicalPlan.PartitionedWrite current, Batch rows, int leaf) {
    int[] targets = new RowRouter(current.routing(), context.evaluation()).targets(rows);
    return IntStream.range(0, rows.size()).allMatch(i -> targets[rows.row(i)] == leaf);
  }
}
