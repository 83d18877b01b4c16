package io.massifdb.rangestore.mvcc;

import java.time.Duration;

/// The limits of the [RowCache].
///
/// @param bytesMax the memory for all blocks of a store; 0 turns the cache off
/// @param blockRows the most rows in a block
/// @param idle a block that is not read for this long may be evicted
public record RowCacheSettings(long bytesMax, int blockRows, Duration idle) {
  public static final RowCacheSettings DEFAULT =
      new RowCacheSettings(256L << 20, 1024, Duration.ofMinutes(1));

  /// Memory for [NewestVersions] and [AbsentKeys], on top of the blocks'.
  public long singleKeyBytesMax() {
    return bytesMax / 4;
  }

  public RowCacheSettings withBytesMax(long bytes) {
    return new RowCacheSettings(bytes, blockRows, idle);
  }
}
