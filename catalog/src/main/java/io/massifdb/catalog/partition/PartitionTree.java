package io.massifdb.catalog.partition;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.dependency.StoredText;
import io.massifdb.catalog.descriptor.ColumnDescriptor;
import io.massifdb.catalog.descriptor.ForeignKey;
import io.massifdb.catalog.descriptor.IndexDescriptor;
import io.massifdb.catalog.descriptor.Partitioning;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.descriptor.Trigger;
import io.massifdb.expression.collect.Each;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// Navigates a table's tree of partitions. Columns correspond by name, not by id or position.
public final class PartitionTree {
  private PartitionTree() {}

  public static @Nullable TableDescriptor parent(CatalogSnapshot catalog, TableDescriptor table) {
    return table.isPartition() ? catalog.table(table.partitioning().parentId()).orElse(null) : null;
  }

  /// The nearest first.
  public static List<TableDescriptor> ancestors(CatalogSnapshot catalog, TableDescriptor table) {
    List<TableDescriptor> found = new ArrayList<>();
    for (TableDescriptor up = parent(catalog, table); up != null; up = parent(catalog, up)) {
      found.add(up);
    }
    return found;
  }

  /// The table, then its ancestors.
  public static List<TableDescriptor> lineage(CatalogSnapshot catalog, TableDescriptor table) {
    List<TableDescriptor> found = ancestors(catalog, table);
    found.addFirst(table);
    return found;
  }

  /// Returns the table or the highest ancestor by whose TTL the table's rows expire.
  public static Optional<TableDescriptor> ttlHolder(
      CatalogSnapshot catalog, TableDescriptor table) {
    return lineage(catalog, table).reversed().stream().filter(it -> it.ttl() != null).findFirst();
  }

  public static List<TableDescriptor> children(CatalogSnapshot catalog, TableDescriptor table) {
    return table.partitioning().partitions().stream()
        .flatMap(it -> catalog.table(it.tableId()).stream())
        .toList();
  }

  /// The table, then all below it, level by level.
  public static List<TableDescriptor> subtree(CatalogSnapshot catalog, TableDescriptor table) {
    List<TableDescriptor> found = new ArrayList<>(List.of(table));
    for (int i = 0; i < found.size(); i++) {
      found.addAll(children(catalog, found.get(i)));
    }
    return found;
  }

  /// The tables that share rows with this one: its ancestors, itself and all below it.
  public static List<TableDescriptor> relatives(CatalogSnapshot catalog, TableDescriptor table) {
    List<TableDescriptor> found = ancestors(catalog, table);
    found.addAll(subtree(catalog, table));
    return found;
  }

  /// The table, then its partitions or its heirs: all that its name can stand for in a statement.
  public static List<TableDescriptor> withDescendants(
      CatalogSnapshot catalog, TableDescriptor table) {
    return table.isPartitioned()
        ? subtree(catalog, table)
        : InheritanceTree.subtree(catalog, table);
  }

  /// The tables that store its rows: itself, unless it is partitioned or a [SpanningTable].
  public static List<TableDescriptor> leaves(CatalogSnapshot catalog, TableDescriptor table) {
    return table.spansHeirs()
        ? InheritanceTree.subtree(catalog, catalog.table(table.id()).orElseThrow())
        : Each.filter(subtree(catalog, table), it -> !it.isPartitioned());
  }

  /// Whether `tableoid` tells the leaf of each row. A column of that name hides it.
  public static boolean showsLeaves(TableDescriptor table) {
    return table.isPartitioned() && table.column("tableoid").isEmpty();
  }

  /// The places of the public columns of a partitioned table that tell the rows of these leaves
  /// apart.
  public static List<Integer> identity(TableDescriptor table, List<TableDescriptor> leaves) {
    Set<String> names = new TreeSet<>(Set.of(Partitioning.TABLE_OID, Partitioning.ROW_ID));
    for (TableDescriptor leaf : leaves) {
      names.addAll(keyNames(table, leaf));
    }
    List<ColumnDescriptor> columns = table.publicColumns();
    return IntStream.range(0, columns.size())
        .filter(i -> names.contains(columns.get(i).name()))
        .boxed()
        .toList();
  }

  /// The columns of a partitioned table that show the storage key of one of its leaves.
  public static List<String> keyNames(TableDescriptor table, TableDescriptor leaf) {
    return Each.map(
        Each.map(leaf.primary().columnIds(), leaf::column),
        it -> it.hidden() ? Partitioning.ROW_ID : SpanningTable.nameAbove(table, it));
  }

  /// The ids of the columns that tell the rows of a table apart. A partitioned table without a
  /// primary key takes the keys of its leaves.
  public static List<Integer> rowKey(CatalogSnapshot catalog, TableDescriptor table) {
    if (!table.hasLeaves() || !table.hasImplicitKey()) {
      return table.primary().columnIds();
    }
    List<ColumnDescriptor> columns = table.publicColumns();
    return Each.map(identity(table, leaves(catalog, table)), place -> columns.get(place).id());
  }

  /// Maps the ids of visible columns of `from` to those of `in`, a table of the same tree.
  public static List<Integer> columnIds(
      TableDescriptor from, List<Integer> ids, TableDescriptor in) {
    return Each.map(ids, id -> in.column(from.column(id).name()).orElseThrow().id());
  }

  /// Rewrites a stored expression of `from` over the columns of `in`.
  public static String text(TableDescriptor from, String stored, TableDescriptor in) {
    return StoredText.replace(
        stored,
        it ->
            StoredText.isOwnColumn(it)
                ? StoredText.column(
                    columnIds(from, List.of(StoredText.columnId(it)), in).getFirst())
                : it);
  }

  /// The foreign keys of the table and those of its ancestors, all over the table's columns.
  public static List<ForeignKey> foreignKeys(CatalogSnapshot catalog, TableDescriptor table) {
    List<ForeignKey> keys = new ArrayList<>(table.foreignKeys());
    for (TableDescriptor ancestor : ancestors(catalog, table)) {
      for (ForeignKey key : ancestor.foreignKeys()) {
        keys.add(
            key.withColumns(id -> columnIds(ancestor, List.of(id), table).getFirst(), id -> id));
      }
    }
    return keys;
  }

  /// The index of a partition that is part of its parent's index of this oid.
  public static Optional<IndexDescriptor> part(TableDescriptor partition, long parentIndexOid) {
    return partition.allIndexes().stream()
        .filter(it -> parentIndex(partition, it) == parentIndexOid)
        .findFirst();
  }

  /// The oid of the index that this one is part of; 0 for none.
  public static long parentIndex(TableDescriptor table, IndexDescriptor index) {
    return table.partitioning().parentIndexes().getOrDefault(index.oid(), 0L);
  }

  /// Whether a partition has the constraint of this name from an ancestor.
  public static boolean isInherited(
      CatalogSnapshot catalog, TableDescriptor table, String constraint) {
    TableDescriptor parent = parent(catalog, table);
    return parent != null
        && (Each.any(parent.checks(), it -> it.name().equals(constraint))
            || table.index(constraint).filter(it -> parentIndex(table, it) != 0).isPresent()
            || (!table.hasConstraint(constraint)
                && Each.any(foreignKeys(catalog, parent), it -> it.name().equals(constraint))));
  }

  /// Whether the column has its NOT NULL constraint from a parent.
  public static boolean inheritsNotNull(
      CatalogSnapshot catalog, TableDescriptor table, ColumnDescriptor column) {
    TableDescriptor parent = parent(catalog, table);
    return parent == null
        ? !InheritanceTree.notNullSources(catalog, table, column.name()).isEmpty()
        : parent.column(column.name()).filter(ColumnDescriptor::rejectsNull).isPresent();
  }

  /// The trigger of a partition's parent that one of the partition is a clone of.
  public static Optional<Trigger> original(TableDescriptor parent, Trigger trigger) {
    return parent.triggers().named(trigger.name()).filter(Trigger::forEachRow);
  }

  /// Whether the index covers all rows, which one made ON ONLY a partitioned table may not.
  public static boolean isComplete(
      CatalogSnapshot catalog, TableDescriptor table, IndexDescriptor index) {
    return index.state().isPublic()
        && Each.all(
            children(catalog, table),
            child ->
                part(child, index.oid()).filter(it -> isComplete(catalog, child, it)).isPresent());
  }

  /// The parent, also while a detach from it is pending.
  public static @Nullable TableDescriptor bounding(CatalogSnapshot catalog, TableDescriptor table) {
    long id = table.partitioning().boundingId();
    return id == 0 ? null : catalog.table(id).orElse(null);
  }

  /// The partition whose detach from the table is pending.
  public static Optional<TableDescriptor> leaving(CatalogSnapshot catalog, TableDescriptor table) {
    return Optional.ofNullable(table.partitioning().leaving())
        .flatMap(it -> catalog.table(it.tableId()));
  }

  public static List<TableDescriptor> subtreeWithLeaving(
      CatalogSnapshot catalog, TableDescriptor table) {
    List<TableDescriptor> found = new ArrayList<>(List.of(table));
    for (int i = 0; i < found.size(); i++) {
      found.addAll(children(catalog, found.get(i)));
      leaving(catalog, found.get(i)).ifPresent(found::add);
    }
    return found;
  }

  /// Whether the foreign key of a leaving partition does the work of one of a former ancestor.
  public static boolean isCopy(
      TableDescriptor leaving, ForeignKey own, TableDescriptor ancestor, ForeignKey key) {
    return own.referencedTableId() == key.referencedTableId()
        && own.referencedColumnIds().equals(key.referencedColumnIds())
        && own.onDelete() == key.onDelete()
        && own.onUpdate() == key.onUpdate()
        && own.timing() == key.timing()
        && own.matchFull() == key.matchFull()
        && own.enforced() == key.enforced()
        && Each.map(own.columnIds(), id -> leaving.column(id).name())
            .equals(Each.map(key.columnIds(), id -> ancestor.column(id).name()));
  }
}
