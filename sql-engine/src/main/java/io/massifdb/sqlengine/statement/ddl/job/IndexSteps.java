package io.massifdb.sqlengine.statement.ddl.job;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.descriptor.IndexDescriptor;
import io.massifdb.catalog.descriptor.SchemaState;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.layout.TableLayout;
import io.massifdb.ddl.column.ExpressionColumns;
import io.massifdb.ddl.lease.CatalogLease;
import io.massifdb.ddl.lease.StaleCatalogException;
import io.massifdb.ddl.lock.LockMode;
import io.massifdb.ddl.lock.LockName;
import io.massifdb.ddl.lock.LockOwner;
import io.massifdb.ddl.store.CatalogCommit;
import io.massifdb.ddl.store.CatalogReader;
import io.massifdb.ddl.store.CatalogStore;
import io.massifdb.ddl.store.SchemaJob;
import io.massifdb.ddl.store.SchemaJobs;
import io.massifdb.execution.access.TransactionAccess;
import io.massifdb.execution.bulk.BulkServices;
import io.massifdb.execution.bulk.IndexBackfill;
import io.massifdb.execution.bulk.IndexBackfill.Progress;
import io.massifdb.execution.bulk.IndexBuild;
import io.massifdb.execution.memory.MemoryBudget;
import io.massifdb.execution.spill.SpillSpace;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.seam.Clock;
import io.massifdb.kvapi.task.Backoff;
import io.massifdb.sqlengine.state.StatementErrors;
import io.massifdb.sqlengine.state.activity.IndexProgress;
import io.massifdb.sqlengine.state.activity.StatementProgress;
import io.massifdb.sqlengine.state.plancache.StatementPlanner;
import io.massifdb.txnlayer.IsolationLevel;
import io.massifdb.txnlayer.Transaction;
import io.massifdb.txnlayer.TransactionException;
import io.massifdb.txnlayer.coordinator.TransactionCoordinator;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Takes an index of a table in use from step to step, as a job that any node can go on with:
 *
 * <pre>
 * CREATE  DELETE_ONLY -> WRITE_ONLY -> backfill -> PUBLIC
 * DROP    WRITE_ONLY -> DELETE_ONLY -> gone
 * </pre>
 *
 * <p>Each step is a transaction that finds the state before it, and is published, and its older
 * users have ended, before the next, so two nodes that believe in the same job do no harm: the
 * later one finds its step made, or fails.
 */
public final class IndexSteps {
  /** The remark of a job whose index, or its table, somebody dropped while it was built. */
  static final String DROPPED = "the index was dropped meanwhile";

  private static final Duration NOTE = Duration.ofSeconds(2);
  private static final Progress NOTHING_LEFT = new Progress(0, null);

  private final TransactionCoordinator transactions;
  private final CatalogStore catalog;
  private final StatementPlanner planner;
  private final SpillSpace spill;
  private final Clock clock;
  private final EvaluationContext evaluation;
  private final Runnable cancelled;
  private final LockOwner locks;
  private final long awaitedDatabase;

  /**
   * @param cancelled asked between chunks and while waiting; throws to give up
   * @param locks holds the table in SHARE UPDATE EXCLUSIVE mode at least
   * @param awaitedDatabase whose older REPEATABLE READ transactions each step waits for; 0 for none
   */
  public IndexSteps(
      TransactionCoordinator transactions,
      CatalogStore catalogStore,
      StatementPlanner planner,
      SpillSpace spill,
      Clock clock,
      EvaluationContext evaluation,
      Runnable cancelled,
      LockOwner locks,
      long awaitedDatabase) {
    this.locks = locks;
    this.awaitedDatabase = awaitedDatabase;
    this.planner = planner;
    this.spill = spill;
    this.clock = clock;
    this.transactions = transactions;
    this.catalog = catalogStore;
    this.evaluation = evaluation;
    this.cancelled = cancelled;
  }

  /** Only a session can run such a job, since the expressions may call routines. */
  public static boolean evaluatesExpressions(SchemaJob job, CatalogSnapshot catalog) {
    return job.kind() == SchemaJob.Kind.CREATE_INDEX
        && catalog
            .table(job.tableId())
            .flatMap(table -> table.findIndex(job.indexId()).map(table::expressionsOf))
            .filter(it -> !it.isEmpty())
            .isPresent();
  }

  /** Takes the unfinished index of a job away. */
  void fail(SchemaJob job, String why) {
    if (job.kind() == SchemaJob.Kind.CREATE_INDEX) {
      removeUnlessPublic(job.tableId(), job.indexId());
    }
    jobs()
        .find(job.id())
        .ifPresent(present -> jobs().finish(present, SchemaJob.Status.FAILED, why));
  }

  private SchemaJobs jobs() {
    return catalog.jobs();
  }

  /**
   * From where it stands to its end. An index that cannot be built is taken away again; a node that
   * stops leaves the job to others.
   */
  public void run(SchemaJob job, MemoryBudget memory, StatementProgress progress) {
    try {
      switch (job.kind()) {
        case CREATE_INDEX -> create(job, new Backfill(job, memory, progress));
        case DROP_INDEX -> {
          drop(job.tableId(), job.indexId());
          jobs().finish(job, SchemaJob.Status.SUCCEEDED, "");
        }
      }
    } catch (TakenOver _) {
      awaitOther(job);
    } catch (RuntimeException e) {
      if (!isStopping(e)) {
        fail(job, String.valueOf(e.getMessage()));
      }
      throw e;
    }
  }

  /** Another node has the job. */
  private static final class TakenOver extends RuntimeException {
    private static final long serialVersionUID = 1;
  }

  private void awaitOther(SchemaJob job) {
    while (true) {
      SchemaJob now = jobs().find(job.id()).orElse(null);
      if (now == null || now.status() == SchemaJob.Status.SUCCEEDED) {
        return;
      }
      if (now.status() == SchemaJob.Status.FAILED) {
        throw new SqlException(SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE, now.error());
      }
      cancelled.run();
      if (!Backoff.constant("index-job", NOTE).tryPause(clock)) {
        throw new SqlException(SqlState.ADMIN_SHUTDOWN, "the node is stopping");
      }
    }
  }

  private static boolean isStopping(RuntimeException failure) {
    return failure instanceof SqlException error && error.state().equals(SqlState.ADMIN_SHUTDOWN);
  }

  // ---- creating

  /** An index that an older node drops meanwhile counts as created before. */
  private void create(SchemaJob job, Backfill backfill) {
    SchemaJob last = job;
    long table = job.tableId();
    OptionalInt replaced = index(job).map(IndexStates::replacedBy).orElse(OptionalInt.empty());
    locks.awaitOlderUsers(table, false, awaitedDatabase);
    change(
        table,
        job.indexId(),
        SchemaState.DELETE_ONLY,
        (it, index) -> it.withIndex(index.withState(SchemaState.WRITE_ONLY)));
    if (state(job) == SchemaState.WRITE_ONLY) {
      locks.awaitOlderUsers(table, false, awaitedDatabase);
      last = backfill.run();
      change(table, job.indexId(), SchemaState.WRITE_ONLY, IndexStates::published);
    }
    String remark = state(job) == SchemaState.PUBLIC ? "" : DROPPED;
    replaced.ifPresent(id -> drop(table, id));
    jobs().finish(last, SchemaJob.Status.SUCCEEDED, remark);
  }

  private Optional<IndexDescriptor> index(SchemaJob job) {
    return catalog.latest().table(job.tableId()).flatMap(table -> table.findIndex(job.indexId()));
  }

  private @Nullable SchemaState state(SchemaJob job) {
    return index(job).map(IndexDescriptor::state).orElse(null);
  }

  /** Takes a step if the index is in the state before it. */
  private void change(
      long tableId,
      int indexId,
      SchemaState from,
      BiFunction<TableDescriptor, IndexDescriptor, TableDescriptor> step) {
    int mark = locks.mark();
    try {
      try (CatalogLease lease = catalog.acquire()) {
        var _ =
            locks.lock(List.of(LockName.definition(tableId).in(LockMode.EXCLUSIVE)), lease, true);
      }
      commit(tableId, indexId, state -> state == from, step);
    } finally {
      locks.releaseTo(mark);
    }
  }

  private void commit(
      long tableId,
      int indexId,
      Predicate<SchemaState> from,
      BiFunction<TableDescriptor, IndexDescriptor, TableDescriptor> step) {
    inOwnTransaction(before ->
            before
                .table(tableId)
                .flatMap(table ->
                    table
                        .findIndex(indexId)
                        .filter(it -> from.test(it.state()))
                        .map(it ->
                            before.with(step.apply(table, it).withVersion(table.version() + 1))))
                .orElse(before))
        .ifPresent(it -> catalog.publish(it, Set.of(tableId), List.of(), cancelled));
  }

  // ---- dropping

  private void drop(long tableId, int indexId) {
    locks.awaitOlderUsers(tableId, true, awaitedDatabase);
    change(
        tableId,
        indexId,
        SchemaState.WRITE_ONLY,
        (it, index) -> it.withIndex(index.withState(SchemaState.DELETE_ONLY)));
    locks.awaitOlderUsers(tableId, false, awaitedDatabase);
    change(tableId, indexId, SchemaState.DELETE_ONLY, IndexSteps::without);
  }

  /** It waits for no lock, since it also follows a cancellation. */
  private void removeUnlessPublic(long tableId, int indexId) {
    commit(tableId, indexId, state -> !state.isPublic(), IndexSteps::without);
  }

  private static TableDescriptor without(TableDescriptor table, IndexDescriptor index) {
    return ExpressionColumns.withoutUnused(table.withoutIndex(index.id()));
  }

  // ---- backfill

  /** Somebody dropped the index or its table. */
  private static final class Dropped extends RuntimeException {
    private static final long serialVersionUID = 1;
  }

  /**
   * Fills the index while writers go on and maintain it themselves: a large table by ingestion from
   * one snapshot, a small one in a transaction per chunk. A node that takes over begins anew.
   */
  private final class Backfill {
    private final MemoryBudget memory;
    private final StatementProgress progress;
    private SchemaJob job;
    private @Nullable IndexProgress shown;
    private long notedNanos = clock.monotonicNanos();

    Backfill(SchemaJob job, MemoryBudget memory, StatementProgress progress) {
      this.memory = memory;
      this.progress = progress;
      this.job = job;
    }

    SchemaJob run() {
      Transaction reader = transactions.begin(IsolationLevel.SERIALIZABLE, true);
      try {
        fill(reader);
      } catch (Dropped _) {
        // Nothing is left to fill.
      } finally {
        reader.rollback();
      }
      note();
      return job;
    }

    private void fill(Transaction reader) {

      Timestamp snapshot = reader.readTimestamp();
      TableDescriptor table = CatalogReader.table(reader, job.tableId()).orElseThrow(Dropped::new);
      IndexDescriptor index = table.findIndex(job.indexId()).orElseThrow(Dropped::new);
      IndexProgress listener = new IndexProgress(progress, table, index);
      shown = listener;
      BulkServices bulk = new BulkServices(transactions, memory, spill, evaluation, this::tick);
      try (IndexBuild build = new IndexBuild(layout(table, index), index.id(), bulk, listener)) {
        if (build.scan(new TransactionAccess(reader, false))) {
          build.loadBesideWriters(snapshot, row -> inChunks(KeySpan.of(row)));
        } else {
          inChunks(TableLayout.of(table, "").primary().span());
        }
      }
    }

    private void inChunks(KeySpan rows) {
      for (KeySpan rest = rows; rest != null; ) {
        KeySpan span = rest;
        rest = own(own -> chunk(own, job, span)).rest();
        tick();
      }
    }

    private void tick() {
      cancelled.run();
      if (clock.monotonicNanos() - notedNanos > NOTE.toNanos()) {
        note();
        if (state(job) == null) {
          throw new Dropped();
        }
      }
    }

    /** Also renews the claim on the job. */
    private void note() {
      long rows = shown == null ? 0 : shown.rows();
      job = jobs().proceed(job, job.at(rows, null)).orElseThrow(TakenOver::new);
      notedNanos = clock.monotonicNanos();
    }
  }

  private TableLayout layout(TableDescriptor table, IndexDescriptor index) {
    return table.expressionsOf(index).isEmpty()
        ? TableLayout.of(table, "")
        : planner.indexedLayout(table, catalog.latest());
  }

  /** Under the present catalog: the table may have changed since the last chunk. */
  private Progress chunk(Transaction own, SchemaJob job, KeySpan from) {
    try (CatalogLease lease = catalog.acquire()) {
      if (catalog.needsFences()) {
        catalog.touch(lease, Set.of(job.tableId()), cancelled);
      }
      own.limitTo(lease::expiry);
      TableDescriptor table = lease.snapshot().table(job.tableId()).orElse(null);
      IndexDescriptor index = table == null ? null : table.findIndex(job.indexId()).orElse(null);
      if (table == null || index == null) {
        return NOTHING_LEFT;
      }
      Progress done =
          IndexBackfill.run(
              new TransactionAccess(own, false),
              layout(table, index),
              index.id(),
              from,
              evaluation);
      own.commit();
      return done;
    }
  }

  // ---- transactions of its own

  /** Empty when there was nothing to change. */
  public Optional<CatalogCommit> inOwnTransaction(UnaryOperator<CatalogSnapshot> change) {
    return own(own -> {
      Optional<CatalogCommit> written = catalog.write(own, change);
      own.commit();
      return written;
    });
  }

  /** The body commits; run again on a conflict. */
  private <T> T own(Function<Transaction, T> body) {
    for (int attempt = 0; ; attempt++) {
      Transaction own = transactions.begin(IsolationLevel.SERIALIZABLE, false);
      try {
        own.beginStatement();
        locks.actsThrough(own.id());
        return body.apply(own);
      } catch (TransactionException | StaleCatalogException e) {
        if (!StatementErrors.isRetryable(e) || attempt > 50) {
          throw e;
        }
      } finally {
        own.rollback();
        locks.actsThrough(null);
      }
    }
  }
}
