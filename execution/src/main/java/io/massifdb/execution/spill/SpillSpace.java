package io.massifdb.execution.spill;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.type.SqlType;
import io.massifdb.kvapi.seam.Disk;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;

/// The directory in which a node's queries put rows that do not fit in memory. Files live no longer
/// than their query and are never synced; any left by a crash are removed at the next start.
/// Thread-safe.
public final class SpillSpace {
  public static final long DEFAULT_LIMIT_BYTES = 64L << 30;

  private static final String DIRECTORY = "spill";

  private final Disk disk;
  private final long limitBytes;
  private final AtomicLong names;
  private final AtomicLong usedBytes;
  private final Listener listener;

  /// Is notified, on the query's thread, of created files and written bytes.
  public interface Listener {
    void spilled(int files, long bytes);
  }

  private SpillSpace(
      Disk disk, long limitBytes, AtomicLong names, AtomicLong usedBytes, Listener listener) {
    this.names = names;
    this.usedBytes = usedBytes;
    this.listener = listener;
    this.disk = disk;
    this.limitBytes = limitBytes;
  }

  /// Opens the space and empties it.
  ///
  /// @param limitBytes the limit for all files together
  public static SpillSpace open(Disk disk, long limitBytes) throws IOException {
    disk.createDirectories(DIRECTORY);
    for (String left : disk.list(DIRECTORY)) {
      disk.delete(DIRECTORY + "/" + left);
    }
    return new SpillSpace(disk, limitBytes, new AtomicLong(), new AtomicLong(), (_, _) -> {});
  }

  /// Returns a view of the same space that reports its use to another listener.
  public SpillSpace withListener(Listener other) {
    return new SpillSpace(disk, limitBytes, names, usedBytes, other);
  }

  /// @throws SqlException 58030 if the file cannot be created
  public SpillFile create(List<SqlType> types) {
    String name = DIRECTORY + "/" + names.incrementAndGet();
    listener.spilled(1, 0);
    try {
      return new SpillFile(this, name, disk.create(name, 0), types);
    } catch (IOException e) {
      throw failed(e);
    }
  }

  public long usedBytes() {
    return usedBytes.get();
  }

  void reserve(long bytes) {
    if (usedBytes.addAndGet(bytes) > limitBytes) {
      usedBytes.addAndGet(-bytes);
      throw new SqlException(
          SqlState.CONFIGURATION_LIMIT_EXCEEDED,
          "temporary files exceed their limit",
          "The limit of this node is " + limitBytes + " bytes.",
          null);
    }
    listener.spilled(0, bytes);
  }

  void remove(String name, long bytes) {
    usedBytes.addAndGet(-bytes);
    try {
      disk.delete(name);
    } catch (IOException e) {
      throw failed(e);
    }
  }

  static SqlException failed(IOException cause) {
    return new SqlException(
        SqlState.IO_ERROR, "could not use a temporary file: " + cause.getMessage());
  }
}
