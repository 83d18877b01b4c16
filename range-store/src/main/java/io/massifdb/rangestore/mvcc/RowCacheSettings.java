package io.massifdb.rangestore.mvcc;

import java.time.Duration;

/**
 * How much of the rows that scans read stays decoded.
 *
 * @param bytesMax memory of all blocks of a store; 0: nothing is kept
 * @param blockRows rows of a block at most
 * @param idle a block that nobody has read for so long may go when another needs its memory
 */
public record RowCacheSettings(long bytesMax, int blockRows, Duration idle) {
  public static final RowCacheSettings DEFAULT =
      new RowCacheSettings(256L << 20, 1024, Duration.ofMinutes(1));

  /** Memory for {@link NewestVersions} and {@link AbsentKeys}, on top of the blocks'. */
  public long singleKeyBytesMax() {
    return bytesMax / 4;
  }

  public RowCacheSettings withBytesMax(long bytes) {
    return new RowCacheSettings(bytes, blockRows, idle);
  }
}
