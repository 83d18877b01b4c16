package io.massifdb.sqlengine.execution.nested;

import io.massifdb.pgwire.ResultSink.Column;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Takes the rows of a nested statement.
@FunctionalInterface
public interface RowSink {
  RowSink NONE = (_, _) -> true;

  /// The kinds of statements that the sink may run between two rows.
  enum Pause {
    NOTHING,
    STATEMENTS,
    COMMITS
  }

  /// Returns false if the sink wants no more rows. A statement that writes still does all its work.
  boolean row(List<Column> columns, @Nullable Object[] row);

  /// Returns the maximum number of rows that the sink takes.
  default long wanted() {
    return Long.MAX_VALUE;
  }

  default Pause pause() {
    return Pause.NOTHING;
  }
}
