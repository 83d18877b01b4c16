package io.massifdb.kvapi.port;

import org.jspecify.annotations.Nullable;

/**
 * Neighbouring rows of an index as they are stored, in key order, and what a {@link ScanEvaluator}
 * made of them before. The rows never change; scans of all threads share them.
 */
public final class RowBlock {
  private final byte[][] keys;
  private final byte[][] values;
  private final KeySearch search;
  private final Memory memory;
  private volatile @Nullable Object decoded;

  /** Where the memory of decoded forms comes from. */
  public interface Memory {
    /** False: there is none left for the block. A negative number gives back. */
    boolean take(RowBlock block, long bytes);
  }

  /** Takes the arrays over. */
  public RowBlock(byte[][] keys, byte[][] values, Memory memory) {
    if (keys.length != values.length) {
      throw new IllegalArgumentException(keys.length + " keys of " + values.length + " values");
    }
    this.keys = keys;
    this.values = values;
    this.search = new KeySearch(keys);
    this.memory = memory;
  }

  public int size() {
    return keys.length;
  }

  /** To be read only, as {@link #values}. */
  public byte[][] keys() {
    return keys;
  }

  public byte[][] values() {
    return values;
  }

  /**
   * The first row at or above the key; {@link #size} when there is none.
   *
   * @param from all rows before it are below the key
   */
  public int ceiling(byte[] key, int from) {
    return search.ceiling(key, from);
  }

  /** What {@link #keep} was given last. */
  public @Nullable Object decoded() {
    return decoded;
  }

  /** Keeps a decoded form for the next scan; it must be safe for all threads. */
  public void keep(Object form) {
    decoded = form;
  }

  /** Whether a decoded form may grow by so many bytes. */
  public boolean takeMemory(long bytes) {
    return memory.take(this, bytes);
  }
}
