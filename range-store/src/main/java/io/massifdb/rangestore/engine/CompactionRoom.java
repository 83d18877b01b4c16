package io.massifdb.rangestore.engine;

import java.io.File;
import java.nio.file.Path;
import java.util.concurrent.locks.ReentrantLock;
import org.rocksdb.Env;
import org.rocksdb.RocksDBException;
import org.rocksdb.SstFileManager;

/// Makes RocksDB put off each compaction whose output might not fit on the disk. It assumes that
/// the output is as large as the input, and looks again a second later. Thread-safe.
final class CompactionRoom implements AutoCloseable {
  /// RocksDB also fails flushes above its limit of space, but counts its buffer only against
  /// compactions. Both are raised by this, so that no flush meets the limit.
  private static final long OUT_OF_REACH = 1L << 60;

  /// RocksDB's default for files of [FamilyOptions#DATA_FILE_BYTES].
  private static final long COMPACTION_BYTES_MAX = 200L << 20;

  private static final long COMPACTION_BYTES_MIN = 2L * FamilyOptions.DATA_FILE_BYTES;
  private static final int COMPACTIONS_PER_DISK = 64;

  private final File directory;
  private final SstFileManager files;
  private final ReentrantLock lock = new ReentrantLock();
  private long availableBytes;
  private long deadBytes;
  private boolean isUrgent;

  /// The least reserve of a large disk, until the node tells its own.
  private long reserveBytes = 256L << 20;

  CompactionRoom(Path directory, Env env) throws RocksDBException {
    this.directory = directory.toFile();
    this.files = new SstFileManager(env);
    files.setCompactionBufferSize(OUT_OF_REACH);
  }

  SstFileManager files() {
    return files;
  }

  /// Returns the size of a compaction that still fits into the reserve of the disk.
  long compactionBytes() {
    long capacity = directory.getTotalSpace();
    return capacity == 0
        ? COMPACTION_BYTES_MAX
        : Math.clamp(capacity / COMPACTIONS_PER_DISK, COMPACTION_BYTES_MIN, COMPACTION_BYTES_MAX);
  }

  /// RocksDB counts its own files, but must be told what others have written or deleted.
  void measure() {
    if (directory.getTotalSpace() > 0) {
      long available = directory.getUsableSpace();
      change(() -> availableBytes = available);
    }
  }

  /// @param urgent writes will stall without a compaction, so one may take nearly all the space
  void set(long available, long reserve, boolean urgent) {
    change(() -> {
      availableBytes = available;
      reserveBytes = reserve;
      isUrgent = urgent;
    });
  }

  /// Tells how much input the compaction that is about to run will drop; 0 after its end.
  void setDead(long bytes) {
    change(() -> deadBytes = bytes);
  }

  private void change(Runnable change) {
    lock.lock();
    try {
      change.run();
      long room = Math.min(room() + deadBytes, OUT_OF_REACH);
      files.setMaxAllowedSpaceUsage(OUT_OF_REACH + files.getTotalSize() + room);
    } finally {
      lock.unlock();
    }
  }

  /// A compaction should not make the disk count as full, which refuses writes. Small ones must
  /// always run, and each leaves something to flushes and the Raft log.
  private long room() {
    if (isUrgent) {
      return availableBytes / 8 * 7;
    }
    return availableBytes < reserveBytes
        ? availableBytes / 2
        : Math.max(availableBytes - reserveBytes / 4 * 5, availableBytes / 4);
  }

  @Override
  public void close() {
    files.close();
  }
}
