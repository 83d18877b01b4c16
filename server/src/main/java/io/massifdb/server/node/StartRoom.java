package io.massifdb.server.node;

import io.massifdb.execution.spill.SpillSpace;
import io.massifdb.kvapi.seam.Disk;
import io.massifdb.rangestore.Store;
import io.massifdb.rangestore.engine.EngineFolder;
import io.massifdb.rangestore.log.LogSettings;
import io.massifdb.rangestore.log.LogShrinking;
import io.massifdb.rangestore.log.NoRoomToStart;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;

/// Makes the room for a start on a nearly full disk, from what the last run has left. That works
/// also for a directory which has no ballast. Call it before the node writes anything.
public final class StartRoom {
  /// With room for so many segments of the log, the leftovers can wait for their owners.
  private static final int AMPLE_SEGMENTS = 8;

  /// The engine and the log open in this part of a segment.
  private static final int OPENING_PART = 8;

  private StartRoom() {}

  /// Touches nothing of a directory that is in use, whose engine will refuse to open.
  ///
  /// @param disk the directory, with its keys if it is encrypted
  /// @throws NoRoomToStart if the room is still too small
  public static void make(Path data, Disk disk) throws IOException {
    if (isAmple(disk, LogSettings.DEFAULT)) {
      return;
    }
    EngineFolder engine = new EngineFolder(data);
    Optional<Closeable> lock = engine.lock();
    if (lock.isPresent()) {
      try (Closeable _ = lock.get()) {
        engine.deleteOldInfoLogs();
        make(disk, LogSettings.DEFAULT);
      }
    }
  }

  /// For a disk that no running node uses.
  ///
  /// @throws NoRoomToStart if the room is still too small
  public static void make(Disk disk, LogSettings settings) throws IOException {
    if (isAmple(disk, settings)) {
      return;
    }
    SpillSpace.deleteLeftovers(disk);
    LogShrinking.Needs log = Store.shrinkLog(disk, settings);
    long missing = settings.segmentBytes() / OPENING_PART + log.toOpenBytes() - available(disk);
    if (missing > 0) {
      // Only an open engine could tell which entries it has already.
      throw new NoRoomToStart(missing + log.toApplyBytes(), null);
    }
  }

  private static boolean isAmple(Disk disk, LogSettings settings) throws IOException {
    return available(disk) / AMPLE_SEGMENTS >= settings.segmentBytes();
  }

  private static long available(Disk disk) throws IOException {
    return disk.space().map(Disk.Space::availableBytes).orElse(Long.MAX_VALUE);
  }
}
