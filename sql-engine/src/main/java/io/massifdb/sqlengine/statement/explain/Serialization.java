package io.massifdb.sqlengine.statement.explain;

import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.codec.BinaryFormat;
import io.massifdb.expression.datatype.TextFormat;
import io.massifdb.expression.text.TextEncoding;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.vector.Batch;
import io.massifdb.planner.explain.Field;
import java.util.List;
import java.util.Locale;
import java.util.function.LongSupplier;

/// Implements the option SERIALIZE: converts the result to the form in which a client would get it,
/// and measures the time and the bytes.
final class Serialization {
  private final boolean binary;
  private final List<SqlType> types;
  private final EvaluationContext evaluation;
  private final LongSupplier clock;
  private long bytes;
  private long nanos;

  Serialization(
      boolean binary, List<SqlType> types, EvaluationContext evaluation, LongSupplier clock) {
    this.binary = binary;
    this.types = types;
    this.evaluation = evaluation;
    this.clock = clock;
  }

  /// Counts the bodies of the DataRow messages, in UTF-8.
  void add(Batch rows) {
    long started = clock.getAsLong();
    for (int row = 0; row < rows.size(); row++) {
      bytes += Short.BYTES + (long) Integer.BYTES * types.size();
      for (int column = 0; column < types.size(); column++) {
        Object value = rows.get(row, column);
        bytes += value == null ? 0 : encoded(value, types.get(column)).length;
      }
    }
    nanos += clock.getAsLong() - started;
  }

  private byte[] encoded(Object value, SqlType type) {
    return binary
        ? BinaryFormat.encode(value, type, TextEncoding.UTF8)
        : TextEncoding.UTF8.encode(TextFormat.format(value, type, evaluation));
  }

  /// Forgets the rows of an attempt that is repeated.
  void restart() {
    bytes = 0;
  }

  String line() {
    return String.format(
        Locale.ROOT,
        "Serialization: time=%.3f ms  output=%dkB  format=%s",
        nanos / 1e6,
        kilobytes(),
        format());
  }

  Field fields() {
    return new Field.Group()
        .addMillis("Time", (double) nanos)
        .add("Output Volume", kilobytes())
        .add("Format", format());
  }

  private long kilobytes() {
    return Math.ceilDiv(bytes, 1024);
  }

  private String format() {
    return binary ? "binary" : "text";
  }
}
