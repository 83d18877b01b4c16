package io.massifdb.sqlengine.execution;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.descriptor.ColumnDescriptor;
import io.massifdb.catalog.descriptor.ForeignKey;
import io.massifdb.catalog.descriptor.IndexDescriptor;
import io.massifdb.catalog.descriptor.NotNullConstraint;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.partition.PartitionConstraint;
import io.massifdb.catalog.partition.PartitionTree;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.collect.Each;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;

/// The tables that a session's unfinished statements write, or whose triggers are running. A
/// routine must not alter them: the enclosing statement would keep writing the old shape, and leave
/// a new index without entries. The same holds for tables whose rows are queued for deferred
/// triggers.
final class BusyTables {
  private final List<Long> ids = new ArrayList<>();

  void enter(long tableId) {
    ids.add(tableId);
  }

  void leave() {
    ids.removeLast();
  }

  /// @param pending the tables with deferred triggers
  /// @throws SqlException 55006
  void requireUnchanged(
      String command, CatalogSnapshot before, CatalogSnapshot after, Set<Long> pending) {
    for (long id : ids) {
      before.table(id).ifPresent(table -> requireTree(table, command, before, after));
    }
    for (long id : pending) {
      TableDescriptor old = before.table(id).orElse(null);
      if (old != null && after.table(id).filter(it -> fitsWaitingRows(old, it)).isEmpty()) {
        throw inUse(command, old, "has pending trigger events");
      }
    }
  }

  /// A deferred check finds its rows through the tree of partitions, so it would miss those of a
  /// table that is attached or detached meanwhile. It would also miss rewritten values, unless the
  /// rewrite validates the key.
  static void requireNoPendingKeys(
      String command,
      CatalogSnapshot before,
      CatalogSnapshot after,
      Predicate<ForeignKey> hasPendingKeys) {
    for (TableDescriptor changed : after.tablesChangedSince(before)) {
      TableDescriptor old = before.table(changed.id()).orElse(null);
      if (old == null) {
        continue;
      }
      boolean moved = parentId(before, old) != parentId(after, changed);
      if (!moved && !isRewritten(old, changed)) {
        continue;
      }
      Predicate<ForeignKey> pending =
          key -> (moved || !key.validated()) && hasPendingKeys.test(key);
      for (TableDescriptor each : PartitionTree.lineage(before, old)) {
        boolean referencedKeysPending =
            before.referencing(each.id()).stream()
                .flatMap(child -> child.foreignKeys().stream())
                .anyMatch(key -> key.referencedTableId() == each.id() && pending.test(key));
        if (referencedKeysPending || each.foreignKeys().stream().anyMatch(pending)) {
          throw inUse(command, old, "has pending trigger events");
        }
      }
    }
  }

  private static boolean isRewritten(TableDescriptor old, TableDescriptor changed) {
    Map<String, Integer> ids = new HashMap<>();
    changed.columns().forEach(it -> ids.putIfAbsent(it.name(), it.id()));
    return old.primary().id() != changed.primary().id()
        || Each.any(old.visibleColumns(), it -> ids.getOrDefault(it.name(), it.id()) != it.id());
  }

  private static long parentId(CatalogSnapshot catalog, TableDescriptor table) {
    TableDescriptor parent = PartitionTree.parent(catalog, table);
    return parent == null ? 0 : parent.id();
  }

  /// The statement also goes on routing rows to the partitions that it knows, by the old bounds.
  private static void requireTree(
      TableDescriptor table, String command, CatalogSnapshot before, CatalogSnapshot after) {
    String reason = "is being used by active queries in this session";
    for (TableDescriptor old : PartitionTree.subtree(before, table)) {
      require(old.id(), command, before, after, reason);
      if (!old.partitioning().routesAs(after.table(old.id()).orElseThrow().partitioning())) {
        throw inUse(command, old, reason);
      }
    }
    if (!Objects.equals(
        PartitionConstraint.of(before, table),
        PartitionConstraint.of(after, after.table(table.id()).orElseThrow()))) {
      throw inUse(command, table, reason);
    }
  }

  private static SqlException inUse(String command, TableDescriptor table, String reason) {
    return new SqlException(
        SqlState.OBJECT_IN_USE,
        "cannot %s \"%s\" because it %s".formatted(command, table.name(), reason));
  }

  private static void require(
      long id, String command, CatalogSnapshot before, CatalogSnapshot after, String reason) {
    TableDescriptor old = before.table(id).orElse(null);
    if (old != null && after.table(id).filter(it -> hasSameShape(old, it)).isEmpty()) {
      throw inUse(command, old, reason);
    }
  }

  private static boolean hasSameShape(TableDescriptor old, TableDescriptor changed) {
    return Each.map(old.columns(), BusyTables::withUnnamedNotNull)
            .equals(Each.map(changed.columns(), BusyTables::withUnnamedNotNull))
        && old.allIndexes().equals(changed.allIndexes())
        && old.checks().equals(changed.checks())
        && old.foreignKeys().equals(changed.foreignKeys());
  }

  /// Whether the rows queued for deferred triggers still fit the table. They are already written,
  /// so names may change, and indexes may be rebuilt or, unless they are keys, dropped.
  private static boolean fitsWaitingRows(TableDescriptor old, TableDescriptor changed) {
    List<Long> before = Each.map(old.allIndexes(), IndexDescriptor::oid);
    List<Long> after = Each.map(changed.allIndexes(), IndexDescriptor::oid);
    return unnamedColumns(old).equals(unnamedColumns(changed))
        && old.primary().id() == changed.primary().id()
        && before.containsAll(after)
        && Each.all(old.allIndexes(), it -> !it.constraint() || after.contains(it.oid()))
        && old.checks().equals(changed.checks())
        && old.foreignKeys().equals(changed.foreignKeys());
  }

  private static List<ColumnDescriptor> unnamedColumns(TableDescriptor table) {
    return Each.map(table.visibleColumns(), it -> withUnnamedNotNull(it).withName(""));
  }

  /// Renaming a table or a column stores the names that its NOT NULL constraints had by default.
  private static ColumnDescriptor withUnnamedNotNull(ColumnDescriptor column) {
    return column.notNull() == null ? column : column.withNotNull(_ -> NotNullConstraint.UNNAMED);
  }
}
