package io.massifdb.kvapi;

/// The versions of the rules that a node takes from its JDK and its libraries, and on which the
/// values of expressions depend. A part that is not known is empty.
///
/// @param timeZones the release of the IANA database, such as `2025b`
/// @param timeZoneFingerprint a checksum of the rules of all time zones
/// @param icu the release of ICU, such as `77.1`
public record RuleVersions(String timeZones, String timeZoneFingerprint, String icu) {
  /// Nodes of releases before format version 14 tell nothing.
  public static final RuleVersions UNKNOWN = new RuleVersions("", "", "");

  /// The fingerprints decide where both are known, because a vendor may patch the rules without a
  /// new name.
  public boolean timeZonesDiffer(RuleVersions other) {
    return (timeZoneFingerprint.isEmpty() || other.timeZoneFingerprint.isEmpty())
        ? differ(timeZones, other.timeZones)
        : differ(timeZoneFingerprint, other.timeZoneFingerprint);
  }

  public boolean icuDiffers(RuleVersions other) {
    return differ(icu, other.icu);
  }

  private static boolean differ(String one, String other) {
    return !one.isEmpty() && !other.isEmpty() && !one.equals(other);
  }

  /// Names the time zone rules in a message.
  public String describeTimeZones() {
    return timeZoneFingerprint.isEmpty() ? timeZones : timeZones + " (" + timeZoneFingerprint + ")";
  }
}
