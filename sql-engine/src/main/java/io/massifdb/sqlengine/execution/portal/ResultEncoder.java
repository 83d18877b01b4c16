package io.massifdb.sqlengine.execution.portal;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.codec.BinaryFormat;
import io.massifdb.expression.datatype.TextFormat;
import io.massifdb.expression.memory.Headroom;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.type.TypeKind;
import io.massifdb.expression.vector.Batch;
import io.massifdb.expression.vector.BytesVector;
import io.massifdb.expression.vector.LongVector;
import io.massifdb.expression.vector.Vector;
import io.massifdb.pgwire.ResultSink;
import io.massifdb.pgwire.ResultSink.Column;
import java.util.ArrayList;
import java.util.List;

/// Rows of a batch as DataRow messages, each column in text or binary form.
public final class ResultEncoder {
  private final ResultSink results;
  private final EvaluationContext evaluation;
  private final SqlType[] types;
  private final boolean[] binary;

  /// `formats`: none for all text, one for all columns, or one for each.
  public ResultEncoder(
      ResultSink results, EvaluationContext evaluation, List<SqlType> types, short[] formats) {
    this.results = results;
    this.evaluation = evaluation;
    this.types = types.toArray(new SqlType[0]);
    this.binary = new boolean[this.types.length];
    for (int i = 0; i < binary.length; i++) {
      binary[i] = format(formats, i, binary.length) == 1;
    }
  }

  public static short format(short[] formats, int column, int columns) {
    if (formats.length > 1 && formats.length != columns) {
      throw new SqlException(
          SqlState.PROTOCOL_VIOLATION,
          "bind message has %d result formats but query has %d columns"
              .formatted(formats.length, columns));
    }
    short format =
        switch (formats.length) {
          case 0 -> 0;
          case 1 -> formats[0];
          default -> formats[column];
        };
    if (format != 0 && format != 1) {
      throw new SqlException(
          SqlState.INVALID_PARAMETER_VALUE, "unsupported format code: " + format);
    }
    return format;
  }

  /// The columns with the formats that the client asked for.
  public static List<Column> withFormats(List<Column> columns, short[] formats) {
    List<Column> described = new ArrayList<>();
    for (int i = 0; i < columns.size(); i++) {
      Column column = columns.get(i);
      described.add(
          new Column(
              column.name(),
              column.tableOid(),
              column.columnNumber(),
              column.type(),
              format(formats, i, columns.size())));
    }
    return described;
  }

  /// Writes rows `from` (inclusive) to `to` of the batch.
  public void rows(Batch batch, int from, int to) {
    for (int i = from; i < to; i++) {
      int row = batch.row(i);
      results.beginRow(types.length);
      for (int column = 0; column < types.length; column++) {
        value(batch.column(column), row, column);
      }
      results.endRow();
    }
  }

  private void value(Vector vector, int row, int column) {
    if (vector.isNull(row)) {
      results.value(null);
    } else if (vector instanceof LongVector longs && isInteger(types[column])) {
      if (binary[column]) {
        results.binaryInteger(longs.getLong(row), width(types[column]));
      } else {
        results.decimal(longs.getLong(row));
      }
    } else if (vector instanceof BytesVector texts
        && isPlainText(types[column])
        && results.encoding().isUtf8()) {
      Headroom.require(texts.length(row));
      results.value(texts.data(), texts.start(row), texts.end(row));
    } else {
      Object value = vector.get(row);
      if (value == null) {
        throw new AssertionError("not null, but no value");
      }
      results.value(
          binary[column]
              ? BinaryFormat.encode(value, types[column], results.encoding())
              : results.encoding().encode(TextFormat.format(value, types[column], evaluation)));
    }
  }

  /// The text and binary forms of these types are the same bytes.
  private static boolean isPlainText(SqlType type) {
    TypeKind kind = type.kind();
    return kind == TypeKind.TEXT || kind == TypeKind.VARCHAR || kind == TypeKind.CHAR;
  }

  private static int width(SqlType integer) {
    return switch (integer.kind()) {
      case INT2 -> Short.BYTES;
      case INT4 -> Integer.BYTES;
      default -> Long.BYTES;
    };
  }

  private static boolean isInteger(SqlType type) {
    TypeKind kind = type.kind();
    return kind == TypeKind.INT2 || kind == TypeKind.INT4 || kind == TypeKind.INT8;
  }
}
