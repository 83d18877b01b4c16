package io.massifdb.expression.datatype.bit;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.bytes.ByteReader;
import io.massifdb.expression.bytes.ByteWriter;
import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.codec.BinaryFormat;
import io.massifdb.expression.collation.KeyOrder;
import io.massifdb.expression.datatype.Casts;
import io.massifdb.expression.datatype.DataType;
import io.massifdb.expression.memory.Headroom;
import io.massifdb.expression.memory.LongLoop;
import io.massifdb.expression.text.TextEncoding;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.type.TypeKind;
import io.massifdb.expression.value.CheckedArithmetic;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.function.IntPredicate;

/// `bit` and `bit varying`. A datum is the bits from the left, filled up to bytes with zeros, and a
/// last byte that counts those zeros. Functions work on the digits.
public final class BitType implements DataType, KeyOrder {
  /// PostgreSQL's limit of a declared length.
  public static final int LENGTH_MAX = 83_886_080;

  static byte[] datum(CharSequence digits) {
    return datum(digits.length(), i -> digits.charAt(i) == '1');
  }

  /// @param isOne tells the bit at a position, counted from the left
  public static byte[] datum(int length, IntPredicate isOne) {
    int bytes = (length + 7) / 8;
    byte[] datum = new byte[bytes + 1];
    for (int i = 0; i < length; i++) {
      LongLoop.turn(i);
      if (isOne.test(i)) {
        datum[i / 8] |= (byte) (0x80 >> (i % 8));
      }
    }
    datum[bytes] = (byte) (bytes * 8L - length);
    return datum;
  }

  public static int length(Object value) {
    byte[] datum = (byte[]) value;
    return (datum.length - 1) * 8 - datum[datum.length - 1];
  }

  static String digits(Object value) {
    byte[] datum = (byte[]) value;
    Headroom.require(16L * datum.length);
    byte[] digits = new byte[length(datum)];
    for (int i = 0; i < digits.length; i++) {
      LongLoop.turn(i);
      digits[i] = (byte) ('0' + ((datum[i / 8] >> (7 - i % 8)) & 1));
    }
    return new String(digits, StandardCharsets.ISO_8859_1);
  }

  @Override
  public Object parse(String text, SqlType type, EvaluationContext context) {
    char first = text.isEmpty() ? 0 : Character.toLowerCase(text.charAt(0));
    int radix = first == 'x' ? 16 : 2;
    Headroom.require((radix == 2 ? 3L : 12L) * text.length());
    StringBuilder digits = new StringBuilder();
    for (int i = first == 'x' || first == 'b' ? 1 : 0; i < text.length(); i++) {
      LongLoop.turn(i);
      int point = text.codePointAt(i);
      int digit = point < 128 ? Character.digit(point, radix) : -1;
      if (digit < 0) {
        throw new SqlException(
            SqlState.INVALID_TEXT_REPRESENTATION,
            "\"%s\" is not a valid %s digit"
                .formatted(Character.toString(point), radix == 2 ? "binary" : "hexadecimal"));
      }
      digits.append(Integer.toBinaryString(digit + radix).substring(1));
    }
    return datum(digits);
  }

  @Override
  public String format(Object value, SqlType type, EvaluationContext context) {
    return digits(value);
  }

  @Override
  public void send(ByteWriter out, Object value, SqlType type, TextEncoding encoding) {
    byte[] datum = (byte[]) value;
    out.writeInt(length(datum));
    out.writeBytes(Arrays.copyOf(datum, datum.length - 1));
  }

  @Override
  public Object receive(ByteReader in, SqlType type, TextEncoding encoding) {
    int length = in.readInt();
    if (length < 0 || length > Integer.MAX_VALUE - 7) {
      throw BinaryFormat.malformed("invalid length in external bit string");
    }
    int bytes = (length + 7) / 8;
    byte[] datum = Arrays.copyOf(in.readBytes(bytes), bytes + 1);
    datum[bytes] = (byte) (bytes * 8 - length);
    if (bytes > 0) {
      datum[bytes - 1] &= (byte) (0xff << datum[bytes]);
    }
    return datum;
  }

  @Override
  public String casts(Casts.Context context) {
    return switch (context) {
      case IMPLICIT -> "bit>varbit varbit>bit";
      case ASSIGNMENT -> "";
      case EXPLICIT -> "bit>int4,int8 int4>bit int8>bit";
    };
  }

  @Override
  public Object convert(
      Object value, SqlType from, SqlType to, boolean explicit, EvaluationContext context) {
    if (value instanceof Long number) {
      int length = Math.max(1, to.precision());
      Headroom.require(2L * length);
      StringBuilder digits = new StringBuilder(length);
      for (int bit = length - 1; bit >= 0; bit--) {
        LongLoop.turn(bit);
        digits.append((number >> Math.min(bit, 63)) & 1);
      }
      return datum(digits);
    }
    if (!to.kind().isInteger()) {
      return value;
    }
    if (length(value) > to.kind().length() * 8) {
      throw CheckedArithmetic.integerOutOfRange(to);
    }
    long number = Long.parseUnsignedLong("0" + digits(value), 2);
    return to.kind() == TypeKind.INT4 ? (long) (int) number : number;
  }

  @Override
  public Object fit(Object value, SqlType type, boolean explicit) {
    int length = length(value);
    int wanted = type.precision();
    boolean varying = type.kind() == TypeKind.VARBIT;
    if (length == wanted || (varying && length < wanted)) {
      return value;
    }
    if (!explicit) {
      throw varying
          ? new SqlException(
              SqlState.STRING_DATA_RIGHT_TRUNCATION,
              "bit string too long for type " + type.sqlName())
          : new SqlException(
              SqlState.STRING_DATA_LENGTH_MISMATCH,
              "bit string length " + length + " does not match type bit(" + wanted + ")");
    }
    Headroom.require(2L * wanted);
    String digits = digits(value);
    return datum(
        length > wanted ? digits.substring(0, wanted) : digits + "0".repeat(wanted - length));
  }

  @Override
  public KeyOrder order(SqlType type) {
    return this;
  }

  @Override
  public byte[] key(Object value) {
    return digits(value).getBytes(StandardCharsets.ISO_8859_1);
  }

  @Override
  public Object value(byte[] key) {
    return datum(new String(key, StandardCharsets.ISO_8859_1));
  }

  @Override
  public boolean isExact() {
    return true;
  }
}
