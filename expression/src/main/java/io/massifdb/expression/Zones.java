package io.massifdb.expression;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TimeZone;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Names of time zones as PostgreSQL takes them: any case, region names, abbreviations with a fixed
/// offset, and POSIX offsets whose sign counts west of Greenwich.
public final class Zones {
  private static final Map<String, String> REGIONS = regions();
  private static final Map<String, Integer> HOURS =
      Map.ofEntries(
          Map.entry("utc", 0),
          Map.entry("gmt", 0),
          Map.entry("z", 0),
          Map.entry("zulu", 0),
          Map.entry("est", -5),
          Map.entry("edt", -4),
          Map.entry("cst", -6),
          Map.entry("cdt", -5),
          Map.entry("mst", -7),
          Map.entry("mdt", -6),
          Map.entry("pst", -8),
          Map.entry("pdt", -7),
          Map.entry("cest", 2),
          Map.entry("eest", 3),
          Map.entry("bst", 1),
          Map.entry("jst", 9),
          Map.entry("cet", 1),
          Map.entry("eet", 2),
          Map.entry("wet", 0),
          Map.entry("west", 1),
          Map.entry("met", 1),
          Map.entry("mest", 2),
          Map.entry("ut", 0),
          Map.entry("akst", -9),
          Map.entry("akdt", -8),
          Map.entry("hst", -10),
          Map.entry("ast", -4),
          Map.entry("adt", -3),
          Map.entry("brt", -3),
          Map.entry("wat", 1),
          Map.entry("sast", 2),
          Map.entry("eat", 3),
          Map.entry("ist", 2),
          Map.entry("pkt", 5),
          Map.entry("ict", 7),
          Map.entry("hkt", 8),
          Map.entry("sgt", 8),
          Map.entry("kst", 9),
          Map.entry("awst", 8),
          Map.entry("aest", 10),
          Map.entry("aedt", 11),
          Map.entry("nzst", 12),
          Map.entry("nzdt", 13));

  /// As the zone of a session they have summer time.
  private static final Set<String> ALSO_REGIONS = Set.of("cet", "eet", "wet", "met");

  private Zones() {}

  /// @param name in lower case
  static @Nullable ZoneId abbreviated(String name) {
    Integer hours = HOURS.get(name);
    return hours != null
        ? ZoneOffset.ofHours(hours)
        : name.equals("msk") ? ZoneId.of("Europe/Moscow") : null;
  }

  /// How the zone is called at an instant: by an abbreviation that [#abbreviated] reads back as the
  /// same offset, else by that offset.
  static String abbreviation(long micros, ZoneId zone) {
    Instant instant = Instant.ofEpochSecond(Math.floorDiv(micros, DateTimes.MICROS_PER_SECOND));
    ZoneOffset offset = zone.getRules().getOffset(instant);
    boolean summer = zone.getRules().isDaylightSavings(instant);
    String name = TimeZone.getTimeZone(zone).getDisplayName(summer, TimeZone.SHORT, Locale.ENGLISH);
    ZoneId read = abbreviated(name.toLowerCase(Locale.ROOT));
    if (read != null && read.getRules().getOffset(instant).equals(offset)) {
      return name;
    }
    StringBuilder text = new StringBuilder();
    TextFormat.appendOffset(text, offset.getTotalSeconds());
    return text.toString();
  }

  /// As [#parse], but a bare offset counts east, as in a time stamp.
  static ZoneId parseEast(String name) {
    ZoneId zone = parse(name);
    return zone instanceof ZoneOffset west && name.matches("[+-].*")
        ? ZoneOffset.ofTotalSeconds(-west.getTotalSeconds())
        : zone;
  }

  /// The zone of this name; 22023 when there is none.
  public static ZoneId parse(String name) {
    ZoneId zone = find(name);
    if (zone == null) {
      throw new SqlException(
          SqlState.INVALID_PARAMETER_VALUE, "time zone \"" + name + "\" not recognized");
    }
    return zone;
  }

  /// The zone of this name; null when there is none.
  public static @Nullable ZoneId find(String name) {
    String lower = name.toLowerCase(Locale.ROOT);
    ZoneId abbreviated = abbreviated(lower);
    if (abbreviated != null && !ALSO_REGIONS.contains(lower)) {
      return abbreviated;
    }
    String region = REGIONS.get(lower);
    if (region != null) {
      return ZoneId.of(region);
    }
    String offset = lower.replaceFirst("^([a-z]{3,}|<[a-z0-9+-]{3,}>)", "");
    if (!offset.matches("[+-]?\\d{1,2}(:\\d{2})?(:\\d{2})?")) {
      return null;
    }
    try {
      boolean signed = offset.startsWith("+") || offset.startsWith("-");
      String[] parts = (signed ? offset.substring(1) : offset).split(":", -1);
      int seconds = 0;
      for (int i = 0; i < parts.length; i++) {
        seconds += Integer.parseInt(parts[i]) * (i == 0 ? 3600 : i == 1 ? 60 : 1);
      }
      return ZoneOffset.ofTotalSeconds(offset.startsWith("-") ? seconds : -seconds);
    } catch (DateTimeException _) {
      return null;
    }
  }

  /// The zone that is so far east of Greenwich, of `AT TIME ZONE INTERVAL '1:00'`.
  static ZoneOffset of(Interval interval) {
    if (interval.months() != 0 || interval.days() != 0) {
      throw new SqlException(
          SqlState.INVALID_PARAMETER_VALUE,
          "interval time zone \""
              + TextFormat.formatInterval(interval)
              + "\" must not include months or days");
    }
    return ZoneOffset.ofTotalSeconds((int) (interval.micros() / DateTimes.MICROS_PER_SECOND));
  }

  private static Map<String, String> regions() {
    Map<String, String> regions = new TreeMap<>();
    for (String id : ZoneId.getAvailableZoneIds()) {
      regions.put(id.toLowerCase(Locale.ROOT), id);
    }
    return regions;
  }
}
