package io.massifdb.sqlengine.session;

import io.massifdb.expression.type.SqlType;
import io.massifdb.pgwire.MessageWriter;
import io.massifdb.pgwire.MessageWriter.Column;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** Writes the result of a command whose columns are all text. */
public final class TextRows {
  private final MessageWriter writer;

  TextRows(MessageWriter writer) {
    this.writer = writer;
  }

  public static Column column(String name) {
    return new Column(name, 0, 0, SqlType.TEXT, (short) 0);
  }

  /**
   * @param describeRows false if the client gets the columns from a Describe message instead
   */
  public void describe(List<Column> columns, boolean describeRows) {
    if (describeRows && !columns.isEmpty()) {
      writer.rowDescription(columns);
    }
  }

  public void row(String... values) {
    writer.beginRow(values.length);
    for (String value : values) {
      writer.value(value.getBytes(StandardCharsets.UTF_8));
    }
    writer.endRow();
  }
}
