package io.massifdb.kvapi.memory;

import io.massifdb.kvapi.collect.PersistentMap;
import io.massifdb.kvapi.collect.PersistentMap.Cursor;
import io.massifdb.kvapi.collect.PersistentMap.Entry;
import io.massifdb.kvapi.seam.EngineIterator;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/// Walks one version of a column family between two bounds.
final class MemoryIterator implements EngineIterator {
  private final PersistentMap<byte[], byte[]> entries;
  private final byte[] lower;
  private final byte[] upper;
  private @Nullable Entry<byte[], byte[]> current;

  /// The entries after the current one, once [#next] has asked for them.
  private @Nullable Cursor<byte[], byte[]> following;

  MemoryIterator(PersistentMap<byte[], byte[]> entries, byte[] lower, byte[] upper) {
    this.entries = entries;
    this.lower = lower;
    this.upper = upper;
  }

  @Override
  public void seek(byte[] key) {
    boolean below = Arrays.compareUnsigned(key, lower) < 0;
    moveTo(entries.entryAfter(below ? lower : key, true));
  }

  @Override
  public void seekForPrevious(byte[] key) {
    boolean above = Arrays.compareUnsigned(key, upper) >= 0;
    moveTo(entries.entryBefore(above ? upper : key, !above));
  }

  @Override
  public void seekToFirst() {
    moveTo(entries.entryAfter(lower, true));
  }

  @Override
  public void seekToLast() {
    moveTo(entries.entryBefore(upper, false));
  }

  private void moveTo(@Nullable Entry<byte[], byte[]> entry) {
    following = null;
    current =
        entry != null
                && Arrays.compareUnsigned(entry.key(), lower) >= 0
                && Arrays.compareUnsigned(entry.key(), upper) < 0
            ? entry
            : null;
  }

  @Override
  public boolean isValid() {
    return current != null;
  }

  @Override
  public void next() {
    if (following == null) {
      following = entries.cursorAfter(entry().key());
    }
    Entry<byte[], byte[]> next = following.next();
    if (next != null && Arrays.compareUnsigned(next.key(), upper) < 0) {
      current = next;
    } else {
      moveTo(null);
    }
  }

  @Override
  public void previous() {
    moveTo(entries.entryBefore(entry().key(), false));
  }

  @Override
  public byte[] key() {
    return entry().key().clone();
  }

  @Override
  public byte[] value() {
    return entry().value().clone();
  }

  private Entry<byte[], byte[]> entry() {
    if (current == null) {
      throw new IllegalStateException("the iterator stands on no entry");
    }
    return current;
  }

  @Override
  public void close() {}
}
