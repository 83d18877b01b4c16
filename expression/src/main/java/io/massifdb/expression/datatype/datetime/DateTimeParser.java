package io.massifdb.expression.datatype.datetime;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.datetime.DateTimeText;
import io.massifdb.expression.value.DateTimes;
import io.massifdb.expression.value.ZonedTimes;
import io.massifdb.expression.zone.Zone;

/// Reads the text forms of date, time, timetz, timestamp and timestamptz. [DateTimeText] splits the
/// text, [DateTimeDecoder] finds the fields, and this class makes the datum.
public final class DateTimeParser {
  private DateTimeParser() {}

  public static Long parseDate(String text, EvaluationContext context) {
    DateTimeText input = new DateTimeText(text, "date");
    DateTimeDecoder fields = DateTimeDecoder.dateAndTime(input, context);
    Long special = fields.special();
    if (special != null) {
      return DateTimes.timestampToDate(special);
    }
    long days = fields.days();
    try {
      return DateTimes.checkedDate(days);
    } catch (SqlException _) {
      throw input.outOfRange("date");
    }
  }

  public static Long parseTimestamp(String text, EvaluationContext context) {
    return timestamp(new DateTimeText(text, "timestamp"), false, context);
  }

  public static Long parseTimestampTz(String text, EvaluationContext context) {
    return timestamp(new DateTimeText(text, "timestamp with time zone"), true, context);
  }

  private static long timestamp(DateTimeText input, boolean zoned, EvaluationContext context) {
    DateTimeDecoder fields = DateTimeDecoder.dateAndTime(input, context);
    Long special = fields.special();
    if (special != null) {
      return special;
    }
    long days = fields.days();
    try {
      long local = Math.addExact(Math.multiplyExact(days, DateTimes.MICROS_PER_DAY), fields.time());
      return DateTimes.fromLocal(local, zoned ? fields.zone() : Zone.UTC);
    } catch (ArithmeticException | SqlException _) {
      throw input.outOfRange("timestamp");
    }
  }

  public static Long parseTime(String text, EvaluationContext context) {
    return DateTimeDecoder.timeOfDay(new DateTimeText(text, "time"), context).time();
  }

  /// Without a date, the offset is the one that the zone has today.
  public static Long parseTimeTz(String text, EvaluationContext context) {
    DateTimeDecoder fields =
        DateTimeDecoder.timeOfDay(new DateTimeText(text, "time with time zone"), context);
    return ZonedTimes.onDay(fields.daysOrToday(), fields.time(), fields.zone());
  }
}
