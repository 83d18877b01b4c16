package io.massifdb.cluster.repair;

import io.massifdb.kvapi.seam.Disk;
import io.massifdb.kvapi.settings.ClusterSettings;
import java.io.IOException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// A file of zeroes that keeps the space which a node needs to start and to drop a table, after
/// something has filled its disk. Only a start gives it up: whatever fills the disk would take the
/// space of a ballast that went earlier.
public final class Ballast {
  static final String FILE = "ballast";

  private static final Logger LOG = LoggerFactory.getLogger(Ballast.class);

  /// A disk with more room than this, or than ten reserves, does not need the file yet.
  private static final long NEAR_BYTES = 8L << 30;

  private Ballast() {}

  /// Deletes the file if the disk is short of space. Call it before the node writes anything.
  public static void releaseIfNeeded(Disk disk) throws IOException {
    Disk.Space space = disk.space().orElse(null);
    if (space != null && disk.exists(FILE) && space.availableBytes() < 2 * disk.size(FILE)) {
      LOG.warn(
          "the disk is out of space, so the node gives up its ballast: ballast_mib={}",
          disk.size(FILE) >> 20);
      disk.delete(FILE);
    }
  }

  /// Creates the file if it is missing, unless that would make the disk low. Blocks.
  static void keep(Disk disk, ClusterSettings settings) throws IOException {
    Disk.Space space = disk.space().orElse(null);
    if (space == null) {
      return;
    }
    long reserve = RepairSettings.reserveBytes(space.capacityBytes(), settings);
    long wanted = reserve / 5 * 2;
    // A crash may have left a part of the file, and the reserve may have been changed.
    long present = disk.exists(FILE) ? disk.size(FILE) : 0;
    Disk.Space after =
        new Disk.Space(space.capacityBytes(), space.availableBytes() + present - wanted);
    if (Math.abs(present - wanted) > wanted / 4
        && space.availableBytes() < Math.max(NEAR_BYTES, 10 * reserve)
        && !DiskLevel.LOW.next(after, settings).isAtLeast(DiskLevel.LOW)) {
      disk.create(FILE, wanted).close();
    }
  }
}
