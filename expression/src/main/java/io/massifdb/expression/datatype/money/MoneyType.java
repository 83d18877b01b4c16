package io.massifdb.expression.datatype.money;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.bytes.ByteReader;
import io.massifdb.expression.bytes.ByteWriter;
import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.datatype.Casts;
import io.massifdb.expression.datatype.DataType;
import io.massifdb.expression.text.TextEncoding;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.type.TypeKind;
import io.massifdb.expression.value.Numeric;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.RoundingMode;
import java.util.Locale;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// `money` as under `lc_monetary = 'C'`: a number of cents, written `-$1,234.56`.
public final class MoneyType implements DataType {
  private static final Pattern AMOUNT =
      Pattern.compile(
          "\\s*+\\$?+\\s*+([-+(]?+)\\s*+\\$?+\\s*+([0-9,]*+(?:\\.[0-9,]*+)?+)([-+)$\\s]*+)");

  /// Longer numbers are cut before they are read: no digit behind the third decimal counts.
  private static final int DIGITS_MAX = 24;

  @Override
  public Object parse(String text, SqlType type, EvaluationContext context) {
    Matcher amount = AMOUNT.matcher(text);
    if (!amount.matches()) {
      throw type.invalidInput(text);
    }
    String digits = "0" + amount.group(2).replace(",", "").replaceFirst("^0+", "");
    BigDecimal value = new BigDecimal(digits.substring(0, Math.min(digits.length(), DIGITS_MAX)));
    boolean negative =
        amount.group(1).equals("-") || amount.group(1).equals("(") || amount.group(3).contains("-");
    BigInteger cents = cents(negative ? value.negate() : value);
    if (cents.bitLength() >= Long.SIZE) {
      throw new SqlException(
          SqlState.NUMERIC_VALUE_OUT_OF_RANGE,
          "value \"" + text + "\" is out of range for type money");
    }
    return cents.longValue();
  }

  private static BigInteger cents(BigDecimal amount) {
    return amount.setScale(2, RoundingMode.HALF_UP).unscaledValue();
  }

  @Override
  public String format(Object value, SqlType type, EvaluationContext context) {
    long cents = (Long) value;
    return (cents < 0 ? "-$" : "$")
        + String.format(Locale.ROOT, "%,d.%02d", Math.abs(cents / 100), Math.abs(cents % 100));
  }

  @Override
  public void send(ByteWriter out, Object value, SqlType type, TextEncoding encoding) {
    out.writeLong((Long) value);
  }

  @Override
  public Object receive(ByteReader in, SqlType type, TextEncoding encoding) {
    return in.readLong();
  }

  @Override
  public String casts(Casts.Context context) {
    return context == Casts.Context.ASSIGNMENT
        ? "money>numeric numeric>money int4>money int8>money"
        : "";
  }

  @Override
  public Object convert(
      Object value, SqlType from, SqlType to, boolean explicit, EvaluationContext context) {
    if (to.kind() == TypeKind.NUMERIC) {
      return Numeric.of((Long) value, 2);
    }
    Numeric amount = value instanceof Long whole ? Numeric.of(whole) : (Numeric) value;
    Numeric cents = amount.isFinite() ? Numeric.of(cents(amount.value())) : amount;
    return Objects.requireNonNull(
        Casts.cast(cents, SqlType.NUMERIC, SqlType.INT8, explicit, context));
  }
}
