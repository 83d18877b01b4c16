package io.massifdb.sqlengine.statement.ddl.job;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.descriptor.IndexDescriptor;
import io.massifdb.catalog.descriptor.Relation;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.cluster.meta.LeaderTask;
import io.massifdb.ddl.lease.CatalogLease;
import io.massifdb.ddl.lock.LockMode;
import io.massifdb.ddl.lock.LockName;
import io.massifdb.ddl.lock.LockOwner;
import io.massifdb.ddl.store.CatalogStore;
import io.massifdb.ddl.store.SchemaJob;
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
import io.massifdb.txnlayer.coordinator.TransactionCoordinator;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Goes on with indexes that somebody has left half way: the node that leads the system range looks
 * for indexes that are not public and whose job nobody claims. What counts is the catalog; a job
 * without entry belongs to a node that died before it wrote one.
 */
public final class IndexJobs implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(IndexJobs.class);
  private static final long SORT_BYTES = 32 << 20;
  private static final Duration INTERVAL = Duration.ofSeconds(5);

  /** How long an index without a job is left to the node that made it. */
  private static final Duration GRACE = Duration.ofSeconds(15);

  private final TransactionCoordinator transactions;
  private final CatalogStore catalogStore;
  private final StatementPlanner planner;
  private final MemoryPool memoryPool;
  private final SpillSpace spill;
  private final Clock clock;
  private final LeaderTask rounds;
  private final LockOwner locks;

  private record Place(long tableId, int indexId) {
    static Place of(SchemaJob job) {
      return new Place(job.tableId(), job.indexId());
    }
  }

  /** Indexes without a job, and since when that is known. */
  private final Map<Place, Long> withoutJob = new HashMap<>();

  public IndexJobs(
      TransactionCoordinator transactions,
      CatalogStore catalogStore,
      StatementPlanner planner,
      MemoryPool memoryPool,
      SpillSpace spill,
      Clock clock,
      LeaseView lease) {
    this.transactions = transactions;
    this.catalogStore = catalogStore;
    this.planner = planner;
    this.memoryPool = memoryPool;
    this.spill = spill;
    this.clock = clock;
    this.locks = catalogStore.locks().ownerFor(this::requireOpen);
    this.rounds = new LeaderTask("index-jobs", clock, lease, INTERVAL, this::round);
  }

  public void start(Scheduler scheduler) {
    rounds.start(scheduler);
  }

  @Override
  public void close() {
    rounds.close();
  }

  private void round() {
    if (!catalogStore.isWritable()) {
      return;
    }
    CatalogSnapshot catalog = catalogStore.latest();
    Map<Place, SchemaJob> running = new HashMap<>();
    for (SchemaJob job : catalogStore.jobs().all()) {
      if (job.status() == SchemaJob.Status.RUNNING) {
        running.put(Place.of(job), job);
      }
    }
    Set<Place> unfinished = new HashSet<>();
    for (Relation relation : catalog.relations()) {
      if (relation instanceof TableDescriptor table && !table.isView()) {
        for (IndexDescriptor index : table.indexes()) {
          if (!index.state().isPublic()) {
            Place place = new Place(table.id(), index.id());
            unfinished.add(place);
            unlessLocked(table.id(), () -> look(place, running.get(place), table, index));
          }
        }
      }
    }
    withoutJob.keySet().retainAll(unfinished);
    running.forEach((place, job) -> {
      if (!unfinished.contains(place)) {
        unlessLocked(job.tableId(), () -> finish(job));
      }
    });
  }

  /** A session that runs a job holds this lock, however long it waits. */
  private void unlessLocked(long tableId, Runnable work) {
    try {
      try (CatalogLease lease = catalogStore.acquire()) {
        if (locks.lock(
                List.of(LockName.object(tableId).in(LockMode.SHARE_UPDATE_EXCLUSIVE)), lease, false)
            != null) {
          return;
        }
      }
      work.run();
    } finally {
      locks.releaseTo(0);
    }
  }

  private void requireOpen() {
    if (rounds.isClosed()) {
      throw new SqlException(SqlState.ADMIN_SHUTDOWN, "the node is stopping");
    }
  }

  private void look(
      Place place, @Nullable SchemaJob known, TableDescriptor table, IndexDescriptor index) {
    if (known != null) {
      catalogStore.jobs().claim(known).ifPresent(this::resume);
      return;
    }
    long now = clock.monotonicNanos();
    Long since = withoutJob.putIfAbsent(place, now);
    if (since != null && now - since >= GRACE.toNanos()) {
      withoutJob.remove(place);
      boolean dropped = IndexStates.isRetired(index);
      resume(
          catalogStore
              .jobs()
              .start(
                  catalogStore.newId(),
                  dropped ? SchemaJob.Kind.DROP_INDEX : SchemaJob.Kind.CREATE_INDEX,
                  table.id(),
                  index.id(),
                  (dropped ? "DROP INDEX on " : "CREATE INDEX " + index.name() + " ON ")
                      + table.name()));
    }
  }

  private void resume(SchemaJob job) {
    LOG.info("job taken over: id={}, statement={}", job.id(), job.statement());

    try {
      catalogStore.settle(Set.of(job.tableId()), this::requireOpen);
      IndexSteps steps =
          new IndexSteps(
              transactions,
              catalogStore,
              planner,
              spill,
              clock,
              EvaluationContext.NONE,
              this::requireOpen,
              locks,
              0);
      if (IndexSteps.evaluatesExpressions(job, catalogStore.latest())) {
        steps.fail(job, "the session that computed the index's expressions has ended");
        return;
      }
      MemoryBudget memory = new MemoryBudget(SORT_BYTES, MemoryBudget.DEFAULT_BYTES, memoryPool);
      steps.run(job, memory, new StatementProgress());
    } catch (RuntimeException e) {
      LOG.warn("job failed: id={}, statement={}", job.id(), job.statement(), e);
    }
  }

  /** Whoever ran it died after the last step, or somebody dropped the table. */
  private void finish(SchemaJob job) {
    catalogStore
        .jobs()
        .claim(job)
        .ifPresent(claimed -> {
          boolean there =
              catalogStore
                  .latest()
                  .table(job.tableId())
                  .flatMap(table -> table.findIndex(job.indexId()))
                  .isPresent();
          boolean wanted = job.kind() == SchemaJob.Kind.CREATE_INDEX;
          catalogStore
              .jobs()
              .finish(
                  claimed, SchemaJob.Status.SUCCEEDED, wanted && !there ? IndexSteps.DROPPED : "");
        });
  }
}
