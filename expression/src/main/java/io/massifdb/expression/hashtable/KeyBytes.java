package io.massifdb.expression.hashtable;

import io.massifdb.expression.collation.KeyOrder;
import io.massifdb.expression.datatype.DataTypes;
import io.massifdb.expression.json.JsonText;
import io.massifdb.expression.text.Texts;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.type.TypeKind;
import io.massifdb.expression.value.ArrayValue;
import io.massifdb.expression.value.Interval;
import io.massifdb.expression.value.Numeric;
import io.massifdb.expression.value.RecordValue;
import io.massifdb.expression.vector.BytesVector;
import io.massifdb.expression.vector.DoubleVector;
import io.massifdb.expression.vector.LongVector;
import io.massifdb.expression.vector.NumericVector;
import io.massifdb.expression.vector.ObjectVector;
import io.massifdb.expression.vector.Vector;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/// Normal form of a list of values as bytes: two lists have the same bytes exactly when PostgreSQL
/// holds them for equal (NULL being equal to NULL). For hash tables; it says nothing about order.
public final class KeyBytes {
  private static final VarHandle WORDS =
      MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);

  private byte[] bytes = new byte[64];
  private int length;
  private boolean hasNull;

  public void clear() {
    length = 0;
    hasNull = false;
  }

  public byte[] bytes() {
    return bytes;
  }

  public int length() {
    return length;
  }

  /// The same on all nodes, which divide the rows of a shuffle by it.
  int hash() {
    long hash = length;
    int i = 0;
    for (; i + 8 <= length; i += 8) {
      hash = mix(hash ^ (long) WORDS.get(bytes, i));
    }
    long rest = 0;
    for (; i < length; i++) {
      rest = (rest << 8) | (bytes[i] & 0xff);
    }
    return (int) mix(mix(hash ^ rest));
  }

  static long mix(long word) {
    long product = word * 0xD6E8FEB86659FD93L;
    return product ^ (product >>> 32);
  }

  /// Whether one of the values since the last clear was NULL.
  public boolean hasNull() {
    return hasNull;
  }

  public void addRow(Vector[] vectors, int row) {
    clear();
    for (Vector vector : vectors) {
      add(vector, row);
    }
  }

  public void add(Vector vector, int row) {
    if (vector.isNull(row)) {
      hasNull = true;
      putByte(0);
      return;
    }
    putByte(1);
    switch (vector) {
      case LongVector longs -> putLong(longs.getLong(row));
      case DoubleVector doubles -> putDouble(doubles.getDouble(row));
      case BytesVector coded
          when coded.type().kind() == TypeKind.JSONB || hasEqualForms(coded.type()) ->
          putObject(coded.get(row), coded.type());
      case BytesVector text -> {
        int end = text.type().kind() == TypeKind.CHAR ? text.unpaddedEnd(row) : text.end(row);
        putBytes(text.data(), text.start(row), end);
      }
      case NumericVector numbers -> {
        if (numbers.isCompact(row)) {
          putNumeric(numbers.unscaled(row), numbers.scale(row));
        } else {
          putNumeric(numbers.getNumeric(row));
        }
      }
      case ObjectVector objects -> putObject(objects.get(row), objects.type());
    }
  }

  /// A part that is no value, such as the number of a group.
  public void addNumber(long number) {
    putLong(number);
  }

  private static boolean hasEqualForms(SqlType type) {
    KeyOrder order = DataTypes.keyOrder(type);
    return order != null && !order.isExact();
  }

  private void putObject(@Nullable Object value, SqlType type) {
    KeyOrder order = DataTypes.keyOrder(type);
    if (value != null && order != null && !order.isExact()) {
      byte[] key = order.key(value);
      putBytes(key, 0, key.length);
      return;
    }
    switch (value) {
      case null -> putByte(0);
      case Numeric numeric -> putNumeric(numeric);
      case Interval interval -> putInterval(interval);
      case ArrayValue array -> {
        putInts(array.dimensions());
        putInts(array.lowerBounds());
        putObjects(array.values(), _ -> array.element());
      }
      case RecordValue row -> putObjects(row.values(), row.types()::get);
      case Boolean truth -> putByte(truth ? 2 : 1);
      case Double number -> putDouble(number);
      case Long number -> putLong(number);
      case String text ->
          putText(
              switch (type.kind()) {
                case JSONB -> JsonText.withoutTrailingZeros(text);
                case CHAR -> Texts.stripBlanks(text);
                default -> text;
              });
      case byte[] data -> putBytes(data, 0, data.length);
      case UUID uuid -> {
        putLong(uuid.getMostSignificantBits());
        putLong(uuid.getLeastSignificantBits());
      }
      default -> throw new AssertionError("no key form for " + value.getClass());
    }
  }

  private void putObjects(List<? extends @Nullable Object> values, IntFunction<SqlType> types) {
    putLong(values.size());
    for (int i = 0; i < values.size(); i++) {
      Object value = values.get(i);
      putByte(value == null ? 0 : 1);
      if (value != null) {
        putObject(value, types.apply(i));
      }
    }
  }

  private void putInts(List<Integer> values) {
    putLong(values.size());
    values.forEach(this::putLong);
  }

  private void putNumeric(Numeric numeric) {
    if (numeric.isCompact()) {
      putNumeric(numeric.unscaled(), numeric.scale());
      return;
    }
    if (!numeric.isFinite()) {
      putText(numeric.toString());
      return;
    }
    BigDecimal stripped = numeric.value().stripTrailingZeros();
    putLong(stripped.signum() == 0 ? 0 : stripped.scale());
    byte[] digits = stripped.unscaledValue().toByteArray();
    putBytes(digits, 0, digits.length);
  }

  /// Writes the same bytes as for a large number of equal value: the shortest two's complement,
  /// without trailing zeros.
  private void putNumeric(long unscaled, int scale) {
    long digits = unscaled;
    long stripped = digits == 0 ? 0 : scale;
    while (digits != 0 && digits % 10 == 0) {
      digits /= 10;
      stripped--;
    }
    putLong(stripped);
    int bits = Long.SIZE - Long.numberOfLeadingZeros(digits < 0 ? ~digits : digits);
    int width = bits / 8 + 1;
    putLong(width);
    for (int shift = (width - 1) * 8; shift >= 0; shift -= 8) {
      putByte((byte) (digits >> shift));
    }
  }

  private void putInterval(Interval interval) {
    BigInteger days = BigInteger.valueOf(interval.wholeDays());
    BigInteger micros =
        days.multiply(BigInteger.valueOf(86_400_000_000L))
            .add(BigInteger.valueOf(interval.restMicros()));
    byte[] digits = micros.toByteArray();
    putBytes(digits, 0, digits.length);
  }

  private void putText(String text) {
    byte[] utf8 = text.getBytes(StandardCharsets.UTF_8);
    putBytes(utf8, 0, utf8.length);
  }

  private void putDouble(double value) {
    putLong(Double.doubleToLongBits(value + 0.0));
  }

  private void putByte(int value) {
    reserve(1);
    bytes[length++] = (byte) value;
  }

  private void putLong(long value) {
    reserve(8);
    WORDS.set(bytes, length, value);
    length += 8;
  }

  private void putBytes(byte[] source, int from, int end) {
    putLong(end - from);
    reserve(end - from);
    System.arraycopy(source, from, bytes, length, end - from);
    length += end - from;
  }

  private void reserve(int more) {
    if (bytes.length - length < more) {
      bytes = Arrays.copyOf(bytes, Math.max(bytes.length * 2, length + more));
    }
  }
}
