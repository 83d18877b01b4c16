package io.massifdb.rangestore;

import io.massifdb.kvapi.RangeStatistics;
import io.massifdb.kvapi.settings.ClusterSettings;

/// The sizes at which ranges are split and merged now.
final class SizeLimits {
  /// A merged range must grow by this factor before it is split again.
  private static final int MERGED_PART = 4;

  /// With its old versions, a range may take this many times the default size.
  private static final int TIMES_WITH_HISTORY = 4;

  /// The most that is merged until the settings are loaded, because the cluster's split size may be
  /// far below this node's.
  private static final long CAUTIOUS_MERGE_BYTES = 256L << 10;

  private SizeLimits() {}

  /// A range above this size is split.
  static long splitBytes(ClusterSettings settings) {
    return settings.get(StoreSettings.SPLIT_SIZE);
  }

  /// Returns the size to compare with [#splitBytes]. Old versions are discounted, because busy
  /// tables pile them up quickly and a split would make their commits slower. If an operator has
  /// set the limit, everything counts.
  static long sizeOf(RangeStatistics range, ClusterSettings settings) {
    boolean countsEverything =
        settings.source(StoreSettings.SPLIT_SIZE) != ClusterSettings.Source.DEFAULT;
    return countsEverything
        ? range.totalBytes()
        : Math.max(
            range.liveBytes() + range.intentBytes(), range.totalBytes() / TIMES_WITH_HISTORY);
  }

  /// Bulk loads and boundary moves fill a range up to this size. A quarter stays free, so that the
  /// first updates do not split it again.
  static long filledBytes(ClusterSettings settings) {
    return splitBytes(settings) - splitBytes(settings) / 4;
  }

  /// Neighbours are merged if their combined size is at most this.
  static long mergeBytes(ClusterSettings settings) {
    long part = splitBytes(settings) / MERGED_PART;
    return settings.isLoaded() ? part : Math.min(part, CAUTIOUS_MERGE_BYTES);
  }
}
