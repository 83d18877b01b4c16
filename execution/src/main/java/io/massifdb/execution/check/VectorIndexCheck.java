package io.massifdb.execution.check;

import static java.util.Objects.requireNonNull;

import io.massifdb.catalog.layout.IndexLayout;
import io.massifdb.catalog.layout.TableLayout;
import io.massifdb.catalog.layout.VectorKeys;
import io.massifdb.catalog.layout.VectorLayout;
import io.massifdb.execution.access.DataAccess;
import io.massifdb.execution.access.DataReads;
import io.massifdb.execution.bulk.BulkServices;
import io.massifdb.execution.check.Problem.Kind;
import io.massifdb.execution.spill.EntrySorter;
import io.massifdb.execution.vectorindex.RowPoints;
import io.massifdb.execution.vectorindex.TreeHead;
import io.massifdb.execution.write.row.RowText;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.codec.KeyCodec;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.nearest.PointCodes;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.KeySpans;
import io.massifdb.kvapi.KeyValue;
import io.massifdb.kvapi.admission.Work;
import io.massifdb.planner.plan.Locking;
import io.massifdb.txnlayer.ReadSpec;
import io.massifdb.txnlayer.ScanSpec;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Checks a vector index. Its entries depend on the history of its tree, so they cannot be computed
/// from the rows alone. The check walks the tree and looks up each member, and then looks up each
/// row in the tree. A row with a pending entry may differ from the tree in any way.
final class VectorIndexCheck {
  private static final int LOOKUPS = 256;

  /// Sorts before the reasons to suspect the same row.
  private static final byte[] PENDING = {};

  private final TableLayout table;
  private final IndexLayout index;
  private final VectorLayout layout;
  private final DataAccess data;
  private final BulkServices services;
  private final RowText text;
  private final Consumer<Problem> report;
  private final RowPoints points;

  /// By the key of a row: [#PENDING], and then the kinds of the problems that it would have.
  private final EntrySorter suspects;

  private long rowsInTree;

  VectorIndexCheck(
      TableLayout table,
      IndexLayout index,
      DataAccess data,
      BulkServices services,
      Consumer<Problem> report) {
    this.table = table;
    this.index = index;
    this.layout = requireNonNull(index.vectors());
    this.data = data;
    this.services = services;
    this.text = new RowText(table, services.evaluation());
    this.report = report;
    this.points = new RowPoints(table, index, services.evaluation());
    this.suspects = services.sorter(1);
  }

  void run() {
    try (suspects) {
      layout
          .keys()
          .allPending()
          .all()
          .forEach(span ->
              forEachGroup(span, group -> group.forEach(it -> suspects.add(rowOf(it), PENDING))));
      TreeHead head = TreeHead.read(data, layout, Locking.NONE);
      if (head != null) {
        checkTree(head);
      }
      checkRows(head == null ? null : layout.keys().tree(head.generation()));
      reportSuspects();
    } catch (SqlException e) {
      if (!e.state().equals(SqlState.DATA_CORRUPTED)) {
        throw e;
      }
      reportTree("An entry cannot be decoded.");
    }
  }

  private void checkTree(TreeHead head) {
    VectorKeys.Tree keys = layout.keys().tree(head.generation());
    long[] cells = new long[head.height()];
    checkInner(keys, head.root(), head.height(), cells);
    if (rowsInTree != head.rows() || !Arrays.stream(cells).boxed().toList().equals(head.cells())) {
      reportTree(
          "The tree has %d rows and the cells %s, but counts %d and %s."
              .formatted(rowsInTree, Arrays.toString(cells), head.rows(), head.cells()));
    }
    forEachGroup(
        keys.allLocations(),
        locations -> {
          List<byte @Nullable []> entries =
              getAll(
                  Each.map(locations, it -> keys.entry(TreeHead.number(valueOf(it)), rowOf(it))));
          for (int i = 0; i < locations.size(); i++) {
            if (entries.get(i) == null) {
              reportRow(
                  Kind.MISSING_ENTRY, rowOf(locations.get(i)), "The row's cell does not list it.");
            }
          }
        });
  }

  /// @param cells counts the cells of each level
  private void checkInner(VectorKeys.Tree keys, long cell, int level, long[] cells) {
    List<KeyValue> children = new ArrayList<>();
    forEachGroup(keys.children(cell), children::addAll);
    checkSize(keys, cell, children.size());
    List<byte @Nullable []> parents =
        getAll(Each.map(children, it -> keys.parent(keys.childOf(it.key()))));
    for (int i = 0; i < children.size(); i++) {
      long child = keys.childOf(children.get(i).key());
      float[] centroid = PointCodes.fromExact(valueOf(children.get(i)));
      cells[level - 1]++;
      if (!Arrays.equals(parents.get(i), TreeHead.stored(cell))
          || centroid.length != layout.dimensions()) {
        reportTree("Cell %d has a wrong entry for its child %d.".formatted(cell, child));
      } else if (level > 1) {
        checkInner(keys, child, level - 1, cells);
      } else {
        long before = rowsInTree;
        forEachGroup(keys.entries(child), entries -> checkEntries(keys, child, centroid, entries));
        checkSize(keys, child, rowsInTree - before);
      }
    }
  }

  private void checkSize(VectorKeys.Tree keys, long cell, long size) {
    if (!Arrays.equals(
        data.reads().read(List.of(keys.size(cell)), ReadSpec.PLAIN).value(),
        TreeHead.stored(size))) {
      reportTree("Cell %d has %d members, but another size.".formatted(cell, size));
    }
  }

  private void checkEntries(
      VectorKeys.Tree keys, long leaf, float[] centroid, List<KeyValue> entries) {
    List<Key> rows = Each.map(entries, this::rowOf);
    Map<Key, float[]> present = points.of(data, rows);
    List<byte @Nullable []> locations = getAll(Each.map(rows, keys::location));
    rowsInTree += rows.size();
    for (int i = 0; i < rows.size(); i++) {
      float[] point = present.get(rows.get(i));
      if (!Arrays.equals(locations.get(i), TreeHead.stored(leaf))) {
        reportRow(
            Kind.GHOST_ENTRY,
            rows.get(i),
            "Cell %d lists the row, but is not its cell.".formatted(leaf));
      } else if (point == null) {
        suspect(rows.get(i), Kind.GHOST_ENTRY);
      } else if (!Arrays.equals(PointCodes.inCell(point, centroid), entries.get(i).value())) {
        suspect(rows.get(i), Kind.WRONG_ENTRY);
      }
    }
  }

  private void checkRows(VectorKeys.@Nullable Tree keys) {
    List<Key> rows = new ArrayList<>();
    points.read(
        data,
        KeySpans.of(table.primary().span()),
        (row, _) -> rows.add(row),
        _ -> {
          services.cancelled().run();
          List<byte @Nullable []> locations =
              keys == null ? null : getAll(Each.map(rows, keys::location));
          for (int i = 0; i < rows.size(); i++) {
            if (locations == null || locations.get(i) == null) {
              suspect(rows.get(i), Kind.MISSING_ENTRY);
            }
          }
          rows.clear();
        });
  }

  private void suspect(Key row, Kind kind) {
    suspects.add(row, kind.name().getBytes(StandardCharsets.UTF_8));
  }

  private void reportSuspects() {
    Key[] lastPending = {Key.MIN};
    suspects.drain((row, reason) -> {
      if (reason.length == 0) {
        lastPending[0] = row;
      } else if (!row.equals(lastPending[0])) {
        Kind kind = Kind.valueOf(new String(reason, StandardCharsets.UTF_8));
        reportRow(
            kind,
            row,
            kind == Kind.MISSING_ENTRY
                ? "The index lacks the row's vector."
                : "The index has a vector that the row does not have.");
      }
    });
  }

  private void reportRow(Kind kind, Key key, String detail) {
    @Nullable Object[] row = new @Nullable Object[table.columns().size()];
    @Nullable Object[] values = KeyCodec.decode(key.bytes(), table.primary().keyColumns());
    for (int i = 0; i < values.length; i++) {
      row[table.primary().keyOrdinals().get(i)] = values[i];
    }
    report.accept(new Problem(kind, index.name(), text.key(row), detail));
  }

  private void reportTree(String detail) {
    report.accept(new Problem(Kind.WRONG_ENTRY, index.name(), "", detail));
  }

  private Key rowOf(KeyValue entry) {
    return layout.keys().rowOf(entry.key());
  }

  private static byte[] valueOf(KeyValue entry) {
    return requireNonNull(entry.value());
  }

  private List<byte @Nullable []> getAll(List<Key> keys) {
    return keys.isEmpty() ? List.of() : data.reads().read(keys, ReadSpec.PLAIN).values();
  }

  private void forEachGroup(KeySpan span, Consumer<List<KeyValue>> groups) {
    try (DataReads.Chunks chunks = data.reads().scan(ScanSpec.all(span))) {
      for (DataReads.Chunk chunk = chunks.next(); chunk != null; chunk = chunks.next()) {
        List<KeyValue> pairs = chunk.pairs();
        for (int from = 0; from < pairs.size(); from += LOOKUPS) {
          services.cancelled().run();
          Work.checkpoint();
          groups.accept(pairs.subList(from, Math.min(pairs.size(), from + LOOKUPS)));
        }
      }
    }
  }
}
