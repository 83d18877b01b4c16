package io.massifdb.sqlfrontend.bind.result;

import io.massifdb.catalog.descriptor.ColumnDescriptor;
import io.massifdb.catalog.descriptor.IndexDescriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import java.util.List;
import org.apache.calcite.rel.core.Project;
import org.jspecify.annotations.Nullable;

/// A statement that reads or changes rows, ready for planning. A change is a query that gives the
/// rows to write, and a description of how to read its columns. "The old row" is the table's
/// [TableDescriptor#publicColumns].
public sealed interface BoundStatement {
  /// The columns that the statement returns; null when it returns no rows.
  @Nullable List<Heading> columns();

  record Select(BoundQuery query) implements BoundStatement {
    @Override
    public List<Heading> columns() {
      return query.columns();
    }
  }

  /// INSERT, UPDATE or DELETE.
  sealed interface Change extends BoundStatement {
    TableDescriptor table();

    /// Evaluated over the new row (for DELETE, the old row) followed by the query's extra columns.
    /// With ON CONFLICT it is followed by the replaced row instead, which is NULL if there is none.
    @Nullable RowExpressions returning();

    @Override
    default @Nullable List<Heading> columns() {
      RowExpressions returning = returning();
      return returning == null ? null : returning.columns();
    }
  }

  /// @param source gives one column for each of `columnIds`, already of that column's type, then
  ///   what RETURNING reads of a MERGE's join
  /// @param columnIds all columns of the table that an insert writes, in the table's order;
  ///   defaults and NULL stand where the statement gave nothing
  record Insert(
      TableDescriptor table,
      BoundQuery source,
      List<Integer> columnIds,
      NewRow newRow,
      @Nullable ConflictClause onConflict,
      @Nullable RowExpressions returning)
      implements Change {}

  /// @param query gives the old row, then the new values of `assignedColumnIds`, already of those
  ///   columns' types, then what RETURNING reads of that row and of other tables
  record Update(
      TableDescriptor table,
      BoundQuery query,
      List<Integer> assignedColumnIds,
      NewRow newRow,
      @Nullable RowExpressions returning)
      implements Change {}

  /// @param query gives the old row, then what RETURNING reads of other tables
  record Delete(TableDescriptor table, BoundQuery query, @Nullable RowExpressions returning)
      implements Change {}

  /// The generated columns and checks of each written row.
  record NewRow(List<Generated> generated, List<Check> checks) {}

  record Generated(ColumnDescriptor column, RowExpressions value) {}

  /// @param name of the constraint or the view; for a policy the message of the error
  record Check(String name, CheckKind kind, RowExpressions condition) {}

  /// ON CONFLICT.
  ///
  /// @param arbiter the unique index; null for DO NOTHING without target, which means all
  /// @param update null for DO NOTHING
  record ConflictClause(@Nullable IndexDescriptor arbiter, @Nullable ConflictUpdate update) {}

  /// DO UPDATE.
  ///
  /// @param values over the existing row and, behind it, the excluded one: one value per assigned
  ///   column, then the WHERE condition if there is one
  /// @param readsStamp whether the stamp of the existing row follows the two rows
  record ConflictUpdate(
      List<Integer> assignedColumnIds,
      RowExpressions values,
      boolean condition,
      boolean readsStamp) {}

  /// A statement in several steps that all see the rows as they were before the statement: a
  /// data-modifying WITH, RETURNING with sub-queries, or MERGE. Each step's output is kept as
  /// [StoredRows] for later steps.
  record WithSteps(List<Step> steps, BoundStatement body, Outcome outcome)
      implements BoundStatement {
    @Override
    public @Nullable List<Heading> columns() {
      return body.columns();
    }
  }

  /// @param once if not null, enforces that no row of the table is changed twice
  record Step(String name, BoundStatement statement, @Nullable Once once) {}

  /// MERGE may change a row once.
  ///
  /// @param actionColumn the step's column whose value must be above zero for a row to count
  /// @param keyColumns the step's columns that tell rows apart
  record Once(int actionColumn, List<Integer> keyColumns) {}

  /// Selects the part that supplies the statement's command tag and row count.
  enum Outcome {
    BODY,
    FIRST_STEP,
    MERGE
  }

  /// Expressions over a row that the executor supplies: a projection of an [InputRow].
  record RowExpressions(Project values, List<Heading> columns) {}
}
