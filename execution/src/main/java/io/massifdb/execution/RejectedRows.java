package io.massifdb.execution;

import io.massifdb.catalog.layout.IndexLayout;
import io.massifdb.catalog.layout.TableColumn;
import io.massifdb.catalog.layout.TableLayout;
import io.massifdb.execution.context.ExecutionContext;
import io.massifdb.execution.operator.Expressions;
import io.massifdb.execution.write.row.DuplicateKeys;
import io.massifdb.execution.write.row.GeneratedColumns;
import io.massifdb.execution.write.row.IndexValues;
import io.massifdb.execution.write.row.RowConstraints;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.tree.Expression;
import io.massifdb.expression.vector.Batch;
import io.massifdb.expression.vector.Vector;
import io.massifdb.planner.plan.ExpressionTree;
import io.massifdb.planner.plan.PhysicalPlan;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Finds the row that made a [BatchInserter] fail. It computes and tests the rows again one by one
/// and writes nothing, so that a load that succeeds pays nothing for it.
public final class RejectedRows {
  /// @param row the index in the batch
  /// @param column the name of the column whose value was refused; null if the row as a whole was
  public record Place(int row, @Nullable String column) {}

  private final TableLayout table;
  private final List<Expressions> columns;
  private final GeneratedColumns generated;
  private final IndexValues indexValues;
  private final RowConstraints constraints;
  private final EvaluationContext evaluation;

  RejectedRows(PhysicalPlan.Insert plan, List<Expression> values, ExecutionContext context) {
    this.table = plan.table();
    this.evaluation = context.evaluation();
    this.columns =
        plan.row().stream()
            .map(column -> new Expressions(List.of(ExpressionTree.substitute(column, values))))
            .toList();
    this.generated = new GeneratedColumns(plan.generated(), evaluation);
    this.indexValues = new IndexValues(table, evaluation);
    this.constraints = new RowConstraints(table, plan.checks(), Executor::findsRow, context);
  }

  /// Returns null if no row reproduces the failure.
  @Nullable Place find(Batch batch, SqlException failure) {
    Place duplicate = null;
    for (int i = 0; i < batch.size(); i++) {
      Batch input = single(batch, i);
      Vector[] values = new Vector[columns.size()];
      String failing = null;
      try {
        for (int c = 0; c < values.length; c++) {
          TableColumn column = table.columns().get(c);
          failing = column.name();
          values[c] = isRowId(c) ? anyRowId(column) : columns.get(c).evaluate(input, evaluation)[0];
        }
        failing = null;
        Batch row = generated.fill(new Batch(1, values));
        constraints.test(row);
        if (hasDuplicateKey(indexValues.ofNew(row), failure)) {
          // If two rows have the key, the second is certainly a duplicate.
          if (duplicate != null) {
            return new Place(i, null);
          }
          duplicate = new Place(i, null);
        }
      } catch (SqlException again) {
        if (again.message().equals(failure.message())) {
          return new Place(i, failing);
        }
      }
    }
    return duplicate;
  }

  /// Finds the row whose key the commit or the ingestion later reported as a duplicate. It
  /// evaluates nothing, so it cannot find a key with a default or computed part.
  ///
  /// @param names the names of the batch's columns
  public static @Nullable Place withKey(
      TableLayout table, List<String> names, Batch batch, SqlException failure) {
    // If several rows have the key, the last is certainly a duplicate.
    for (int i = batch.size() - 1; i >= 0; i--) {
      @Nullable Object[] row = new @Nullable Object[table.columns().size()];
      for (int c = 0; c < row.length; c++) {
        int given = names.indexOf(table.columns().get(c).name());
        row[c] = given < 0 ? null : batch.get(i, given);
      }
      for (IndexLayout index : table.indexes()) {
        boolean known = index.keyOrdinals().stream().allMatch(ordinal -> row[ordinal] != null);
        if (known && isReportedAsDuplicate(table, index, row, failure, EvaluationContext.NONE)) {
          return new Place(i, null);
        }
      }
    }
    return null;
  }

  private static Batch single(Batch batch, int row) {
    Vector[] values = new Vector[batch.columnCount()];
    for (int c = 0; c < values.length; c++) {
      values[c] = Batch.vectors(List.of(batch.column(c).type()), 1)[0];
      values[c].append(batch.get(row, c));
    }
    return new Batch(1, values);
  }

  private boolean isRowId(int column) {
    return table.columns().get(column).hidden() && table.primary().keyOrdinals().contains(column);
  }

  private static Vector anyRowId(TableColumn column) {
    Vector id = Batch.vectors(List.of(column.type()), 1)[0];
    id.append(0L);
    return id;
  }

  private boolean hasDuplicateKey(Batch row, SqlException failure) {
    @Nullable Object[] values = row.datums(0);
    return table.indexes().stream()
        .anyMatch(index -> isReportedAsDuplicate(table, index, values, failure, evaluation));
  }

  /// Whether the failure reports the row's key in this index as a duplicate.
  private static boolean isReportedAsDuplicate(
      TableLayout table,
      IndexLayout index,
      @Nullable Object[] row,
      SqlException failure,
      EvaluationContext evaluation) {
    String detail = failure.detail();
    return detail != null
        && failure.state().equals(SqlState.UNIQUE_VIOLATION)
        && index.name().equals(failure.subject().constraint())
        && index.mayConflict(row)
        && detail.equals(DuplicateKeys.error(table, index.key(row), evaluation).detail());
  }
}
