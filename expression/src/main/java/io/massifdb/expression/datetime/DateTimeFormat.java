package io.massifdb.expression.datetime;

import io.massifdb.expression.value.DateTimes;
import io.massifdb.expression.value.Interval;
import io.massifdb.expression.value.ZonedTimes;
import io.massifdb.expression.zone.Offsets;
import io.massifdb.expression.zone.Zone;
import java.time.LocalDate;
import java.time.LocalDateTime;
import org.jspecify.annotations.Nullable;

/// Writes dates, times and intervals as PostgreSQL does.
public final class DateTimeFormat {
  private DateTimeFormat() {}

  public static String formatDate(long days, DateStyle style) {
    if (DateTimes.isInfiniteDate(days)) {
      return days > 0 ? "infinity" : "-infinity";
    }
    LocalDate date = DateTimes.date(days);
    return style.date(date) + (date.getYear() <= 0 ? " BC" : "");
  }

  static String padded(long value, int width) {
    String digits = Long.toString(value);
    return digits.length() >= width ? digits : "0".repeat(width - digits.length()) + digits;
  }

  private static StringBuilder pad(StringBuilder text, long value, int width) {
    return text.append(padded(value, width));
  }

  public static String formatTime(long micros) {
    StringBuilder text = new StringBuilder();
    appendTime(text, micros);
    return text.toString();
  }

  public static String formatTimeTz(long datum) {
    StringBuilder text = new StringBuilder();
    appendTime(text, ZonedTimes.time(datum));
    text.append(Offsets.format(ZonedTimes.offset(datum)));
    return text.toString();
  }

  /// Without its sign.
  private static void appendTime(StringBuilder text, long micros) {
    pad(text, Math.abs(micros / DateTimes.MICROS_PER_HOUR), 2).append(':');
    pad(text, Math.abs(micros / DateTimes.MICROS_PER_MINUTE % 60), 2).append(':');
    pad(text, Math.abs(micros / DateTimes.MICROS_PER_SECOND % 60), 2);
    appendFraction(text, Math.abs(micros % DateTimes.MICROS_PER_SECOND));
  }

  private static void appendFraction(StringBuilder text, long micros) {
    if (micros != 0) {
      String digits = padded(micros, 6);
      int end = digits.length();
      while (digits.charAt(end - 1) == '0') {
        end--;
      }
      text.append('.').append(digits, 0, end);
    }
  }

  /// @param zone null for a time stamp without one
  public static String formatTimestamp(long micros, @Nullable Zone zone, DateStyle style) {
    if (DateTimes.isInfinite(micros)) {
      return micros > 0 ? "infinity" : "-infinity";
    }
    LocalDateTime local = DateTimes.local(zone == null ? micros : DateTimes.toLocal(micros, zone));
    StringBuilder text = new StringBuilder(style.timestamp(local));
    if (zone != null && style.form() == DateStyle.Form.ISO) {
      text.append(Offsets.format(DateTimes.offset(micros, zone)));
    } else if (zone != null) {
      text.append(' ')
          .append(zone.abbreviationAt(Math.floorDiv(micros, DateTimes.MICROS_PER_SECOND)));
    }
    return local.getYear() <= 0 ? text.append(" BC").toString() : text.toString();
  }

  /// A time stamp as ISO 8601 and JSON have it, whatever the session's style.
  public static String formatIso(long micros, @Nullable Zone zone) {
    String text = formatTimestamp(micros, zone, DateStyle.DEFAULT).replaceFirst(" ", "T");
    return withOffsetMinutes(text);
  }

  /// Adds the minutes to an offset of whole hours at the end of the text.
  public static String withOffsetMinutes(String text) {
    return text.replaceFirst("([+-]\\d+)( BC)?$", "$1:00$2");
  }

  public static String formatInterval(Interval interval) {
    StringBuilder text = new StringBuilder();
    boolean negativeBefore = appendUnit(text, interval.months() / 12, "year", false);
    negativeBefore = appendUnit(text, interval.months() % 12, "mon", negativeBefore);
    negativeBefore = appendUnit(text, interval.days(), "day", negativeBefore);
    long micros = interval.micros();
    if (micros != 0 || text.isEmpty()) {
      text.append(text.isEmpty() ? "" : " ");
      text.append(micros < 0 ? "-" : negativeBefore ? "+" : "");
      appendTime(text, micros);
    }
    return text.toString();
  }

  /// Returns whether the last part written so far is negative: then a positive one shows its sign.
  private static boolean appendUnit(StringBuilder text, int count, String unit, boolean negative) {
    if (count == 0) {
      return negative;
    }
    text.append(text.isEmpty() ? "" : " ").append(negative && count > 0 ? "+" : "").append(count);
    text.append(' ').append(unit).append(count == 1 ? "" : "s");
    return count < 0;
  }
}
