package io.massifdb.sqlengine.schemachange;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.layout.TableLayout;
import io.massifdb.ddl.SchemaChange;
import io.massifdb.execution.DataAccess;
import io.massifdb.execution.TransactionAccess;
import io.massifdb.kvapi.KeySpans;
import io.massifdb.planner.plan.Locking;
import io.massifdb.sqlengine.transaction.SessionTransaction;
import io.massifdb.txnlayer.Transaction;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/// Decides where a statement's new indexes are built: in its transaction, or by jobs after it.
///
/// @param inside the tables whose indexes the transaction fills itself
/// @param empty those of them that have no rows
/// @param large the tables whose job would keep writers away for long
record IndexBuilds(Set<Long> inside, Set<Long> empty, Set<Long> large) {
  private static final int SMALL_ROWS = 1_000;

  /// The statement has its locks.
  static IndexBuilds of(
      SchemaChange change,
      CatalogSnapshot before,
      boolean inJob,
      boolean concurrent,
      SessionTransaction transaction) {
    IndexBuilds builds =
        new IndexBuilds(
            new TreeSet<>(ColumnBackfill.tables(change)), new TreeSet<>(), new TreeSet<>());
    change.rewrites().forEach(it -> builds.inside.add(it.old().id()));
    for (SchemaChange.NewIndex index : change.newIndexes()) {
      long table = index.tableId();
      if (!inJob || transaction.schema().committed().table(table).isEmpty()) {
        builds.inside.add(table);
      } else if (!concurrent && !builds.inside.contains(table)) {
        int rows = firstRows(before.table(table).orElseThrow(), transaction.open());
        if (rows == 0) {
          builds.inside.add(table);
          builds.empty.add(table);
        } else if (rows > SMALL_ROWS) {
          builds.large.add(table);
        }
      }
    }
    return builds;
  }

  /// Reads the table directly, because planning a query takes far longer than the read.
  private static int firstRows(TableDescriptor table, Transaction transaction) {
    transaction.beginStatement();
    int rows = 0;
    try (DataAccess.Chunks chunks =
        new TransactionAccess(transaction, false, true, null)
            .scan(
                KeySpans.of(TableLayout.of(table, "").primary().span()),
                false,
                null,
                SMALL_ROWS + 1,
                Locking.NONE)) {
      for (DataAccess.Chunk chunk = chunks.next(); chunk != null; chunk = chunks.next()) {
        rows += chunk.pairs().size();
      }
    }
    return rows;
  }

  /// What is left for after the commit.
  List<SchemaWork> work(SchemaChange change, String sql) {
    List<SchemaWork> work = new ArrayList<>();
    change.newIndexes().stream()
        .filter(it -> !inside.contains(it.tableId()))
        .forEach(it -> work.add(new SchemaWork.FillIndex(it, sql, large.contains(it.tableId()))));
    change.restarts().forEach(it -> work.add(new SchemaWork.Restart(it)));
    return work;
  }
}
