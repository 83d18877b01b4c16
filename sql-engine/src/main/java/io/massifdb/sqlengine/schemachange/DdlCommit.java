package io.massifdb.sqlengine.schemachange;

import static java.util.Objects.requireNonNull;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.ddl.ChangedTables;
import io.massifdb.ddl.SchemaChange;
import io.massifdb.ddl.job.SchemaJob;
import io.massifdb.ddl.store.CatalogCommit;
import io.massifdb.sqlengine.execution.PlanExecutor;
import io.massifdb.sqlengine.session.SessionContext;
import io.massifdb.sqlengine.session.SqlServices;
import io.massifdb.sqlengine.transaction.SessionTransaction;

/**
 * What a transaction's DDL needs around the commit: fences before it; after it, publishing the
 * catalog, restarting sequences and running index jobs.
 */
public final class DdlCommit {
  private final SessionContext session;
  private final SqlServices services;
  private final SessionTransaction transaction;
  private final PlanExecutor executor;

  public DdlCommit(
      SessionContext session,
      SqlServices services,
      SessionTransaction transaction,
      PlanExecutor executor) {
    this.session = session;
    this.services = services;
    this.transaction = transaction;
    this.executor = executor;
  }

  /** Waits for the transactions that use a table which this one changes incompatibly. */
  public void beforeCommit() {
    CatalogSnapshot before = transaction.schema().catalogBefore();
    if (before != null) {
      transaction.schema().requireNoConflict();
      transaction.fence(
          ChangedTables.incompatible(before, transaction.catalog()), session.interruption()::check);
    }
  }

  /**
   * Publishes the committed catalog and does what is left; an error leaves a consistent catalog
   * behind.
   */
  public void afterCommit(SessionTransaction.Committed committed) {
    CatalogCommit commit = requireNonNull(committed.ddl());
    try {
      // First, because publishing may wait for other transactions or be cancelled.
      for (SchemaWork item : committed.work()) {
        if (item instanceof SchemaWork.Restart restart) {
          services.sequences().set(restart.sequence, restart.position);
        }
      }
    } finally {
      services
          .catalog()
          .publish(
              commit,
              ChangedTables.of(commit.before(), commit.after()),
              committed.fences(),
              session.interruption()::check);
    }
    for (SchemaWork item : committed.work()) {
      switch (item) {
        case SchemaWork.FillIndex(var index, String statement) ->
            runJob(index, SchemaJob.Kind.CREATE_INDEX, statement);
        case SchemaWork.RetireIndex(var index, String statement) ->
            runJob(index, SchemaJob.Kind.DROP_INDEX, statement);
        case SchemaWork.RemoveStatistics(var tableIds) -> services.usage().emptied(tableIds);
        case SchemaWork.Restart _ -> {}
      }
    }
  }

  private void runJob(SchemaChange.NewIndex index, SchemaJob.Kind kind, String statement) {
    steps()
        .run(
            services
                .catalog()
                .jobs()
                .start(
                    services.catalog().newId(), kind, index.tableId(), index.indexId(), statement),
            executor.memoryBudget(),
            session.progress());
  }

  private IndexSteps steps() {
    return new IndexSteps(services, executor.own().evaluation(), session.interruption()::check);
  }
}
