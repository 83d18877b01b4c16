package io.massifdb.expression.zone;

/// The rules of a time zone. Times are seconds since 1970, offsets are seconds east of Greenwich.
///
/// `java.time.ZoneId` cannot stand in for it: a POSIX specification brings its own rules and
/// abbreviations, and its offset may exceed 18 hours.
public sealed interface Zone permits FixedZone, RegionZone, PosixZone, MoscowStandardTime {
  Zone UTC = new FixedZone(0, "UTC");

  /// A zone with a constant offset and no abbreviation.
  static Zone ofOffset(int offset) {
    return new FixedZone(offset, "");
  }

  int offsetAt(long instant);

  /// The offset of a local time. A skipped time takes the offset before the transition and a
  /// repeated time the offset after it, as in PostgreSQL.
  int offsetOfLocal(long local);

  String abbreviationAt(long instant);

  boolean isFixed();
}
