package io.massifdb.sqlfrontend.lexer;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import java.math.BigDecimal;

/// Reads numeric constants of a bounded number of digits. Parsing more digits takes quadratic time,
/// and `1e-999999999` written out would fill the heap.
public final class NumberLiterals {
  private static final int INTEGER_DIGITS_MAX = 131_072;
  private static final int FRACTION_DIGITS_MAX = 131_072;

  /// A point, an `e`, its sign and its digits.
  private static final int OTHER_CHARACTERS = 16;

  private NumberLiterals() {}

  /// @throws SqlException 22003
  public static BigDecimal parse(String text, int position) {
    if (text.length() > INTEGER_DIGITS_MAX + FRACTION_DIGITS_MAX + OTHER_CHARACTERS) {
      throw overflow(position);
    }
    BigDecimal value;
    try {
      value = new BigDecimal(text);
    } catch (NumberFormatException _) {
      // The lexer has checked the form: the exponent is no int.
      throw overflow(position);
    }
    if (value.scale() > FRACTION_DIGITS_MAX
        || (value.signum() != 0 && (long) value.precision() - value.scale() > INTEGER_DIGITS_MAX)) {
      throw overflow(position);
    }
    return value;
  }

  private static SqlException overflow(int position) {
    return new SqlException(SqlState.NUMERIC_VALUE_OUT_OF_RANGE, "value overflows numeric format")
        .withPosition(position);
  }
}
