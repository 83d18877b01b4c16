package io.massifdb.rangestore.load;

import io.massifdb.kvapi.settings.ClusterSetting;
import io.massifdb.kvapi.settings.ClusterSettings;
import java.time.Duration;

/// The cluster settings by which ranges are split by load, and kept apart afterwards.
public final class LoadSettings {
  public static final ClusterSetting<Long> SPLIT_LOAD =
      ClusterSetting.integer(
          "range.split_load",
          2_500,
          10,
          1_000_000_000,
          "requests per second, weighted by their cost, from which a range may be split by load;"
              + " tenant groups get ranges of their own from a 250th of it");

  public static final ClusterSetting<Duration> MERGE_DELAY =
      ClusterSetting.duration(
          "range.merge_delay",
          Duration.ofMinutes(5),
          Duration.ofSeconds(1),
          Duration.ofDays(7),
          "how long a small range is not merged after it had an eighth of range.split_load, and the"
              + " least time between moves of a split point");

  /// Tenant groups are used apart, so a split between them costs little and comes far earlier.
  private static final int GROUP_PART = 250;

  private static final int GROUP_IN_USE_PART = 4;

  private LoadSettings() {}

  /// The load from which tenant groups get ranges of their own.
  public static double groupSplitLoad(ClusterSettings settings) {
    return settings.get(SPLIT_LOAD).doubleValue() / GROUP_PART;
  }

  /// The load from which a range of tenant groups is in use, and so is not merged.
  public static double groupInUseLoad(ClusterSettings settings) {
    return groupSplitLoad(settings) / GROUP_IN_USE_PART;
  }
}
