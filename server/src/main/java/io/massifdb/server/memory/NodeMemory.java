package io.massifdb.server.memory;

import static io.massifdb.server.memory.MemorySize.MIB;
import static io.massifdb.server.memory.MemorySize.format;

import io.massifdb.rangestore.engine.RocksSettings;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The memory of one node.
///
/// @param heapBytes its share of the heap
/// @param cacheBytes RocksDB's block cache, to which the write buffers are charged
/// @param openFiles the entries of RocksDB's cache of open files
/// @param shared whether the process also runs other nodes or an application
public record NodeMemory(long heapBytes, long cacheBytes, int openFiles, boolean shared) {
  private static final Logger LOG = LoggerFactory.getLogger(NodeMemory.class);

  /// Bounds recovery time: after a crash, unflushed writes are replayed from the Raft log.
  private static final long WRITE_BUFFERS_MAX = 256 * MIB;

  /// Returns the memory that all queries together may hold before they spill or fail.
  public long queryBytes() {
    return heapBytes / 4;
  }

  public long rowCacheBytes() {
    return heapBytes / 4;
  }

  public RocksSettings engine() {
    return new RocksSettings(
        cacheBytes,
        Math.min(cacheBytes / 2, WRITE_BUFFERS_MAX),
        RocksSettings.DEFAULT.backgroundJobs(),
        openFiles);
  }

  public void log() {
    LOG.info(
        "memory budget: heap {} (queries {}, row cache {}), block cache {} (write buffers {})",
        format(heapBytes),
        format(queryBytes()),
        format(rowCacheBytes()),
        format(cacheBytes),
        format(engine().writeBufferBytes()));
  }
}
