package io.massifdb.sqlengine.statement.ddl.job;

import io.massifdb.catalog.descriptor.IndexDescriptor;
import io.massifdb.catalog.descriptor.Relation;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.cluster.job.Job;
import io.massifdb.cluster.job.JobDefinition;
import io.massifdb.cluster.job.JobKind;
import io.massifdb.cluster.job.JobRun;
import io.massifdb.cluster.job.JobRunner;
import io.massifdb.cluster.job.Jobs;
import io.massifdb.cluster.meta.LeaderTask;
import io.massifdb.ddl.store.CatalogReader;
import io.massifdb.ddl.store.CatalogStore;
import io.massifdb.execution.memory.MemoryBudget;
import io.massifdb.execution.memory.MemoryPool;
import io.massifdb.execution.spill.SpillSpace;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.kvapi.port.LeaseView;
import io.massifdb.kvapi.seam.Clock;
import io.massifdb.kvapi.seam.Scheduler;
import io.massifdb.sqlengine.state.activity.StatementProgress;
import io.massifdb.sqlengine.state.plancache.StatementPlanner;
import io.massifdb.sqllocks.lease.CatalogLease;
import io.massifdb.sqllocks.lock.LockMode;
import io.massifdb.sqllocks.lock.LockName;
import io.massifdb.sqllocks.lock.LockOwner;
import io.massifdb.txnlayer.coordinator.TransactionCoordinator;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// Runs the index jobs whose session is gone. The node that leads the system range also starts a
/// job for each unfinished index that has none, as when a node died between the commit and the job.
public final class IndexJobs implements JobRunner, AutoCloseable {
  private static final long SORT_BYTES = 32 << 20;
  private static final Duration INTERVAL = Duration.ofSeconds(5);

  /// How long an index without a job is left to the node that created it.
  private static final Duration GRACE = Duration.ofSeconds(15);

  private final TransactionCoordinator transactions;
  private final CatalogStore catalogStore;
  private final StatementPlanner planner;
  private final MemoryPool memoryPool;
  private final SpillSpace spill;
  private final EvaluationContext evaluation;
  private final Clock clock;
  private final LeaderTask rounds;
  private final Jobs jobs;

  /// Indexes without a job, and when each was first noticed.
  private final Map<Job.Target, Long> withoutJob = new HashMap<>();

  public IndexJobs(
      Jobs jobs,
      TransactionCoordinator transactions,
      CatalogStore catalogStore,
      StatementPlanner planner,
      MemoryPool memoryPool,
      SpillSpace spill,
      EvaluationContext evaluation,
      Clock clock,
      LeaseView lease) {
    this.transactions = transactions;
    this.catalogStore = catalogStore;
    this.planner = planner;
    this.memoryPool = memoryPool;
    this.spill = spill;
    this.evaluation = evaluation;
    this.clock = clock;
    this.jobs = jobs;
    this.rounds = new LeaderTask("index-jobs", clock, lease, INTERVAL, this::round);
  }

  public void start(Scheduler scheduler) {
    jobs.register(JobKind.CREATE_INDEX, this);
    jobs.register(JobKind.DROP_INDEX, this);
    rounds.start(scheduler);
  }

  @Override
  public void close() {
    rounds.close();
  }

  @Override
  public boolean mayTakeOver(Job job) {
    return isUnattended(job.target().tableId());
  }

  /// A paused job can outlive its session and that session's locks, and then its table can be
  /// dropped.
  @Override
  public boolean isObsolete(Job job) {
    long tableId = job.target().tableId();
    int indexId = job.target().indexId();
    if (catalogStore.latest().table(tableId).flatMap(it -> it.findIndex(indexId)).isPresent()) {
      return false;
    }
    // This node's catalog may be older than the index.
    return transactions.read(reader ->
        CatalogReader.table(reader, tableId).flatMap(it -> it.findIndex(indexId)).isEmpty());
  }

  @Override
  public byte[] run(JobRun run) {
    long tableId = run.job().target().tableId();
    LockOwner locks = catalogStore.locks().ownerFor(run::check);
    try {
      var _ = lock(tableId, locks, true);
      catalogStore.settle(Set.of(tableId), run::check);
      if (IndexSteps.evaluatesExpressions(run.job(), catalogStore.latest())) {
        throw new SqlException(
            SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE,
            "the session that computed the index's expressions has ended");
      }
      MemoryBudget memory = new MemoryBudget(SORT_BYTES, MemoryBudget.DEFAULT_BYTES, memoryPool);
      return steps(run, locks).run(run, memory, new StatementProgress());
    } finally {
      locks.releaseTo(0);
    }
  }

  @Override
  public void cleanUp(JobRun run) {
    steps(run, catalogStore.locks().ownerFor(run::check)).discard(List.of(run.job().target()));
  }

  private IndexSteps steps(JobRun run, LockOwner locks) {
    return new IndexSteps(
        transactions, catalogStore, planner, spill, evaluation, run::check, locks, 0);
  }

  /// A session that runs a job holds the table's lock, however long it waits or stalls.
  private boolean isUnattended(long tableId) {
    LockOwner locks = catalogStore.locks().ownerFor(this::requireOpen);
    try {
      return lock(tableId, locks, false);
    } finally {
      locks.releaseTo(0);
    }
  }

  private boolean lock(long tableId, LockOwner locks, boolean waits) {
    try (CatalogLease lease = catalogStore.acquire()) {
      return locks.lock(
              List.of(LockName.object(tableId).in(LockMode.SHARE_UPDATE_EXCLUSIVE)), lease, waits)
          == null;
    }
  }

  private void requireOpen() {
    if (rounds.isClosed()) {
      throw new SqlException(SqlState.ADMIN_SHUTDOWN, "the node is stopping");
    }
  }

  private void round() {
    Map<Job.Target, TableDescriptor> unfinished = new LinkedHashMap<>();
    for (Relation relation : catalogStore.latest().relations()) {
      if (relation instanceof TableDescriptor table && !table.isView()) {
        for (IndexDescriptor index : table.indexes()) {
          if (!index.state().isPublic()) {
            unfinished.put(new Job.Target(table.id(), index.id()), table);
          }
        }
      }
    }
    if (!unfinished.isEmpty()) {
      jobs.unfinished().forEach(job -> unfinished.remove(job.target()));
    }
    withoutJob.keySet().retainAll(unfinished.keySet());
    unfinished.forEach((target, table) -> {
      long now = clock.monotonicNanos();
      if (isUnattended(table.id())
          && now - withoutJob.computeIfAbsent(target, _ -> now) >= GRACE.toNanos()) {
        withoutJob.remove(target);
        startJob(target, table);
      }
    });
  }

  private void startJob(Job.Target target, TableDescriptor table) {
    IndexDescriptor index = table.findIndex(target.indexId()).orElseThrow();
    boolean dropped = IndexStates.isRetired(index);
    var _ =
        jobs.start(
            new JobDefinition(
                catalogStore.newId(),
                dropped ? JobKind.DROP_INDEX : JobKind.CREATE_INDEX,
                (dropped ? "DROP INDEX on " : "CREATE INDEX " + index.name() + " ON ")
                    + table.name(),
                "",
                target,
                new byte[0]));
  }
}
