package io.massifdb.sqlfrontend.bind.dml;

import io.massifdb.sqlfrontend.bind.scope.Column;
import org.apache.calcite.rex.RexNode;
import org.jspecify.annotations.Nullable;

/// Where RETURNING finds the row before a change (`old`) or after it (`new`).
sealed interface RowVersion {
  /// The row that the change stores or deletes.
  RowVersion WRITTEN = new Written();

  /// There is no such row, so all its columns are NULL.
  RowVersion MISSING = new WrittenIf(null);

  record Written() implements RowVersion {}

  /// The written row where the condition is true.
  ///
  /// @param condition null if it never is
  record WrittenIf(@Nullable RexNode condition) implements RowVersion {}

  /// A row that the statement has read.
  ///
  /// @param marker a column that is NULL only where there is no such row; null if there always is
  record Found(DmlTarget.Row row, @Nullable Column marker) implements RowVersion {}
}
