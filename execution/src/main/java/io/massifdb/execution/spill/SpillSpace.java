package io.massifdb.execution.spill;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.type.SqlType;
import io.massifdb.kvapi.seam.Disk;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongUnaryOperator;

/// The directory in which a node's queries put rows that do not fit in memory. Files live no longer
/// than their query and are never synced; any left by a crash are removed at the next start.
/// Thread-safe.
public final class SpillSpace {
  public static final long DEFAULT_LIMIT_BYTES = 64L << 30;

  private static final String DIRECTORY = "spill";

  private final Disk disk;
  private final long limitBytes;
  private final LongUnaryOperator reserves;
  private final AtomicLong names;
  private final AtomicLong usedBytes;
  private final Listener listener;

  /// Is notified, on the query's thread, of created files and written bytes.
  public interface Listener {
    void spilled(int files, long bytes);
  }

  private SpillSpace(
      Disk disk,
      long limitBytes,
      LongUnaryOperator reserves,
      AtomicLong names,
      AtomicLong usedBytes,
      Listener listener) {
    this.reserves = reserves;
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
    deleteLeftovers(disk);
    return new SpillSpace(
        disk, limitBytes, _ -> 0, new AtomicLong(), new AtomicLong(), (_, _) -> {});
  }

  /// Deletes the files of an earlier run.
  public static void deleteLeftovers(Disk disk) throws IOException {
    for (String left : disk.list(DIRECTORY)) {
      disk.delete(DIRECTORY + "/" + left);
    }
  }

  /// Returns a view of the same space that leaves the disk's reserve alone.
  ///
  /// @param ofCapacity gives the reserve of a disk of some size
  public SpillSpace withReserve(LongUnaryOperator ofCapacity) {
    return new SpillSpace(disk, limitBytes, ofCapacity, names, usedBytes, listener);
  }

  /// Returns a view of the same space that reports its use to another listener.
  public SpillSpace withListener(Listener other) {
    return new SpillSpace(disk, limitBytes, reserves, names, usedBytes, other);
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
    requireRoom(bytes);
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

  /// Files stop before they make the disk full, which would refuse everybody's writes. They always
  /// get a part of the free space, since queries and DELETE must work on a full disk too.
  private void requireRoom(long bytes) {
    Disk.Space space;
    try {
      space = disk.space().orElse(null);
    } catch (IOException e) {
      throw failed(e);
    }
    if (space == null) {
      return;
    }
    long reserve = reserves.applyAsLong(space.capacityBytes());
    long withoutFiles = space.availableBytes() + usedBytes.get();
    long kept =
        withoutFiles < reserve
            ? withoutFiles / 2
            : Math.min(reserve + reserve / 4, withoutFiles / 4 * 3);
    if (space.availableBytes() - bytes < kept) {
      throw new SqlException(
          SqlState.DISK_FULL,
          "could not write to a temporary file: the disk of this node is too full",
          "Temporary files take " + usedBytes.get() + " bytes.",
          null);
    }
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
