package io.massifdb.expression.datetime;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.value.DateTimes;
import io.massifdb.expression.zone.Zone;
import java.time.DateTimeException;
import java.time.DayOfWeek;
import java.time.LocalDate;
import java.util.EnumMap;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// The fields that [DateTemplateParser] has read, and the point in time that they denote.
public final class DateFields {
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
    TWELVE_HOURS,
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

  private static final Set<String> GREGORIAN =
      Set.of("YYYY YYY YY Y Y,YYY MM MONTH MON RM DDD DD D WW W".split(" "));

  private final String text;
  private final Map<Field, Integer> values = new EnumMap<>(Field.class);
  private boolean isoWeeks;
  private boolean gregorian;
  private @Nullable Zone abbreviated;

  DateFields(String text) {
    this.text = text;
  }

  /// Refuses a template that mixes ISO weeks with months and their days.
  void useConvention(String keyword) {
    isoWeeks |= keyword.startsWith("I");
    gregorian |= GREGORIAN.contains(keyword);
    if (isoWeeks && gregorian) {
      throw invalid("invalid combination of date conventions");
    }
  }

  void set(Field field, int value, String pattern) {
    boolean fromText = field != Field.YEAR_IS_SHORT && field != Field.PRECISION;
    if (fromText && get(field) != 0 && get(field) != value) {
      throw invalid("conflicting values for \"" + pattern + "\" field in formatting string");
    }
    values.put(field, value);
  }

  void setZone(Zone zone) {
    abbreviated = zone;
  }

  private int get(Field field) {
    return values.getOrDefault(field, 0);
  }

  private int or(Field field, int otherwise) {
    return get(field) == 0 ? otherwise : get(field);
  }

  /// Days since 1970.
  public long date() {
    long days = checkedDays();
    try {
      return DateTimes.checkedDate(days);
    } catch (SqlException _) {
      throw new DateTimeText(text, "date").outOfRange("date");
    }
  }

  /// @param zone of the session, unless the text has one
  public long timestamp(Zone zone) {
    long days = checkedDays();
    if (Math.abs(days) >= Long.MAX_VALUE / DateTimes.MICROS_PER_DAY) {
      throw DateTimes.outOfRange();
    }
    boolean own = values.containsKey(Field.ZONE_HOUR) || values.containsKey(Field.ZONE_MINUTE);
    long instant =
        DateTimes.fromLocal(
            days * DateTimes.MICROS_PER_DAY + time(),
            own ? Zone.ofOffset(offset()) : abbreviated != null ? abbreviated : zone);
    return DateTimes.roundTimestamp(instant, or(Field.PRECISION, 6));
  }

  /// Microseconds since midnight.
  public long timeOfDay() {
    return DateTimes.round(time(), or(Field.PRECISION, 6));
  }

  /// The day, once all fields are known to be in range.
  private long checkedDays() {
    var _ = time();
    try {
      long days = day().toEpochDay();
      var _ = offset();
      return days;
    } catch (DateTimeException | ArithmeticException _) {
      throw outOfRange();
    }
  }

  /// Seconds east of Greenwich.
  public int offset() {
    int hours = get(Field.ZONE_HOUR);
    int minutes = get(Field.ZONE_MINUTE);
    if (hours < 0 || hours > 15 || minutes < 0 || minutes > 59) {
      throw new DateTimeText(text, "timestamp").offsetOutOfRange();
    }
    return (hours * 60 + minutes) * (get(Field.WEST) == 0 ? 60 : -60);
  }

  private LocalDate day() {
    LocalDate base =
        get(Field.JULIAN) != 0
            ? LocalDate.ofEpochDay(get(Field.JULIAN) - DateTimes.JULIAN_1970)
            : LocalDate.of(year(), 1, 1);
    int ofYear = get(Field.DAY_OF_YEAR);
    if (get(Field.WEEK) != 0 && isoWeeks) {
      base = isoDay(base.getYear(), (get(Field.WEEK) - 1L) * 7 + or(Field.WEEKDAY, 1));
    } else if (get(Field.WEEK) != 0) {
      ofYear = firstDayOfWeek(Field.WEEK);
    }
    int month = or(Field.MONTH, base.getMonthValue());
    int day =
        get(Field.WEEK_OF_MONTH) != 0
            ? firstDayOfWeek(Field.WEEK_OF_MONTH)
            : or(Field.DAY, base.getDayOfMonth());
    if (ofYear != 0 && (month <= 1 || day <= 1)) {
      if (base.getYear() == 0 && get(Field.BEFORE_CHRIST) == 0) {
        throw invalid("cannot calculate day of year without year information");
      }
      if (isoWeeks) {
        return isoDay(base.getYear(), ofYear);
      }
      LocalDate counted = base.withDayOfYear(ofYear);
      month = month <= 1 ? counted.getMonthValue() : month;
      day = day <= 1 ? counted.getDayOfMonth() : day;
    }
    return LocalDate.of(base.getYear(), month, day);
  }

  private int firstDayOfWeek(Field week) {
    return Math.toIntExact((get(week) - 1L) * 7 + 1);
  }

  private static LocalDate isoDay(int year, long dayOfYear) {
    return LocalDate.of(year, 1, 4).with(DayOfWeek.MONDAY).plusDays(dayOfYear - 1);
  }

  /// 0 is 1 BC.
  private int year() {
    int era = get(Field.BEFORE_CHRIST) == 0 ? 1 : -1;
    long year = (long) era * get(Field.YEAR);
    long century = (long) era * get(Field.CENTURY);
    if (century != 0 && year == 0) {
      year = century > 0 ? (century - 1) * 100 + 1 : century * 100;
    } else if (century != 0 && get(Field.YEAR_IS_SHORT) != 0) {
      long inCentury = (get(Field.YEAR) + 99L) % 100 + 1;
      year = Long.signum(century) * ((Math.abs(century) - 1) * 100 + inCentury);
    }
    return Math.toIntExact(year < 0 ? year + 1 : year);
  }

  private long time() {
    int ofDay = get(Field.SECOND_OF_DAY);
    int hour = or(Field.HOUR, ofDay / 3600);
    if (values.containsKey(Field.TWELVE_HOURS)) {
      if (hour < 1 || hour > 12) {
        throw invalid("hour \"" + hour + "\" is invalid for the 12-hour clock");
      }
      hour = hour % 12 + 12 * get(Field.AFTERNOON);
    }
    long seconds =
        (below(hour, 24) * 60L + below(or(Field.MINUTE, ofDay / 60 % 60), 60)) * 60
            + below(or(Field.SECOND, ofDay % 60), 60);
    int micros = below(below(get(Field.MILLIS), 1000) * 1000 + get(Field.MICROS), 1_000_000);
    return seconds * DateTimes.MICROS_PER_SECOND + micros;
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
