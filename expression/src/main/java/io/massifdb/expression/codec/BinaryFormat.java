package io.massifdb.expression.codec;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.bytes.ByteReader;
import io.massifdb.expression.bytes.ByteWriter;
import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.datatype.Casts;
import io.massifdb.expression.datatype.DataType;
import io.massifdb.expression.datatype.network.NetworkFormat;
import io.massifdb.expression.json.JsonPathParser;
import io.massifdb.expression.json.JsonPathText;
import io.massifdb.expression.json.JsonText;
import io.massifdb.expression.memory.LongLoop;
import io.massifdb.expression.text.TextEncoding;
import io.massifdb.expression.type.RowType;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.value.ArrayValue;
import io.massifdb.expression.value.DateTimes;
import io.massifdb.expression.value.Interval;
import io.massifdb.expression.value.Numeric;
import io.massifdb.expression.value.RecordValue;
import io.massifdb.expression.value.ZonedTimes;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// PostgreSQL's binary wire forms (`typsend`, `typreceive`).
public final class BinaryFormat {
  /// Days and µs from 1970 to 2000, where PostgreSQL counts from.
  public static final long EPOCH_DAYS = 10_957;

  public static final long EPOCH_MICROS = EPOCH_DAYS * DateTimes.MICROS_PER_DAY;
  private static final int POSITIVE = 0;
  private static final int NEGATIVE = 0x4000;
  private static final int NAN = 0xC000;
  private static final int INFINITY = 0xD000;
  private static final int NEGATIVE_INFINITY = 0xF000;

  private BinaryFormat() {}

  public static byte[] encode(Object value, SqlType type) {
    return encode(value, type, TextEncoding.UTF8);
  }

  /// @param encoding of the texts within the value
  public static byte[] encode(Object value, SqlType type, TextEncoding encoding) {
    ByteWriter out = new ByteWriter(16);
    write(out, value, type, encoding);
    return out.toBytes();
  }

  private static void write(ByteWriter out, Object value, SqlType type, TextEncoding encoding) {
    DataType own = type.kind().dataType();
    if (own != null) {
      own.send(out, value, type, encoding);
      return;
    }
    switch (type.kind()) {
      case BOOLEAN -> out.writeByte((Boolean) value ? 1 : 0);
      case INT2 -> out.writeShort(((Long) value).intValue());
      case INT8 -> out.writeLong((Long) value);
      case INT4,
          OID,
          XID,
          REGPROC,
          REGPROCEDURE,
          REGOPER,
          REGOPERATOR,
          REGCOLLATION,
          REGCONFIG,
          REGDICTIONARY,
          REGCLASS,
          REGTYPE,
          REGROLE,
          REGNAMESPACE ->
          out.writeInt(((Long) value).intValue());
      case FLOAT4 -> out.writeInt(Float.floatToIntBits(((Double) value).floatValue()));
      case FLOAT8 -> out.writeLong(Double.doubleToLongBits((Double) value));
      case NUMERIC -> writeNumeric(out, (Numeric) value);
      case BYTEA, MACADDR, PG_LSN -> out.writeBytes((byte[]) value);
      case INET, CIDR -> NetworkFormat.write(out, (byte[]) value, type);
      case DATE -> {
        long days = (Long) value;
        out.writeInt((int) (DateTimes.isInfiniteDate(days) ? days : days - EPOCH_DAYS));
      }
      case TIME -> out.writeLong((Long) value);
      case TIMETZ -> {
        long datum = (Long) value;
        out.writeLong(ZonedTimes.time(datum));
        out.writeInt(-ZonedTimes.offset(datum));
      }
      case TIMESTAMP, TIMESTAMPTZ -> {
        long micros = (Long) value;
        out.writeLong(DateTimes.isInfinite(micros) ? micros : micros - EPOCH_MICROS);
      }
      case INTERVAL -> {
        Interval interval = (Interval) value;
        out.writeLong(interval.micros());
        out.writeInt(interval.days());
        out.writeInt(interval.months());
      }
      case UUID -> {
        UUID uuid = (UUID) value;
        out.writeLong(uuid.getMostSignificantBits());
        out.writeLong(uuid.getLeastSignificantBits());
      }
      case JSONB, JSONPATH -> {
        out.writeByte(1);
        out.writeBytes(encoding.encode(value.toString()));
      }
      case ARRAY, INT2VECTOR, OIDVECTOR -> writeArray(out, (ArrayValue) value, encoding);
      case RECORD -> writeRecord(out, (RecordValue) value, encoding);
      case ENUM -> out.writeBytes(encoding.encode(type.label((Long) value)));
      default -> out.writeBytes(encoding.encode(value.toString()));
    }
  }

  public static Object decode(byte[] bytes, SqlType type) {
    return decode(bytes, type, TextEncoding.UTF8);
  }

  /// Reads a value; 22P03 when the bytes are none of the type.
  public static Object decode(byte[] bytes, SqlType type, TextEncoding encoding) {
    ByteReader in = new ByteReader(bytes);
    Object value;
    try {
      value = read(in, type, encoding);
    } catch (SqlException exception) {
      if (exception.state().equals(SqlState.DATA_CORRUPTED)) {
        throw new SqlException(SqlState.PROTOCOL_VIOLATION, "insufficient data left in message");
      }
      throw exception;
    }
    if (!in.atEnd()) {
      throw malformed("incorrect binary data format");
    }
    return value;
  }

  /// The 22P03 of bytes that are no value.
  public static SqlException malformed(String message) {
    return new SqlException(SqlState.INVALID_BINARY_REPRESENTATION, message);
  }

  private static Object read(ByteReader in, SqlType type, TextEncoding encoding) {
    DataType own = type.kind().dataType();
    if (own != null) {
      return Casts.applyModifiers(own.receive(in, type, encoding), type, false);
    }
    return switch (type.kind()) {
      case BOOLEAN -> in.readByte() != 0;
      case INT2 -> (long) in.readShort();
      case INT4 -> (long) in.readInt();
      case INT8 -> in.readLong();
      case OID,
          XID,
          REGPROC,
          REGPROCEDURE,
          REGOPER,
          REGOPERATOR,
          REGCOLLATION,
          REGCONFIG,
          REGDICTIONARY,
          REGCLASS,
          REGTYPE,
          REGROLE,
          REGNAMESPACE ->
          Integer.toUnsignedLong(in.readInt());
      case FLOAT4 -> (double) Float.intBitsToFloat(in.readInt());
      case FLOAT8 -> Double.longBitsToDouble(in.readLong());
      case NUMERIC -> Casts.applyModifiers(readNumeric(in), type, false);
      case BYTEA -> in.readBytes(in.remaining());
      case MACADDR -> in.readBytes(6);
      case PG_LSN -> in.readBytes(8);
      case INET, CIDR -> NetworkFormat.read(in, type);
      case DATE -> readDate(in.readInt());
      case TIME -> readTime(in.readLong());
      case TIMETZ -> readTimeTz(readTime(in.readLong()), -in.readInt());
      case TIMESTAMP, TIMESTAMPTZ -> readTimestamp(in.readLong());
      case INTERVAL -> {
        long micros = in.readLong();
        int days = in.readInt();
        yield new Interval(in.readInt(), days, micros);
      }
      case UUID -> new UUID(in.readLong(), in.readLong());
      case JSONB -> {
        if (in.readByte() != 1) {
          throw malformed("unsupported jsonb version number");
        }
        yield JsonText.canonical(readText(in, encoding));
      }
      case JSONPATH -> {
        if (in.readByte() != 1) {
          throw malformed("unsupported jsonpath version number");
        }
        yield JsonPathText.of(JsonPathParser.parse(readText(in, encoding)));
      }
      case JSON -> {
        String text = readText(in, encoding);
        JsonText.check(text);
        yield text;
      }
      case ARRAY, INT2VECTOR, OIDVECTOR -> readArray(in, type, encoding);
      case RECORD -> {
        RowType row = type.row();
        EvaluationContext none = EvaluationContext.NONE;
        yield row == null
            ? readRecord(in, encoding)
            : row.checked(row.convert(readRecord(in, encoding), false, none), none);
      }
      case ENUM -> type.place(readText(in, encoding));
      default -> Casts.applyModifiers(readText(in, encoding), type, false);
    };
  }

  private static Long readDate(int days) {
    return DateTimes.isInfiniteDate(days) ? days : DateTimes.checkedDate(days + EPOCH_DAYS);
  }

  private static Long readTime(long micros) {
    if (micros < 0 || micros > DateTimes.MICROS_PER_DAY) {
      throw new SqlException(SqlState.DATETIME_FIELD_OVERFLOW, "time out of range");
    }
    return micros;
  }

  private static Long readTimeTz(long time, int offset) {
    if (!ZonedTimes.isOffset(offset)) {
      throw new SqlException(
          SqlState.INVALID_TIME_ZONE_DISPLACEMENT_VALUE, "time zone displacement out of range");
    }
    return ZonedTimes.of(time, offset);
  }

  private static Long readTimestamp(long micros) {
    if (DateTimes.isInfinite(micros)) {
      return micros;
    }
    if (micros > Long.MAX_VALUE - EPOCH_MICROS) {
      throw DateTimes.outOfRange();
    }
    return DateTimes.checkedTimestamp(micros + EPOCH_MICROS);
  }

  private static String readText(ByteReader in, TextEncoding encoding) {
    return encoding.decode(in.readBytes(in.remaining()));
  }

  /// Base 10000 digits with the weight of the first one.
  private static void writeNumeric(ByteWriter out, Numeric numeric) {
    if (!numeric.isFinite()) {
      out.writeInt(0);
      out.writeShort(numeric.isNaN() ? NAN : numeric.signum() > 0 ? INFINITY : NEGATIVE_INFINITY);
      out.writeShort(0);
      return;
    }
    BigDecimal value = numeric.value();
    BigInteger whole = value.abs().toBigInteger();
    List<Integer> digits = new ArrayList<>();
    int weight = -1;
    if (whole.signum() != 0) {
      String text = whole.toString();
      String padded = "0".repeat((4 - text.length() % 4) % 4) + text;
      weight = padded.length() / 4 - 1;
      addGroups(digits, padded);
    }
    if (value.scale() > 0) {
      String fraction = value.abs().unscaledValue().toString();
      fraction = "0".repeat(Math.max(0, value.scale() - fraction.length())) + fraction;
      fraction = fraction.substring(fraction.length() - value.scale());
      addGroups(digits, fraction + "0".repeat((4 - fraction.length() % 4) % 4));
    }
    while (!digits.isEmpty() && digits.getFirst() == 0) {
      digits.removeFirst();
      weight--;
    }
    while (!digits.isEmpty() && digits.getLast() == 0) {
      digits.removeLast();
    }
    out.writeShort(digits.size());
    out.writeShort(digits.isEmpty() ? 0 : weight);
    out.writeShort(value.signum() < 0 ? NEGATIVE : POSITIVE);
    out.writeShort(value.scale());
    digits.forEach(out::writeShort);
  }

  private static void addGroups(List<Integer> digits, String text) {
    for (int i = 0; i < text.length(); i += 4) {
      digits.add(Integer.parseInt(text, i, i + 4, 10));
    }
  }

  private static Numeric readNumeric(ByteReader in) {
    int count = in.readShort();
    int weight = in.readShort();
    int sign = in.readShort() & 0xffff;
    int scale = in.readShort();
    switch (sign) {
      case NAN -> {
        return Numeric.NAN;
      }
      case INFINITY -> {
        return Numeric.INFINITY;
      }
      case NEGATIVE_INFINITY -> {
        return Numeric.NEGATIVE_INFINITY;
      }
      case POSITIVE, NEGATIVE -> {}
      default -> throw malformed("invalid sign in external \"numeric\" value");
    }
    if (count < 0 || scale < 0) {
      throw malformed("invalid length in external \"numeric\" value");
    }
    StringBuilder digits = new StringBuilder("0");
    for (int i = 0; i < count; i++) {
      int digit = in.readShort();
      if (digit < 0 || digit > 9999) {
        throw malformed("invalid digit in external \"numeric\" value");
      }
      digits.append(Integer.toString(digit + 10_000), 1, 5);
    }
    BigDecimal value = new BigDecimal(new BigInteger(digits.toString()), 4 * (count - weight - 1));
    BigDecimal scaled = value.setScale(scale, RoundingMode.DOWN);
    return Numeric.of(sign == NEGATIVE ? scaled.negate() : scaled);
  }

  private static void writeArray(ByteWriter out, ArrayValue array, TextEncoding encoding) {
    out.writeInt(array.dimensions().size());
    out.writeInt(array.values().contains(null) ? 1 : 0);
    out.writeInt(array.element().oid());
    for (int i = 0; i < array.dimensions().size(); i++) {
      out.writeInt(array.dimensions().get(i));
      out.writeInt(array.lowerBounds().get(i));
    }
    for (Object value : array.values()) {
      writeElement(out, value, array.element(), encoding);
    }
  }

  private static void writeElement(
      ByteWriter out, @Nullable Object value, SqlType type, TextEncoding encoding) {
    if (value == null) {
      out.writeInt(-1);
    } else {
      byte[] bytes = encode(value, type, encoding);
      out.writeInt(bytes.length);
      out.writeBytes(bytes);
    }
  }

  private static @Nullable Object readElement(ByteReader in, SqlType type, TextEncoding encoding) {
    int length = in.readInt();
    if (length < -1) {
      throw malformed("invalid length of an element");
    }
    return length < 0 ? null : decode(in.readBytes(length), type, encoding);
  }

  private static ArrayValue readArray(ByteReader in, SqlType type, TextEncoding encoding) {
    int depth = in.readInt();
    in.readInt();
    int element = in.readInt();
    if (depth < 0 || depth > 6) {
      throw malformed("invalid array header");
    }
    if (element != type.elementType().oid()) {
      throw new SqlException(SqlState.DATATYPE_MISMATCH, "wrong element type");
    }
    List<Integer> dimensions = new ArrayList<>();
    List<Integer> lowerBounds = new ArrayList<>();
    long count = depth == 0 ? 0 : 1;
    for (int i = 0; i < depth; i++) {
      int length = in.readInt();
      dimensions.add(length);
      int lowerBound = in.readInt();
      lowerBounds.add(lowerBound);
      if ((long) lowerBound + length > Integer.MAX_VALUE) {
        throw new SqlException(
            SqlState.PROGRAM_LIMIT_EXCEEDED, "array lower bound is too large: " + lowerBound);
      }
      count *= length;
      if (length < 0 || count * 4 > in.remaining()) {
        throw malformed("invalid array dimensions");
      }
    }
    List<@Nullable Object> values = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      LongLoop.turn(i);
      values.add(readElement(in, type.elementType(), encoding));
    }
    return count == 0
        ? new ArrayValue(type.elementType(), values, List.of(), List.of())
        : new ArrayValue(type.elementType(), values, dimensions, lowerBounds);
  }

  private static void writeRecord(ByteWriter out, RecordValue row, TextEncoding encoding) {
    out.writeInt(row.types().size());
    for (int i = 0; i < row.types().size(); i++) {
      out.writeInt(row.types().get(i).oid());
      writeElement(out, row.values().get(i), row.types().get(i), encoding);
    }
  }

  private static RecordValue readRecord(ByteReader in, TextEncoding encoding) {
    int count = in.readInt();
    List<SqlType> types = new ArrayList<>();
    List<@Nullable Object> values = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      SqlType type = SqlType.fromOid(in.readInt(), -1);
      if (type == null) {
        throw malformed("unknown type in record");
      }
      types.add(type);
      values.add(readElement(in, type, encoding));
    }
    return new RecordValue(types, values);
  }
}
