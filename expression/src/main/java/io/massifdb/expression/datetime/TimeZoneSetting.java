package io.massifdb.expression.datetime;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.type.IntervalFields;
import io.massifdb.expression.value.DateTimes;
import io.massifdb.expression.value.Interval;
import io.massifdb.expression.zone.Offsets;
import io.massifdb.expression.zone.PosixZone;
import io.massifdb.expression.zone.RegionZone;
import io.massifdb.expression.zone.Zone;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// A value of the setting `TimeZone`.
///
/// @param name what SHOW prints; [#parse] reads it back as the same zone
public record TimeZoneSetting(String name, Zone zone) {
  private static final Pattern INTERVAL = Pattern.compile("(?i)interval\\s*'([^']*)'");
  private static final Pattern HOURS =
      Pattern.compile("[+-]?(\\d++(\\.\\d*+)?|\\.\\d++)([eE][+-]?\\d++)?");
  private static final int OFFSET_END = 7 * 24 * 3600;

  /// Reads `INTERVAL '…'` or a number of hours, which count east of Greenwich, a region, or a POSIX
  /// specification, which counts west.
  public static TimeZoneSetting parse(String value) {
    String text = value.strip();
    Matcher quoted = INTERVAL.matcher(text);
    if (quoted.matches()) {
      Interval interval =
          IntervalParser.parse(quoted.group(1), IntervalFields.ALL, IntervalStyle.POSTGRES);
      if (interval.months() != 0 || interval.days() != 0) {
        throw invalid(value).withDetail("Cannot specify months or days in time zone interval.");
      }
      return ofOffset(interval.micros() / DateTimes.MICROS_PER_SECOND, value);
    }
    if (HOURS.matcher(text).matches()) {
      return ofOffset((long) (Double.parseDouble(text) * 3600), value);
    }
    RegionZone region = RegionZone.find(text);
    if (region != null) {
      return new TimeZoneSetting(region.id().getId(), region);
    }
    Zone zone = PosixZone.parse(text);
    if (zone == null) {
      throw invalid(value);
    }
    return new TimeZoneSetting(text.toUpperCase(Locale.ROOT), zone);
  }

  private static TimeZoneSetting ofOffset(long seconds, String value) {
    if (seconds <= -OFFSET_END || seconds >= OFFSET_END) {
      throw invalid(value).withDetail("UTC timezone offset is out of range.");
    }
    String east = Offsets.format((int) seconds);
    return parse("<" + east + ">" + (seconds < 0 ? "+" : "-") + east.substring(1));
  }

  private static SqlException invalid(String value) {
    return new SqlException(
        SqlState.INVALID_PARAMETER_VALUE,
        "invalid value for parameter \"TimeZone\": \"" + value + "\"");
  }
}
