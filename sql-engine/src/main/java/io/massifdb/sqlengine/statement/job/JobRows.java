package io.massifdb.sqlengine.statement.job;

import io.massifdb.expression.SqlState;
import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.codec.BinaryFormat;
import io.massifdb.expression.datatype.TextFormat;
import io.massifdb.expression.type.SqlType;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.pgwire.ResultSink;
import io.massifdb.pgwire.ResultSink.Column;
import io.massifdb.sqlengine.execution.portal.ResultEncoder;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Writes the typed result of a command, in the formats that the client has asked for.
public final class JobRows {
  private final ResultSink results;
  private final List<Column> columns;
  private final short[] formats;
  private final EvaluationContext evaluation;
  private boolean undescribed;

  /// @param describeRows false if the client gets the columns from a Describe message instead
  JobRows(
      ResultSink results,
      List<Column> columns,
      short[] formats,
      EvaluationContext evaluation,
      boolean describeRows) {
    this.results = results;
    this.columns = columns;
    this.formats = formats;
    this.evaluation = evaluation;
    this.undescribed = describeRows && !columns.isEmpty();
  }

  public static Column column(String name, SqlType type) {
    return new Column(name, 0, 0, type, (short) 0);
  }

  /// The value of a `timestamptz` column.
  public static long time(Timestamp moment) {
    return moment.millis() * 1000;
  }

  public void notice(String message) {
    results.notice("NOTICE", "00000", message);
  }

  public void warn(String message) {
    results.notice("WARNING", SqlState.WARNING.code(), message);
  }

  /// Integers and times are [Long]s.
  public void row(@Nullable Object... values) {
    describe();
    results.beginRow(values.length);
    for (int i = 0; i < values.length; i++) {
      Object value = values[i];
      SqlType type = columns.get(i).type();
      if (value == null) {
        results.value(null);
      } else if (ResultEncoder.format(formats, i, values.length) == 1) {
        results.value(BinaryFormat.encode(value, type, results.encoding()));
      } else {
        results.value(results.encoding().encode(TextFormat.format(value, type, evaluation)));
      }
    }
    results.endRow();
  }

  public void complete(String tag) {
    describe();
    results.commandComplete(tag);
  }

  private void describe() {
    if (undescribed) {
      results.rowDescription(columns);
      undescribed = false;
    }
  }
}
