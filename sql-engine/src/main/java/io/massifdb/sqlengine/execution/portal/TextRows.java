package io.massifdb.sqlengine.execution.portal;

import io.massifdb.expression.type.SqlType;
import io.massifdb.pgwire.ResultSink;
import io.massifdb.pgwire.ResultSink.Column;
import java.util.List;

/// Writes the result of a command whose columns are all text.
public final class TextRows {
  private final ResultSink results;

  public TextRows(ResultSink results) {
    this.results = results;
  }

  public static Column column(String name) {
    return new Column(name, 0, 0, SqlType.TEXT, (short) 0);
  }

  /// @param describeRows false if the client gets the columns from a Describe message instead
  public void describe(List<Column> columns, boolean describeRows) {
    if (describeRows && !columns.isEmpty()) {
      results.rowDescription(columns);
    }
  }

  public void row(String... values) {
    results.beginRow(values.length);
    for (String value : values) {
      results.value(results.encoding().encode(value));
    }
    results.endRow();
  }
}
