package io.massifdb.expression.zone;

import java.time.Instant;
import java.time.ZoneId;
import java.time.zone.ZoneOffsetTransition;
import java.time.zone.ZoneRules;
import java.time.zone.ZoneRulesProvider;
import java.util.Collection;
import java.util.HexFormat;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/// Identifies the JDK's time zone database, from which every [RegionZone] takes its rules.
public final class ZoneDatabase {
  private static final long MULTIPLIER = 0x9E3779B97F4A7C15L;

  private ZoneDatabase() {}

  /// The release of the IANA database, such as `2025b`; empty if the JDK does not tell it.
  public static String version() {
    var versions = ZoneRulesProvider.getVersions("Europe/London");
    return versions.isEmpty() ? "" : versions.lastKey();
  }

  /// Holds the fingerprint of all zones, which is computed at its first use.
  private static final class All {
    static final String FINGERPRINT = fingerprintOfAll();
  }

  /// A checksum of the names and offsets of all zones. Its first call loads the rules of each.
  public static String fingerprint() {
    return All.FINGERPRINT;
  }

  /// A checksum of the rules that these names of zones or abbreviations may stand for. It is empty
  /// if they have none, as UTC and fixed offsets do.
  public static String fingerprintOf(Collection<String> names) {
    SortedMap<String, ZoneRules> zones = new TreeMap<>();
    for (String name : names) {
      Zone abbreviated = Abbreviations.find(name);
      ZoneId id =
          switch (abbreviated != null ? abbreviated : RegionZone.find(name)) {
            case RegionZone region -> region.id();
            case MoscowStandardTime _ -> ZoneId.of("Europe/Moscow");
            case null, default -> null;
          };
      if (id != null && !id.getRules().isFixedOffset()) {
        zones.put(id.getId(), id.getRules());
      }
    }
    return zones.isEmpty() ? "" : fingerprint(zones);
  }

  private static String fingerprintOfAll() {
    SortedMap<String, ZoneRules> zones = new TreeMap<>();
    for (String name : ZoneRulesProvider.getAvailableZoneIds()) {
      zones.put(name, ZoneRulesProvider.getRules(name, false));
    }
    return fingerprint(zones);
  }

  /// Uses only specified values, so that JDKs with the same rules agree.
  static String fingerprint(SortedMap<String, ZoneRules> zones) {
    long sum = 0;
    for (Map.Entry<String, ZoneRules> zone : zones.entrySet()) {
      ZoneRules rules = zone.getValue();
      sum = add(sum, zone.getKey().hashCode());
      sum = add(sum, rules.getOffset(Instant.EPOCH).getTotalSeconds());
      for (ZoneOffsetTransition transition : rules.getTransitions()) {
        sum = add(sum, transition);
      }
      for (var rule : rules.getTransitionRules()) {
        // In these years a date falls on every day of the week.
        for (int year = 2101; year <= 2112; year++) {
          sum = add(sum, rule.createTransition(year));
        }
      }
    }
    return HexFormat.of().toHexDigits((int) (sum >>> Integer.SIZE));
  }

  private static long add(long sum, ZoneOffsetTransition transition) {
    long withTime = add(sum, transition.toEpochSecond());
    long withBefore = add(withTime, transition.getOffsetBefore().getTotalSeconds());
    return add(withBefore, transition.getOffsetAfter().getTotalSeconds());
  }

  private static long add(long sum, long value) {
    return (Long.rotateLeft(sum, 23) + value) * MULTIPLIER;
  }
}
