package io.massifdb.sqlengine.schemachange;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.partition.PartitionTree;
import io.massifdb.ddl.ChangedTables;
import io.massifdb.ddl.SchemaChange;
import io.massifdb.execution.TransactionAccess;
import io.massifdb.execution.bulk.IndexBackfill;
import io.massifdb.sqlengine.session.SessionContext;
import io.massifdb.sqlengine.transaction.SessionTransaction;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** Decides which tables a DDL statement must have to itself, and fences them. */
final class DdlFences {
  private final SessionContext session;
  private final SessionTransaction transaction;

  DdlFences(SessionContext session, SessionTransaction transaction) {
    this.session = session;
    this.transaction = transaction;
  }

  /**
   * Tables that nobody else uses until the commit, to be changed and filled inside the transaction:
   * those that it made, those whose rows the change computes, and those that get an index which
   * cannot be a job or, as they are empty, need not.
   *
   * @param knownEmpty the empty ones are added here
   */
  Set<Long> ownTables(
      CatalogSnapshot before, SchemaChange change, Set<Long> knownEmpty, boolean alone) {
    Set<Long> own = createdHere(before, change);
    Set<Long> filled = ColumnBackfill.tables(change);
    change.rewrites().forEach(rewrite -> filled.add(rewrite.old().id()));
    if (!alone) {
      change.newIndexes().forEach(index -> filled.add(index.tableId()));
    }
    Set<Long> read = new TreeSet<>(filled);
    change.checks().forEach(check -> read.add(check.tableId()));
    read.removeAll(own);
    // The statements that follow a DETACH or an ATTACH move rows, and must not miss those of
    // others.
    for (TableDescriptor table : change.catalog().tablesChangedSince(before)) {
      if (!own.contains(table.id())
          && before
              .table(table.id())
              .filter(it -> !it.partitioning().routesAs(table.partitioning()))
              .isPresent()) {
        read.add(table.id());
      }
    }
    if (!read.isEmpty()) {
      read.addAll(ChangedTables.incompatible(before, change.catalog()));
      enterFromAbove(before, read);
      fence(read);
    }
    for (SchemaChange.NewIndex index : change.newIndexes()) {
      long table = index.tableId();
      if (!own.contains(table) && !filled.contains(table) && isEmpty(before, table)) {
        fence(Set.of(table));
        if (isEmpty(before, table)) {
          filled.add(table);
          knownEmpty.add(table);
        }
      }
    }
    own.addAll(filled);
    return own;
  }

  /**
   * Reading a partition uses its ancestors, and DDL of an ancestor reads the partitions. So the
   * statement waits for the fences above a partition before it raises its own.
   */
  private void enterFromAbove(CatalogSnapshot catalog, Set<Long> tables) {
    Set<Long> used = new TreeSet<>();
    for (long id : tables) {
      List<TableDescriptor> lineage =
          catalog.table(id).map(it -> PartitionTree.lineage(catalog, it)).orElse(List.of());
      if (lineage.size() > 1) {
        lineage.forEach(it -> used.add(it.id()));
      }
    }
    transaction.touch(used, session.interruption()::check);
  }

  /** What others committed before shows from now on, where the isolation level allows it. */
  void fence(Set<Long> tables) {
    if (transaction.fence(tables, session.interruption()::check)) {
      transaction.open().moveSnapshot();
    }
  }

  /** Reads the table directly, because planning a query takes far longer than the read. */
  private boolean isEmpty(CatalogSnapshot catalog, long tableId) {
    transaction.touch(Set.of(tableId), session.interruption()::check);
    transaction.open().beginStatement();
    return !IndexBackfill.hasRows(
        new TransactionAccess(transaction.open(), false, true, null),
        catalog.table(tableId).orElseThrow());
  }

  /** The tables that the change alters or checks and that no other transaction can know. */
  private Set<Long> createdHere(CatalogSnapshot before, SchemaChange change) {
    Set<Long> created = new TreeSet<>();
    CatalogSnapshot committed = committed(before);
    change.catalog().tablesChangedSince(before).forEach(table -> created.add(table.id()));
    change.checks().forEach(check -> created.add(check.tableId()));
    created.removeIf(table -> committed.table(table).isPresent());
    return created;
  }

  /** The catalog beneath this transaction's DDL. */
  CatalogSnapshot committed(CatalogSnapshot before) {
    CatalogSnapshot committed = transaction.schema().catalogBefore();
    return committed == null ? before : committed;
  }
}
