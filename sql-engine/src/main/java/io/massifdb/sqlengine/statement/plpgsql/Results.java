package io.massifdb.sqlengine.statement.plpgsql;

import io.massifdb.pgwire.ResultSink.Column;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Receives the rows of a set-returning call.
interface Results {
  /// RETURN NEXT; null for the output parameters.
  void next(@Nullable Datum value);

  /// Checks the columns of RETURN QUERY. Called before its rows, and also if it has none.
  void requireColumns(List<Column> columns);

  /// A row of RETURN QUERY.
  void row(@Nullable Object[] row);
}
