package io.massifdb.execution.write;

import io.massifdb.execution.context.ExecutionContext;
import io.massifdb.execution.operator.sort.ExternalSort;
import io.massifdb.execution.operator.sort.RowOrder;
import io.massifdb.execution.spill.RowSpool;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.vector.Batch;
import io.massifdb.expression.vector.Vector;
import io.massifdb.planner.plan.PhysicalPlan.Once;
import io.massifdb.planner.plan.SortKey;
import java.util.List;
import java.util.stream.IntStream;

/// Checks that a MERGE changes no row twice.
public final class MergeTargets {
  private MergeTargets() {}

  /// @param rows the join of source and target
  public static void requireDistinct(RowSpool rows, Once once, ExecutionContext context) {
    List<Integer> columns = once.keyColumns();
    RowOrder order =
        new RowOrder(
            IntStream.range(0, columns.size())
                .mapToObj(i -> new SortKey(i, false, false))
                .toList());
    List<SqlType> types = columns.stream().map(rows.types()::get).toList();
    try (ExternalSort sort = new ExternalSort(types, order, context)) {
      rows.forEach(batch -> sort.add(changedKeys(batch, once)));
      sort.finish();
      Batch before = null;
      int beforeRow = 0;
      for (Batch keys = sort.next(); keys != null; keys = sort.next()) {
        context.evaluation().checkCancelled();
        for (int i = 0; i < keys.size(); i++) {
          if (before != null
              && order.compare(before.columns(), beforeRow, keys.columns(), keys.row(i)) == 0) {
            throw affectedTwice();
          }
          before = keys;
          beforeRow = keys.row(i);
        }
      }
    }
  }

  private static Batch changedKeys(Batch batch, Once once) {
    int[] selection =
        IntStream.range(0, batch.size())
            .filter(i -> batch.get(i, once.actionColumn()) instanceof Long action && action > 0)
            .map(batch::row)
            .toArray();
    Vector[] keys = once.keyColumns().stream().map(batch::column).toArray(Vector[]::new);
    return new Batch(batch.rowCount(), keys, selection, selection.length);
  }

  static SqlException affectedTwice() {
    return new SqlException(
        SqlState.CARDINALITY_VIOLATION,
        "MERGE command cannot affect row a second time",
        null,
        "Ensure that not more than one source row matches any one target row.");
  }
}
