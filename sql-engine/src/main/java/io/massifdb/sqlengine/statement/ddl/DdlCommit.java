package io.massifdb.sqlengine.statement.ddl;

import static java.util.Objects.requireNonNull;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.DescriptorChange;
import io.massifdb.catalog.descriptor.Relation;
import io.massifdb.catalog.descriptor.SequenceDescriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.name.CatalogNames;
import io.massifdb.cluster.job.Job;
import io.massifdb.cluster.job.JobDefinition;
import io.massifdb.cluster.job.JobKind;
import io.massifdb.cluster.job.JobRun;
import io.massifdb.cluster.job.JobRunner;
import io.massifdb.cluster.job.JobStoppedException;
import io.massifdb.cluster.job.Jobs;
import io.massifdb.cluster.version.ClusterVersion;
import io.massifdb.ddl.SchemaChange;
import io.massifdb.ddl.partition.PendingDetach;
import io.massifdb.ddl.store.CatalogCommit;
import io.massifdb.ddl.store.CatalogStore;
import io.massifdb.ddl.store.ChangedTables;
import io.massifdb.execution.spill.SpillSpace;
import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.collect.Each;
import io.massifdb.kvapi.FormatFeature;
import io.massifdb.kvapi.admission.StopSignal;
import io.massifdb.kvapi.admission.Work;
import io.massifdb.sqlengine.execution.PlanExecutor;
import io.massifdb.sqlengine.state.authorization.RunAs;
import io.massifdb.sqlengine.state.plancache.StatementPlanner;
import io.massifdb.sqlengine.state.sequence.SequenceStore;
import io.massifdb.sqlengine.statement.ddl.job.DetachSteps;
import io.massifdb.sqlengine.statement.ddl.job.IndexSteps;
import io.massifdb.sqlengine.transaction.SchemaWork;
import io.massifdb.sqlengine.transaction.SessionTransaction;
import io.massifdb.sqlengine.transaction.TransactionSchema;
import io.massifdb.sqlengine.transaction.context.SessionContext;
import io.massifdb.sqlengine.transaction.usage.NodeUsage;
import io.massifdb.sqllocks.lease.CatalogLease;
import io.massifdb.sqllocks.lock.LockMode;
import io.massifdb.sqllocks.lock.LockName;
import io.massifdb.sqllocks.lock.LockOwner;
import io.massifdb.txnlayer.coordinator.TransactionCoordinator;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Function;

/// The steps of a transaction's DDL around its commit. Before the commit it takes the last locks.
/// After the commit it publishes the catalog, restarts sequences and runs index jobs.
public final class DdlCommit {
  private final SessionContext session;
  private final TransactionCoordinator transactions;
  private final CatalogStore catalogStore;
  private final StatementPlanner planner;
  private final NodeUsage usage;
  private final SequenceStore sequences;
  private final ClusterVersion version;
  private final SpillSpace spill;
  private final Jobs jobs;
  private final SessionTransaction transaction;
  private final PlanExecutor executor;

  public DdlCommit(
      SessionContext session,
      TransactionCoordinator transactions,
      CatalogStore catalogStore,
      StatementPlanner planner,
      NodeUsage usage,
      SequenceStore sequences,
      ClusterVersion version,
      SpillSpace spill,
      Jobs jobs,
      SessionTransaction transaction,
      PlanExecutor executor) {
    this.session = session;
    this.transactions = transactions;
    this.catalogStore = catalogStore;
    this.planner = planner;
    this.usage = usage;
    this.sequences = sequences;
    this.version = version;
    this.spill = spill;
    this.jobs = jobs;
    this.transaction = transaction;
    this.executor = executor;
  }

  /// Records the restarts of sequences, waits for the transactions that rely on a partition list
  /// that this transaction extends, and reserves the locks of its new relations.
  public void beforeCommit() {
    CatalogSnapshot before = transaction.schema().catalogBefore();
    if (before == null) {
      return;
    }
    recordRestarts(before);
    transaction.schema().requireNoConflict();
    LockOwner owner = transaction.locks().owner();
    transaction
        .locks()
        .require(
            transaction.schema().catalog().tablesChangedSince(before).stream()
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
    if (version.isActive(FormatFeature.LOCK_RESERVATIONS)) {
      transaction.locks().reserve(created(before, transaction.schema().catalog()));
    }
  }

  /// Temporary relations are left out, since nobody locks them.
  private static SortedSet<Long> created(CatalogSnapshot before, CatalogSnapshot after) {
    SortedSet<Long> ids = new TreeSet<>();
    for (DescriptorChange change : after.changesSince(before)) {
      if (change.before() == null
          && change.after() instanceof Relation relation
          && after
              .schema(relation.schemaId())
              .filter(it -> !CatalogNames.isTemporary(it.name()))
              .isPresent()) {
        ids.add(relation.id());
      }
    }
    return ids;
  }

  private void recordRestarts(CatalogSnapshot before) {
    TransactionSchema schema = transaction.schema();
    for (DescriptorChange change : schema.catalog().changesSince(before)) {
      SchemaWork.Restart restart = schema.restartOf(change.descriptor().id());
      if (restart != null
          && restart.hasPosition()
          && change.after() instanceof SequenceDescriptor sequence
          && version.confirmActive(FormatFeature.SEQUENCE_RESTARTS)) {
        schema.change(
            schema.catalog().with(sequences.restarted(sequence, restart.position())), List.of());
      }
    }
  }

  /// Whether the commit has carried the restart in the sequence's descriptor.
  private static boolean isRecorded(SchemaWork.Restart restart, CatalogCommit commit) {
    return commit.after().relation(restart.sequence().id()).orElse(null)
            instanceof SequenceDescriptor sequence
        && sequence.restart() != null;
  }

  /// Publishes the committed catalog and runs the remaining work. An error leaves the catalog
  /// consistent.
  public void afterCommit(SessionTransaction.Committed committed) {
    try {
      publish(committed);
      committed.work().forEach(item -> run(item, committed.work()));
    } finally {
      transaction.locks().releaseRetained(_ -> true);
    }
  }

  private void publish(SessionTransaction.Committed committed) {
    CatalogCommit commit = requireNonNull(committed.ddl());
    try {
      // Restart sequences first, because publishing may wait for other transactions or be
      // cancelled.
      for (SchemaWork item : committed.work()) {
        if (item instanceof SchemaWork.Restart restart
            && restart.hasPosition()
            && !isRecorded(restart, commit)) {
          sequences.set(restart.sequence(), restart.position());
        }
      }
    } finally {
      catalogStore.publishFromSession(
          commit,
          session.searchPath().temporarySchema(),
          ChangedTables.of(commit.before(), commit.after()),
          session.interruption()::check);
    }
  }

  private void run(SchemaWork item, List<SchemaWork> all) {
    switch (item) {
      case SchemaWork.FillIndex(var index, String statement, boolean unlocks) ->
          runJob(index, JobKind.CREATE_INDEX, statement, unlocks, all);
      case SchemaWork.RetireIndex(var index, String statement) ->
          runJob(index, JobKind.DROP_INDEX, statement, false, all);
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
      steps(EvaluationContext.NONE, 0)
          .inOwnTransaction(it -> PendingDetach.finalized(tableId, it))
          .ifPresent(it -> catalogStore.publish(it, Set.of(tableId), cancelled));
    } finally {
      owner.releaseTo(mark);
    }
    // An older transaction may have reached the parent only now, and still routed rows to this
    // table.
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
      SchemaChange.NewIndex index,
      JobKind kind,
      String statement,
      boolean unlocks,
      List<SchemaWork> all) {
    LockOwner owner = transaction.locks().owner();
    boolean concurrent =
        owner.holds(LockName.object(index.tableId()).in(LockMode.SHARE_UPDATE_EXCLUSIVE))
            && !Each.any(
                owner.since(0),
                it -> it.name().kind() == LockName.Kind.OBJECT && it.mode().isStrong());
    keepTableLocks(!unlocks);
    jobs.run(
        new JobDefinition(
            catalogStore.newId(),
            kind,
            statement,
            session.user().current(),
            target(index),
            new byte[0]),
        new SessionRunner(concurrent ? session.databaseId() : 0, all),
        session.interruption()::check);
  }

  private static Job.Target target(SchemaChange.NewIndex index) {
    return new Job.Target(index.tableId(), index.indexId());
  }

  private IndexSteps steps(EvaluationContext evaluation, long awaitedDatabase) {
    return new IndexSteps(
        transactions,
        catalogStore,
        planner,
        spill,
        evaluation,
        session.interruption()::check,
        transaction.locks().owner(),
        awaitedDatabase);
  }

  /// Runs an index job with the session's locks, settings and memory.
  private final class SessionRunner implements JobRunner {
    private final long awaitedDatabase;
    private final List<SchemaWork> work;
    private boolean resumed;

    SessionRunner(long awaitedDatabase, List<SchemaWork> work) {
      this.awaitedDatabase = awaitedDatabase;
      this.work = work;
    }

    @Override
    public byte[] run(JobRun run) {
      try (var _ = session.interruption().alsoWhen(run::isStopped)) {
        if (resumed) {
          // The pause may have cut short the announcement of the last step.
          catalogStore.settle(Set.of(run.job().target().tableId()), session.interruption()::check);
        }
        resumed = true;
        return runSteps(run);
      } catch (RuntimeException e) {
        // A paused or cancelled job must not keep writers waiting. After a failure they wait until
        // the index is gone, or a unique one could refuse their rows. A run that finds the stop in
        // the job's record throws before it is marked as stopped.
        if (run.isStopped() || e instanceof JobStoppedException) {
          keepTableLocks(false);
        }
        throw e;
      }
    }

    private byte[] runSteps(JobRun run) {
      Function<EvaluationContext, byte[]> steps =
          evaluation ->
              steps(evaluation, awaitedDatabase)
                  .run(run, executor.memoryBudget(), session.progress());
      CatalogSnapshot catalog = catalogStore.latest();
      if (!IndexSteps.evaluatesExpressions(run.job(), catalog)) {
        return steps.apply(executor.internal().evaluation());
      }
      transaction.status().ensure();
      try {
        TableDescriptor table = catalog.table(run.job().target().tableId()).orElseThrow();
        return executor.internal().call(RunAs.ownerOf(table, catalog), steps);
      } finally {
        transaction.endLookup();
      }
    }

    /// The statement ends here, so the indexes that it has not built yet go too.
    @Override
    public void cleanUp(JobRun run) {
      List<Job.Target> indexes = new ArrayList<>();
      for (SchemaWork item : work) {
        if (item instanceof SchemaWork.FillIndex fill) {
          indexes.add(target(fill.index()));
        }
      }
      try (var _ = Work.stoppedOnlyBy(StopSignal.NEVER)) {
        steps(EvaluationContext.NONE, 0).discard(indexes);
      }
    }
  }
}
