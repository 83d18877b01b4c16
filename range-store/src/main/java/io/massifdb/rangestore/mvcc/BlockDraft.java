package io.massifdb.rangestore.mvcc;

import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.port.PackedBytes;
import io.massifdb.kvapi.port.RowBlock;
import io.massifdb.rangestore.versions.ForwardCursor;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Collects what a cursor passes for the next [CachedBlock]: the rows that it sees, and the newer
/// versions that it does not.
final class BlockDraft implements ForwardCursor.NewerVersions {
  private final BlockLimits limits;
  private final List<byte[]> keys = new ArrayList<>();
  private final List<byte[]> values = new ArrayList<>();
  private short[] stamps = new short[8];
  private BlockDelta delta = BlockDelta.EMPTY;
  private long bytes;

  BlockDraft(BlockLimits limits) {
    this.limits = limits;
  }

  void add(Key key, byte[] value, Timestamp at) {
    if (keys.size() == stamps.length) {
      stamps = Arrays.copyOf(stamps, 4 * stamps.length);
    }
    stamps[keys.size()] = CachedBlock.stamp(at);
    keys.add(key.bytes());
    values.add(value);
    bytes += key.length() + value.length;
  }

  @Override
  public boolean wantsMore() {
    return !limits.isOverfull(delta);
  }

  @Override
  public void passed(Key key, Timestamp at, byte @Nullable [] value) {
    delta = delta.with(new BlockDelta.Entry(key, at, value));
  }

  boolean isFull() {
    return limits.isFull(keys.size(), bytes);
  }

  boolean isSmall() {
    return !isFull() && limits.areFew(keys.size());
  }

  /// Returns the block of all that was collected, or null if it has too many newer versions.
  ///
  /// @param like the columns to decode at once
  @Nullable CachedBlock build(
      BlockMemory memory, Key from, Key to, Timestamp since, RowBlock.@Nullable Columns like) {
    if (!wantsMore()) {
      return null;
    }
    CachedBlock block =
        new CachedBlock(
            memory,
            from,
            to,
            since,
            Arrays.copyOf(stamps, keys.size()),
            it -> new RowBlock(PackedBytes.of(keys), PackedBytes.of(values), null, it));
    block.setDelta(delta);
    if (like != null) {
      int[] allAdded = new int[keys.size()];
      Arrays.setAll(allAdded, row -> ~row);
      block.rows().keep(like.merged(block.rows(), allAdded));
    }
    return block;
  }

  void clear() {
    keys.clear();
    values.clear();
    delta = BlockDelta.EMPTY;
    bytes = 0;
  }
}
