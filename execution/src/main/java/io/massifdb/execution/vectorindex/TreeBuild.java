package io.massifdb.execution.vectorindex;

import io.massifdb.catalog.layout.VectorKeys;
import io.massifdb.catalog.layout.VectorLayout;
import io.massifdb.execution.memory.MemoryBudget;
import io.massifdb.execution.spill.EntrySorter;
import io.massifdb.execution.spill.SpillSpace;
import io.massifdb.expression.bytes.ByteReader;
import io.massifdb.expression.bytes.ByteWriter;
import io.massifdb.expression.nearest.PointCodes;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeyValue;
import io.massifdb.kvapi.SortedEntries;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Builds the tree of a vector index from the bottom up. The points of one level are clustered into
/// cells, whose centroids are the points of the next, until the root can hold them.
///
/// Points stay on disk. If the memory does not suffice for a centroid of each cell, fewer clusters
/// are trained, and each is cut into cells by itself.
public final class TreeBuild implements AutoCloseable {
  /// The most points of one cluster that are cut into cells together, in bytes.
  private static final long CLUSTER_BYTES_MAX = 8 << 20;

  private final VectorLayout layout;
  private final MemoryBudget memory;
  private final SpillSpace spill;
  private final Supplier<EntrySorter> sorters;
  private final Runnable cancelled;

  /// The members of the level that is built next, by row key or by the stored id of their cell.
  private PointFile members;

  private long nextCell = 1;

  /// @param sorters two are in use at once
  public TreeBuild(
      VectorLayout layout,
      MemoryBudget memory,
      SpillSpace spill,
      Supplier<EntrySorter> sorters,
      Runnable cancelled) {
    this.layout = layout;
    this.memory = memory;
    this.spill = spill;
    this.sorters = sorters;
    this.cancelled = cancelled;
    this.members = new PointFile(spill, cancelled);
  }

  public void add(Key row, float[] point) {
    members.add(row, point);
  }

  public long rows() {
    return members.size();
  }

  /// Gives the sink the entries of the tree in key order. Returns the head, which the caller must
  /// store after them, or null if there are no rows.
  ///
  /// @param eachRow is run for each row whose entry is complete
  public @Nullable KeyValue write(long generation, SortedEntries.Visitor sink, Runnable eachRow) {
    long rows = members.size();
    if (rows == 0) {
      return null;
    }
    VectorKeys.Tree keys = layout.keys().tree(generation);
    List<Long> cells = new ArrayList<>();
    try (EntrySorter later = sorters.get()) {
      Placing placesRow =
          (leaf, centroid, row, point) -> {
            sink.visit(keys.entry(leaf, row), PointCodes.inCell(point, centroid));
            later.add(keys.location(row), TreeHead.stored(leaf));
            eachRow.run();
          };
      Placing placesCell =
          (parent, _, id, point) -> {
            long child = TreeHead.number(id.bytes());
            later.add(keys.child(parent, child), PointCodes.exact(point));
            later.add(keys.parent(child), TreeHead.stored(parent));
          };
      do {
        new Level(keys, cells.isEmpty() ? placesRow : placesCell, later).build();
        cells.add(members.size());
      } while (members.size() > layout.rootSizeMax());
      long root = nextCell++;
      members.forEach((ids, centroids) -> {
        for (int i = 0; i < ids.size(); i++) {
          placesCell.place(root, centroids.get(i), ids.get(i), centroids.get(i));
        }
      });
      later.add(keys.size(root), TreeHead.stored(members.size()));
      later.drain(sink);
      TreeHead head = new TreeHead(generation, root, nextCell, 0, rows, cells);
      return new KeyValue(layout.keys().head(), head.encode());
    }
  }

  /// Writes the entries of one member of a cell.
  private interface Placing {
    void place(long cell, float[] centroid, Key member, float[] point);
  }

  /// Replaces [#members] by the cells that hold them.
  private final class Level {
    private final VectorKeys.Tree keys;
    private final Placing placing;
    private final EntrySorter later;
    private final List<Key> clusterKeys = new ArrayList<>();
    private final List<float[]> clusterPoints = new ArrayList<>();
    private int cluster;

    Level(VectorKeys.Tree keys, Placing placing, EntrySorter later) {
      this.keys = keys;
      this.placing = placing;
      this.later = later;
    }

    void build() {
      try (EntrySorter byCluster = sorters.get()) {
        assign(byCluster);
        members.close();
        members = new PointFile(spill, cancelled);
        byCluster.drain(this::collect);
        endCluster();
      }
    }

    private void assign(EntrySorter byCluster) {
      long bytesOfEach = Centroids.bytesOfEach(layout.dimensions());
      // Half-full cells leave room for inserts.
      long wanted = Math.ceilDiv(members.size(), layout.cellSizeMax() / 2);
      int count = (int) Math.max(1, Math.min(wanted, memory.limitBytes() / 3 / bytesOfEach));
      memory.reserve(count * bytesOfEach);
      try {
        Centroids centroids = Centroids.train(members, count);
        members.forEach((ids, points) -> {
          List<Closest> nearest = centroids.nearest(points);
          for (int i = 0; i < ids.size(); i++) {
            ByteWriter key = new ByteWriter(Integer.BYTES + ids.get(i).length());
            key.writeInt((int) nearest.get(i).id);
            key.writeBytes(ids.get(i).bytes());
            byCluster.add(new Key(key.toBytes()), PointCodes.exact(points.get(i)));
          }
        });
      } finally {
        memory.release(count * bytesOfEach);
      }
    }

    private void collect(Key key, byte[] exact) {
      int next = ByteReader.intAt(key.bytes(), 0);
      long bytes = (long) clusterKeys.size() * (exact.length + key.length());
      if (next != cluster || (bytes >= CLUSTER_BYTES_MAX && clusterKeys.size() > 1)) {
        endCluster();
      }
      cluster = next;
      clusterKeys.add(new Key(Arrays.copyOfRange(key.bytes(), Integer.BYTES, key.length())));
      clusterPoints.add(PointCodes.fromExact(exact));
    }

    private void endCluster() {
      for (Bisection.Group group : Bisection.of(clusterPoints, layout.cellSizeMax())) {
        long cell = nextCell++;
        for (int member : group.members()) {
          placing.place(cell, group.centroid(), clusterKeys.get(member), clusterPoints.get(member));
        }
        later.add(keys.size(cell), TreeHead.stored(group.members().size()));
        members.add(new Key(TreeHead.stored(cell)), group.centroid());
      }
      clusterKeys.clear();
      clusterPoints.clear();
    }
  }

  @Override
  public void close() {
    members.close();
  }
}
