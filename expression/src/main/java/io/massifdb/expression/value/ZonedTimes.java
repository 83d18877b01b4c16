package io.massifdb.expression.value;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.zone.Zone;

/// The datum of `timetz`, a time of day with its offset from UTC: one long whose order is
/// PostgreSQL's, by the instant, and by the offset where that is the same.
///
/// ```text
/// µs of the day in UTC (below 0 or beyond a day where the offset leads there), 46 bits
/// offset in seconds west of Greenwich + 2^17                                   18 bits
/// ```
///
/// So timetz is compared, hashed and kept in keys as any number is.
public final class ZonedTimes {
  private static final int OFFSET_BITS = 18;
  private static final long OFFSET_MASK = (1 << OFFSET_BITS) - 1;
  private static final int OFFSET_BIAS = 1 << (OFFSET_BITS - 1);

  /// An offset is less than 16 hours.
  private static final int OFFSET_END = 16 * 3600;

  private ZonedTimes() {}

  /// @param time the local time of day in µs
  /// @param offset seconds east of Greenwich
  public static long of(long time, int offset) {
    // PostgreSQL makes larger offsets, but refuses their text, so that no dump of them loads.
    if (!isOffset(offset)) {
      throw new SqlException(
          SqlState.INVALID_TIME_ZONE_DISPLACEMENT_VALUE, "time zone displacement out of range");
    }
    return packed(time, offset);
  }

  /// Checks nothing, since a stored value may have a larger offset than a new one.
  private static long packed(long time, int offset) {
    return ((time - offset * DateTimes.MICROS_PER_SECOND) << OFFSET_BITS) | (OFFSET_BIAS - offset);
  }

  public static boolean isOffset(int seconds) {
    return Math.abs(seconds) < OFFSET_END;
  }

  /// Seconds east of Greenwich.
  public static int offset(long datum) {
    return OFFSET_BIAS - (int) (datum & OFFSET_MASK);
  }

  /// µs of the day in UTC; not within a day where the offset leads out of it.
  public static long utc(long datum) {
    return datum >> OFFSET_BITS;
  }

  /// Returns the local time of day in µs, from 00:00:00 to 24:00:00.
  public static long time(long datum) {
    return utc(datum) + offset(datum) * DateTimes.MICROS_PER_SECOND;
  }

  /// The local time and the offset of a point in time.
  public static long at(long micros, Zone zone) {
    int offset = DateTimes.offset(micros, zone);
    return of(
        Math.floorMod(micros + offset * DateTimes.MICROS_PER_SECOND, DateTimes.MICROS_PER_DAY),
        offset);
  }

  /// A time of this day as the clocks of the zone show it.
  public static long onDay(long days, long time, Zone zone) {
    return of(time, zone.offsetOfLocal(days * 86_400 + time / DateTimes.MICROS_PER_SECOND));
  }

  public static long plus(long datum, long micros) {
    return packed(
        Math.floorMod(time(datum) + micros % DateTimes.MICROS_PER_DAY, DateTimes.MICROS_PER_DAY),
        offset(datum));
  }

  /// The same instant on the clocks of another offset.
  public static long atOffset(long datum, int seconds) {
    long time = utc(datum) + seconds * DateTimes.MICROS_PER_SECOND;
    return of(Math.floorMod(time, DateTimes.MICROS_PER_DAY), seconds);
  }

  public static long round(long datum, int digits) {
    return packed(DateTimes.round(time(datum), digits), offset(datum));
  }

  /// Returns the instant of this time on the given day.
  public static long onDate(long days, long datum) {
    return DateTimes.addTime(days, utc(datum));
  }
}
