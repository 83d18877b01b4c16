package io.massifdb.expression.datetime;

import io.massifdb.expression.value.Interval;
import io.massifdb.expression.zone.Abbreviations;
import io.massifdb.expression.zone.RegionZone;
import io.massifdb.expression.zone.Zone;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;

/// A time zone as it is at a moment, for the lists of zones and abbreviations.
public record ZoneState(String name, String abbreviation, Interval offset, boolean summer) {
  /// The regions, by name.
  public static List<ZoneState> ofRegions(long instant) {
    return ZoneId.getAvailableZoneIds().stream()
        .sorted()
        .map(name -> {
          RegionZone zone = new RegionZone(ZoneId.of(name));
          return new ZoneState(
              name, zone.abbreviationAt(instant), offset(zone, instant), isSummer(zone, instant));
        })
        .toList();
  }

  /// The abbreviations that input may use, by name.
  public static List<ZoneState> ofAbbreviations(long instant) {
    return Abbreviations.all().entrySet().stream()
        .map(it ->
            new ZoneState(
                it.getKey(),
                it.getKey(),
                offset(it.getValue(), instant),
                it.getValue() instanceof RegionZone region
                    ? isSummer(region, instant)
                    : Abbreviations.isSummer(it.getKey())))
        .toList();
  }

  private static Interval offset(Zone zone, long instant) {
    return new Interval(0, 0, zone.offsetAt(instant) * 1_000_000L);
  }

  private static boolean isSummer(RegionZone zone, long instant) {
    return zone.id().getRules().isDaylightSavings(Instant.ofEpochSecond(instant));
  }
}
