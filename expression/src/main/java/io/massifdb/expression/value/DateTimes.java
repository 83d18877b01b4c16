package io.massifdb.expression.value;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.zone.Zone;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneOffset;

/// Calendar arithmetic on the datums of dates and times. Dates are days and timestamps µs since
/// 1970-01-01; the greatest and least values of int4 and int8 stand for the infinities.
public final class DateTimes {
  public static final long DATE_INFINITY = Integer.MAX_VALUE;
  public static final long DATE_NEGATIVE_INFINITY = Integer.MIN_VALUE;
  public static final long INFINITY = Long.MAX_VALUE;
  public static final long NEGATIVE_INFINITY = Long.MIN_VALUE;
  public static final long MICROS_PER_SECOND = 1_000_000L;
  public static final long MICROS_PER_MINUTE = 60 * MICROS_PER_SECOND;
  public static final long MICROS_PER_HOUR = 60 * MICROS_PER_MINUTE;
  public static final long MICROS_PER_DAY = 24 * MICROS_PER_HOUR;

  /// The Julian day of 1970-01-01.
  public static final long JULIAN_1970 = 2_440_588;

  /// 4714-11-24 BC and 5874898-01-01, the bounds of date; timestamps end at 294247-01-01
  /// (PostgreSQL, which counts from 2000, goes 30 years farther).
  private static final long DATE_MINIMUM = LocalDate.of(-4713, 11, 24).toEpochDay();

  private static final long DATE_END = LocalDate.of(5_874_898, 1, 1).toEpochDay();
  private static final long TIMESTAMP_END =
      LocalDate.of(294_247, 1, 1).toEpochDay() * MICROS_PER_DAY;

  /// Days and µs from 1970 to 2000, where PostgreSQL counts from.
  public static final long DAYS_2000 = 10_957;

  public static final long MICROS_2000 = DAYS_2000 * MICROS_PER_DAY;

  private DateTimes() {}

  public static boolean isInfinite(long micros) {
    return micros == INFINITY || micros == NEGATIVE_INFINITY;
  }

  public static boolean isInfiniteDate(long days) {
    return days == DATE_INFINITY || days == DATE_NEGATIVE_INFINITY;
  }

  public static long checkedDate(long days) {
    if (days < DATE_MINIMUM || days >= DATE_END) {
      throw new SqlException(SqlState.DATETIME_FIELD_OVERFLOW, "date out of range");
    }
    return days;
  }

  public static long checkedTimestamp(long micros) {
    if (micros < DATE_MINIMUM * MICROS_PER_DAY || micros >= TIMESTAMP_END) {
      throw outOfRange();
    }
    return micros;
  }

  public static SqlException outOfRange() {
    return new SqlException(SqlState.DATETIME_FIELD_OVERFLOW, "timestamp out of range");
  }

  public static LocalDate date(long days) {
    return LocalDate.ofEpochDay(days);
  }

  public static LocalDateTime local(long micros) {
    return LocalDateTime.ofEpochSecond(
        Math.floorDiv(micros, MICROS_PER_SECOND),
        (int) Math.floorMod(micros, MICROS_PER_SECOND) * 1000,
        ZoneOffset.UTC);
  }

  public static long micros(LocalDateTime local) {
    return Math.addExact(
        Math.multiplyExact(local.toEpochSecond(ZoneOffset.UTC), MICROS_PER_SECOND),
        local.toLocalTime().toNanoOfDay() % 1_000_000_000 / 1000);
  }

  /// Seconds east of Greenwich at a point in time.
  public static int offset(long micros, Zone zone) {
    return zone.offsetAt(Math.floorDiv(micros, MICROS_PER_SECOND));
  }

  /// Converts an instant to local time in the zone.
  public static long toLocal(long micros, Zone zone) {
    return isInfinite(micros) ? micros : shift(micros, offset(micros, zone));
  }

  /// The point in time of a local time; see [Zone#offsetOfLocal] for skipped and repeated times.
  public static long fromLocal(long localMicros, Zone zone) {
    if (isInfinite(localMicros)) {
      return localMicros;
    }
    int offset = zone.offsetOfLocal(Math.floorDiv(localMicros, MICROS_PER_SECOND));
    return checkedTimestamp(shift(localMicros, -(long) offset));
  }

  private static long shift(long micros, long seconds) {
    try {
      return Math.addExact(micros, seconds * MICROS_PER_SECOND);
    } catch (ArithmeticException _) {
      throw outOfRange();
    }
  }

  /// As [#toLocal], for a result that becomes a value of type timestamp.
  public static long toTimestamp(long micros, Zone zone) {
    return isInfinite(micros) ? micros : checkedTimestamp(toLocal(micros, zone));
  }

  public static long dateToTimestamp(long days) {
    if (isInfiniteDate(days)) {
      return days > 0 ? INFINITY : NEGATIVE_INFINITY;
    }
    if (days >= TIMESTAMP_END / MICROS_PER_DAY) {
      throw new SqlException(SqlState.DATETIME_FIELD_OVERFLOW, "date out of range for timestamp");
    }
    return days * MICROS_PER_DAY;
  }

  /// `date + time`.
  public static long addTime(long days, long time) {
    long midnight = dateToTimestamp(days);
    return isInfinite(midnight) ? midnight : checkedTimestamp(midnight + time);
  }

  public static long timestampToDate(long micros) {
    if (isInfinite(micros)) {
      return micros > 0 ? DATE_INFINITY : DATE_NEGATIVE_INFINITY;
    }
    return Math.floorDiv(micros, MICROS_PER_DAY);
  }

  /// Rounds to a number of fractional digits, half away from zero.
  public static long round(long micros, int digits) {
    if (digits < 0 || digits >= 6 || isInfinite(micros)) {
      return micros;
    }
    long unit = 1;
    for (int i = digits; i < 6; i++) {
      unit *= 10;
    }
    return micros >= 0 ? (micros + unit / 2) / unit * unit : -((-micros + unit / 2) / unit * unit);
  }

  /// Rounds half away from 2000-01-01, from which PostgreSQL counts.
  public static long roundTimestamp(long micros, int digits) {
    return isInfinite(micros) || digits < 0 || digits >= 6
        ? micros
        : checkedTimestamp(round(micros - MICROS_2000, digits) + MICROS_2000);
  }

  /// Adds months (the day is cut to the length of the month), then days, then µs.
  public static long add(long micros, Interval interval) {
    if (interval.infinite()) {
      return addInfinity(micros, interval);
    }
    if (isInfinite(micros)) {
      return micros;
    }
    try {
      long sum = micros;
      if (interval.months() != 0) {
        sum = micros(local(sum).plusMonths(interval.months()));
      }
      sum = Math.addExact(sum, Math.multiplyExact(interval.days(), MICROS_PER_DAY));
      return checkedTimestamp(Math.addExact(sum, interval.micros()));
    } catch (ArithmeticException | DateTimeException _) {
      throw outOfRange();
    }
  }

  private static long addInfinity(long micros, Interval infinity) {
    long sum = infinity.micros() > 0 ? INFINITY : NEGATIVE_INFINITY;
    if (isInfinite(micros) && micros != sum) {
      throw outOfRange();
    }
    return sum;
  }

  /// The µs by which adding the interval moves a time of day, or subtracting it does.
  public static long shiftOfTime(Interval interval, boolean subtract) {
    if (interval.infinite()) {
      throw new SqlException(
          SqlState.DATETIME_FIELD_OVERFLOW,
          subtract
              ? "cannot subtract infinite interval from time"
              : "cannot add infinite interval to time");
    }
    return subtract ? -interval.micros() : interval.micros();
  }

  /// As [#add], with months and days counted on the local calendar of the zone.
  public static long addZoned(long micros, Interval interval, Zone zone) {
    if (isInfinite(micros) || interval.infinite()) {
      return add(micros, interval);
    }
    long sum = micros;
    // Two steps, because adding the months alone may land in a DST gap.
    if (interval.months() != 0) {
      sum = fromLocal(add(toLocal(sum, zone), new Interval(interval.months(), 0, 0)), zone);
    }
    if (interval.days() != 0) {
      sum = fromLocal(add(toLocal(sum, zone), new Interval(0, interval.days(), 0)), zone);
    }
    try {
      return checkedTimestamp(Math.addExact(sum, interval.micros()));
    } catch (ArithmeticException _) {
      throw outOfRange();
    }
  }

  public static Interval negate(Interval interval) {
    if (interval.infinite()) {
      return Interval.infinity(interval.micros() < 0);
    }
    try {
      return finite(
          Math.negateExact(interval.months()),
          Math.negateExact(interval.days()),
          Math.negateExact(interval.micros()));
    } catch (ArithmeticException _) {
      throw intervalOutOfRange();
    }
  }

  public static Interval add(Interval left, Interval right) {
    if (left.infinite() || right.infinite()) {
      if (left.infinite() && right.infinite() && !left.equals(right)) {
        throw intervalOutOfRange();
      }
      return left.infinite() ? left : right;
    }
    try {
      return finite(
          Math.addExact(left.months(), right.months()),
          Math.addExact(left.days(), right.days()),
          Math.addExact(left.micros(), right.micros()));
    } catch (ArithmeticException _) {
      throw intervalOutOfRange();
    }
  }

  /// The result of arithmetic on finite intervals, which must not reach the marks of an infinity.
  public static Interval finite(int months, int days, long micros) {
    Interval result = new Interval(months, days, micros);
    if (result.hasExtremeParts()) {
      throw intervalOutOfRange();
    }
    return result;
  }

  public static SqlException intervalOutOfRange() {
    return new SqlException(SqlState.DATETIME_FIELD_OVERFLOW, "interval out of range");
  }
}
