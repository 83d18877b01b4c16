package io.massifdb.expression.codec;

import static java.util.Objects.requireNonNull;

import io.massifdb.expression.bytes.ByteReader;
import io.massifdb.expression.bytes.ByteWriter;
import io.massifdb.expression.collation.KeyOrder;
import io.massifdb.expression.datatype.DataTypes;
import io.massifdb.expression.type.RowType;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.type.TypeKind;
import io.massifdb.expression.value.ArrayValue;
import io.massifdb.expression.value.Interval;
import io.massifdb.expression.value.Numeric;
import io.massifdb.expression.value.RecordValue;
import io.massifdb.expression.vector.LongVector;
import io.massifdb.expression.vector.Vector;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// Reads a key part by part; the format is in [KeyCodec].
public final class KeyReader {
  private final ByteReader in;
  private int inversion;

  public KeyReader(byte[] key) {
    this.in = new ByteReader(key);
  }

  /// Reads a key that is a part of the array.
  public KeyReader(byte[] bytes, int start, int end) {
    this.in = new ByteReader(bytes, start, end);
  }

  static int width(TypeKind kind) {
    return switch (kind) {
      case INT2 -> 2;
      case INT4, DATE, OID -> 4;
      default -> kind.isRegistered() ? 4 : 8;
    };
  }

  static boolean isUnsigned(TypeKind kind) {
    return kind == TypeKind.OID || kind.isRegistered();
  }

  public long readId() {
    int first = in.readByte();
    if (first < 240) {
      return first;
    }
    long id = 0;
    for (int i = 239; i < first; i++) {
      id = (id << 8) | in.readByte();
    }
    return id;
  }

  public @Nullable Object read(KeyColumn column) {
    inversion = column.descending() ? 0xff : 0;
    int tag = next();
    Object value = tag == 1 ? readValue(column.type()) : null;
    inversion = 0;
    return value;
  }

  /// Passes a value, if possible without decoding it.
  public void skip(KeyColumn column) {
    switch (column.type().kind().datum()) {
      case TEXT, BYTES -> {
        inversion = column.descending() ? 0xff : 0;
        for (boolean isInside = next() == 1; isInside; ) {
          isInside = next() != 0 || next() != 1;
        }
        inversion = 0;
      }
      default -> read(column);
    }
  }

  /// Sets a row of a vector of the column's type.
  public void readInto(KeyColumn column, Vector target, int at) {
    if (!(target instanceof LongVector longs) || column.type().kind() == TypeKind.BOOLEAN) {
      target.set(at, read(column));
      return;
    }
    inversion = column.descending() ? 0xff : 0;
    if (next() == 1) {
      longs.setLong(at, readLong(column.type().kind()));
    } else {
      longs.setNull(at);
    }
    inversion = 0;
  }

  public int position() {
    return in.position();
  }

  private int next() {
    return in.readByte() ^ inversion;
  }

  private int nextInt() {
    return inversion == 0 ? in.readInt() : ~in.readInt();
  }

  private long nextLong() {
    return inversion == 0 ? in.readLong() : ~in.readLong();
  }

  private Object readValue(SqlType type) {
    return switch (type.kind().datum()) {
      case BOOLEAN -> next() != 0;
      case LONG -> readLong(type.kind());
      case DOUBLE -> {
        long bits = nextLong();
        yield Double.longBitsToDouble(bits < 0 ? bits ^ Long.MIN_VALUE : ~bits);
      }
      case TEXT, BYTES -> readBytes(type);
      case UUID -> new UUID(nextLong(), nextLong());
      case NUMERIC -> readNumeric(type);
      case INTERVAL -> {
        long days = nextLong() ^ Long.MIN_VALUE;
        long micros = nextLong() ^ Long.MIN_VALUE;
        yield days == Long.MAX_VALUE || days == Long.MIN_VALUE
            ? Interval.infinity(days > 0)
            : new Interval((int) (days / 30), (int) (days % 30), micros);
      }
      case ARRAY -> readArray(type.elementType());
      case RECORD -> readRecord(requireNonNull(type.row()));
      case ANY -> throw new AssertionError("no key of " + type);
    };
  }

  private long readLong(TypeKind kind) {
    return switch (width(kind)) {
      case 2 -> {
        int high = next();
        yield (short) (((high << 8) | next()) ^ 0x8000);
      }
      case 4 ->
          isUnsigned(kind) ? Integer.toUnsignedLong(nextInt()) : nextInt() ^ Integer.MIN_VALUE;
      default -> nextLong() ^ Long.MIN_VALUE;
    };
  }

  private Object readBytes(SqlType type) {

    ByteWriter bytes = new ByteWriter(16);
    while (true) {
      int next = next();
      if (next == 0 && next() == 1) {
        break;
      }
      bytes.writeByte(next);
    }
    KeyOrder order = DataTypes.keyOrder(type);
    if (order != null) {
      return order.value(bytes.toBytes());
    }
    if (type.kind().isBytes()) {
      return bytes.toBytes();
    }
    String text = new String(bytes.buffer(), 0, bytes.size(), StandardCharsets.UTF_8);
    if (type.kind() != TypeKind.CHAR || type.precision() < 0) {
      return text;
    }
    return text + " ".repeat(Math.max(0, type.precision() - text.codePointCount(0, text.length())));
  }

  private Numeric readNumeric(SqlType type) {
    int rank = next();
    return switch (rank) {
      case 1 -> Numeric.NEGATIVE_INFINITY;
      case 3 -> scaled(BigDecimal.ZERO, type);
      case 5 -> Numeric.INFINITY;
      case 6 -> Numeric.NAN;
      case 2, 4 -> {
        int outer = inversion;
        inversion = rank == 2 ? inversion ^ 0xff : inversion;
        BigDecimal magnitude = readMagnitude();
        inversion = outer;
        yield scaled(rank == 2 ? magnitude.negate() : magnitude, type);
      }
      default -> throw ByteReader.corrupted();
    };
  }

  private BigDecimal readMagnitude() {
    int exponent = nextInt() ^ Integer.MIN_VALUE;
    StringBuilder digits = new StringBuilder();
    for (int pair = next(); pair != 0; pair = next()) {
      digits.append((char) ('0' + (pair - 1) / 10)).append((char) ('0' + (pair - 1) % 10));
    }
    BigInteger unscaled = new BigInteger(digits.toString());
    return new BigDecimal(unscaled, digits.length() - exponent).stripTrailingZeros();
  }

  private static Numeric scaled(BigDecimal value, SqlType type) {
    return type.precision() < 0 || type.scale() < value.scale()
        ? Numeric.of(value)
        : Numeric.of(value.setScale(type.scale()));
  }

  private RecordValue readRecord(RowType row) {
    List<SqlType> types = row.fields().stream().map(RowType.Field::type).toList();
    @Nullable Object[] values = new @Nullable Object[types.size()];
    for (int i = 0, tag = next(); tag != 4; i++, tag = next()) {
      values[i] = tag == 2 ? readValue(types.get(i)) : null;
    }
    return new RecordValue(types, Arrays.asList(values));
  }

  private ArrayValue readArray(SqlType element) {
    List<@Nullable Object> values = new ArrayList<>();
    for (int tag = next(); tag != 1; tag = next()) {
      values.add(tag == 2 ? readValue(element) : null);
    }
    int depth = next();
    List<Integer> dimensions = new ArrayList<>();
    List<Integer> lowerBounds = new ArrayList<>();
    for (int i = 0; i < depth; i++) {
      dimensions.add(nextInt() ^ Integer.MIN_VALUE);
    }
    for (int i = 0; i < depth; i++) {
      lowerBounds.add(nextInt() ^ Integer.MIN_VALUE);
    }
    return new ArrayValue(element, values, dimensions, lowerBounds);
  }
}
