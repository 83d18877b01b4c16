package io.massifdb.sqlengine.statement.ddl;

import static java.util.Objects.requireNonNull;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.ddl.SchemaChange;
import io.massifdb.ddl.lease.CatalogLease;
import io.massifdb.ddl.lease.ChangedTables;
import io.massifdb.ddl.lock.LockMode;
import io.massifdb.ddl.lock.LockName;
import io.massifdb.ddl.lock.LockOwner;
import io.massifdb.ddl.partition.PendingDetach;
import io.massifdb.ddl.store.CatalogCommit;
import io.massifdb.ddl.store.CatalogStore;
import io.massifdb.ddl.store.SchemaJob;
import io.massifdb.execution.spill.SpillSpace;
import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.collect.Each;
import io.massifdb.kvapi.seam.Clock;
import io.massifdb.sqlengine.execution.PlanExecutor;
import io.massifdb.sqlengine.state.authorization.RunAs;
import io.massifdb.sqlengine.state.plancache.StatementPlanner;
import io.massifdb.sqlengine.state.sequence.SequenceStore;
import io.massifdb.sqlengine.statement.ddl.job.DetachSteps;
import io.massifdb.sqlengine.statement.ddl.job.IndexSteps;
import io.massifdb.sqlengine.transaction.SchemaWork;
import io.massifdb.sqlengine.transaction.SessionTransaction;
import io.massifdb.sqlengine.transaction.context.SessionContext;
import io.massifdb.sqlengine.transaction.usage.NodeUsage;
import io.massifdb.txnlayer.coordinator.TransactionCoordinator;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/**
 * What a transaction's DDL needs around the commit: its last locks before it; after it, publishing
 * the catalog, restarting sequences and running index jobs.
 */
public final class DdlCommit {
  private final SessionContext session;
  private final TransactionCoordinator transactions;
  private final CatalogStore catalogStore;
  private final StatementPlanner planner;
  private final NodeUsage usage;
  private final SequenceStore sequences;
  private final SpillSpace spill;
  private final Clock clock;
  private final SessionTransaction transaction;
  private final PlanExecutor executor;

  public DdlCommit(
      SessionContext session,
      TransactionCoordinator transactions,
      CatalogStore catalogStore,
      StatementPlanner planner,
      NodeUsage usage,
      SequenceStore sequences,
      SpillSpace spill,
      Clock clock,
      SessionTransaction transaction,
      PlanExecutor executor) {
    this.session = session;
    this.transactions = transactions;
    this.catalogStore = catalogStore;
    this.planner = planner;
    this.usage = usage;
    this.sequences = sequences;
    this.spill = spill;
    this.clock = clock;
    this.transaction = transaction;
    this.executor = executor;
  }

  /** Waits for the transactions that rely on a list of partitions to which this one adds. */
  public void beforeCommit() {
    CatalogSnapshot before = transaction.schema().catalogBefore();
    if (before == null) {
      return;
    }
    transaction.schema().requireNoConflict();
    LockOwner owner = transaction.locks().owner();
    transaction
        .locks()
        .require(
            transaction.catalog().tablesChangedSince(before).stream()
                .filter(table ->
                    before
                        .table(table.id())
                        .filter(old ->
                            !Set.copyOf(old.partitioning().partitions())
                                .containsAll(table.partitioning().partitions()))
                        .isPresent())
                .filter(table ->
                    !owner.holds(LockName.object(table.id()).in(LockMode.ACCESS_EXCLUSIVE)))
                .map(table -> LockName.partitions(table.id()).in(LockMode.ACCESS_EXCLUSIVE))
                .toList());
  }

  /**
   * Publishes the committed catalog and does what is left; an error leaves a consistent catalog
   * behind.
   */
  public void afterCommit(SessionTransaction.Committed committed) {
    try {
      publish(committed);
      committed.work().forEach(this::run);
    } finally {
      transaction.locks().releaseRetained(_ -> true);
    }
  }

  private void publish(SessionTransaction.Committed committed) {
    CatalogCommit commit = requireNonNull(committed.ddl());
    try {
      // First, because publishing may wait for other transactions or be cancelled.
      for (SchemaWork item : committed.work()) {
        if (item instanceof SchemaWork.Restart restart) {
          sequences.set(restart.sequence, restart.position);
        }
      }
    } finally {
      catalogStore.publish(
          commit,
          ChangedTables.of(commit.before(), commit.after()),
          committed.fences(),
          session.interruption()::check);
    }
  }

  private void run(SchemaWork item) {
    switch (item) {
      case SchemaWork.FillIndex(var index, String statement, boolean unlocks) ->
          runJob(index, SchemaJob.Kind.CREATE_INDEX, statement, unlocks);
      case SchemaWork.RetireIndex(var index, String statement) ->
          runJob(index, SchemaJob.Kind.DROP_INDEX, statement, false);
      case SchemaWork.FinalizeDetach(long table) -> finalizeDetach(table);
      case SchemaWork.RemoveStatistics(var tableIds) -> usage.emptied(tableIds);
      case SchemaWork.Restart _ -> {}
    }
  }

  private void finalizeDetach(long tableId) {
    keepTableLocks(false);
    LockOwner owner = transaction.locks().owner();
    CatalogSnapshot catalog = catalogStore.latest();
    catalog
        .table(tableId)
        .filter(it -> it.partitioning().isDetachPending())
        .ifPresent(it -> DetachSteps.awaitOlderUsers(it, catalog, owner));
    Runnable cancelled = session.interruption()::check;
    int mark = owner.mark();
    try (CatalogLease lease = catalogStore.acquire()) {
      var _ = owner.lock(DetachSteps.definitions(tableId, catalog), lease, true);
      new IndexSteps(
              transactions,
              catalogStore,
              planner,
              spill,
              clock,
              EvaluationContext.NONE,
              cancelled,
              owner,
              0)
          .inOwnTransaction(it -> PendingDetach.finalized(tableId, it))
          .ifPresent(it -> catalogStore.publish(it, Set.of(tableId), List.of(), cancelled));
    } finally {
      owner.releaseTo(mark);
    }
    // An older transaction may have come to the parent only now, and still routed rows here.
    owner.awaitOlderUsers(tableId, false, 0);
  }

  private void keepTableLocks(boolean strong) {
    transaction
        .locks()
        .releaseRetained(it ->
            it.name().kind() != LockName.Kind.OBJECT
                || it.mode().isWeak()
                || (!strong && it.mode().isStrong()));
  }

  private void runJob(
      SchemaChange.NewIndex index, SchemaJob.Kind kind, String statement, boolean unlocks) {
    LockOwner owner = transaction.locks().owner();
    boolean concurrent =
        owner.holds(LockName.object(index.tableId()).in(LockMode.SHARE_UPDATE_EXCLUSIVE))
            && !Each.any(
                owner.since(0),
                it -> it.name().kind() == LockName.Kind.OBJECT && it.mode().isStrong());
    keepTableLocks(!unlocks);
    SchemaJob job =
        catalogStore
            .jobs()
            .start(catalogStore.newId(), kind, index.tableId(), index.indexId(), statement);
    Consumer<EvaluationContext> steps =
        evaluation ->
            new IndexSteps(
                    transactions,
                    catalogStore,
                    planner,
                    spill,
                    clock,
                    evaluation,
                    session.interruption()::check,
                    owner,
                    concurrent ? session.databaseId() : 0)
                .run(job, executor.memoryBudget(), session.progress());
    CatalogSnapshot catalog = catalogStore.latest();
    if (!IndexSteps.evaluatesExpressions(job, catalog)) {
      steps.accept(executor.own().evaluation());
      return;
    }
    transaction.ensure();
    try {
      executor
          .own()
          .run(RunAs.ownerOf(catalog.table(index.tableId()).orElseThrow(), catalog), steps);
    } finally {
      transaction.endLookup();
    }
  }
}
