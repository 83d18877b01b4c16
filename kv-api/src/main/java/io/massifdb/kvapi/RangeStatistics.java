package io.massifdb.kvapi;

import org.jspecify.annotations.Nullable;

/// The size of a range or a span, or the change that a command makes to it. Bytes are uncompressed
/// and do not depend on where or how the engine stores an entry.
///
/// @param liveBytes of the newest version of each key, unless that is a deletion
/// @param liveKeys keys whose newest version is not a deletion
/// @param versionBytes of all versions: live, superseded and deletions
/// @param estimates above zero when the other figures may be off; a recount brings it back to zero
public record RangeStatistics(
    long liveBytes,
    long liveKeys,
    long versionBytes,
    long versions,
    long intentBytes,
    long intents,
    long estimates) {
  public static final RangeStatistics ZERO = new RangeStatistics(0, 0, 0, 0, 0, 0, 0);

  /// Nothing is known. Added to other statistics, it turns them into an estimate.
  public static final RangeStatistics UNKNOWN = new RangeStatistics(0, 0, 0, 0, 0, 0, 1);

  /// The size counted for a version or an intent in addition to its key and values.
  public static final int TIMESTAMP_BYTES = 8;

  /// The size of a version; `value` is null for a deletion.
  public static long bytesOf(Key key, byte @Nullable [] value) {
    return (long) key.length() + TIMESTAMP_BYTES + (value == null ? 0 : value.length);
  }

  /// Returns the statistics of new keys with one live version each. `bytes` is their total by
  /// [#bytesOf].
  public static RangeStatistics ofNewKeys(long keys, long bytes) {
    return new RangeStatistics(bytes, keys, bytes, keys, 0, 0, 0);
  }

  /// Versions that are not live: superseded ones and deletions.
  public static RangeStatistics ofDeadVersions(long versions, long bytes) {
    return new RangeStatistics(0, 0, bytes, versions, 0, 0, 0);
  }

  /// Returns the size of all versions and intents, which a snapshot of the range must carry.
  public long totalBytes() {
    return Math.max(0, versionBytes + intentBytes);
  }

  public boolean isEstimate() {
    return estimates > 0;
  }

  public RangeStatistics plus(RangeStatistics other) {
    return add(other, 1);
  }

  public RangeStatistics minus(RangeStatistics other) {
    return add(other, -1);
  }

  public RangeStatistics half() {
    return new RangeStatistics(
        liveBytes / 2,
        liveKeys / 2,
        versionBytes / 2,
        versions / 2,
        intentBytes / 2,
        intents / 2,
        estimates);
  }

  public RangeStatistics withEstimates(long count) {
    return new RangeStatistics(
        liveBytes, liveKeys, versionBytes, versions, intentBytes, intents, count);
  }

  private RangeStatistics add(RangeStatistics other, int sign) {
    return new RangeStatistics(
        liveBytes + sign * other.liveBytes,
        liveKeys + sign * other.liveKeys,
        versionBytes + sign * other.versionBytes,
        versions + sign * other.versions,
        intentBytes + sign * other.intentBytes,
        intents + sign * other.intents,
        Math.max(0, estimates + sign * other.estimates));
  }
}
