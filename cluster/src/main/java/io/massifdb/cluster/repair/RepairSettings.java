package io.massifdb.cluster.repair;

import io.massifdb.kvapi.settings.ClusterSetting;
import io.massifdb.kvapi.settings.ClusterSettings;
import java.time.Duration;
import java.util.List;

/// The cluster settings of this package.
public final class RepairSettings {
  public static final ClusterSetting<Duration> CHECK_INTERVAL =
      ClusterSetting.duration(
          "repair.check_interval",
          Duration.ofHours(24),
          Duration.ZERO,
          Duration.ofDays(366),
          "time in which the replicas of every range are compared once; 0s turns that off");

  public static final ClusterSetting<Long> CHECK_RATE =
      ClusterSetting.bytes(
          "repair.check_rate",
          32L << 20,
          1L << 20,
          1L << 40,
          "what a replica reads in a second for its checksum, at most");

  public static final ClusterSetting<Long> RESERVE_PERCENT =
      ClusterSetting.integer(
          "disk.reserve_percent",
          5,
          0,
          50,
          "share of a disk that tables may not take; 0 never refuses a write");

  public static final ClusterSetting<Long> RESERVE_MAX =
      ClusterSetting.bytes(
          "disk.reserve_max",
          1L << 30,
          16L << 20,
          1L << 50,
          "the reserve of a disk is no larger than this, however large the disk");

  public static final List<ClusterSetting<?>> ALL =
      List.of(CHECK_INTERVAL, CHECK_RATE, RESERVE_PERCENT, RESERVE_MAX);

  /// Flushes, compactions and the Raft log need this much, however small the disk.
  private static final long WORKING_BYTES = 256L << 20;

  private RepairSettings() {}

  /// Returns the part of a disk that tables may not take.
  public static long reserveBytes(long capacityBytes, ClusterSettings settings) {
    long percent = settings.get(RESERVE_PERCENT);
    long wanted =
        Math.max(capacityBytes / 100 * percent, Math.min(WORKING_BYTES, capacityBytes / 4));
    return percent == 0 ? 0 : Math.min(wanted, settings.get(RESERVE_MAX));
  }
}
