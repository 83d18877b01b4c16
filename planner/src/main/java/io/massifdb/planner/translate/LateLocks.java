package io.massifdb.planner.translate;

import static java.util.Objects.requireNonNull;

import io.massifdb.catalog.descriptor.ColumnDescriptor;
import io.massifdb.catalog.descriptor.Partitioning;
import io.massifdb.catalog.descriptor.StampColumn;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.layout.IndexLayout;
import io.massifdb.catalog.partition.PartitionTree;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.tree.Expression;
import io.massifdb.expression.tree.Expression.Column;
import io.massifdb.expression.type.SqlType;
import io.massifdb.planner.locking.LockedRows;
import io.massifdb.planner.locking.PinnedRow;
import io.massifdb.planner.partition.PartitionKeys;
import io.massifdb.planner.piece.FirstRows;
import io.massifdb.planner.piece.Piece;
import io.massifdb.planner.plan.ExpressionTree;
import io.massifdb.planner.plan.LockedTable;
import io.massifdb.planner.plan.Locking;
import io.massifdb.planner.plan.PhysicalPlan;
import io.massifdb.planner.plan.Retest;
import io.massifdb.planner.scalar.Calls;
import io.massifdb.sqlfrontend.algebra.LockingScan;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// Translates [LockedRows]. The retest is planned first, since it determines which columns the
/// candidates must carry.
record LateLocks(LockedRows node, RelTranslator translator, Leaves leaves) {
  /// @param first null = all rows, in any order
  Piece translate(
      SortedSet<Integer> needed, List<Expression> conditions, @Nullable FirstRows first) {
    SortedSet<Integer> shown =
        ExpressionTree.withColumns(needed, first == null ? List.of() : first.values());
    PhysicalPlan.WithCtes retest = translator.retest(node.retest(), shown, conditions);
    SortedSet<Integer> carried = new TreeSet<>(shown);
    node.pins().forEach(pin -> fields(pin).forEach(it -> carried.add(pin.columns().get(it))));
    if (node.ofMerge()) {
      carried.add(width() - 1);
    }
    // The limit counts locked rows, and some candidates may be skipped or fail their retest.
    FirstRows goal = first == null ? null : first.expecting(first.count());
    Piece rows =
        node.getInput() instanceof LockingScan scan
            ? leaves.candidates(scan, carried, conditions, goal)
            : goal == null
                ? translator.translate(node.getInput(), carried, conditions)
                : translator.first(node.getInput(), carried, conditions, goal);
    PhysicalPlan plan =
        new PhysicalPlan.LockRows(
            rows.plan(),
            Each.map(lockedPins(), it -> locked(it, rows)),
            new Retest(
                retest,
                Each.map(node.pins(), it -> outerRow(it, rows)),
                Each.map(shown, rows::position)));
    // The other columns keep their old values in a row that was tested again.
    int[] positions = new int[width()];
    Arrays.setAll(positions, it -> shown.contains(it) ? rows.position(it) : Piece.ABSENT);
    Piece locked = new Piece(plan, positions, rows.rows());
    return first == null ? locked : first.limited(locked);
  }

  private int width() {
    return node.getRowType().getFieldCount();
  }

  private List<PinnedRow> lockedPins() {
    return Each.filter(node.pins(), it -> it.scan() != null);
  }

  /// Returns the fields that the retest reads and those that identify a locked row.
  private SortedSet<Integer> fields(PinnedRow pin) {
    SortedSet<Integer> fields =
        new TreeSet<>(translator.rex().fieldsRead(pin.id()).headSet(pin.columns().size()));
    if (pin.scan() != null) {
      TableDescriptor table = table(pin);
      fields.addAll(
          table.hasLeaves()
              ? PartitionTree.identity(table, stores(table))
              : Each.map(
                  table.primary().columnIds(),
                  id -> table.publicColumns().indexOf(table.column(id))));
    }
    return fields;
  }

  private Retest.OuterRow outerRow(PinnedRow pin, Piece rows) {
    SortedSet<Integer> fields = fields(pin);
    return new Retest.OuterRow(
        pin.id(),
        IntStream.range(0, pin.columns().size())
            .mapToObj(
                it -> fields.contains(it) ? rows.position(pin.columns().get(it)) : Piece.ABSENT)
            .toList());
  }

  private LockedTable locked(PinnedRow pin, Piece rows) {
    TableDescriptor table = table(pin);
    Function<String, Expression> columns =
        PartitionKeys.columnsOf(table.publicColumns())
            .andThen(it -> rows.map(ExpressionTree.mapColumns(it, pin.columns()::get)));
    SortedSet<Integer> fields = fields(pin);
    Map<Long, LockedTable.Store> stores = new TreeMap<>();
    stores(table).forEach(it -> stores.put(it.id(), store(table, it, fields, columns)));
    Expression condition =
        node.ofMerge() && pin.equals(lockedPins().getLast())
            ? Calls.call(
                ">",
                new Column(rows.position(width() - 1), SqlType.INT4),
                new Expression.Constant(0L, SqlType.INT4))
            : null;
    return new LockedTable(
        table.name(),
        Locking.of(requireNonNull(pin.scan()).lock()),
        table.hasLeaves()
            ? columns.apply(Partitioning.TABLE_OID)
            : new Expression.Constant(table.id(), SqlType.INT8),
        stores,
        condition,
        node.pins().indexOf(pin),
        pin.optional());
  }

  /// @param columns the table's columns in the candidates, by name
  private LockedTable.Store store(
      TableDescriptor table,
      TableDescriptor leaf,
      SortedSet<Integer> fields,
      Function<String, Expression> columns) {
    IndexLayout index = leaves.definitions().layout(leaf).primary();
    Function<String, Expression> own = PartitionKeys.columnsOf(leaf.publicColumns());
    List<Integer> stored = new ArrayList<>();
    List<Integer> ids = new ArrayList<>();
    for (int field : fields) {
      ColumnDescriptor column = table.publicColumns().get(field);
      Expression value =
          table.hasLeaves()
              ? PartitionKeys.shown(column, leaf, own)
              : new Column(field, column.type());
      if (value instanceof Column ofLeaf) {
        stored.add(field);
        ids.add(leaf.publicColumns().get(ofLeaf.index()).id());
      }
    }
    List<Expression> keys =
        Each.map(
            leaf.primary().columnIds(),
            id ->
                columns.apply(
                    table.hasLeaves()
                        ? PartitionKeys.nameAbove(table, leaf.column(id))
                        : leaf.column(id).name()));
    return new LockedTable.Store(index, keys, Each.map(ids, index::source), stored);
  }

  private List<TableDescriptor> stores(TableDescriptor table) {
    return table.hasLeaves()
        ? Each.map(
            PartitionTree.leaves(leaves.definitions().catalog(), table),
            it -> StampColumn.passDown(table, it))
        : List.of(table);
  }

  private static TableDescriptor table(PinnedRow pin) {
    return requireNonNull(pin.scan()).getTable().unwrapOrThrow(TableDescriptor.class);
  }
}
