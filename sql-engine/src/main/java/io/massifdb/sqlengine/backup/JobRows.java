package io.massifdb.sqlengine.backup;

import io.massifdb.expression.SqlState;
import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.codec.BinaryFormat;
import io.massifdb.expression.datatype.TextFormat;
import io.massifdb.expression.type.SqlType;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.pgwire.MessageWriter;
import io.massifdb.pgwire.MessageWriter.Column;
import io.massifdb.sqlengine.execution.ResultEncoder;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Writes the typed result of a command, in the formats that the client has asked for. */
public final class JobRows {
  private final MessageWriter writer;
  private final List<Column> columns;
  private final short[] formats;
  private final EvaluationContext evaluation;
  private boolean undescribed;

  /**
   * @param describeRows false if the client gets the columns from a Describe message instead
   */
  JobRows(
      MessageWriter writer,
      List<Column> columns,
      short[] formats,
      EvaluationContext evaluation,
      boolean describeRows) {
    this.writer = writer;
    this.columns = columns;
    this.formats = formats;
    this.evaluation = evaluation;
    this.undescribed = describeRows && !columns.isEmpty();
  }

  public static Column column(String name, SqlType type) {
    return new Column(name, 0, 0, type, (short) 0);
  }

  /** The value of a {@code timestamptz} column. */
  public static long time(Timestamp moment) {
    return moment.millis() * 1000;
  }

  void warn(String message) {
    writer.notice("WARNING", SqlState.WARNING.code(), message);
  }

  /** Integers and times are {@link Long}s. */
  public void row(@Nullable Object... values) {
    describe();
    writer.beginRow(values.length);
    for (int i = 0; i < values.length; i++) {
      Object value = values[i];
      SqlType type = columns.get(i).type();
      if (value == null) {
        writer.value(null);
      } else if (ResultEncoder.format(formats, i, values.length) == 1) {
        writer.value(BinaryFormat.encode(value, type, writer.encoding()));
      } else {
        writer.value(writer.encoding().encode(TextFormat.format(value, type, evaluation)));
      }
    }
    writer.endRow();
  }

  public void complete(String tag) {
    describe();
    writer.commandComplete(tag);
  }

  private void describe() {
    if (undescribed) {
      writer.rowDescription(columns);
      undescribed = false;
    }
  }
}
