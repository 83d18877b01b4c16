package io.massifdb.cluster.repair;

import io.massifdb.kvapi.seam.Disk;
import io.massifdb.kvapi.settings.ClusterSettings;

/// How full a disk is, by its available space relative to its reserve.
enum DiskLevel {
  ROOM,
  /// Less than three times the reserve: work that can wait does, and removed data is compacted away
  /// at once. So the node's own work does not make the disk low.
  SCARCE,
  /// Less than twice the reserve: the node takes no new replicas and sheds what it can.
  LOW,
  /// Less than the reserve: tables may not grow on it.
  FULL,
  /// Less than a quarter of the reserve: only few rows may be deleted, since a deletion takes space
  /// too until garbage collection.
  EXHAUSTED;

  boolean isAtLeast(DiskLevel other) {
    return compareTo(other) >= 0;
  }

  /// Leaves a level only somewhat above its threshold, so that compactions do not make it flap.
  DiskLevel next(Disk.Space space, ClusterSettings settings) {
    long reserve = RepairSettings.reserveBytes(space.capacityBytes(), settings);
    long available = space.availableBytes();
    if (available < reserve / 4 + margin(EXHAUSTED, reserve / 10)) {
      return EXHAUSTED;
    }
    if (available < reserve + margin(FULL, reserve / 10)) {
      return FULL;
    }
    if (available < 2 * reserve + margin(LOW, reserve / 10)) {
      return LOW;
    }
    return available < 3 * reserve + margin(SCARCE, reserve / 4) ? SCARCE : ROOM;
  }

  private long margin(DiskLevel level, long bytes) {
    return isAtLeast(level) ? bytes : 0;
  }
}
