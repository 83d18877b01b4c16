package io.massifdb.sqlengine.transaction;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.datatype.TextParser;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.value.Interval;
import io.massifdb.sqlfrontend.tree.AsOf;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.function.LongSupplier;

/// Computes the millisecond that `AS OF SYSTEM TIME` selects. Intervals count from a timestamp that
/// the oracle allocated, never from this node's clock.
public final class AsOfTimestamp {
  /// Older than the closed timestamps of active ranges, with time for them to reach the followers.
  static final long FOLLOWER_READ_MILLIS = 4_800;

  /// How far back a role may read without owning the table or having `pg_read_history`.
  private static final long RECENT_MILLIS = 5_000;

  private static final long MICROS_PER_DAY = 86_400_000_000L;

  private AsOfTimestamp() {}

  /// Whether a time is hardly older than that of a follower read.
  public static boolean isRecent(long millis, long nowMillis) {
    return nowMillis - millis <= RECENT_MILLIS;
  }

  public static long millis(AsOf asOf, long nowMillis, EvaluationContext context) {
    return millis(asOf, nowMillis, () -> nowMillis, context);
  }

  /// @param nowMillis the time from which intervals count
  /// @param latest the present, which is later if the statement has been running for a while
  public static long millis(
      AsOf asOf, long nowMillis, LongSupplier latest, EvaluationContext context) {
    try {
      long chosen =
          switch (asOf.kind()) {
            case FOLLOWER_READ -> nowMillis - FOLLOWER_READ_MILLIS;
            case EXACT -> exact(asOf.text().strip(), nowMillis, context);
            // The oldest allowed time is the one that a nearby replica most likely has.
            case MAX_STALENESS -> before(asOf.text(), nowMillis, -1, context);
            case MIN_TIMESTAMP -> absolute(asOf.text(), context);
          };
      if (chosen >= nowMillis && chosen >= latest.getAsLong()) {
        throw new SqlException(
            SqlState.INVALID_PARAMETER_VALUE,
            "AS OF SYSTEM TIME: cannot specify timestamp in the future");
      }
      if (chosen < 0) {
        throw new SqlException(
            SqlState.INVALID_PARAMETER_VALUE, "AS OF SYSTEM TIME: timestamp before 1970");
      }
      return chosen;
    } catch (SqlException e) {
      throw e.position() > 0 ? e : e.withPosition(asOf.position());
    }
  }

  private static long exact(String text, long nowMillis, EvaluationContext context) {
    if (text.startsWith("-")) {
      return before(text, nowMillis, 1, context);
    }
    if (!text.isEmpty() && text.chars().allMatch(c -> c >= '0' && c <= '9')) {
      return nanos(text);
    }
    return absolute(text, context);
  }

  /// Converts nanoseconds since 1970 to milliseconds.
  private static long nanos(String text) {
    try {
      return Long.parseLong(text) / 1_000_000;
    } catch (NumberFormatException e) {
      throw new SqlException(
          SqlState.INVALID_PARAMETER_VALUE, "AS OF SYSTEM TIME: out of range: " + text);
    }
  }

  private static long before(String text, long nowMillis, int sign, EvaluationContext context) {
    Interval interval = (Interval) TextParser.parse(text, SqlType.INTERVAL, context);
    if (interval.infinite()) {
      throw new SqlException(
          SqlState.INVALID_PARAMETER_VALUE, "AS OF SYSTEM TIME: out of range: " + text);
    }
    long micros = interval.micros() + interval.days() * MICROS_PER_DAY;
    Instant counted =
        Instant.ofEpochMilli(nowMillis)
            .atOffset(ZoneOffset.UTC)
            .plusMonths((long) sign * interval.months())
            .toInstant();
    long millis = counted.toEpochMilli() + Math.floorDiv(sign * micros, 1000);
    if (millis > nowMillis) {
      throw new SqlException(
          SqlState.INVALID_PARAMETER_VALUE,
          sign > 0
              ? "AS OF SYSTEM TIME: interval value \"" + text + "\" must be negative"
              : "AS OF SYSTEM TIME: staleness \"" + text + "\" must not be negative");
    }
    // An interval below one millisecond must still give a time in the past.
    return Math.min(millis, nowMillis - 1);
  }

  private static long absolute(String text, EvaluationContext context) {
    long micros = (Long) TextParser.parse(text, SqlType.TIMESTAMPTZ, context);
    return Math.floorDiv(micros, 1000);
  }
}
