package io.massifdb.expression.value;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import java.math.BigInteger;

/// Numbers that are spelled with underscores, as in `1_000`, or in another radix, as in `0xFF`,
/// `0o17` and `0b101`. SQL text and the input of the integer types and `numeric` share these rules.
public final class NumberSpelling {
  /// The greatest `numeric` has this many bits. Converting more digits takes quadratic time.
  private static final int BITS_MAX = 435_412;

  private NumberSpelling() {}

  /// The radix that a prefix at this position announces, or 10 if there is none.
  public static int radix(String text, int position) {
    if (position + 1 >= text.length() || text.charAt(position) != '0') {
      return 10;
    }
    return switch (text.charAt(position + 1)) {
      case 'x', 'X' -> 16;
      case 'o', 'O' -> 8;
      case 'b', 'B' -> 2;
      default -> 10;
    };
  }

  /// The end of the digits that begin at `from`. One underscore may stand before each digit, but
  /// not before the first digit of a decimal number.
  public static int digitsEnd(String text, int from, int radix) {
    int end = from;
    while (true) {
      if (isDigit(text, end, radix)) {
        end++;
      } else if (isDigit(text, end + 1, radix)
          && text.charAt(end) == '_'
          && (end > from || radix != 10)) {
        end += 2;
      } else {
        return end;
      }
    }
  }

  /// Returns the number in decimal digits without underscores. A text that breaks the rules comes
  /// back as it is, so that the caller refuses it as it refuses any other.
  ///
  /// @throws SqlException 22003 if no `numeric` can hold a number of another radix
  public static String plain(String number) {
    int start = number.startsWith("-") || number.startsWith("+") ? 1 : 0;
    int radix = radix(number, start);
    if (radix == 10) {
      return withoutUnderscores(number);
    }
    int first = start + 2;
    if (first == number.length() || digitsEnd(number, first, radix) < number.length()) {
      return number;
    }
    return number.substring(0, start) + decimal(number.substring(first).replace("_", ""), radix);
  }

  private static String withoutUnderscores(String number) {
    for (int at = number.indexOf('_'); at >= 0; at = number.indexOf('_', at + 1)) {
      if (at == 0 || !isDigit(number, at - 1, 10) || !isDigit(number, at + 1, 10)) {
        return number;
      }
    }
    return number.replace("_", "");
  }

  private static String decimal(String digits, int radix) {
    int zeros = 0;
    while (zeros < digits.length() - 1 && digits.charAt(zeros) == '0') {
      zeros++;
    }
    if ((digits.length() - zeros - 1L) * Integer.numberOfTrailingZeros(radix) >= BITS_MAX) {
      throw new SqlException(SqlState.NUMERIC_VALUE_OUT_OF_RANGE, "value overflows numeric format");
    }
    return new BigInteger(digits.substring(zeros), radix).toString();
  }

  private static boolean isDigit(String text, int position, int radix) {
    if (position >= text.length()) {
      return false;
    }
    char c = text.charAt(position);
    return radix <= 10 ? c >= '0' && c < '0' + radix : c < 0x80 && Character.digit(c, radix) >= 0;
  }
}
