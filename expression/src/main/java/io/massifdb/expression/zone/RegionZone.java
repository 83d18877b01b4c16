package io.massifdb.expression.zone;

import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.zone.ZoneOffsetTransition;
import java.time.zone.ZoneRules;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TimeZone;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// A zone of the JDK's time zone database, such as `Europe/Berlin`.
public record RegionZone(ZoneId id) implements Zone {
  private static final Map<String, String> NAMES = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);

  /// The abbreviations that the IANA database uses, with the offset in minutes of each meaning. The
  /// JDK invents names for other zones, where the database has the offset.
  private static final Set<String> ABBREVIATIONS =
      Set.of(
          """
          ACDT630 ACST570 ADT-180 AEDT660 AEST600 AKDT-480 AKST-540 AST-240 AWDT540 AWST480 BST60 \
          CAT120 CDT-240 CDT-300 CDT540 CEST120 CET60 CST-300 CST-360 CST480 ChST600 EAT180 \
          EDT-240 EEST180 EET120 EST-300 GMT0 HDT-540 HKST540 HKT480 HST-600 IDT180 IST120 IST330 \
          IST60 JDT600 JST540 KDT600 KST540 MDT-360 MSD240 MSK180 MSK240 MST-420 NDT-150 NST-210 \
          NZDT780 NZST720 PDT-420 PKST360 PKT300 PST-480 PST480 SAST120 SST-660 UTC0 WAT60 WEST60 \
          WET0 WIB420 WIT540 WITA480\
          """
              .split(" "));

  /// Zones to which the JDK lends the name of a neighbour.
  private static final Set<String> UNNAMED =
      Set.of(
          "Africa/Casablanca",
          "Africa/El_Aaiun",
          "Antarctica/Casey",
          "Antarctica/Troll",
          "Asia/Colombo",
          "Atlantic/Azores",
          "Europe/Minsk");

  static {
    ZoneId.getAvailableZoneIds().forEach(name -> NAMES.put(name, name));
    NAMES.put("ROC", "Asia/Taipei");
  }

  /// The zone of this name, in any case.
  public static @Nullable RegionZone find(String name) {
    String known = NAMES.get(name);
    return known == null ? null : new RegionZone(ZoneId.of(known));
  }

  @Override
  public int offsetAt(long instant) {
    return id.getRules().getOffset(Instant.ofEpochSecond(instant)).getTotalSeconds();
  }

  @Override
  public int offsetOfLocal(long local) {
    LocalDateTime time = LocalDateTime.ofEpochSecond(local, 0, ZoneOffset.UTC);
    ZoneOffsetTransition transition = id.getRules().getTransition(time);
    ZoneOffset offset =
        transition == null || transition.isGap()
            ? id.getRules().getOffset(time)
            : transition.getOffsetAfter();
    return offset.getTotalSeconds();
  }

  @Override
  public String abbreviationAt(long instant) {
    ZoneRules rules = id.getRules();
    Instant at = Instant.ofEpochSecond(instant);
    int offset = offsetAt(instant);
    if (!rules.isFixedOffset() && rules.previousTransition(at.plusSeconds(1)) == null) {
      return offset == 0 ? "-00" : "LMT";
    }
    String name =
        TimeZone.getTimeZone(id)
            .getDisplayName(rules.isDaylightSavings(at), TimeZone.SHORT, Locale.ENGLISH);
    if (name.equals("MSK") && rules.isDaylightSavings(at)) {
      name = "MSD";
    } else if (name.equals("HAST") || name.equals("HADT")) {
      name = name.replace("A", "");
    }
    if (ABBREVIATIONS.contains(name + offset / 60) && !UNNAMED.contains(id.getId())) {
      return name;
    }
    return Offsets.format(offset).replace(":", "");
  }

  @Override
  public boolean isFixed() {
    return id.getRules().isFixedOffset();
  }
}
