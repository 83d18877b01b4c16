package io.massifdb.rangestore.load;

import io.massifdb.kvapi.settings.ClusterSetting;
import java.time.Duration;

/// The cluster settings by which ranges are split by load, and kept apart afterwards.
public final class LoadSettings {
  public static final ClusterSetting<Long> SPLIT_LOAD =
      ClusterSetting.integer(
          "range.split_load",
          2_500,
          10,
          1_000_000_000,
          "requests per second, weighted by their cost, from which a range may be split by load");

  public static final ClusterSetting<Duration> MERGE_DELAY =
      ClusterSetting.duration(
          "range.merge_delay",
          Duration.ofMinutes(5),
          Duration.ofSeconds(1),
          Duration.ofDays(7),
          "how long a small range is not merged after it had an eighth of range.split_load, and the"
              + " least time between moves of a split point");

  private LoadSettings() {}
}
