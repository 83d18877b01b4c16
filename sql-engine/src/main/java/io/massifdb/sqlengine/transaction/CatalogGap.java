package io.massifdb.sqlengine.transaction;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.descriptor.CheckConstraint;
import io.massifdb.catalog.descriptor.ForeignKey;
import io.massifdb.catalog.descriptor.IndexDescriptor;
import io.massifdb.catalog.descriptor.Partitioning;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.descriptor.TableTriggers;
import io.massifdb.catalog.partition.PartitionConstraint;
import io.massifdb.catalog.partition.PartitionTree;
import io.massifdb.ddl.store.ChangedTables;
import io.massifdb.expression.collect.Each;
import io.massifdb.sqllocks.lock.LockMode;
import io.massifdb.sqllocks.lock.LockRequest;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.LongPredicate;
import java.util.function.LongUnaryOperator;
import java.util.stream.Stream;

/// Decides whether a transaction may begin to use an object under its own catalog, although the
/// node has a newer one.
///
/// @param settled gives, for a table, the catalog version below which an index job no longer waits
///   for the table's users
/// @param wasInUse whether the transaction had a lock on the table before this statement
/// @param keepsSnapshot whether the transaction cannot move to a newer snapshot
record CatalogGap(
    CatalogSnapshot used,
    CatalogSnapshot newest,
    LongUnaryOperator settled,
    LongPredicate wasInUse,
    boolean keepsSnapshot) {
  /// Whether the locked table is still alike enough for this use. While an index job waits for the
  /// transaction, an index may be one [#step] ahead of what the transaction knows.
  boolean permits(LockRequest lock) {
    long id = lock.name().id();
    if (!lock.name().hasFastPath()
        || !(used.relation(id).orElse(null) instanceof TableDescriptor old)) {
      return true;
    }
    TableDescriptor table = newest.table(id).orElse(null);
    boolean isAwaited = used.version() >= settled.applyAsLong(id);
    return table != null
        && readsAlike(old, table)
        && Each.all(old.publicIndexes(), it -> step(table, it) >= (isAwaited ? 2 : 3))
        && (lock.mode() != LockMode.ROW_EXCLUSIVE
            || (writesAlike(old, table)
                && findsChildren(table, isAwaited)
                && indexGap(old, table) <= (isAwaited ? 1 : 0)));
  }

  /// Returns the parent from which this table, or an ancestor, has begun to detach since the
  /// transaction's catalog; 0 for none.
  private long leftSince(TableDescriptor table) {
    TableDescriptor root = PartitionTree.lineage(newest, table).getLast();
    return used.table(root.id()).filter(TableDescriptor::isPartition).isPresent()
        ? root.partitioning().leavesId()
        : 0;
  }

  /// Whether the transaction keeps reading the partitions that were detached from this table.
  private boolean keepsPartitions(long tableId) {
    return keepsSnapshot || wasInUse.test(tableId);
  }

  /// Whether a writer of this table still finds all child rows. A detached child has copies of its
  /// parent's foreign keys. A writer that does not know the copies finds its rows only while the
  /// detach is pending, so the detach must be waiting for that writer.
  private boolean findsChildren(TableDescriptor table, boolean isAwaited) {
    return PartitionTree.lineage(newest, table).stream()
        .flatMap(it -> newest.referencing(it.id()).stream())
        .filter(child ->
            used.table(child.id())
                .filter(it ->
                    it.isPartition()
                        && it.partitioning().parentId() != child.partitioning().parentId())
                .isPresent())
        .allMatch(child -> isAwaited && child.partitioning().isDetachPending());
  }

  private boolean routesAlike(TableDescriptor old, TableDescriptor table) {
    List<Partitioning.Partition> before = old.partitioning().partitions();
    List<Partitioning.Partition> now = table.partitioning().partitions();
    return (old.partitioning().parentId() == table.partitioning().parentId()
            || (!table.isPartition() && keepsPartitions(old.partitioning().parentId())))
        && (before.equals(now)
            || (keepsPartitions(old.id()) && Set.copyOf(before).containsAll(now)));
  }

  private boolean readsAlike(TableDescriptor old, TableDescriptor table) {
    return ChangedTables.hasSameRows(old, table)
        && old.name().equals(table.name())
        && old.schemaId() == table.schemaId()
        && Objects.equals(old.viewSql(), table.viewSql())
        && old.properties().security().equals(table.properties().security())
        && old.inheritance().childIds().equals(table.inheritance().childIds())
        && routesAlike(old, table);
  }

  /// Writers enforce a constraint whether or not it is validated.
  private boolean writesAlike(TableDescriptor old, TableDescriptor table) {
    return keptTriggers(old, table).equals(table.triggers())
        && old.properties().checkOption() == table.properties().checkOption()
        && enforcedChecks(old).equals(enforcedChecks(table))
        && Each.all(old.indexes(), it -> isMaintainedAlike(it, table.findIndex(it.id()).orElse(it)))
        && (leftSince(table) != 0
            ? keepsPartitions(leftSince(table))
                && foreignKeys(used, old).containsAll(foreignKeys(newest, table))
            : foreignKeys(used, old).equals(foreignKeys(newest, table)))
        && Objects.equals(PartitionConstraint.of(used, old), PartitionConstraint.of(newest, table));
  }

  private static Set<String> enforcedChecks(TableDescriptor table) {
    return Set.copyOf(
        Each.map(
            Each.filter(table.checks(), CheckConstraint::enforced),
            CheckConstraint::expressionSql));
  }

  /// A detached table loses its parent's triggers, which still fire for the parent's older users.
  private TableTriggers keptTriggers(TableDescriptor old, TableDescriptor table) {
    if (table.isPartition() || leftSince(table) == 0) {
      return old.triggers();
    }
    TableDescriptor parent = used.table(old.partitioning().parentId()).orElseThrow();
    return old.triggers().without(it -> PartitionTree.original(parent, it).isPresent());
  }

  private static boolean isMaintainedAlike(IndexDescriptor old, IndexDescriptor index) {
    return old.unique() == index.unique() && old.predicateChanged() == index.predicateChanged();
  }

  /// Returns the foreign keys from and to the table and its ancestors. They are listed by leaf and
  /// without their oids, since a detached leaf has a copy.
  private static Set<List<Object>> foreignKeys(CatalogSnapshot catalog, TableDescriptor table) {
    Set<List<Object>> keys = new HashSet<>();
    PartitionTree.foreignKeys(catalog, table).forEach(it -> keys.add(meaning(table, it)));
    for (TableDescriptor each : PartitionTree.lineage(catalog, table)) {
      catalog.referencing(each.id()).stream()
          .flatMap(it -> PartitionTree.subtree(catalog, it).stream())
          .forEach(child ->
              PartitionTree.foreignKeys(catalog, child).stream()
                  .filter(it -> it.referencedTableId() == each.id())
                  .forEach(it -> keys.add(List.of(meaning(child, it)))));
    }
    return keys;
  }

  private static List<Object> meaning(TableDescriptor child, ForeignKey key) {
    return List.of(
        child.id(),
        key.columnIds(),
        key.referencedTableId(),
        key.referencedColumnIds(),
        key.onDelete(),
        key.onUpdate(),
        key.matchFull(),
        key.timing(),
        key.setOnDelete(),
        key.enforced(),
        key.period());
  }

  private static int indexGap(TableDescriptor old, TableDescriptor table) {
    return Stream.concat(old.indexes().stream(), table.indexes().stream())
        .mapToInt(it -> Math.abs(step(old, it) - step(table, it)))
        .max()
        .orElse(0);
  }

  /// Returns the index's state in this version of the table: 0 absent, 1 delete-only, 2 written, 3
  /// public.
  private static int step(TableDescriptor table, IndexDescriptor index) {
    return table
        .findIndex(index.id())
        .map(it -> it.state().isPublic() ? 3 : it.state().isWritten() ? 2 : 1)
        .orElse(0);
  }
}
