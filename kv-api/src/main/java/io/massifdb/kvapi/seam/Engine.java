package io.massifdb.kvapi.seam;

import java.util.Optional;
import java.util.function.BiConsumer;

/**
 * The ordered store under the replicas: RocksDB with its write-ahead log off in production, a model
 * in memory with an explicit durable image in simulation. Durability comes from the Raft log: what
 * was written since the last {@link #flush} may be lost by a crash, always as a suffix of the
 * batches, atomically over the families.
 */
public interface Engine extends EngineReader, AutoCloseable {
  /** Applies all operations atomically and in order. */
  void write(WriteBatch batch);

  /** Makes a file for {@link #ingest}, of at least one entry. */
  byte[] buildFile(FileContent content);

  /**
   * Adds a file that any node's engine has built to {@code DATA}. The file is durable at once, also
   * if a crash loses batches that were written before it.
   */
  void ingest(byte[] file);

  /** The entries of a file. */
  interface FileContent {
    /** Gives keys and values in strictly ascending key order. */
    void writeTo(BiConsumer<byte[], byte[]> sink);
  }

  /** A consistent view; close it. */
  Snapshot snapshot();

  /** Makes everything written before the call durable, in all families at one point. */
  void flush();

  /**
   * Begins a flush and does not wait for it. The engine then compacts dense runs of tombstones
   * away, which iterators have to step over until then.
   */
  default void startFlush() {}

  /** About how many bytes [lower, upper) takes in {@code DATA}. */
  long approximateBytes(byte[] lower, byte[] upper);

  /**
   * Gives the space of files back that lie wholly within [lower, upper) of {@code DATA}, all of
   * whose content was deleted before. Deleted versions may become visible to nobody by it.
   */
  default void dropFiles(byte[] lower, byte[] upper) {}

  /** Rewrites the files of versions in [lower, upper) without what was deleted. Blocks. */
  default void compact(byte[] lower, byte[] upper) {}

  /** Empty for an engine that keeps no files. */
  default Optional<EngineStatistics> statistics() {
    return Optional.empty();
  }

  @Override
  void close();

  /** A consistent view of the engine. */
  interface Snapshot extends EngineReader, AutoCloseable {
    @Override
    void close();
  }
}
