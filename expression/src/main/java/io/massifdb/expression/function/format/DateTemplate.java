package io.massifdb.expression.function.format;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.datetime.DatePattern;
import io.massifdb.expression.datetime.DatePattern.Keyword;
import io.massifdb.expression.datetime.DatePattern.Literal;
import io.massifdb.expression.datetime.DateWords;
import io.massifdb.expression.datetime.TemplateTexts;
import io.massifdb.expression.value.DateTimes;
import io.massifdb.expression.value.Interval;
import io.massifdb.expression.zone.Zone;
import java.time.LocalDate;
import java.time.temporal.IsoFields;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/// to_char for dates, times and intervals. The fields of an interval may be zero or negative.
public final class DateTemplate {
  private final boolean isInterval;
  private final @Nullable Zone zone;
  private final long instant;
  private final LocalDate date;

  /// As it is printed: 1 BC is 1.
  private final int year;

  private final int month;
  private final int day;
  private final long dayOfYear;
  private final long time;

  private DateTemplate(long micros, @Nullable Zone zone) {
    long local = zone == null ? micros : DateTimes.toLocal(micros, zone);
    this.isInterval = false;
    this.zone = zone;
    this.instant = Math.floorDiv(micros, DateTimes.MICROS_PER_SECOND);
    this.date = DateTimes.date(DateTimes.timestampToDate(local));
    this.year = printed(date.getYear());
    this.month = date.getMonthValue();
    this.day = date.getDayOfMonth();
    this.dayOfYear = date.getDayOfYear();
    this.time = Math.floorMod(local, DateTimes.MICROS_PER_DAY);
  }

  private DateTemplate(Interval interval) {
    this.isInterval = true;
    this.zone = null;
    this.instant = 0;
    this.date =
        LocalDate.of(0, 1, 1).plusMonths(interval.months() - 1L).plusDays(interval.days() - 1L);
    this.year = interval.months() / 12;
    this.month = interval.months() % 12;
    this.day = interval.days();
    this.dayOfYear = interval.months() * 30L + day;
    this.time = interval.micros();
  }

  /// @param zone null for a timestamp without time zone
  public static @Nullable String format(long micros, String template, @Nullable Zone zone) {
    return DateTimes.isInfinite(micros) ? null : new DateTemplate(micros, zone).format(template);
  }

  static @Nullable String format(Interval interval, String template) {
    return interval.infinite() ? null : new DateTemplate(interval).format(template);
  }

  private @Nullable String format(String template) {
    if (template.isEmpty()) {
      return null;
    }
    StringBuilder out = new StringBuilder();
    for (DatePattern pattern : DatePattern.parse(template)) {
      switch (pattern) {
        case Literal literal -> out.appendCodePoint(literal.character());
        case Keyword keyword -> out.append(clockField(keyword));
      }
    }
    return out.toString();
  }

  private int printed(int astronomicalYear) {
    return isInterval || astronomicalYear > 0 ? astronomicalYear : 1 - astronomicalYear;
  }

  private String clockField(Keyword key) {
    long hour = time / DateTimes.MICROS_PER_HOUR;
    return switch (key.name()) {
      case "HH24" -> number(key, hour, 2);
      case "HH12", "HH" -> number(key, hour % 12 == 0 ? 12 : hour % 12, 2);
      case "MI" -> number(key, time / DateTimes.MICROS_PER_MINUTE % 60, 2);
      case "SS" -> number(key, time / DateTimes.MICROS_PER_SECOND % 60, 2);
      case "MS" -> fraction(key, 3);
      case "US" -> fraction(key, 6);
      case "FF1", "FF2", "FF3", "FF4", "FF5", "FF6" -> fraction(key, key.name().charAt(2) - '0');
      case "SSSS", "SSSSS" -> number(key, time / DateTimes.MICROS_PER_SECOND, 1);
      case "AM", "PM" -> word(key, hour % 24 < 12 ? "AM" : "PM", 0);
      case "A.M.", "P.M." -> word(key, hour % 24 < 12 ? "A.M." : "P.M.", 0);
      case "FX" -> "";
      default -> calendarField(key);
    };
  }

  private String calendarField(Keyword key) {
    int week = date.get(IsoFields.WEEK_OF_WEEK_BASED_YEAR);
    return switch (key.name()) {
      case "YYYY", "YYY", "YY", "Y" -> year(key, year);
      case "IYYY", "IYY", "IY", "I" -> year(key, printed(date.get(IsoFields.WEEK_BASED_YEAR)));
      case "Y,YYY" -> suffixed(key, year / 1000 + "," + padded(year % 1000, 3));
      case "CC" ->
          number(key, isInterval ? year / 100 : (year + 99) / (date.getYear() > 0 ? 100 : -100), 2);
      case "Q" -> month == 0 ? "" : number(key, (month - 1) / 3 + 1, 1);
      case "MM" -> number(key, month, 2);
      case "RM" -> romanMonth(key);
      // The width of these three includes the sign.
      case "DD" -> number(key, day, day < 0 ? 1 : 2);
      case "DDD" -> number(key, dayOfYear, dayOfYear < 0 ? 2 : 3);
      case "WW" -> number(key, (dayOfYear - 1) / 7 + 1, dayOfYear <= -13 ? 1 : 2);
      case "W" -> number(key, (day - 1L) / 7 + 1, 1);
      case "IW" -> number(key, week, 2);
      case "IDDD" -> number(key, (week - 1L) * 7 + date.getDayOfWeek().getValue(), 3);
      case "J" -> number(key, date.toEpochDay() + DateTimes.JULIAN_1970, 1);
      default -> timestampField(key);
    };
  }

  private String timestampField(Keyword key) {
    if (isInterval) {
      throw new SqlException(
          SqlState.INVALID_DATETIME_FORMAT,
          "invalid format specification for an interval value",
          null,
          "Intervals are not tied to specific calendar dates.");
    }
    int weekday = date.getDayOfWeek().getValue();
    int offset = zone == null ? 0 : zone.offsetAt(instant);
    String sign = offset < 0 ? "-" : "+";
    int hours = Math.abs(offset) / 3600;
    String minutes = padded(Math.abs(offset) / 60 % 60, 2);
    int nameWidth = key.prefix().isEmpty() ? 9 : 0;
    return switch (key.name()) {
      case "BC", "AD" -> word(key, date.getYear() > 0 ? "AD" : "BC", 0);
      case "B.C.", "A.D." -> word(key, date.getYear() > 0 ? "A.D." : "B.C.", 0);
      case "MONTH" -> word(key, DateWords.MONTHS.get(month - 1), nameWidth);
      case "MON" -> word(key, DateWords.MONTHS.get(month - 1).substring(0, 3), 0);
      case "DAY" -> word(key, DateWords.WEEKDAYS.get(weekday % 7), nameWidth);
      case "DY" -> word(key, DateWords.WEEKDAYS.get(weekday % 7).substring(0, 3), 0);
      case "D" -> number(key, weekday % 7 + 1, 1);
      case "ID" -> number(key, weekday, 1);
      case "TZ" -> {
        String name = zone == null ? "" : zone.abbreviationAt(instant);
        yield key.written().equals("tz") ? name.toLowerCase(Locale.ROOT) : name;
      }
      case "TZH" -> sign + padded(hours, 2);
      case "TZM" -> minutes;
      case "OF" ->
          sign + padded(hours, isCompact(key) ? 0 : 2) + (offset % 3600 == 0 ? "" : ":" + minutes);
      default -> throw new AssertionError("no field " + key.name());
    };
  }

  private static String year(Keyword key, int value) {
    int digits = key.name().length();
    return number(key, digits == 4 ? value : value % Math.powExact(10, digits), digits);
  }

  private String romanMonth(Keyword key) {
    if (month == 0 && year == 0) {
      return "";
    }
    // A negative interval counts back from December.
    int index = month > 0 ? month - 1 : month < 0 ? 12 + month : year > 0 ? 11 : 0;
    return word(key, DateWords.ROMAN_MONTHS.get(index), isCompact(key) ? 0 : 4);
  }

  private String fraction(Keyword key, int digits) {
    long value = time % DateTimes.MICROS_PER_SECOND / Math.powExact(10, 6 - digits);
    return suffixed(key, padded(value, digits));
  }

  private static boolean isCompact(Keyword key) {
    return key.prefix().equals("FM");
  }

  private static String number(Keyword key, long value, int digits) {
    return suffixed(key, padded(value, isCompact(key) ? 0 : value < 0 ? digits + 1 : digits));
  }

  /// The width includes the sign.
  private static String padded(long value, int width) {
    String sign = value < 0 ? "-" : "";
    String digits = Long.toString(Math.abs(value));
    return sign + "0".repeat(Math.max(0, width - sign.length() - digits.length())) + digits;
  }

  private static String suffixed(Keyword key, String digits) {
    return key.ordinal().isEmpty() ? digits : digits + TemplateTexts.ordinal(digits, key.ordinal());
  }

  /// The word in the case of the keyword, padded with blanks.
  private static String word(Keyword key, String word, int width) {
    String cased =
        Character.isLowerCase(key.written().charAt(0))
            ? word.toLowerCase(Locale.ROOT)
            : key.written().equals(key.name()) ? word.toUpperCase(Locale.ROOT) : word;
    return cased + " ".repeat(Math.max(0, width - cased.length()));
  }
}
