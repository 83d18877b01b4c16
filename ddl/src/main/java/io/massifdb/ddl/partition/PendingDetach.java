package io.massifdb.ddl.partition;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.descriptor.ColumnDescriptor;
import io.massifdb.catalog.descriptor.PartitionBound;
import io.massifdb.catalog.descriptor.Partitioning;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.partition.PartitionScheme;
import io.massifdb.catalog.partition.PartitionTree;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.collect.Each;
import java.util.List;

/// The state between the two steps of DETACH CONCURRENTLY. The table has left its parent and has
/// foreign keys of its own. It keeps its bound, on which older transactions still rely.
public final class PendingDetach {
  private static final String HINT =
      "Use ALTER TABLE ... DETACH PARTITION ... FINALIZE to complete the pending detach operation.";

  private PendingDetach() {}

  /// Turns a complete detach into a pending one.
  public static CatalogSnapshot begun(
      TableDescriptor partition, CatalogSnapshot before, CatalogSnapshot detached) {
    long parentId = partition.partitioning().parentId();
    PartitionBound bound =
        before.table(parentId).orElseThrow().partitioning().boundOf(partition.id());
    TableDescriptor parent = detached.table(parentId).orElseThrow();
    return detached
        .with(
            parent.withPartitioning(
                parent
                    .partitioning()
                    .withLeaving(new Partitioning.Partition(partition.id(), bound))))
        .with(
            detached
                .table(partition.id())
                .orElseThrow()
                .withPartitioning(partition.partitioning().leavingItsParent()));
  }

  /// Returns the same catalog unless the table's detach is pending.
  public static CatalogSnapshot finalized(long tableId, CatalogSnapshot catalog) {
    return catalog
        .table(tableId)
        .filter(it -> it.partitioning().isDetachPending())
        .map(it ->
            PartitionUpkeep.unlinked(it, catalog)
                .with(
                    it.withPartitioning(it.partitioning().withParent(0))
                        .withVersion(it.version() + 1)))
        .orElse(catalog);
  }

  /// Returns the parent with the detaching partition's bound, which a new partition may not use
  /// yet.
  static TableDescriptor withAllBounds(TableDescriptor parent) {
    Partitioning.Partition leaving = parent.partitioning().leaving();
    return leaving == null
        ? parent
        : parent.withPartitioning(
            parent.partitioning().withPartitions(PartitionScheme.of(parent).with(leaving)));
  }

  static void requireNone(TableDescriptor table) {
    if (table.partitioning().isDetachPending()) {
      throw refused("cannot alter partition \"" + table.name() + "\" with an incomplete detach");
    }
  }

  static void requireNoneFrom(TableDescriptor parent, CatalogSnapshot catalog) {
    TableDescriptor leaving = PartitionTree.leaving(catalog, parent).orElse(null);
    if (leaving != null) {
      throw refused(
          "partition \"%s\" already pending detach in partitioned table \"%s.%s\""
              .formatted(
                  leaving.name(),
                  catalog.schema(parent.schemaId()).orElseThrow().name(),
                  parent.name()));
    }
  }

  /// A detaching partition no longer follows its ancestors' changes. They must keep their columns,
  /// on which its bound and its place in a dump still depend.
  static void requireBoundKept(
      TableDescriptor old, TableDescriptor table, CatalogSnapshot catalog) {
    if ((table.isPartition() && !old.isPartition())
        || !columnNames(old).equals(columnNames(table))) {
      PartitionTree.subtree(catalog, table).forEach(it -> requireNoneFrom(it, catalog));
    }
  }

  private static List<String> columnNames(TableDescriptor table) {
    return Each.map(table.visibleColumns(), ColumnDescriptor::name);
  }

  private static SqlException refused(String message) {
    return new SqlException(SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE, message).withHint(HINT);
  }
}
