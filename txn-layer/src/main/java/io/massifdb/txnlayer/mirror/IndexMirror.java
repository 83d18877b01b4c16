package io.massifdb.txnlayer.mirror;

import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.KeyValue;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.port.PackedBytes;
import io.massifdb.kvapi.port.RowBlock;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// All entries that an index had at one timestamp. Immutable.
public final class IndexMirror {
  /// A scan program takes a block as one batch, which has at most this many rows.
  private static final int BLOCK_ROWS_MAX = 1_024;

  private static final int BLOCK_BYTES = 256 << 10;

  /// The block's own objects and its entry in the map.
  private static final int BLOCK_OVERHEAD_BYTES = 200;

  /// By their first keys.
  private final NavigableMap<Key, RowBlock> blocks;

  private final Timestamp readAt;
  private final Predicate<Timestamp> isUnwrittenUpTo;
  private final long bytes;

  private IndexMirror(Builder filled, Timestamp readAt, Predicate<Timestamp> isUnwrittenUpTo) {
    this.blocks = filled.blocks;
    this.bytes = filled.blockBytes;
    this.readAt = readAt;
    this.isUnwrittenUpTo = isUnwrittenUpTo;
  }

  /// Collects the entries of a mirror, in key order.
  public static final class Builder {
    private final NavigableMap<Key, RowBlock> blocks = new TreeMap<>();
    private final List<byte[]> keys = new ArrayList<>();
    private final List<byte[]> values = new ArrayList<>();
    private long blockBytes;
    private long openBytes;

    public Builder() {}

    public void add(KeyValue entry) {
      byte[] value = Objects.requireNonNull(entry.value());
      keys.add(entry.key().bytes());
      values.add(value);
      openBytes += (long) entry.key().length() + value.length;
      if (keys.size() == BLOCK_ROWS_MAX || openBytes >= BLOCK_BYTES) {
        closeBlock();
      }
    }

    private void closeBlock() {
      RowBlock block =
          new RowBlock(PackedBytes.of(keys), PackedBytes.of(values), null, RowBlock.Memory.NONE);
      blocks.put(new Key(keys.getFirst()), block);
      blockBytes += block.rowBytes() + keys.getFirst().length + BLOCK_OVERHEAD_BYTES;
      keys.clear();
      values.clear();
      openBytes = 0;
    }

    /// Returns a lower bound of the memory that the mirror will take.
    public long bytes() {
      return blockBytes + openBytes;
    }

    /// The builder must not be used afterwards.
    ///
    /// @param isUnwrittenUpTo tells of an issued timestamp whether it is certain that no write of
    ///   the index commits above `readAt` and at or below it
    public IndexMirror build(Timestamp readAt, Predicate<Timestamp> isUnwrittenUpTo) {
      if (!keys.isEmpty()) {
        closeBlock();
      }
      return new IndexMirror(this, readAt, isUnwrittenUpTo);
    }
  }

  public long bytes() {
    return bytes;
  }

  public Timestamp readAt() {
    return readAt;
  }

  /// Whether the index is the same as this mirror at all timestamps from `from` to `to`. The oracle
  /// must have issued `to` before the call.
  public boolean isValid(Timestamp from, Timestamp to) {
    return isOldEnough(from) && isUnwrittenUpTo.test(to);
  }

  private boolean isOldEnough(Timestamp snapshot) {
    return !snapshot.isBefore(readAt);
  }

  public byte @Nullable [] get(Key key) {
    Map.Entry<Key, RowBlock> entry = blocks.floorEntry(key);
    if (entry == null) {
      return null;
    }
    RowBlock block = entry.getValue();
    int row = block.ceiling(key.bytes(), 0);
    return block.hasKey(row, key.bytes()) ? block.value(row) : null;
  }

  /// The rows of a block from `from` to `to`, exclusively. There is at least one.
  public record Rows(RowBlock block, int from, int to) {}

  /// Returns the rows of the span that lie in its first block, or in its last. Null means that the
  /// span has no rows.
  public @Nullable Rows nextRows(KeySpan span, boolean fromEnd) {
    Key first = Objects.requireNonNullElse(blocks.floorKey(span.start()), span.start());
    NavigableMap<Key, RowBlock> near = blocks.subMap(first, true, span.end(), false);
    for (RowBlock block : (fromEnd ? near.descendingMap() : near).values()) {
      int from = block.ceiling(span.start().bytes(), 0);
      int to = block.ceiling(span.end().bytes(), 0);
      if (from < to) {
        return new Rows(block, from, to);
      }
    }
    return null;
  }
}
