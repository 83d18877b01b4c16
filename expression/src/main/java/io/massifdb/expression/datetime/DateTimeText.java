package io.massifdb.expression.datetime;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.text.Texts;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.IntPredicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The input text of a date or time: splits it into tokens as PostgreSQL does, reads their numbers,
/// and makes the errors that quote it.
public final class DateTimeText {
  public enum Kind {
    /// `20240102`, `2024.002`, `.5`.
    NUMBER,
    /// `2024-01-02`, `jan-2-2024`; also `europe/berlin` and `101500-08`.
    DATE,
    /// `10:15:00.5`.
    TIME,
    /// `+05:30`.
    OFFSET,
    /// `january`, `-infinity`.
    WORD
  }

  /// @param text in lower case
  public record Token(Kind kind, String text) {}

  private static final int TOKENS_MAX = 25;
  private static final Pattern OFFSET = Pattern.compile("[+-](\\d+)(?::(\\d*)(?::(\\d*))?)?(.*)");

  private final String original;
  private final String typeName;
  private final String text;
  private int at;

  public DateTimeText(String original, String typeName) {
    this.original = original;
    this.typeName = typeName;
    this.text = original.toLowerCase(Locale.ROOT);
  }

  public List<Token> tokens() {
    List<Token> tokens = new ArrayList<>();
    while (at < text.length()) {
      int start = at;
      char c = text.charAt(at);
      if (c == '+' || c == '-') {
        tokens.add(signed());
      } else if (isDigit(c) || isLetter(c) || c == '.') {
        Kind kind = isLetter(c) ? word() : numeric();
        tokens.add(new Token(kind, text.substring(start, at)));
      } else if (Texts.isSpace(c) || (c > ' ' && c < 127)) {
        at++;
      } else {
        throw invalid();
      }
      if (tokens.size() > TOKENS_MAX) {
        throw invalid();
      }
    }
    return tokens;
  }

  private Kind numeric() {
    if (peek() == '.') {
      at++;
      skip(DateTimeText::isDigit);
      return Kind.NUMBER;
    }
    skip(DateTimeText::isDigit);
    char delimiter = peek();
    if (delimiter == ':') {
      skip(c -> isDigit(c) || c == ':' || c == '.');
      return Kind.TIME;
    }
    if (!isDelimiter(delimiter)) {
      return Kind.NUMBER;
    }
    at++;
    if (!isDigit(peek())) {
      skip(c -> isDigit(c) || isLetter(c) || c == delimiter);
      return Kind.DATE;
    }
    skip(DateTimeText::isDigit);
    if (peek() != delimiter) {
      return delimiter == '.' ? Kind.NUMBER : Kind.DATE;
    }
    skip(c -> isDigit(c) || c == delimiter);
    return Kind.DATE;
  }

  private Kind word() {
    int start = at;
    skip(DateTimeText::isLetter);
    boolean zoneGoesOn =
        (peek() == '+' || isDigit(peek())) && !DateWords.isKeyword(text.substring(start, at));
    if (!isDelimiter(peek()) && !zoneGoesOn) {
      return Kind.WORD;
    }
    skip(c -> isDigit(c) || isLetter(c) || "+-/_.:".indexOf(c) >= 0);
    return Kind.DATE;
  }

  private Token signed() {
    char sign = text.charAt(at++);
    skip(Texts::isSpace);
    int start = at;
    boolean numeric = isDigit(peek());
    skip(numeric ? c -> isDigit(c) || ":.-".indexOf(c) >= 0 : DateTimeText::isLetter);
    if (at == start) {
      throw invalid();
    }
    return new Token(numeric ? Kind.OFFSET : Kind.WORD, sign + text.substring(start, at));
  }

  private char peek() {
    return at < text.length() ? text.charAt(at) : 0;
  }

  private void skip(IntPredicate wanted) {
    while (at < text.length() && wanted.test(text.charAt(at))) {
      at++;
    }
  }

  public static boolean isDigit(int c) {
    return c >= '0' && c <= '9';
  }

  private static boolean isLetter(int c) {
    return c >= 'a' && c <= 'z';
  }

  private static boolean isDelimiter(int c) {
    return c == '-' || c == '/' || c == '.';
  }

  /// The value of a run of digits; 0 for an empty run.
  public int integer(String digits) {
    long value = 0;
    for (int i = 0; i < digits.length(); i++) {
      if (!isDigit(digits.charAt(i))) {
        throw invalid();
      }
      value = value * 10 + digits.charAt(i) - '0';
      if (value > Integer.MAX_VALUE) {
        throw fieldOutOfRange();
      }
    }
    return (int) value;
  }

  /// The value of a decimal point and the digits after it; 0 for an empty text.
  public double fraction(String decimals) {
    if (!decimals.chars().skip(1).allMatch(DateTimeText::isDigit)) {
      throw invalid();
    }
    return Double.parseDouble("0" + decimals);
  }

  /// The seconds east of Greenwich in `+5`, `+0530` or `+05:30:15`.
  public int offset(String signed) {
    Matcher match = OFFSET.matcher(signed);
    if (!match.matches()) {
      throw invalid();
    }
    double hours = Double.parseDouble(match.group(1));
    double minutes = match.group(2) == null ? 0 : Double.parseDouble("0" + match.group(2));
    double seconds = match.group(3) == null ? 0 : Double.parseDouble("0" + match.group(3));
    int digits = match.group(1).length();
    if (digits > 2 && digits == signed.length() - 1) {
      minutes = hours % 100;
      hours = Math.floor(hours / 100);
    }
    if (hours > 15 || minutes > 59 || seconds > 59) {
      throw offsetOutOfRange();
    }
    if (!match.group(4).isEmpty()) {
      throw invalid();
    }
    int size = (int) (hours * 3600 + minutes * 60 + seconds);
    return signed.startsWith("-") ? -size : size;
  }

  public SqlException invalid() {
    return error(SqlState.INVALID_DATETIME_FORMAT, "invalid input syntax for type " + typeName);
  }

  public SqlException fieldOutOfRange() {
    return error(SqlState.DATETIME_FIELD_OVERFLOW, "date/time field value out of range");
  }

  public SqlException offsetOutOfRange() {
    return error(
        SqlState.INVALID_TIME_ZONE_DISPLACEMENT_VALUE, "time zone displacement out of range");
  }

  /// @param what `date` or `timestamp`
  public SqlException outOfRange(String what) {
    return error(SqlState.DATETIME_FIELD_OVERFLOW, what + " out of range");
  }

  private SqlException error(SqlState state, String message) {
    return new SqlException(state, message + ": \"" + original + "\"");
  }
}
