package io.massifdb.rangestore.log;

import io.massifdb.kvapi.encryption.EncryptedDisk;
import io.massifdb.kvapi.seam.Disk;
import io.massifdb.raft.Entry;
import java.io.IOException;
import java.util.function.ToLongFunction;

/// Gives back the space that a closed log holds without need. It writes nothing, so it works on a
/// disk without a free block.
public final class LogShrinking {
  /// What the log still needs.
  ///
  /// @param toOpenBytes the space that opening it takes, apart from the next segment
  /// @param toApplyBytes the space that all its entries may take in the engine
  public record Needs(long toOpenBytes, long toApplyBytes) {}

  private LogShrinking() {}

  /// Deletes the files that hold no records, and cuts the segments off after their last record.
  ///
  /// @param derivedBytes what applying an entry writes beyond its size. It is asked only about the
  ///   latest entries
  public static Needs run(
      Disk disk, String directory, LogSettings settings, ToLongFunction<Entry> derivedBytes)
      throws IOException {
    LogRecovery found = new LogRecovery(disk, directory, settings.cacheBytes());
    found.run();
    for (String name : disk.list(directory)) {
      if (name.startsWith(LogWriter.SPARE) || name.endsWith(EncryptedDisk.UNFINISHED)) {
        disk.delete(directory + "/" + name);
      }
    }
    for (String name : found.unsynced) {
      disk.delete(name);
    }
    for (Segment segment : found.segments) {
      if (disk.size(segment.name) > segment.end) {
        try (Disk.AppendFile file = disk.open(segment.name)) {
          file.truncate(segment.end);
        }
      }
    }
    long toApply = 0;
    for (LogRecovery.FoundGroup group : found.groups.values()) {
      for (FoundEntry each : group.entries.all()) {
        toApply += each.sizeBytes + (each.entry == null ? 0 : derivedBytes.applyAsLong(each.entry));
      }
    }
    // An encrypted segment is copied under a new key in order to be sealed.
    boolean copies = !found.sealed && disk instanceof EncryptedDisk;
    return new Needs(copies ? found.segments.getLast().end : 0, toApply);
  }
}
