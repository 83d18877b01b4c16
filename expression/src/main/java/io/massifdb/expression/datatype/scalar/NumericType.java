package io.massifdb.expression.datatype.scalar;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.bytes.ByteReader;
import io.massifdb.expression.bytes.ByteWriter;
import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.codec.BinaryFormat;
import io.massifdb.expression.datatype.DataType;
import io.massifdb.expression.text.TextEncoding;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.type.TypeKind;
import io.massifdb.expression.value.NumberText;
import io.massifdb.expression.value.Numeric;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.List;

/// `numeric`.
public final class NumericType implements DataType {
  private static final int POSITIVE = 0;
  private static final int NEGATIVE = 0x4000;
  private static final int NAN = 0xC000;
  private static final int INFINITY = 0xD000;
  private static final int NEGATIVE_INFINITY = 0xF000;

  @Override
  public Object parse(String text, SqlType type, EvaluationContext context) {
    return NumberText.parseNumeric(text);
  }

  /// Writes digits to the base 10,000, with the weight of the first one.
  @Override
  public void send(ByteWriter out, Object value, SqlType type, TextEncoding encoding) {
    Numeric numeric = (Numeric) value;
    if (!numeric.isFinite()) {
      out.writeInt(0);
      out.writeShort(numeric.isNaN() ? NAN : numeric.signum() > 0 ? INFINITY : NEGATIVE_INFINITY);
      out.writeShort(0);
      return;
    }
    BigDecimal decimal = numeric.value();
    BigInteger whole = decimal.abs().toBigInteger();
    List<Integer> digits = new ArrayList<>();
    int weight = -1;
    if (whole.signum() != 0) {
      String text = whole.toString();
      String padded = "0".repeat((4 - text.length() % 4) % 4) + text;
      weight = padded.length() / 4 - 1;
      addGroups(digits, padded);
    }
    if (decimal.scale() > 0) {
      String fraction = decimal.abs().unscaledValue().toString();
      fraction = "0".repeat(Math.max(0, decimal.scale() - fraction.length())) + fraction;
      fraction = fraction.substring(fraction.length() - decimal.scale());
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
    out.writeShort(decimal.signum() < 0 ? NEGATIVE : POSITIVE);
    out.writeShort(decimal.scale());
    digits.forEach(out::writeShort);
  }

  private static void addGroups(List<Integer> digits, String text) {
    for (int i = 0; i < text.length(); i += 4) {
      digits.add(Integer.parseInt(text, i, i + 4, 10));
    }
  }

  @Override
  public Object receive(ByteReader in, SqlType type, TextEncoding encoding) {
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
      default -> throw BinaryFormat.malformed("invalid sign in external \"numeric\" value");
    }
    if (count < 0 || scale < 0) {
      throw BinaryFormat.malformed("invalid length in external \"numeric\" value");
    }
    StringBuilder digits = new StringBuilder("0");
    for (int i = 0; i < count; i++) {
      int digit = in.readShort();
      if (digit < 0 || digit > 9999) {
        throw BinaryFormat.malformed("invalid digit in external \"numeric\" value");
      }
      digits.append(Integer.toString(digit + 10_000), 1, 5);
    }
    BigDecimal value = new BigDecimal(new BigInteger(digits.toString()), 4 * (count - weight - 1));
    BigDecimal scaled = value.setScale(scale, RoundingMode.DOWN);
    return Numeric.of(sign == NEGATIVE ? scaled.negate() : scaled);
  }

  @Override
  public Object convert(
      Object value, SqlType from, SqlType to, boolean explicit, EvaluationContext context) {
    return switch (value) {
      case Long number -> Numeric.of(number);
      case Double number -> Numeric.of(number, from.kind() == TypeKind.FLOAT4 ? 6 : 15);
      case String json -> (Numeric) JsonType.scalar(json, to);
      default -> throw new AssertionError("no numeric: " + value.getClass());
    };
  }

  @Override
  public Object fit(Object value, SqlType type, boolean explicit) {
    Numeric number = (Numeric) value;
    if (number.isNaN()) {
      return number;
    }
    if (!number.isFinite()) {
      throw numericOverflow(
          type, "A field with precision %d, scale %d cannot hold an infinite value.");
    }
    BigDecimal rounded = number.value().setScale(type.scale(), RoundingMode.HALF_UP);
    if (rounded.signum() != 0 && rounded.precision() > type.precision()) {
      int digits = type.precision() - type.scale();
      throw numericOverflow(
          type,
          "A field with precision %d, scale %d must round to an absolute value less than "
              + (digits == 0 ? "1." : "10^" + digits + "."));
    }
    return Numeric.of(rounded);
  }

  private static SqlException numericOverflow(SqlType type, String detail) {
    return new SqlException(SqlState.NUMERIC_VALUE_OUT_OF_RANGE, "numeric field overflow")
        .withDetail(
            detail
                .replaceFirst("%d", Integer.toString(type.precision()))
                .replaceFirst("%d", Integer.toString(type.scale())));
  }
}
