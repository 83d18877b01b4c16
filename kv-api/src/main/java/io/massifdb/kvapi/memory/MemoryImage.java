package io.massifdb.kvapi.memory;

import io.massifdb.kvapi.seam.Engine;
import io.massifdb.kvapi.seam.EngineIterator;
import io.massifdb.kvapi.seam.Family;
import io.massifdb.kvapi.seam.WriteBatch;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/// One immutable state of all column families. Successive states share their unchanged parts.
public final class MemoryImage implements Engine.Snapshot {
  public static final MemoryImage EMPTY = new MemoryImage(new SortedTree[Family.values().length]);

  private final @Nullable SortedTree[] trees;

  private MemoryImage(@Nullable SortedTree[] trees) {
    this.trees = trees;
  }

  public MemoryImage apply(WriteBatch batch) {
    @Nullable SortedTree[] changed = trees.clone();
    batch.forEach(
        new WriteBatch.Visitor() {
          @Override
          public void put(Family family, byte[] key, byte[] value) {
            changed[slot(family)] = SortedTree.put(changed[slot(family)], key, value);
          }

          @Override
          public void delete(Family family, byte[] key) {
            changed[slot(family)] = SortedTree.remove(changed[slot(family)], key);
          }

          @Override
          public void deleteRange(Family family, byte[] from, byte[] to) {
            changed[slot(family)] = SortedTree.removeRange(changed[slot(family)], from, to);
          }
        });
    return new MemoryImage(changed);
  }

  private static int slot(Family family) {
    return family.id() - 1;
  }

  /// Gives all keys and values of a family in order; the visitor must not change them.
  public void forEach(Family family, BiConsumer<byte[], byte[]> visitor) {
    visit(trees[slot(family)], visitor);
  }

  private static void visit(@Nullable SortedTree tree, BiConsumer<byte[], byte[]> visitor) {
    for (SortedTree node = tree; node != null; node = node.right()) {
      visit(node.left(), visitor);
      visitor.accept(node.key(), node.value());
    }
  }

  /// The bytes of the keys and values in [lower, upper) of `DATA`.
  public long dataBytes(byte[] lower, byte[] upper) {
    long bytes = 0;
    try (EngineIterator it = iterator(Family.DATA, lower, upper)) {
      for (it.seekToFirst(); it.isValid(); it.next()) {
        bytes += it.key().length + it.value().length;
      }
    }
    return bytes;
  }

  @Override
  public byte @Nullable [] get(Family family, byte[] key) {
    SortedTree entry = SortedTree.find(trees[slot(family)], key);
    return entry == null ? null : entry.value().clone();
  }

  @Override
  public EngineIterator iterator(Family family, byte[] lower, byte[] upper) {
    return new SortedTreeIterator(trees[slot(family)], lower.clone(), upper.clone());
  }

  @Override
  public void close() {}
}
