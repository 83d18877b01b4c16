package io.massifdb.rangestore;

import io.massifdb.kvapi.FormatFeature;
import io.massifdb.kvapi.settings.ClusterSettings;

/// The sizes at which ranges are split and merged now.
///
/// While nodes of an older format may hold leases, their limits apply. They would slow the writers
/// of a larger range down, and split again what was merged.
final class SizeLimits {
  /// A merged range has to grow this many times before it is split again.
  private static final int MERGED_PART = 4;

  private static final long OLDER_SPLIT_BYTES = 64L << 20;
  private static final long OLDER_MERGE_BYTES = 256L << 10;

  private SizeLimits() {}

  /// A range above this size is split.
  static long splitBytes(ClusterSettings settings) {
    boolean asOlderNodes =
        !settings.isActive(FormatFeature.LARGE_RANGES)
            && settings.isLoaded()
            && settings.source(StoreSettings.SPLIT_SIZE) == ClusterSettings.Source.DEFAULT;
    return asOlderNodes ? OLDER_SPLIT_BYTES : settings.get(StoreSettings.SPLIT_SIZE);
  }

  /// Neighbours that together take no more are merged.
  static long mergeBytes(ClusterSettings settings) {
    long part = splitBytes(settings) / MERGED_PART;
    // Until the settings are loaded, the cluster's split size may be far below this node's.
    return settings.isLoaded() && settings.isActive(FormatFeature.LARGE_RANGES)
        ? part
        : Math.min(part, OLDER_MERGE_BYTES);
  }
}
