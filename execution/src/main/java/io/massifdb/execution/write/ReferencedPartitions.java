package io.massifdb.execution.write;

import static java.util.Objects.requireNonNull;

import io.massifdb.catalog.layout.TableLayout;
import io.massifdb.execution.ExecutionContext;
import io.massifdb.execution.operator.Expressions;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.vector.Batch;
import io.massifdb.expression.vector.Vector;
import io.massifdb.planner.plan.PartitionedKey;
import io.massifdb.planner.plan.ReferenceCheck;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// Makes new references and DETACH CONCURRENTLY exclude each other, partition by partition.
final class ReferencedPartitions {
  private ReferencedPartitions() {}

  /// Fails with 23503 for a row that refers into a partition which has left since the plan was
  /// made.
  static void keep(
      TableLayout table,
      ReferenceCheck check,
      Batch rows,
      IntPredicate unchanged,
      ExecutionContext context) {
    PartitionedKey partitions = check.partitions();
    if (partitions == null) {
      return;
    }
    Vector[] values = new Expressions(check.values()).evaluate(rows, context.evaluation());
    Set<Long> kept = new HashSet<>();
    IntStream.range(0, rows.size())
        .filter(unchanged.negate())
        .forEach(i -> {
          List<@Nullable Object> key = new ArrayList<>();
          Arrays.stream(values).forEach(it -> key.add(it.get(rows.row(i))));
          if (key.contains(null)) {
            return;
          }
          long leaf = partitions.tableOf(key);
          if (kept.add(leaf)
              && !context.partitions().keepAttached(leaf, check.parent().tableId())) {
            throw ReferenceWatch.violation(
                table,
                check,
                Each.map(check.columns(), it -> requireNonNull(rows.get(i, it))),
                context.evaluation());
          }
        });
  }
}
