package io.massifdb.sqlengine.statement.plpgsql;

import io.massifdb.pgwire.ResultSink.Column;
import io.massifdb.sqlengine.execution.nested.RowSink;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Keeps the first row of a statement, and counts up to a limit.
final class FirstRow implements RowSink {
  private final long wanted;
  private @Nullable Object @Nullable [] first;
  private long count;

  FirstRow(long wanted) {
    this.wanted = wanted;
  }

  @Override
  public boolean row(List<Column> columns, @Nullable Object[] row) {
    if (count++ == 0) {
      first = row;
    }
    return true;
  }

  @Override
  public long wanted() {
    return wanted;
  }

  long count() {
    return count;
  }

  /// Returns the first row, or `width` NULLs if there was none.
  List<@Nullable Object> values(int width) {
    return Arrays.asList(first == null ? new @Nullable Object[width] : first);
  }
}
