package io.massifdb.kvapi.port;

import org.jspecify.annotations.Nullable;

/// Adjacent stored rows of an index in key order, with the decoded form that a [ScanEvaluator]
/// cached for them. The rows never change, and scans on all threads share them.
public final class RowBlock {
  private final byte[][] keys;
  private final byte[][] values;
  private final KeySearch search;
  private final Memory memory;
  private volatile @Nullable Object decoded;

  /// Accounts for the memory of decoded forms.
  public interface Memory {
    /// Reserves memory, or releases it if `bytes` is negative. Returns false if none is left.
    boolean take(RowBlock block, long bytes);
  }

  /// Takes ownership of the arrays.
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

  /// The caller must not modify the result, nor that of [#values].
  public byte[][] keys() {
    return keys;
  }

  public byte[][] values() {
    return values;
  }

  /// The first row at or above the key; [#size] when there is none.
  ///
  /// @param from all rows before it are below the key
  public int ceiling(byte[] key, int from) {
    return search.ceiling(key, from);
  }

  /// Returns the form last passed to [#keep].
  public @Nullable Object decoded() {
    return decoded;
  }

  /// Keeps a decoded form for the next scan; it must be safe for all threads.
  public void keep(Object form) {
    decoded = form;
  }

  /// Reserves memory for a decoded form. Returns false if none is left.
  public boolean takeMemory(long bytes) {
    return memory.take(this, bytes);
  }
}
