package io.massifdb.sqlengine.statement.plpgsql;

import io.massifdb.pgwire.ResultSink.Column;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Takes what a call returns before its end. */
interface Results {
  /** RETURN NEXT; null for the output parameters. */
  void next(@Nullable Datum value);

  /** Before the rows of RETURN QUERY, or after none. */
  void requireColumns(List<Column> columns);

  /** A row of RETURN QUERY. */
  void row(@Nullable Object[] row);
}
