package io.massifdb.execution.vectorindex;

import static java.util.Objects.requireNonNull;

import io.massifdb.catalog.layout.VectorKeys;
import io.massifdb.catalog.layout.VectorLayout;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.nearest.PointCodes;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.admission.Work;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Brings a tree up to date with some rows, in one transaction that has locked its head. Each row
/// leaves its old leaf and enters the one that is nearest now. Then cells that have grown too large
/// are split, and those that have shrunk too far are dissolved.
final class TreeUpdate {
  /// A cell is dissolved when it shrinks below this part of the greatest size.
  private static final int SHRUNK = 16;

  /// On each level, a point is compared with the children of this many cells.
  private static final int PARENTS_COMPARED = 12;

  private final VectorLayout layout;
  private final VectorKeys.Tree keys;
  private final TreeStore store;
  private final InnerCells inner;
  private final Function<Collection<Key>, SortedMap<Key, float[]>> points;
  private final TreeHead before;

  private final List<Long> cells;
  private long root;
  private long nextCell;
  private long rows;
  private int splits;

  /// The members that each cell has gained since its size was stored, or lost.
  private final SortedMap<Cell, Long> growth = new TreeMap<>();

  private final Set<Cell> removed = new HashSet<>();

  private record Cell(int level, long id) implements Comparable<Cell> {
    @Override
    public int compareTo(Cell other) {
      return Long.compare(id, other.id);
    }
  }

  /// A cell that a point could enter.
  private record Home(long cell, float[] centroid, float distance) {}

  /// @param points reads the present points of rows
  TreeUpdate(
      VectorLayout layout,
      TreeHead head,
      TreeStore store,
      InnerCells inner,
      Function<Collection<Key>, SortedMap<Key, float[]>> points) {
    this.layout = layout;
    this.keys = layout.keys().tree(head.generation());
    this.store = store;
    this.inner = inner;
    this.points = points;
    this.before = head;
    this.cells = new ArrayList<>(head.cells());
    this.root = head.root();
    this.nextCell = head.nextCell();
    this.rows = head.rows();
  }

  /// The head of a tree that has only its root.
  static TreeHead emptyTree(long generation) {
    return new TreeHead(generation, 1, 2, 0, 0, List.of(0L));
  }

  int splits() {
    return splits;
  }

  /// Returns the new head.
  TreeHead file(List<Key> changed) {
    if (cells.getFirst() == 0) {
      // A new root needs its size even if all the rows have gone again.
      growth.put(new Cell(1, root), 0L);
    }
    List<byte @Nullable []> locations = store.getAll(Each.map(changed, keys::location));
    for (int i = 0; i < changed.size(); i++) {
      byte[] leaf = locations.get(i);
      if (leaf != null) {
        removeRow(TreeHead.number(leaf), changed.get(i));
      }
    }
    SortedMap<Key, float[]> present = points.apply(changed);
    List<float[]> all = List.copyOf(present.values());
    if (cells.getFirst() == 0 && !all.isEmpty()) {
      var _ = newCell(0, all.getFirst());
    }
    Iterator<Home> homes = nearest(all, 0).iterator();
    present.forEach((row, point) -> addRow(homes.next(), row, point));
    // Only the first splits move members to other cells, so that the work surely ends.
    for (boolean first = true; !growth.isEmpty(); first = false) {
      balance(first);
    }
    return new TreeHead(before.generation(), root, nextCell, before.revision() + 1, rows, cells);
  }

  // ---- members

  private void addRow(Home leaf, Key row, float[] point) {
    store.write(keys.entry(leaf.cell(), row), PointCodes.inCell(point, leaf.centroid()));
    store.write(keys.location(row), TreeHead.stored(leaf.cell()));
    growth.merge(new Cell(0, leaf.cell()), 1L, Long::sum);
    rows++;
  }

  private void removeRow(long leaf, Key row) {
    store.write(keys.entry(leaf, row), null);
    store.write(keys.location(row), null);
    growth.merge(new Cell(0, leaf), -1L, Long::sum);
    rows--;
  }

  /// @param centroid null takes the child out of the parent
  private void setChild(Cell parent, long child, float @Nullable [] centroid) {
    store.write(
        keys.child(parent.id(), child), centroid == null ? null : PointCodes.exact(centroid));
    store.write(keys.parent(child), centroid == null ? null : TreeHead.stored(parent.id()));
    inner.changed(parent.id(), child, centroid);
    growth.merge(parent, centroid == null ? -1L : 1L, Long::sum);
  }

  private SortedMap<Long, float[]> children(long cell) {
    return inner.children(cell, keys, store);
  }

  /// Returns for each point the cell of a level below the root that is nearest, or nearly so.
  private List<Home> nearest(List<float[]> points, int level) {
    List<Closest> found = Each.map(points, Closest::new);
    SortedMap<Long, List<Closest>> visitors = new TreeMap<>();
    for (Closest each : found) {
      for (long parent : parentsAround(each.point, level + 1)) {
        visitors.computeIfAbsent(parent, _ -> new ArrayList<>()).add(each);
      }
    }
    visitors.forEach((parent, some) -> {
      SortedMap<Long, float[]> children = children(parent);
      Closest.compare(some, List.copyOf(children.keySet()), List.copyOf(children.values()));
    });
    return Each.map(found, it -> new Home(it.id, it.centroid, it.distance));
  }

  /// Returns the cells of a level among whose children the point's nearest one is looked for.
  private List<Long> parentsAround(float[] point, int level) {
    if (level == cells.size()) {
      return List.of(root);
    }
    Work.checkpoint();
    List<Home> homes = new ArrayList<>();
    for (long above : parentsAround(point, level + 1)) {
      children(above)
          .forEach((id, centroid) ->
              homes.add(new Home(id, centroid, Bisection.distance(point, centroid))));
    }
    homes.sort((one, other) -> Float.compare(one.distance(), other.distance()));
    return Each.map(homes.subList(0, Math.min(PARENTS_COMPARED, homes.size())), Home::cell);
  }

  // ---- cells

  private long newCell(int level, float[] centroid) {
    long parent =
        level + 1 == cells.size() ? root : nearest(List.of(centroid), level + 1).getFirst().cell();
    long id = nextCell++;
    setChild(new Cell(level + 1, parent), id, centroid);
    cells.set(level, cells.get(level) + 1);
    growth.put(new Cell(level, id), 0L);
    return id;
  }

  /// Removes a cell that has no members, and its parent if it was the last child.
  private void removeCell(Cell cell) {
    byte[] parentId = store.getAll(List.of(keys.parent(cell.id()))).getFirst();
    store.write(keys.size(cell.id()), null);
    growth.remove(cell);
    removed.add(cell);
    inner.forget(cell.id());
    if (parentId != null) {
      Cell parent = new Cell(cell.level() + 1, TreeHead.number(parentId));
      setChild(parent, cell.id(), null);
      cells.set(cell.level(), cells.get(cell.level()) - 1);
      if (children(parent.id()).isEmpty()) {
        removeCell(parent);
      }
    }
  }

  /// Stores the sizes that have changed, and regroups the cells whose size is out of bounds.
  private void balance(boolean reassigns) {
    List<Cell> changed = List.copyOf(growth.keySet());
    List<byte @Nullable []> stored = store.getAll(Each.map(changed, it -> keys.size(it.id())));
    List<Cell> large = new ArrayList<>();
    List<Cell> small = new ArrayList<>();
    for (int i = 0; i < changed.size(); i++) {
      Cell cell = changed.get(i);
      long gained = requireNonNull(growth.remove(cell));
      byte[] old = stored.get(i);
      long size = (old == null ? 0 : TreeHead.number(old)) + gained;
      store.write(keys.size(cell.id()), TreeHead.stored(size));
      if (size > (cell.id() == root ? layout.rootSizeMax() : layout.cellSizeMax())) {
        large.add(cell);
      } else if (size == 0 || (gained < 0 && size < layout.cellSizeMax() / SHRUNK)) {
        small.add(cell);
      }
    }
    for (Cell cell : small) {
      if (cell.id() != root && !removed.contains(cell) && cells.get(cell.level()) > 1) {
        regroup(cell, false, true);
      }
    }
    for (Cell cell : large) {
      if (!removed.contains(cell)) {
        splits++;
        regroup(cell, true, reassigns);
      }
    }
  }

  /// Replaces a cell by new ones if it is `split`, and otherwise by none.
  ///
  /// @param reassigns whether members move to any other cell that is nearer than their new one
  private void regroup(Cell cell, boolean split, boolean reassigns) {
    if (cell.level() == 0) {
      List<Key> listed =
          store.scan(keys.entries(cell.id())).keySet().stream().map(layout.keys()::rowOf).toList();
      listed.forEach(row -> removeRow(cell.id(), row));
      // Codes are too coarse to be encoded again. A row that has changed since it was filed is
      // placed as it is now, or left out, and its pending entry will change nothing.
      regroup(cell, points.apply(listed), split, reassigns, this::addRow);
      return;
    }
    SortedMap<Long, float[]> members = new TreeMap<>(children(cell.id()));
    members.keySet().forEach(child -> setChild(cell, child, null));
    if (cell.id() == root) {
      root = nextCell++;
      cells.add(0L);
    }
    regroup(
        cell,
        members,
        split,
        reassigns,
        (home, child, centroid) -> setChild(new Cell(cell.level(), home.cell()), child, centroid));
  }

  private interface Placing<M> {
    void place(Home home, M member, float[] point);
  }

  private <M> void regroup(
      Cell cell,
      SortedMap<M, float[]> members,
      boolean split,
      boolean reassigns,
      Placing<M> placing) {
    List<M> ids = List.copyOf(members.keySet());
    List<float[]> all = List.copyOf(members.values());
    Map<Integer, Home> homes = new HashMap<>();
    // Half-full cells keep the average as low as a build makes it, on which the recall depends.
    List<Bisection.Group> groups = split ? Bisection.of(all, layout.cellSizeMax() / 2) : List.of();
    for (Bisection.Group group : groups) {
      long id = newCell(cell.level(), group.centroid());
      for (int i : group.members()) {
        homes.put(
            i, new Home(id, group.centroid(), Bisection.distance(all.get(i), group.centroid())));
      }
    }
    // The last leaf stays even if all its rows have gone, since no level may be empty.
    if (homes.isEmpty() && cell.level() == 0 && cells.getFirst() == 1) {
      return;
    }
    removeCell(cell);
    List<Home> nearest = reassigns ? nearest(all, cell.level()) : List.of();
    for (int i = 0; i < ids.size(); i++) {
      Home own = homes.get(i);
      Home best = reassigns ? nearest.get(i) : requireNonNull(own);
      placing.place(
          own != null && own.distance() <= best.distance() ? own : best, ids.get(i), all.get(i));
    }
  }
}
