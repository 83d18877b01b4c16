package io.massifdb.kvapi.seam;

import java.util.Optional;
import java.util.function.BiConsumer;

/// The ordered store under the replicas. In production it is RocksDB without its write-ahead log;
/// in simulation it is an in-memory model with an explicit durable image. Durability comes from the
/// Raft log. A crash may lose batches written since the last [#flush], but only the newest ones,
/// and atomically across the families.
public interface Engine extends EngineReader, AutoCloseable {
  /// Applies all operations atomically and in order.
  void write(WriteBatch batch);

  /// Makes a file for [#ingest], of at least one entry.
  byte[] buildFile(FileContent content);

  /// Adds a file that any node's engine has built to `DATA`. The file is durable at once, also if a
  /// crash loses batches that were written before it.
  void ingest(byte[] file);

  interface FileContent {
    /// Gives keys and values in strictly ascending key order.
    void writeTo(BiConsumer<byte[], byte[]> sink);
  }

  /// A consistent view; close it.
  Snapshot snapshot();

  /// Makes everything written before the call durable, in all families at one point.
  void flush();

  /// Begins a flush and does not wait for it. The engine then compacts dense runs of tombstones
  /// away, which iterators have to step over until then.
  default void startFlush() {}

  /// Returns the approximate size of [lower, upper) in a family.
  long approximateBytes(Family family, byte[] lower, byte[] upper);

  /// Returns the approximate size of the versions in [lower, upper), also of the moved ones.
  default long approximateVersionBytes(byte[] lower, byte[] upper) {
    return approximateBytes(Family.DATA, lower, upper)
        + approximateBytes(Family.HISTORY, lower, upper);
  }

  /// Deletes the files that are entirely within [lower, upper) of `DATA`, whose content must
  /// already be deleted. This must not make deleted versions visible again.
  default void dropFiles(byte[] lower, byte[] upper) {}

  /// Rewrites the files of a family in [lower, upper) without what was deleted, unless they hold
  /// more than about `bytesMax` there. Blocks until that is done or the engine closes.
  default void compact(Family family, byte[] lower, byte[] upper, long bytesMax) {}

  /// Like [#compact] without a limit, for a disk that may be too full for it. The compaction counts
  /// as smaller by `deadBytes`, which it is expected to drop.
  default void reclaim(Family family, byte[] lower, byte[] upper, long deadBytes) {
    compact(family, lower, upper, Long.MAX_VALUE);
  }

  /// Tells what is available on the disk now. No compaction begins that might not fit into it, and
  /// large ones leave the reserve alone.
  default void fitCompactions(long availableBytes, long reserveBytes) {}

  /// Returns the size of the writes that will take space on the disk and do not yet.
  default long unflushedBytes() {
    return 0;
  }

  /// Empty for an engine that keeps no files.
  default Optional<EngineStatistics> statistics() {
    return Optional.empty();
  }

  @Override
  void close();

  interface Snapshot extends EngineReader, AutoCloseable {
    @Override
    void close();
  }
}
