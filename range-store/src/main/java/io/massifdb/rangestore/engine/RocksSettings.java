package io.massifdb.rangestore.engine;

/// How much memory, and how many threads and file descriptors an engine takes.
///
/// @param cacheBytes block cache of all families together; write buffers are charged to it
/// @param writeBufferBytes what may wait in memory before RocksDB flushes by itself
/// @param backgroundJobs threads for flushes and compactions; with fewer than three, one long
///   compaction holds up those of all other families until writes stall
/// @param openFiles how many files stay open between reads; RocksDB closes the least recently used
public record RocksSettings(
    long cacheBytes, long writeBufferBytes, int backgroundJobs, int openFiles) {
  /// For tools, which must get by with the usual limit of 1,024 descriptors.
  private static final int FEW_FILES = 256;

  public static final RocksSettings DEFAULT = new RocksSettings(256L << 20, 128L << 20, 4);

  public RocksSettings {
    if (cacheBytes <= 0 || writeBufferBytes <= 0 || backgroundJobs <= 0 || openFiles <= 0) {
      throw new IllegalArgumentException("settings of the engine must be positive");
    }
  }

  public RocksSettings(long cacheBytes, long writeBufferBytes, int backgroundJobs) {
    this(cacheBytes, writeBufferBytes, backgroundJobs, FEW_FILES);
  }
}
