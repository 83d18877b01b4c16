package io.massifdb.expression;

import java.time.DateTimeException;
import java.time.DayOfWeek;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.Map;
import java.util.Set;

/// What [DateTemplateParser] has read, and the point in time that it means.
final class DateFields {
  enum Field {
    YEAR,
    YEAR_IS_SHORT,
    CENTURY,
    BEFORE_CHRIST,
    MONTH,
    DAY,
    DAY_OF_YEAR,
    WEEK,
    WEEK_OF_MONTH,
    WEEKDAY,
    JULIAN,
    HOUR,
    AFTERNOON,
    MINUTE,
    SECOND,
    SECOND_OF_DAY,
    MILLIS,
    MICROS,
    PRECISION,
    WEST,
    ZONE_HOUR,
    ZONE_MINUTE
  }

  private static final long JULIAN_1970 = 2_440_588;
  private static final Set<Field> OF_CALENDAR =
      EnumSet.of(
          Field.YEAR, Field.MONTH, Field.DAY, Field.DAY_OF_YEAR, Field.WEEK, Field.WEEK_OF_MONTH);

  private final String text;
  private final Map<Field, Integer> values = new EnumMap<>(Field.class);
  private boolean isoWeeks;
  private boolean gregorian;

  DateFields(String text) {
    this.text = text;
  }

  void set(Field field, int value, String pattern) {
    isoWeeks |= pattern.startsWith("I");
    gregorian |= !pattern.startsWith("I") && OF_CALENDAR.contains(field);
    if (isoWeeks && gregorian) {
      throw invalid("invalid combination of date conventions");
    }
    if (get(field) == 0) {
      values.put(field, value);
    } else if (value != 0 && get(field) != value) {
      throw invalid("conflicting values for \"" + pattern + "\" field in formatting string");
    }
  }

  private int get(Field field) {
    return values.getOrDefault(field, 0);
  }

  private int or(Field field, int otherwise) {
    return get(field) == 0 ? otherwise : get(field);
  }

  /// Days since 1970.
  long date() {
    var _ = time();
    try {
      return DateTimes.checkedDate(day().toEpochDay());
    } catch (DateTimeException _) {
      throw outOfRange();
    }
  }

  /// @param zone of the session, unless the text has one
  long timestamp(ZoneId zone) {
    if (date() >= Long.MAX_VALUE / DateTimes.MICROS_PER_DAY) {
      throw outOfRange();
    }
    boolean own = values.containsKey(Field.ZONE_HOUR) || values.containsKey(Field.ZONE_MINUTE);
    int east =
        (below(get(Field.ZONE_HOUR), 16) * 60 + below(get(Field.ZONE_MINUTE), 60))
            * (get(Field.WEST) == 0 ? 60 : -60);
    return DateTimes.fromLocal(
        DateTimes.checkedTimestamp(date() * DateTimes.MICROS_PER_DAY + time()),
        own ? ZoneOffset.ofTotalSeconds(east) : zone);
  }

  private LocalDate day() {
    if (get(Field.JULIAN) != 0) {
      return LocalDate.ofEpochDay(get(Field.JULIAN) - JULIAN_1970);
    }
    int ofYear =
        get(Field.WEEK) == 0
            ? get(Field.DAY_OF_YEAR)
            : (get(Field.WEEK) - 1) * 7 + (isoWeeks ? or(Field.WEEKDAY, 1) : 1);
    if (ofYear != 0 && get(Field.DAY) == 0) {
      return isoWeeks
          ? LocalDate.of(year(), 1, 4).with(DayOfWeek.MONDAY).plusDays(ofYear - 1L)
          : LocalDate.ofYearDay(year(), ofYear);
    }
    return LocalDate.of(
        year(), or(Field.MONTH, 1), or(Field.DAY, (or(Field.WEEK_OF_MONTH, 1) - 1) * 7 + 1));
  }

  /// 0 is 1 BC.
  private int year() {
    int year = get(Field.YEAR);
    if (get(Field.CENTURY) != 0 && (year == 0 || get(Field.YEAR_IS_SHORT) != 0)) {
      year = (get(Field.CENTURY) - 1) * 100 + (year == 0 ? 1 : (year + 99) % 100 + 1);
    }
    int signed = get(Field.BEFORE_CHRIST) == 0 ? year : -year;
    return signed < 0 ? signed + 1 : signed;
  }

  private long time() {
    int ofDay = get(Field.SECOND_OF_DAY);
    int hour = or(Field.HOUR, ofDay / 3600);
    if (values.containsKey(Field.AFTERNOON)) {
      if (hour < 1 || hour > 12) {
        throw invalid("hour \"" + hour + "\" is invalid for the 12-hour clock");
      }
      hour = hour % 12 + 12 * get(Field.AFTERNOON);
    }
    long seconds =
        (below(hour, 24) * 60L + below(or(Field.MINUTE, ofDay / 60 % 60), 60)) * 60
            + below(or(Field.SECOND, ofDay % 60), 60);
    long unit = (long) Math.pow(10, 6.0 - or(Field.PRECISION, 6));
    int micros = below(below(get(Field.MILLIS), 1000) * 1000 + get(Field.MICROS), 1_000_000);
    return seconds * DateTimes.MICROS_PER_SECOND + (micros + unit / 2) / unit * unit;
  }

  private int below(int value, int limit) {
    if (value < 0 || value >= limit) {
      throw outOfRange();
    }
    return value;
  }

  private static SqlException invalid(String message) {
    return new SqlException(SqlState.INVALID_DATETIME_FORMAT, message);
  }

  private SqlException outOfRange() {
    return new SqlException(
        SqlState.DATETIME_FIELD_OVERFLOW, "date/time field value out of range: \"" + text + "\"");
  }
}
