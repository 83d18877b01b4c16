package io.massifdb.rangestore;

import io.massifdb.kvapi.seam.Disk;
import java.io.IOException;

/// The empty file `store`, which records that this store has run, so its replicas may have voted.
/// Their votes are in the Raft log. A store that lost the log could vote twice in a term and help
/// elect a leader that lacks committed entries, so it refuses to start.
final class StoreMark {
  private static final String NAME = "store";

  private final Disk disk;
  private final String logDirectory;

  StoreMark(Disk disk, String logDirectory) {
    this.disk = disk;
    this.logDirectory = logDirectory;
  }

  /// Must be called before the log is opened, which would create an empty one.
  void check() throws IOException {
    disk.createDirectories(logDirectory);
    if (disk.exists(NAME) && disk.list(logDirectory).isEmpty()) {
      throw new IOException(
          "the Raft log is missing, and with it what this node has promised to others; with an"
              + " empty data directory it can join the cluster as a new node");
    }
  }

  /// Must be called before any replica is opened.
  void set() throws IOException {
    if (!disk.exists(NAME)) {
      disk.create(NAME, 0).close();
      disk.syncDirectory("");
    }
  }
}
