package io.massifdb.execution.write.partition;

import io.massifdb.execution.operator.KnownValues;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.planner.plan.PhysicalPlan;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// Refuses to change a published partition whose rows a subscriber could not find.
record LeafIdentities(PhysicalPlan.PartitionedWrite plan, EvaluationContext context) {
  /// As in PostgreSQL, an UPDATE, DELETE or MERGE fails for each partition that its constants and
  /// parameters do not prune, even if no row matches there.
  ///
  /// @param search the plan that finds the rows to change
  void requireOfUnpruned(PhysicalPlan search) {
    if (plan.identityErrors().isEmpty()
        || plan.statement() instanceof PhysicalPlan.Insert
        || isEmpty(plan.input())) {
      return;
    }
    for (PhysicalPlan.Append read : reads(search).toList()) {
      List<Integer> unpruned = new ArrayList<>();
      read.choice().addTo(unpruned, KnownValues.of(context));
      for (int input : unpruned) {
        read.inputs().get(input).tables().forEach(it -> require(it.tableId()));
      }
    }
  }

  /// Checks a leaf that is about to be changed, however the statement found its rows.
  void requireOfLeaf(int leaf) {
    if (!plan.identityErrors().isEmpty()) {
      require(plan.targets().get(leaf).table().tableId());
    }
  }

  private void require(long tableId) {
    Supplier<SqlException> error = plan.identityErrors().get(tableId);
    if (error != null) {
      throw error.get();
    }
  }

  /// A MERGE that can only do nothing is planned as a DELETE of no rows.
  private static boolean isEmpty(PhysicalPlan node) {
    return node instanceof PhysicalPlan.Compute compute
        ? isEmpty(compute.input())
        : node instanceof PhysicalPlan.Values values && values.rows().isEmpty();
  }

  private Stream<PhysicalPlan.Append> reads(PhysicalPlan node) {
    return node instanceof PhysicalPlan.Append read && read.tableName().equals(plan.table().name())
        ? Stream.of(read)
        : node.children().stream().flatMap(this::reads);
  }
}
