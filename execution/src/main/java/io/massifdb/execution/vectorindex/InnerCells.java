package io.massifdb.execution.vectorindex;

import io.massifdb.catalog.layout.VectorKeys;
import io.massifdb.expression.nearest.PointCodes;
import io.massifdb.kvapi.Key;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SequencedMap;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// The centroids in the inner cells that the upkeep of a tree has used last, within a fixed amount
/// of memory. They stay valid from one batch to the next unless another node has changed the tree.
final class InnerCells {
  private static final long BYTES_MAX = 32 << 20;

  /// The least recently used cell comes first.
  private final SequencedMap<Long, SortedMap<Long, float[]>> cells = new LinkedHashMap<>();

  private long bytes;

  /// Returns the centroids of a cell's children by their ids. The caller must not change them.
  SortedMap<Long, float[]> children(long cell, VectorKeys.Tree keys, TreeStore store) {
    SortedMap<Long, float[]> children = cells.get(cell);
    if (children == null) {
      while (bytes > BYTES_MAX) {
        forget(cells.firstEntry().getKey());
      }
      children = new TreeMap<>();
      for (Map.Entry<Key, byte[]> child : store.scan(keys.children(cell)).entrySet()) {
        children.put(keys.childOf(child.getKey()), PointCodes.fromExact(child.getValue()));
      }
      children.values().forEach(centroid -> bytes += bytesOf(centroid));
    }
    cells.putLast(cell, children);
    return children;
  }

  /// Follows a change that the caller has written to the store.
  ///
  /// @param centroid null if the child has left the cell
  void changed(long cell, long child, float @Nullable [] centroid) {
    SortedMap<Long, float[]> children = cells.get(cell);
    if (children != null) {
      bytes += bytesOf(centroid);
      bytes -= bytesOf(centroid == null ? children.remove(child) : children.put(child, centroid));
    }
  }

  void forget(long cell) {
    SortedMap<Long, float[]> children = cells.remove(cell);
    if (children != null) {
      children.values().forEach(centroid -> bytes -= bytesOf(centroid));
    }
  }

  void clear() {
    cells.clear();
    bytes = 0;
  }

  private static long bytesOf(float @Nullable [] centroid) {
    return centroid == null ? 0 : 80L + (long) centroid.length * Float.BYTES;
  }
}
