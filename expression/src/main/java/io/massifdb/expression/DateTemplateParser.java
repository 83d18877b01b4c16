package io.massifdb.expression;

import io.massifdb.expression.DateFields.Field;
import java.time.DayOfWeek;
import java.time.Month;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Reads text by a template, for to_date and to_timestamp, by the rules of section 9.8 of
/// PostgreSQL's manual: without FX, blanks around fields are passed over, and a blank or separator
/// of the template takes one of either, or nothing.
final class DateTemplateParser {
  private static final List<String> MONTHS = Arrays.stream(Month.values()).map(Enum::name).toList();
  private static final List<String> DAYS =
      Arrays.stream(DayOfWeek.values()).map(Enum::name).toList();
  private static final List<String> ROMAN =
      List.of("I", "II", "III", "IV", "V", "VI", "VII", "VIII", "IX", "X", "XI", "XII");
  private static final Set<String> WORDS =
      Set.of(
          "MONTH", "MON", "DAY", "DY", "RM", "AM", "PM", "A.M.", "P.M.", "AD", "BC", "A.D.", "B.C.",
          "TZH", "FX");
  private static final Pattern INTEGER = Pattern.compile("[+-]?\\d+");

  private final String text;
  private final String template;
  private final DateFields fields;
  private int at;
  private int place;
  private boolean exact;

  /// How many more characters were passed over than the template has asked for.
  private int surplus;

  /// The field that is being read, and whether a number has to fill exactly its width.
  private String pattern = "";

  private boolean fixedWidth;

  private DateTemplateParser(String text, String template) {
    this.text = text;
    this.template = template;
    this.fields = new DateFields(text);
  }

  static DateFields parse(String text, String template) {
    return new DateTemplateParser(text, template).parse();
  }

  private DateFields parse() {
    exact = accept("FX");
    skipBlanks();
    while (place < template.length() && at < text.length()) {
      boolean free = accept("FM");
      String next = DateTemplate.patternAt(template, place);
      if (next != null) {
        field(next, free);
      } else if (accept("\"")) {
        while (place < template.length() && !accept("\"")) {
          accept("\\");
          place++;
          character();
        }
      } else if (place < template.length()) {
        place += template.startsWith("\\\"", place) ? 1 : 0;
        literal(template.charAt(place++));
      }
    }
    return fields;
  }

  private boolean accept(String word) {
    boolean there = template.regionMatches(true, place, word, 0, word.length());
    place += there ? word.length() : 0;
    return there;
  }

  private void skipBlanks() {
    for (; !exact && at < text.length() && Character.isWhitespace(text.charAt(at)); at++) {
      surplus++;
    }
  }

  private void literal(char wanted) {
    if (exact || Character.isLetterOrDigit(wanted)) {
      character();
    } else if (Character.isLetterOrDigit(text.charAt(at))) {
      surplus--;
    } else {
      at++;
    }
  }

  private void character() {
    if (surplus > 0) {
      surplus--;
    } else {
      at++;
    }
  }

  private void field(String next, boolean free) {
    pattern = next.toUpperCase(Locale.ROOT);
    place += pattern.length();
    boolean ordinal = accept("TH");
    fixedWidth = !free && !ordinal && isNumberNext();
    skipBlanks();
    read();
    at += ordinal ? 2 : 0;
    surplus = 0;
    skipBlanks();
  }

  private boolean isNumberNext() {
    int from = place + (template.regionMatches(true, place, "FM", 0, 2) ? 2 : 0);
    String next = DateTemplate.patternAt(template, from);
    return next == null
        ? from < template.length() && Character.isDigit(template.charAt(from))
        : !WORDS.contains(next.toUpperCase(Locale.ROOT));
  }

  private void read() {
    switch (pattern) {
      case "FX" -> exact = true;
      case "YYYY", "IYYY" -> set(Field.YEAR, number(4));
      case "YYY", "YY", "Y", "IYY", "IY", "I" -> shortYear();
      case "Y,YYY" -> {
        int thousands = number(1);
        at = Math.min(text.length(), at + 1);
        set(Field.YEAR, thousands * 1000 + number(3));
      }
      case "CC" -> set(Field.CENTURY, number(2));
      case "MM" -> set(Field.MONTH, number(2));
      case "MONTH", "MON" -> set(Field.MONTH, 1 + word(MONTHS, pattern.equals("MON")));
      case "RM" -> set(Field.MONTH, 1 + word(ROMAN, false));
      case "DD" -> set(Field.DAY, number(2));
      case "DDD", "IDDD" -> set(Field.DAY_OF_YEAR, number(3));
      case "WW", "IW" -> set(Field.WEEK, number(2));
      case "W" -> set(Field.WEEK_OF_MONTH, number(1));
      case "ID" -> set(Field.WEEKDAY, number(1));
      case "DAY", "DY" -> set(Field.WEEKDAY, 1 + word(DAYS, pattern.equals("DY")));
      case "D", "Q" -> number(1);
      case "J" -> set(Field.JULIAN, number(7));
      case "AD", "BC" -> set(Field.BEFORE_CHRIST, word(List.of("AD", "BC"), false));
      case "A.D.", "B.C." -> set(Field.BEFORE_CHRIST, word(List.of("A.D.", "B.C."), false));
      default -> readTime();
    }
  }

  private void readTime() {
    switch (pattern) {
      case "HH24" -> set(Field.HOUR, number(2));
      case "HH12", "HH" -> {
        set(Field.HOUR, number(2));
        set(Field.AFTERNOON, 0);
      }
      case "AM", "PM" -> set(Field.AFTERNOON, word(List.of("AM", "PM"), false));
      case "A.M.", "P.M." -> set(Field.AFTERNOON, word(List.of("A.M.", "P.M."), false));
      case "MI" -> set(Field.MINUTE, number(2));
      case "SS" -> set(Field.SECOND, number(2));
      case "SSSS", "SSSSS" -> set(Field.SECOND_OF_DAY, number(pattern.length()));
      case "MS" -> set(Field.MILLIS, fraction(3, 3));
      case "US" -> set(Field.MICROS, fraction(6, 6));
      case "FF1", "FF2", "FF3", "FF4", "FF5", "FF6" -> {
        int digits = pattern.charAt(2) - '0';
        set(Field.PRECISION, digits);
        set(Field.MICROS, fraction(digits, 6));
      }
      case "TZH" -> {
        boolean signed = text.startsWith("-", at) || text.startsWith("+", at);
        at += signed ? 1 : 0;
        // The minus may have been taken for a separator.
        set(Field.WEST, (signed || surplus > 0) && text.charAt(at - 1) == '-' ? 1 : 0);
        set(Field.ZONE_HOUR, number(2));
      }
      case "TZM" -> set(Field.ZONE_MINUTE, number(2));
      default ->
          throw new SqlException(
              SqlState.FEATURE_NOT_SUPPORTED,
              "formatting field \"" + pattern + "\" is only supported in to_char");
    }
  }

  private void set(Field field, int value) {
    fields.set(field, value, pattern);
  }

  /// The nearest to 2020.
  private void shortYear() {
    int start = at;
    int year = number(pattern.length());
    set(
        Field.YEAR,
        at - start > 3
            ? year
            : year + (year < 70 ? 2000 : year < 100 ? 1900 : year < 520 ? 2000 : 1000));
    set(Field.YEAR_IS_SHORT, pattern.length() <= 2 ? 1 : 0);
  }

  private int fraction(int width, int places) {
    int start = at;
    int value = number(width);
    return value * (int) Math.pow(10, Math.max(0, places - (at - start)));
  }

  private int number(int width) {
    while (text.startsWith(" ", at)) {
      at++;
    }
    Matcher digits =
        INTEGER
            .matcher(text)
            .region(at, fixedWidth ? Math.min(text.length(), at + width) : text.length());
    if (!digits.lookingAt() || (fixedWidth && digits.end() < at + width)) {
      throw invalid(width, "Value must be an integer.");
    }
    at = digits.end();
    try {
      return Integer.parseInt(digits.group());
    } catch (NumberFormatException _) {
      throw new SqlException(
          SqlState.DATETIME_FIELD_OVERFLOW,
          "value for \"" + pattern + "\" in source string is out of range");
    }
  }

  /// The place of the longest word that stands here.
  private int word(List<String> words, boolean abbreviated) {
    int found = -1;
    int longest = 0;
    for (int i = 0; i < words.size(); i++) {
      int length = abbreviated ? 3 : words.get(i).length();
      if (length > longest && text.regionMatches(true, at, words.get(i), 0, length)) {
        found = i;
        longest = length;
      }
    }
    if (found < 0) {
      throw invalid(3, "The given value did not match any of the allowed values for this field.");
    }
    at += longest;
    return found;
  }

  private SqlException invalid(int width, String detail) {
    return new SqlException(
        SqlState.INVALID_DATETIME_FORMAT,
        "invalid value \""
            + text.substring(at, Math.min(text.length(), at + width))
            + "\" for \""
            + pattern
            + "\"",
        detail,
        null);
  }
}
