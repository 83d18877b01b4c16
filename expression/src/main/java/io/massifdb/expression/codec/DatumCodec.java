package io.massifdb.expression.codec;

import io.massifdb.expression.bytes.ByteReader;
import io.massifdb.expression.bytes.ByteWriter;
import io.massifdb.expression.type.RowType;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.value.ArrayValue;
import io.massifdb.expression.value.Interval;
import io.massifdb.expression.value.Numeric;
import io.massifdb.expression.value.RecordValue;
import io.massifdb.expression.vector.NumericVector;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// The bytes of one value of a known type, without regard to order: constants in programs, columns
/// of variable length in rows, objects in batches. Text and bytea are their plain bytes up to the
/// end of the reader, so the container keeps the length; [#write] adds it.
public final class DatumCodec {
  private static final int NAN = 0;
  private static final int INFINITY = 1;
  private static final int NEGATIVE_INFINITY = 2;
  private static final int SMALL = 3;
  private static final int BIG = 4;

  private DatumCodec() {}

  /// Writes a built-in type as its oid and modifier, and a user-defined type as 0 and its
  /// definition.
  public static void writeType(ByteWriter out, SqlType type) {
    if (UserTypeCodec.isNeeded(type)) {
      out.writeVarint(0);
      UserTypeCodec.write(out, type);
      return;
    }
    out.writeVarint(type.oid());
    out.writeSigned(type.typmod());
  }

  public static SqlType readType(ByteReader in) {
    int oid = in.readCount();
    if (oid == 0) {
      return UserTypeCodec.read(in);
    }
    SqlType type = SqlType.fromOid(oid, (int) in.readSigned());
    if (type == null) {
      throw ByteReader.corrupted();
    }
    return type;
  }

  public static void writeNullable(ByteWriter out, @Nullable Object value, SqlType type) {
    out.writeByte(value == null ? 0 : 1);
    if (value != null) {
      write(out, value, type);
    }
  }

  public static @Nullable Object readNullable(ByteReader in, SqlType type) {
    return in.readByte() == 0 ? null : read(in, type);
  }

  /// Self-delimiting form.
  public static void write(ByteWriter out, Object value, SqlType type) {
    switch (value) {
      case String text -> out.writeString(text);
      case byte[] bytes -> {
        out.writeVarint(bytes.length);
        out.writeBytes(bytes);
      }
      default -> writeBody(out, value, type);
    }
  }

  public static Object read(ByteReader in, SqlType type) {
    if (type.kind().isText()) {
      return in.readString();
    }
    return type.kind().isBytes() ? in.readBytes(in.readCount()) : readBody(in, type);
  }

  /// Writes the value without its length, which the container must record.
  static void writeBody(ByteWriter out, Object value, SqlType type) {
    switch (value) {
      case Boolean truth -> out.writeByte(truth ? 1 : 0);
      case Long number -> out.writeSigned(number);
      case Double number -> out.writeLong(Double.doubleToRawLongBits(number));
      case String text -> out.writeBytes(text.getBytes(StandardCharsets.UTF_8));
      case byte[] bytes -> out.writeBytes(bytes);
      case UUID uuid -> {
        out.writeLong(uuid.getMostSignificantBits());
        out.writeLong(uuid.getLeastSignificantBits());
      }
      case Numeric numeric -> writeNumeric(out, numeric);
      case Interval interval -> {
        // An infinity has twice the months that any finite interval can have.
        out.writeSigned(interval.infinite() ? 2L * interval.months() : interval.months());
        out.writeSigned(interval.days());
        out.writeSigned(interval.micros());
      }
      case ArrayValue array -> writeArray(out, array);
      case RecordValue row -> writeRecord(out, row);
      default -> throw new AssertionError("no datum of " + type + ": " + value.getClass());
    }
  }

  private static Interval readInterval(ByteReader in) {
    long months = in.readSigned();
    Interval parts = new Interval((int) months, (int) in.readSigned(), in.readSigned());
    return months == parts.months() ? parts : Interval.infinity(months > 0);
  }

  static Object readBody(ByteReader in, SqlType type) {
    return switch (type.kind().datum()) {
      case BOOLEAN -> in.readByte() != 0;
      case LONG -> in.readSigned();
      case DOUBLE -> Double.longBitsToDouble(in.readLong());
      case TEXT -> new String(in.readBytes(in.remaining()), StandardCharsets.UTF_8);
      case BYTES -> in.readBytes(in.remaining());
      case UUID -> new UUID(in.readLong(), in.readLong());
      case NUMERIC -> readNumeric(in, in.readByte());
      case INTERVAL -> readInterval(in);
      case ARRAY -> readArray(in, type);
      case RECORD -> readRecord(in, type.row());
      case ANY -> throw new AssertionError("no datum of " + type);
    };
  }

  private static void writeNumeric(ByteWriter out, Numeric numeric) {
    if (!numeric.isFinite()) {
      out.writeByte(numeric.isNaN() ? NAN : numeric.signum() > 0 ? INFINITY : NEGATIVE_INFINITY);
      return;
    }
    if (numeric.isCompact()) {
      out.writeByte(SMALL);
      out.writeVarint(numeric.scale());
      out.writeSigned(numeric.unscaled());
      return;
    }
    BigDecimal value = numeric.value();
    BigInteger unscaled = value.unscaledValue();
    if (unscaled.bitLength() < 64) {
      out.writeByte(SMALL);
      out.writeVarint(value.scale());
      out.writeSigned(unscaled.longValue());
    } else {
      byte[] bytes = unscaled.toByteArray();
      out.writeByte(BIG);
      out.writeVarint(value.scale());
      out.writeVarint(bytes.length);
      out.writeBytes(bytes);
    }
  }

  /// Writes the numeric at `row` in the format of [#write].
  static void writeNumeric(ByteWriter out, NumericVector numbers, int row) {
    if (numbers.isCompact(row)) {
      out.writeByte(SMALL);
      out.writeVarint(numbers.scale(row));
      out.writeSigned(numbers.unscaled(row));
    } else {
      writeNumeric(out, numbers.getNumeric(row));
    }
  }

  static void readNumeric(ByteReader in, NumericVector numbers, int row) {
    int form = in.readByte();
    if (form == SMALL) {
      int scale = in.readCount();
      numbers.setNumber(row, in.readSigned(), scale);
    } else {
      numbers.setNumeric(row, readNumeric(in, form));
    }
  }

  private static Numeric readNumeric(ByteReader in, int form) {
    return switch (form) {
      case NAN -> Numeric.NAN;
      case INFINITY -> Numeric.INFINITY;
      case NEGATIVE_INFINITY -> Numeric.NEGATIVE_INFINITY;
      case SMALL -> {
        int scale = in.readCount();
        yield Numeric.of(in.readSigned(), scale);
      }
      case BIG -> {
        int scale = in.readCount();
        yield Numeric.of(new BigDecimal(new BigInteger(in.readBytes(in.readCount())), scale));
      }
      default -> throw ByteReader.corrupted();
    };
  }

  private static void writeArray(ByteWriter out, ArrayValue array) {
    writeType(out, array.element());
    out.writeVarint(array.dimensions().size());
    for (int i = 0; i < array.dimensions().size(); i++) {
      out.writeVarint(array.dimensions().get(i));
      out.writeSigned(array.lowerBounds().get(i));
    }
    for (Object value : array.values()) {
      writeNullable(out, value, array.element());
    }
  }

  /// Prefers the declared type to the one stored with the value, because an enum or composite type
  /// may have been altered since.
  private static SqlType current(SqlType written, SqlType declared) {
    return declared.kind() == written.kind() && UserTypeCodec.isNeeded(declared)
        ? declared
        : written;
  }

  private static ArrayValue readArray(ByteReader in, SqlType type) {
    SqlType element = current(readType(in), type.elementType());
    int depth = in.readCount();
    List<Integer> dimensions = new ArrayList<>();
    List<Integer> lowerBounds = new ArrayList<>();
    int count = depth == 0 ? 0 : 1;
    for (int i = 0; i < depth; i++) {
      int length = in.readCount();
      dimensions.add(length);
      lowerBounds.add((int) in.readSigned());
      count = Math.multiplyExact(count, length);
    }
    List<@Nullable Object> values = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      values.add(readNullable(in, element));
    }
    return new ArrayValue(element, values, dimensions, lowerBounds);
  }

  private static void writeRecord(ByteWriter out, RecordValue row) {
    out.writeVarint(row.types().size());
    for (int i = 0; i < row.types().size(); i++) {
      writeType(out, row.types().get(i));
      writeNullable(out, row.values().get(i), row.types().get(i));
    }
  }

  /// Fields added to the type after the value was written are NULL.
  private static RecordValue readRecord(ByteReader in, @Nullable RowType row) {
    List<SqlType> declared = row == null ? List.of() : row.types();
    int count = in.readCount();
    List<SqlType> types = new ArrayList<>();
    List<@Nullable Object> values = new ArrayList<>();
    for (int i = 0; i < Math.max(count, declared.size()); i++) {
      SqlType written = i < count ? readType(in) : declared.get(i);
      types.add(i < declared.size() ? current(written, declared.get(i)) : written);
      values.add(i < count ? readNullable(in, types.get(i)) : null);
    }
    return new RecordValue(types, values);
  }
}
