package io.massifdb.execution.spill;

import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.vector.Batch;
import io.massifdb.expression.vector.Vector;
import io.massifdb.kvapi.Key;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Sorted keys on disk as a B-tree that is built bottom-up: [#append] all keys, then [#finish].
/// Memory holds one block per level. Confined to one thread.
final class KeyRun implements AutoCloseable {
  /// A key and, above the leaves, the position of the block that starts with it.
  private static final List<SqlType> ENTRY = List.of(SqlType.BYTEA, SqlType.INT8);

  private static final int BLOCK_KEYS = 128;
  private static final int BLOCK_BYTES = 16 << 10;

  private final SpillFile file;

  /// Leaves first.
  private final List<Level> levels = new ArrayList<>();

  private Key first = Key.MIN;
  private Key last = Key.MIN;
  private long size;
  private long root;

  /// The block that is being filled or, after [#finish], the one that was read last.
  private static final class Level {
    final List<Key> keys = new ArrayList<>();
    final long[] children = new long[BLOCK_KEYS];
    long bytes;
    long position = -1;
  }

  KeyRun(SpillSpace space) {
    file = space.create(ENTRY);
  }

  /// The key must be above all earlier ones.
  void append(Key key) {
    if (size++ == 0) {
      first = key;
    }
    last = key;
    append(0, key, 0);
  }

  private void append(int height, Key key, long child) {
    if (height == levels.size()) {
      levels.add(new Level());
    }
    Level level = levels.get(height);
    int count = level.keys.size();
    if (count == BLOCK_KEYS || (count > 1 && level.bytes > BLOCK_BYTES)) {
      promote(height);
    }
    level.children[level.keys.size()] = child;
    level.keys.add(key);
    level.bytes += key.length();
  }

  private void promote(int height) {
    Level level = levels.get(height);
    Key start = level.keys.getFirst();
    append(height + 1, start, write(level));
  }

  private long write(Level level) {
    Vector[] columns = Batch.vectors(ENTRY, level.keys.size());
    for (int i = 0; i < level.keys.size(); i++) {
      columns[0].append(level.keys.get(i).bytes());
      columns[1].append(level.children[i]);
    }
    long position = file.bytes();
    file.append(new Batch(level.keys.size(), columns));
    level.keys.clear();
    level.bytes = 0;
    return position;
  }

  /// The run must have a key.
  void finish() {
    for (int height = 0; height < levels.size() - 1; height++) {
      promote(height);
    }
    root = write(levels.getLast());
    file.finish();
  }

  long size() {
    return size;
  }

  boolean contains(Key key) {
    return key.compareTo(first) >= 0
        && key.compareTo(last) <= 0
        && Collections.binarySearch(leafOf(key).keys, key) >= 0;
  }

  /// Returns the leaf that would hold the key, which must not be below the first key.
  private Level leafOf(Key key) {
    long position = root;
    for (int height = levels.size() - 1; height > 0; height--) {
      Level level = read(height, position);
      int at = Collections.binarySearch(level.keys, key);
      position = level.children[at >= 0 ? at : -at - 2];
    }
    return read(0, position);
  }

  private Level read(int height, long position) {
    Level level = levels.get(height);
    if (level.position != position) {
      Batch block = file.read(position);
      level.keys.clear();
      for (int i = 0; i < block.size(); i++) {
        level.keys.add(new Key((byte[]) Objects.requireNonNull(block.get(i, 0))));
        level.children[i] = (Long) Objects.requireNonNull(block.get(i, 1));
      }
      level.position = position;
    }
    return level;
  }

  /// Yields the keys in order, then null. No lookup may run while it is in use.
  Supplier<@Nullable Key> reader() {
    int[] next = new int[levels.size()];
    read(levels.size() - 1, root);
    Arrays.fill(next, 0, next.length - 1, BLOCK_KEYS);
    return () -> hasEntry(0, next) ? levels.getFirst().keys.get(next[0]++) : null;
  }

  /// Moves a level that is used up to its next block.
  private boolean hasEntry(int height, int[] next) {
    if (next[height] < levels.get(height).keys.size()) {
      return true;
    }
    if (height == levels.size() - 1 || !hasEntry(height + 1, next)) {
      return false;
    }
    read(height, levels.get(height + 1).children[next[height + 1]++]);
    next[height] = 0;
    return true;
  }

  @Override
  public void close() {
    file.close();
  }
}
