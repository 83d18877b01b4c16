package io.massifdb.sqlengine.statement.ddl;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.ddl.SchemaChange;
import io.massifdb.execution.bulk.TableProbe;
import io.massifdb.sqlengine.statement.ddl.rows.ColumnBackfill;
import io.massifdb.sqlengine.transaction.KvTransaction;
import io.massifdb.sqlengine.transaction.SchemaWork;
import io.massifdb.sqlengine.transaction.TransactionSchema;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/// Decides where a statement's new indexes are built: in its transaction, or by jobs after it.
///
/// @param inside the tables whose indexes the transaction fills itself
/// @param empty those of them that have no rows
/// @param large the tables whose job would block writers for long
record IndexBuilds(Set<Long> inside, Set<Long> empty, Set<Long> large, TransactionSchema schema) {
  private static final int SMALL_ROWS = 1_000;

  /// The statement must already hold its locks.
  static IndexBuilds of(
      SchemaChange change,
      CatalogSnapshot before,
      boolean inJob,
      boolean concurrent,
      KvTransaction kv,
      TransactionSchema schema) {
    IndexBuilds builds =
        new IndexBuilds(
            new TreeSet<>(ColumnBackfill.tables(change)), new TreeSet<>(), new TreeSet<>(), schema);
    change.rewrites().forEach(it -> builds.inside.add(it.old().id()));
    for (SchemaChange.NewIndex index : change.newIndexes()) {
      long table = index.tableId();
      if (!inJob || schema.committed().table(table).isEmpty()) {
        builds.inside.add(table);
      } else if (!concurrent && !builds.inside.contains(table)) {
        int rows = TableProbe.count(before.table(table).orElseThrow(), kv.open(), SMALL_ROWS + 1);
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

  /// Returns the work that runs after the commit.
  List<SchemaWork> work(SchemaChange change, String sql) {
    List<SchemaWork> work = new ArrayList<>();
    change.newIndexes().stream()
        .filter(it -> !inside.contains(it.tableId()))
        .forEach(it -> work.add(new SchemaWork.FillIndex(it, sql, large.contains(it.tableId()))));
    Map<Long, SchemaWork.Restart> latest = new HashMap<>();
    for (SchemaChange.Restart restart : change.restarts()) {
      long id = restart.sequence().id();
      var next = new SchemaWork.Restart(restart, latest.getOrDefault(id, schema.restartOf(id)));
      latest.put(id, next);
      work.add(next);
    }
    return work;
  }
}
