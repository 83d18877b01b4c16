package io.massifdb.expression.datetime;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.value.DateTimes;
import io.massifdb.expression.value.Interval;
import io.massifdb.expression.zone.Abbreviations;
import io.massifdb.expression.zone.PosixZone;
import io.massifdb.expression.zone.RegionZone;
import io.massifdb.expression.zone.Zone;
import org.jspecify.annotations.Nullable;

/// Resolves the time zone arguments of functions.
public final class Zones {
  private Zones() {}

  /// A region or a POSIX specification, in any case.
  public static @Nullable Zone named(String name) {
    Zone region = RegionZone.find(name);
    return region != null ? region : PosixZone.parse(name);
  }

  /// The zone of `AT TIME ZONE`. An abbreviation wins over a region, so `CET` has no summer time.
  public static Zone parse(String name) {
    Zone abbreviated = Abbreviations.find(name);
    Zone zone = abbreviated != null ? abbreviated : named(name);
    if (zone == null) {
      throw notRecognized(name);
    }
    return zone;
  }

  public static SqlException notRecognized(String name) {
    return new SqlException(
        SqlState.INVALID_PARAMETER_VALUE, "time zone \"" + name + "\" not recognized");
  }

  /// As [#parse], but a bare offset counts east, as in a timestamp.
  public static Zone parseEast(String name) {
    if (!name.isEmpty() && Character.isDigit(name.charAt(0))) {
      throw new SqlException(
              SqlState.INVALID_PARAMETER_VALUE,
              "invalid input syntax for type numeric time zone: \"" + name + "\"")
          .withHint("Numeric time zones must have \"-\" or \"+\" as first character.");
    }
    if (!name.matches("[+-]\\d+(:\\d*){0,2}")) {
      return parse(name);
    }
    try {
      return Zone.ofOffset(
          new DateTimeText(name, "time zone").offset(name.replaceAll(":(?!\\d)", ":0")));
    } catch (SqlException _) {
      throw new SqlException(
          SqlState.INVALID_PARAMETER_VALUE, "numeric time zone \"" + name + "\" out of range");
    }
  }

  /// The seconds east of Greenwich that `AT TIME ZONE INTERVAL '1:00'` means.
  public static int offset(Interval interval) {
    long seconds = interval.micros() / DateTimes.MICROS_PER_SECOND;
    boolean calendar = interval.months() != 0 || interval.days() != 0;
    if (calendar || seconds != (int) seconds) {
      throw new SqlException(
          SqlState.INVALID_PARAMETER_VALUE,
          "interval time zone \"%s\" %s"
              .formatted(
                  IntervalStyle.POSTGRES.format(interval),
                  interval.infinite()
                      ? "must be finite"
                      : calendar ? "must not include months or days" : "is out of range"));
    }
    return (int) seconds;
  }
}
