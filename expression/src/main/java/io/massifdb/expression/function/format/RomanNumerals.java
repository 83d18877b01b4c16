package io.massifdb.expression.function.format;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Reads the Roman numerals from 1 to 3999 in their standard form.
final class RomanNumerals {
  private static final String LETTERS = "IVXLCDM";
  private static final int[] VALUES = {1, 5, 10, 50, 100, 500, 1000};

  /// No numeral has more than 15 letters, and PostgreSQL reads no further.
  private static final Pattern LEADING = Pattern.compile("(?i)\\s*+([IVXLCDM]{1,15})");

  private static final Pattern STANDARD =
      Pattern.compile("M{0,3}(CM|CD|D?C{0,3})(XC|XL|L?X{0,3})(IX|IV|V?I{0,3})");

  private RomanNumerals() {}

  /// Returns the value of the numeral with which the text begins.
  static long parse(String text) {
    Matcher leading = LEADING.matcher(text);
    String numeral = leading.lookingAt() ? leading.group(1).toUpperCase(Locale.ROOT) : "";
    if (numeral.isEmpty() || !STANDARD.matcher(numeral).matches()) {
      throw new SqlException(SqlState.INVALID_TEXT_REPRESENTATION, "invalid Roman numeral");
    }
    long sum = 0;
    int following = 0;
    for (int i = numeral.length() - 1; i >= 0; i--) {
      int value = VALUES[LETTERS.indexOf(numeral.charAt(i))];
      sum += value < following ? -value : value;
      following = value;
    }
    return sum;
  }
}
