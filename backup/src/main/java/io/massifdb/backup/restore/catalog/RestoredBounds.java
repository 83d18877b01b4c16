package io.massifdb.backup.restore.catalog;

import static java.util.Objects.requireNonNull;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.dependency.StoredText;
import io.massifdb.catalog.descriptor.ColumnDescriptor;
import io.massifdb.catalog.descriptor.PartitionBound;
import io.massifdb.catalog.descriptor.Partitioning;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.partition.PartitionScheme;
import io.massifdb.catalog.partition.PartitionTree;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.type.SqlType;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/// Keeps rows within their partitions where the key has a type such as `regclass`, whose values a
/// restore renumbers. The bounds of a list are renumbered with the rows. A range, a hash or an
/// expression could send the new oids elsewhere, so there both keep the oids of the backup.
final class RestoredBounds {
  private final Selection selection;

  /// By the id of a tree's root, the names of the columns that keep their oids.
  private final Map<Long, Set<String>> kept = new HashMap<>();

  RestoredBounds(Selection selection) {
    this.selection = selection;
  }

  private Set<String> keptIn(TableDescriptor table) {
    return kept.computeIfAbsent(
        PartitionTree.lineage(selection.chosen(), table).getLast().id(),
        root -> keptBelow(selection.chosen().table(root).orElseThrow()));
  }

  private Set<String> keptBelow(TableDescriptor root) {
    Set<String> routing = new TreeSet<>();
    Set<String> fixed = new TreeSet<>();
    for (TableDescriptor table : PartitionTree.subtree(selection.chosen(), root)) {
      List<Integer> key = table.partitioning().keyColumnIds();
      for (ColumnDescriptor column : table.visibleColumns()) {
        if (!TypeParts.holdsIds(column.type())) {
          continue;
        }
        boolean plain = key.contains(column.id());
        if (plain || Each.any(key, id -> reads(table.column(id), column))) {
          routing.add(column.name());
        }
        if ((plain && table.partitioning().strategy() != Partitioning.Strategy.LIST)
            || Each.any(table.columns(), it -> reads(it, column))) {
          fixed.add(column.name());
        }
      }
    }
    routing.retainAll(fixed);
    return routing;
  }

  private static boolean reads(ColumnDescriptor reader, ColumnDescriptor column) {
    return reader.isGenerated()
        && !reader.isComputedOnRead()
        && StoredText.ownColumns(requireNonNull(reader.defaultSql())).contains(column.id());
  }

  /// The table as its rows are converted. [EntryRewriter] sees one table at a time, and keeps the
  /// oids that an expression reads. So the table gets a virtual column for each such key.
  TableDescriptor forRows(TableDescriptor table) {
    TableDescriptor result = table;
    for (String name : keptIn(table)) {
      ColumnDescriptor key = table.column(name).orElseThrow();
      int id = result.nextVirtualColumnId();
      List<ColumnDescriptor> columns = new ArrayList<>(result.columns());
      columns.add(
          ColumnDescriptor.of(id, "........key." + id + "........", key.type(), true)
              .withHidden(true)
              .withFilling(ColumnDescriptor.Filling.VIRTUAL)
              .withDefault(StoredText.resolved(StoredText.column(key.id()))));
      result = result.withColumns(columns);
    }
    return result;
  }

  /// Renumbers the bounds of the restored tables, which the catalog has under their new ids.
  CatalogSnapshot renumbered(CatalogSnapshot catalog, IdMap ids, Renumbering renumbering) {
    CatalogSnapshot result = catalog;
    for (TableDescriptor old : selection.storedTables()) {
      if (old.partitioning().strategy() != Partitioning.Strategy.LIST || ids.exists(old.id())) {
        continue;
      }
      ColumnDescriptor key = old.column(old.partitioning().keyColumnIds().getFirst());
      if (key.hidden() || !TypeParts.holdsIds(key.type()) || keptIn(old).contains(key.name())) {
        continue;
      }
      TableDescriptor table = catalog.table(ids.id(old.id())).orElseThrow();
      SqlType type = table.column(key.id()).type();
      Partitioning partitioning = table.partitioning();
      Partitioning.Partition leaving = partitioning.leaving();
      partitioning =
          partitioning
              .withPartitions(
                  Each.map(
                      partitioning.partitions(),
                      it -> renumbered(it, key.type(), type, renumbering)))
              .withLeaving(
                  leaving == null ? null : renumbered(leaving, key.type(), type, renumbering));
      List<Partitioning.Partition> ordered =
          PartitionScheme.of(table.withPartitioning(partitioning)).reordered();
      result = result.with(table.withPartitioning(partitioning.withPartitions(ordered)));
    }
    return result;
  }

  private static Partitioning.Partition renumbered(
      Partitioning.Partition partition, SqlType from, SqlType to, Renumbering renumbering) {
    return partition.bound() instanceof PartitionBound.In(List<PartitionBound.Value> values)
        ? new Partitioning.Partition(
            partition.tableId(),
            new PartitionBound.In(
                Each.map(
                    values,
                    it -> PartitionBound.Value.of(renumbering.value(it.datum(from), from), to))))
        : partition;
  }

  List<String> remarks() {
    List<String> remarks = new ArrayList<>();
    for (TableDescriptor table : selection.storedTables()) {
      if (table.isPartitioned() && !table.isPartition()) {
        for (String column : keptIn(table)) {
          remarks.add(
              ("column \"%s\" of table \"%s\" and its partition bounds keep the oids of the backup,"
                      + " because other oids could belong to other partitions; the objects have"
                      + " new oids, so set the values and bounds again")
                  .formatted(column, table.name()));
        }
      }
    }
    return remarks;
  }
}
