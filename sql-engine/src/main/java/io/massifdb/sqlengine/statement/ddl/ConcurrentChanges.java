package io.massifdb.sqlengine.statement.ddl;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.ddl.DdlContext;
import io.massifdb.ddl.SchemaChange;
import io.massifdb.ddl.partition.PartitionUpkeep;
import io.massifdb.ddl.partition.PendingDetach;
import io.massifdb.ddl.store.ChangedTables;
import io.massifdb.expression.collect.Each;
import io.massifdb.sqlengine.statement.ddl.job.DetachSteps;
import io.massifdb.sqlengine.statement.ddl.job.IndexStates;
import io.massifdb.sqlengine.statement.ddl.rows.ColumnBackfill;
import io.massifdb.sqlfrontend.tree.Ddl;
import io.massifdb.sqlfrontend.tree.Statement;

/// Decides whether a statement with CONCURRENTLY can run without blocking the users of its tables.
final class ConcurrentChanges {
  private ConcurrentChanges() {}

  static boolean isPossible(Statement statement, CatalogSnapshot before, SchemaChange change) {
    return statement instanceof Ddl.Alter
        || (ColumnBackfill.tables(change).isEmpty()
            && !PartitionUpkeep.spansTree(before, change.catalog())
            && Each.all(
                change.catalog().tablesChangedSince(before),
                table ->
                    before
                        .table(table.id())
                        .filter(old ->
                            ChangedTables.hasSameRows(old, table)
                                && old.foreignKeys().equals(table.foreignKeys()))
                        .isPresent()));
  }

  /// Returns the change as it will be made, with a notice if CONCURRENTLY has no effect.
  static SchemaChange adapted(
      Statement statement,
      boolean asked,
      boolean concurrent,
      SchemaChange change,
      DdlContext context) {
    if (concurrent && statement instanceof Ddl.Alter alter) {
      return change.then(
          SchemaChange.of(
              PendingDetach.begun(
                  DetachSteps.partition(alter, context), context.catalog(), change.catalog())));
    }
    if (concurrent) {
      return statement instanceof Ddl.Reindex
          ? IndexStates.rebuiltBeside(context.catalog(), change, context.newId())
          : change;
    }
    return asked
        ? change.with(
            new SchemaChange.Notice(
                "00000",
                statement.tag() + " CONCURRENTLY blocks other users of the table here",
                "It runs concurrently only outside of a transaction block, and not for expressions"
                    + " that the rows store."))
        : change;
  }

  static boolean indexesExpressions(SchemaChange change) {

    return Each.any(
        change.newIndexes(),
        it -> {
          TableDescriptor table = change.catalog().table(it.tableId()).orElseThrow();
          return table
              .findIndex(it.indexId())
              .filter(index -> !table.expressionsOf(index).isEmpty())
              .isPresent();
        });
  }
}
