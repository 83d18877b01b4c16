package io.massifdb.cluster.repair;

import io.massifdb.kvapi.seam.Disk;
import io.massifdb.kvapi.settings.ClusterSettings;

/// How full a disk is, by its available space relative to its reserve.
enum DiskLevel {
  ROOM,
  /// Less than twice the reserve: the node takes no new replicas and sheds what it can.
  LOW,
  /// Less than the reserve: tables may not grow on it.
  FULL;

  /// Flushes, compactions and the Raft log need this much, however small the disk.
  private static final long WORKING_BYTES = 256L << 20;

  static long reserveBytes(long capacityBytes, ClusterSettings settings) {
    long percent = settings.get(RepairSettings.RESERVE_PERCENT);
    long wanted =
        Math.max(capacityBytes / 100 * percent, Math.min(WORKING_BYTES, capacityBytes / 4));
    return percent == 0 ? 0 : Math.min(wanted, settings.get(RepairSettings.RESERVE_MAX));
  }

  /// Leaves a level only a tenth of the reserve above its threshold, so that compactions do not
  /// make it flap.
  DiskLevel next(Disk.Space space, ClusterSettings settings) {
    long reserve = reserveBytes(space.capacityBytes(), settings);
    long available = space.availableBytes();
    if (available < reserve + (this == FULL ? reserve / 10 : 0)) {
      return FULL;
    }
    return available < 2 * reserve + (this == ROOM ? 0 : reserve / 10) ? LOW : ROOM;
  }
}
