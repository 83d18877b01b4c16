package io.massifdb.expression.datetime;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.datetime.DateFields.Field;
import io.massifdb.expression.datetime.DatePattern.Keyword;
import io.massifdb.expression.datetime.DatePattern.Literal;
import io.massifdb.expression.text.Texts;
import io.massifdb.expression.zone.Abbreviations;
import io.massifdb.expression.zone.Zone;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Reads text by a template, for to_date and to_timestamp, by the rules of section 9.8 of
/// PostgreSQL's manual: without FX, blanks around fields are skipped, and a blank or separator of
/// the template takes one of either, or nothing. For jsonpath it follows the SQL standard instead.
public final class DateTemplateParser {
  /// A number before one of these may have any width.
  private static final Set<String> WORDS =
      Set.of("MONTH MON DAY DY RM AM PM A.M. P.M. AD BC A.D. B.C. TZH TZ OF FX".split(" "));

  private static final Pattern INTEGER = Pattern.compile("[+-]?\\d+");
  private static final Pattern ABBREVIATION = Pattern.compile("[A-Za-z]{1,10}");
  private static final Pattern GROUPED_YEAR = Pattern.compile("([+-]?\\d{1,6}),(\\d{1,3})");

  private final String text;
  private final List<DatePattern> patterns;
  private final DateFields fields;
  private final boolean standard;
  private int at;
  private boolean exact;

  /// How many more characters were skipped than the template has asked for.
  private int surplus;

  /// The field that is being read, as it is written.
  private String written = "";

  /// Whether a number has to fill exactly the width of that field.
  private boolean fixedWidth;

  private DateTemplateParser(String text, List<DatePattern> patterns, boolean standard) {
    this.text = text;
    this.patterns = patterns;
    this.fields = new DateFields(text);
    this.standard = standard;
    this.exact = standard;
  }

  public static DateFields parse(String text, String template) {
    return new DateTemplateParser(text, DatePattern.parse(template), false).parse();
  }

  /// Each character of the template must match, and neither text nor template may be left over.
  public static DateFields parseStandard(String text, List<DatePattern> template) {
    return new DateTemplateParser(text, template, true).parse();
  }

  private DateFields parse() {
    int i = 0;
    for (; i < patterns.size() && at < text.length(); i++) {
      switch (patterns.get(i)) {
        case Keyword keyword -> field(keyword, i);
        case Literal literal -> {
          if (i == 0) {
            skipBlanks();
          }
          literal(literal);
        }
      }
    }
    if (standard && i < patterns.size()) {
      throw mismatch("input string is too short for datetime format");
    }
    if (standard && !Texts.trim(text.substring(at)).isEmpty()) {
      throw mismatch("trailing characters remain in input string after datetime format");
    }
    return fields;
  }

  private static SqlException mismatch(String message) {
    return new SqlException(SqlState.INVALID_DATETIME_FORMAT, message);
  }

  private void skipBlanks() {
    for (; !exact && at < text.length() && Texts.isSpace(text.charAt(at)); at++) {
      surplus++;
    }
  }

  private void skipCharacter() {
    at += at < text.length() ? Character.charCount(text.codePointAt(at)) : 0;
  }

  private static boolean isSeparator(int c) {
    return Texts.isSpace(c) || (c > ' ' && c < 127 && !Character.isLetterOrDigit(c));
  }

  private void literal(Literal literal) {
    boolean separator = !literal.quoted() && isSeparator(literal.character());
    if (standard && text.codePointAt(at) != literal.character()) {
      throw mismatch(
          "unmatched format %s \"%s\""
              .formatted(
                  separator ? "separator" : "character", Character.toString(literal.character())));
    }
    if (exact || (separator ? at < text.length() && isSeparator(text.charAt(at)) : surplus <= 0)) {
      skipCharacter();
    } else {
      surplus--;
    }
  }

  private void field(Keyword key, int index) {
    if (key.name().equals("FX")) {
      exact = true;
      return;
    }
    written = key.written();
    fixedWidth = !key.prefix().equals("FM") && key.ordinal().isEmpty() && isNumber(index + 1);
    skipBlanks();
    fields.useConvention(key.name());
    readDate(key.name());
    if (!key.ordinal().isEmpty() && !WORDS.contains(key.name())) {
      skipCharacter();
      skipCharacter();
    }
    surplus = exact ? surplus : 0;
    skipBlanks();
  }

  private boolean isNumber(int index) {
    return index < patterns.size()
        && switch (patterns.get(index)) {
          case Keyword keyword -> !WORDS.contains(keyword.name());
          case Literal literal -> DateTimeText.isDigit(literal.character());
        };
  }

  private void readDate(String name) {
    switch (name) {
      case "YYYY", "IYYY" -> set(Field.YEAR, number(4));
      case "YYY", "YY", "Y", "IYY", "IY", "I" -> shortYear(name.length());
      case "Y,YYY" -> groupedYear();
      case "CC" -> set(Field.CENTURY, number(2));
      case "MM" -> set(Field.MONTH, number(2));
      case "MONTH", "MON" -> set(Field.MONTH, 1 + word(DateWords.MONTHS, name.equals("MON")));
      case "RM" -> set(Field.MONTH, 1 + word(DateWords.ROMAN_MONTHS, false));
      case "DD" -> set(Field.DAY, number(2));
      case "DDD", "IDDD" -> set(Field.DAY_OF_YEAR, number(3));
      case "WW", "IW" -> set(Field.WEEK, number(2));
      case "W" -> set(Field.WEEK_OF_MONTH, number(1));
      case "ID" -> set(Field.WEEKDAY, Math.min(number(1), 7));
      case "DAY", "DY" ->
          set(Field.WEEKDAY, (word(DateWords.WEEKDAYS, name.equals("DY")) + 6) % 7 + 1);
      case "D", "Q" -> number(1);
      case "J" -> set(Field.JULIAN, number(1));
      case "AD", "BC" -> set(Field.BEFORE_CHRIST, word(List.of("AD", "BC"), false));
      case "A.D.", "B.C." -> set(Field.BEFORE_CHRIST, word(List.of("A.D.", "B.C."), false));
      default -> readTime(name);
    }
  }

  private void readTime(String name) {
    switch (name) {
      case "HH24" -> set(Field.HOUR, number(2));
      case "HH12", "HH" -> {
        set(Field.HOUR, number(2));
        set(Field.TWELVE_HOURS, 1);
      }
      case "AM", "PM", "A.M.", "P.M." -> {
        List<String> words = name.length() == 2 ? List.of("AM", "PM") : List.of("A.M.", "P.M.");
        set(Field.AFTERNOON, word(words, false));
        set(Field.TWELVE_HOURS, 1);
      }
      case "MI" -> set(Field.MINUTE, number(2));
      case "SS" -> set(Field.SECOND, number(2));
      case "SSSS", "SSSSS" -> set(Field.SECOND_OF_DAY, number(name.length()));
      case "MS" -> set(Field.MILLIS, fraction(3, 3));
      case "US" -> set(Field.MICROS, fraction(6, 6));
      case "FF1", "FF2", "FF3", "FF4", "FF5", "FF6" -> {
        int digits = name.charAt(2) - '0';
        set(Field.PRECISION, digits);
        set(Field.MICROS, fraction(digits, 6));
      }
      case "TZH" -> zoneHour();
      case "TZM" -> set(Field.ZONE_MINUTE, number(2));
      case "TZ", "OF" -> zone(name.equals("TZ"));
      default -> throw new AssertionError("no field " + name);
    }
  }

  private void zoneHour() {
    boolean signed = at < text.length() && "+- ".indexOf(text.charAt(at)) >= 0;
    at += signed ? 1 : 0;
    // The minus may have been taken for a separator.
    set(Field.WEST, (signed || surplus > 0) && text.charAt(at - 1) == '-' ? 1 : 0);
    set(Field.ZONE_HOUR, number(2));
  }

  /// Reads an offset, or the longest abbreviation if one is allowed.
  private void zone(boolean mayBeAbbreviated) {
    if (standard) {
      throw new SqlException(
          SqlState.FEATURE_NOT_SUPPORTED,
          "formatting field \"" + written + "\" is not supported in a JSON path");
    }
    Matcher letters = ABBREVIATION.matcher(text).region(at, text.length());
    if (!mayBeAbbreviated || !letters.lookingAt()) {
      zoneHour();
      if (text.startsWith(":", at)) {
        at++;
        set(Field.ZONE_MINUTE, number(2));
      }
      return;
    }
    for (int end = letters.end(); end > at; end--) {
      Zone zone = Abbreviations.find(text.substring(at, end));
      if (zone != null) {
        fields.setZone(zone);
        at = end;
        return;
      }
    }
    throw invalid(text.substring(at), "Time zone abbreviation is not recognized.");
  }

  private void set(Field field, int value) {
    fields.set(field, value, written);
  }

  /// Reads an abbreviated year and completes it to the year nearest 2020.
  private void shortYear(int width) {
    int start = at;
    int year = number(width);
    set(
        Field.YEAR,
        at - start > 3
            ? year
            : year + (year < 70 ? 2000 : year < 100 ? 1900 : year < 520 ? 2000 : 1000));
    set(Field.YEAR_IS_SHORT, width <= 2 ? 1 : 0);
  }

  private void groupedYear() {
    Matcher year = GROUPED_YEAR.matcher(text).region(at, text.length());
    if (!year.lookingAt()) {
      throw new SqlException(
          SqlState.INVALID_DATETIME_FORMAT, "invalid input string for \"Y,YYY\"");
    }
    at = year.end();
    set(Field.YEAR, Integer.parseInt(year.group(1)) * 1000 + Integer.parseInt(year.group(2)));
  }

  private int fraction(int width, int places) {
    int start = at;
    int value = number(width);
    return value * Math.powExact(10, Math.max(0, places - (at - start)));
  }

  private int number(int width) {
    while (at < text.length() && Texts.isSpace(text.charAt(at))) {
      at++;
    }
    if (fixedWidth && at + width > text.length()) {
      throw new SqlException(
          SqlState.INVALID_DATETIME_FORMAT,
          "source string too short for \"" + written + "\" formatting field");
    }
    Matcher digits = INTEGER.matcher(text).region(at, fixedWidth ? at + width : text.length());
    if (!digits.lookingAt() || (fixedWidth && digits.end() < at + width)) {
      throw invalid(
          text.substring(at, Math.min(text.length(), at + width)), "Value must be an integer.");
    }
    at = digits.end();
    try {
      return Integer.parseInt(digits.group());
    } catch (NumberFormatException _) {
      throw new SqlException(
          SqlState.DATETIME_FIELD_OVERFLOW,
          "value for \"" + written + "\" in source string is out of range");
    }
  }

  /// Returns the index of the longest word that matches at the current position.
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
      throw invalid(
          text.substring(at).split("\\s", 2)[0],
          "The given value did not match any of the allowed values for this field.");
    }
    at += longest;
    return found;
  }

  private SqlException invalid(String value, String detail) {
    return new SqlException(
        SqlState.INVALID_DATETIME_FORMAT,
        "invalid value \"" + value + "\" for \"" + written + "\"",
        detail,
        null);
  }
}
