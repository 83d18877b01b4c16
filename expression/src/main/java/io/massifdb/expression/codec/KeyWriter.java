package io.massifdb.expression.codec;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.bytes.ByteWriter;
import io.massifdb.expression.collation.KeyOrder;
import io.massifdb.expression.datatype.DataTypes;
import io.massifdb.expression.json.JsonText;
import io.massifdb.expression.text.Texts;
import io.massifdb.expression.type.RowType;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.type.TypeKind;
import io.massifdb.expression.value.ArrayValue;
import io.massifdb.expression.value.Interval;
import io.massifdb.expression.value.Numeric;
import io.massifdb.expression.value.RecordValue;
import io.massifdb.expression.vector.BytesVector;
import io.massifdb.expression.vector.LongVector;
import io.massifdb.expression.vector.Vector;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// Builds a key part by part; the format is in [KeyCodec].
public final class KeyWriter {
  private final ByteWriter out = new ByteWriter(32);

  /// A table or index id.
  public KeyWriter writeId(long id) {
    if (id < 0) {
      throw new AssertionError("negative id " + id);
    }
    if (id < 240) {
      out.writeByte((int) id);
    } else {
      int count = (71 - Long.numberOfLeadingZeros(id)) / 8;
      out.writeByte(239 + count);
      for (int i = count - 1; i >= 0; i--) {
        out.writeByte((int) (id >>> (8 * i)));
      }
    }
    return this;
  }

  public KeyWriter write(@Nullable Object value, KeyColumn column) {
    int start = out.size();
    if (value == null) {
      boolean last = column.descending() == column.nullsFirst();
      out.writeByte(last ? 2 : 0);
    } else {
      out.writeByte(1);
      writeValue(value, column.type());
    }
    if (column.descending()) {
      out.invertFrom(start);
    }
    return this;
  }

  /// Writes the same bytes as for the row's boxed value, but boxes no integer or plain text.
  public KeyWriter write(Vector values, int row, KeyColumn column) {
    SqlType type = column.type();
    if (values.isNull(row) || DataTypes.keyOrder(type) != null) {
      return write(values.get(row), column);
    }
    int start = out.size();
    out.writeByte(1);
    TypeKind kind = type.kind();
    switch (values) {
      case LongVector numbers when kind != TypeKind.BOOLEAN ->
          writeLong(numbers.getLong(row), kind);
      case BytesVector bytes when kind == TypeKind.UUID ->
          out.writeBytes(bytes.data(), bytes.start(row), bytes.end(row));
      case BytesVector bytes when kind != TypeKind.JSONB -> {
        int end = kind == TypeKind.CHAR ? bytes.unpaddedEnd(row) : bytes.end(row);
        writeEscaped(bytes.data(), bytes.start(row), end);
      }
      default -> writeValue(Objects.requireNonNull(values.get(row)), type);
    }
    if (column.descending()) {
      out.invertFrom(start);
    }
    return this;
  }

  /// Begins another key.
  public KeyWriter clear() {
    out.clear();
    return this;
  }

  public KeyWriter writeRaw(byte[] bytes) {
    out.writeBytes(bytes);
    return this;
  }

  public byte[] toBytes() {
    return out.toBytes();
  }

  private void writeValue(Object value, SqlType type) {
    KeyOrder order = DataTypes.keyOrder(type);
    if (order != null) {
      writeEscaped(order.key(value));
      return;
    }
    switch (value) {
      case Boolean truth -> out.writeByte(truth ? 1 : 0);
      case Long number -> writeLong(number, type.kind());
      case Double number -> writeDouble(number);
      case String text -> {
        String significant =
            switch (type.kind()) {
              case CHAR -> Texts.stripBlanks(text);
              case JSONB -> JsonText.withoutTrailingZeros(text);
              default -> text;
            };
        writeEscaped(significant.getBytes(StandardCharsets.UTF_8));
      }
      case byte[] bytes -> writeEscaped(bytes);
      case UUID uuid -> {
        out.writeLong(uuid.getMostSignificantBits());
        out.writeLong(uuid.getLeastSignificantBits());
      }
      case Numeric numeric -> writeNumeric(numeric);
      case Interval interval -> {
        out.writeLong(interval.wholeDays() ^ Long.MIN_VALUE);
        out.writeLong(interval.restMicros() ^ Long.MIN_VALUE);
      }
      case ArrayValue array -> writeArray(array);
      case RecordValue record when type.row() != null -> writeRecord(record, type.row());
      default ->
          throw new SqlException(
              SqlState.FEATURE_NOT_SUPPORTED,
              "type " + type.sqlName() + " cannot be part of a key");
    }
  }

  private void writeLong(long value, TypeKind kind) {
    switch (KeyReader.width(kind)) {
      case 2 -> out.writeShort((int) (value ^ 0x8000));
      case 4 ->
          out.writeInt(KeyReader.isUnsigned(kind) ? (int) value : (int) value ^ Integer.MIN_VALUE);
      default -> out.writeLong(value ^ Long.MIN_VALUE);
    }
  }

  private void writeDouble(double value) {
    long bits = Double.doubleToLongBits(value == 0 ? 0.0 : value);
    out.writeLong(bits < 0 ? ~bits : bits ^ Long.MIN_VALUE);
  }

  private void writeEscaped(byte[] bytes) {
    writeEscaped(bytes, 0, bytes.length);
  }

  private void writeEscaped(byte[] bytes, int from, int to) {
    int unwritten = from;
    for (int at = from; at < to; at++) {
      if (bytes[at] == 0) {
        out.writeBytes(bytes, unwritten, at + 1);
        out.writeByte(0xff);
        unwritten = at + 1;
      }
    }
    out.writeBytes(bytes, unwritten, to);
    out.writeByte(0);
    out.writeByte(1);
  }

  private void writeNumeric(Numeric numeric) {
    if (numeric.isNaN()) {
      out.writeByte(6);
      return;
    }
    int sign = numeric.signum();
    if (numeric.isInfinite()) {
      out.writeByte(sign < 0 ? 1 : 5);
      return;
    }
    out.writeByte(sign < 0 ? 2 : sign == 0 ? 3 : 4);
    if (sign == 0) {
      return;
    }
    int start = out.size();
    BigDecimal stripped = numeric.value().abs().stripTrailingZeros();
    String digits = stripped.unscaledValue().toString();
    out.writeInt((digits.length() - stripped.scale()) ^ Integer.MIN_VALUE);
    for (int i = 0; i < digits.length(); i += 2) {
      int low = i + 1 < digits.length() ? digits.charAt(i + 1) - '0' : 0;
      out.writeByte((digits.charAt(i) - '0') * 10 + low + 1);
    }
    out.writeByte(0);
    if (sign < 0) {
      out.invertFrom(start);
    }
  }

  private void writeRecord(RecordValue record, RowType row) {
    int count = record.values().size();
    while (count > 0 && record.values().get(count - 1) == null) {
      count--;
    }
    for (int i = 0; i < count; i++) {
      Object value = record.values().get(i);
      out.writeByte(value == null ? 3 : 2);
      if (value != null) {
        writeValue(value, row.fields().get(i).type());
      }
    }
    out.writeByte(4);
  }

  private void writeArray(ArrayValue array) {
    for (Object value : array.values()) {
      out.writeByte(value == null ? 3 : 2);
      if (value != null) {
        writeValue(value, array.element());
      }
    }
    out.writeByte(1);
    out.writeByte(array.dimensions().size());
    array.dimensions().forEach(length -> out.writeInt(length ^ Integer.MIN_VALUE));
    array.lowerBounds().forEach(bound -> out.writeInt(bound ^ Integer.MIN_VALUE));
  }
}
