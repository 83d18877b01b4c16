package io.massifdb.expression.datatype.scalar;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.bytes.ByteReader;
import io.massifdb.expression.bytes.ByteWriter;
import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.datatype.DataType;
import io.massifdb.expression.memory.LongLoop;
import io.massifdb.expression.text.TextEncoding;
import io.massifdb.expression.text.Texts;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.type.TypeKind;
import io.massifdb.expression.value.CheckedArithmetic;
import io.massifdb.expression.value.NumberSpelling;
import io.massifdb.expression.value.Numeric;
import java.math.BigInteger;
import java.math.RoundingMode;

/// `smallint`, `integer` and `bigint`.
public final class IntegerType implements DataType {
  @Override
  public Object parse(String text, SqlType type, EvaluationContext context) {
    long minimum = Long.MIN_VALUE >> (Long.SIZE - Byte.SIZE * type.kind().length());
    return parse(text, type, minimum, ~minimum);
  }

  static long parse(String text, SqlType type, long minimum, long maximum) {
    String digits = Texts.trim(text);
    if (!isInteger(digits)) {
      digits = NumberSpelling.plain(digits);
      // The object identifiers have only plain digits.
      if (!isInteger(digits) || maximum != ~minimum) {
        throw type.invalidInput(text);
      }
    }
    try {
      long value = Long.parseLong(digits);
      if (value >= minimum && value <= maximum) {
        return value;
      }
    } catch (NumberFormatException _) {
      // Too many digits: out of range, as below.
    }
    throw new SqlException(
        SqlState.NUMERIC_VALUE_OUT_OF_RANGE,
        "value \"" + text + "\" is out of range for type " + type.displayName());
  }

  private static boolean isInteger(String text) {
    int start = text.startsWith("-") || text.startsWith("+") ? 1 : 0;
    int end = start;
    while (end < text.length() && text.charAt(end) >= '0' && text.charAt(end) <= '9') {
      LongLoop.turn(end++);
    }
    return end > start && end == text.length();
  }

  @Override
  public void send(ByteWriter out, Object value, SqlType type, TextEncoding encoding) {
    long number = (Long) value;
    switch (type.kind().length()) {
      case Short.BYTES -> out.writeShort((int) number);
      case Integer.BYTES -> out.writeInt((int) number);
      default -> out.writeLong(number);
    }
  }

  @Override
  public Object receive(ByteReader in, SqlType type, TextEncoding encoding) {
    return switch (type.kind().length()) {
      case Short.BYTES -> (long) in.readShort();
      case Integer.BYTES -> (long) in.readInt();
      default -> in.readLong();
    };
  }

  @Override
  public Object convert(
      Object value, SqlType from, SqlType to, boolean explicit, EvaluationContext context) {
    return switch (value) {
      case Long number -> CheckedArithmetic.checkedInteger(number, to);
      case Boolean truth -> truth ? 1L : 0L;
      case Double number -> {
        double rounded = Math.rint(number);
        if (Double.isNaN(rounded) || rounded < -0x1p63 || rounded >= 0x1p63) {
          throw CheckedArithmetic.integerOutOfRange(to);
        }
        yield CheckedArithmetic.checkedInteger((long) rounded, to);
      }
      case Numeric number -> numericToInteger(number, to);
      case String text ->
          from.kind() == TypeKind.INTERNAL_CHAR
              ? (Long) (text.isEmpty() ? 0L : (byte) text.charAt(0))
              : numericToInteger((Numeric) JsonType.scalar(text, to), to);
      default -> throw new AssertionError("no integer: " + value.getClass());
    };
  }

  private static Long numericToInteger(Numeric number, SqlType to) {
    if (!number.isFinite()) {
      throw new SqlException(
          SqlState.FEATURE_NOT_SUPPORTED,
          "cannot convert " + (number.isNaN() ? "NaN" : "infinity") + " to " + to.displayName());
    }
    BigInteger rounded = number.value().setScale(0, RoundingMode.HALF_UP).unscaledValue();
    if (rounded.bitLength() > 63) {
      throw CheckedArithmetic.integerOutOfRange(to);
    }
    return CheckedArithmetic.checkedInteger(rounded.longValue(), to);
  }
}
