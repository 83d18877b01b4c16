package io.massifdb.sqlengine.statement.ddl.job;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.descriptor.IndexDescriptor;
import io.massifdb.catalog.descriptor.SchemaState;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.layout.TableLayout;
import io.massifdb.cluster.job.Job;
import io.massifdb.cluster.job.JobKind;
import io.massifdb.cluster.job.JobProgress;
import io.massifdb.cluster.job.JobRun;
import io.massifdb.ddl.column.ExpressionColumns;
import io.massifdb.ddl.store.CatalogCommit;
import io.massifdb.ddl.store.CatalogReader;
import io.massifdb.ddl.store.CatalogStore;
import io.massifdb.execution.access.DataAccess;
import io.massifdb.execution.bulk.BulkServices;
import io.massifdb.execution.bulk.IndexBackfill;
import io.massifdb.execution.bulk.IndexBackfill.Progress;
import io.massifdb.execution.bulk.IndexBuild;
import io.massifdb.execution.memory.MemoryBudget;
import io.massifdb.execution.spill.SpillSpace;
import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.collect.Each;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.sqlengine.state.StatementErrors;
import io.massifdb.sqlengine.state.activity.IndexProgress;
import io.massifdb.sqlengine.state.activity.StatementProgress;
import io.massifdb.sqlengine.state.plancache.StatementPlanner;
import io.massifdb.sqllocks.lease.CatalogLease;
import io.massifdb.sqllocks.lock.LockMode;
import io.massifdb.sqllocks.lock.LockName;
import io.massifdb.sqllocks.lock.LockOwner;
import io.massifdb.systemcatalog.dependency.IndexZoneRules;
import io.massifdb.txnlayer.InternalTransactions.Retries;
import io.massifdb.txnlayer.IsolationLevel;
import io.massifdb.txnlayer.Transaction;
import io.massifdb.txnlayer.coordinator.TransactionCoordinator;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/// Creates or drops an index of a table in use, as a job that any node can resume.
///
/// - CREATE: DELETE_ONLY, WRITE_ONLY, backfill, PUBLIC
/// - DROP: WRITE_ONLY, DELETE_ONLY, removed
///
/// Each step is a transaction that checks the previous state. Before the next step it is published,
/// and older transactions on the table have ended. So two nodes that both run the job do no harm:
/// the later one finds its step done, or fails.
public final class IndexSteps {
  /// The remark on a job whose index or table was dropped during the build.
  private static final String DROPPED = "the index was dropped meanwhile";

  private static final Progress NOTHING_LEFT = new Progress(0, null);
  private static final Retries RETRIES = new Retries(52, StatementErrors::isRetryable);

  private final TransactionCoordinator transactions;
  private final CatalogStore catalog;
  private final StatementPlanner planner;
  private final SpillSpace spill;

  private final EvaluationContext evaluation;
  private final Runnable cancelled;
  private final LockOwner locks;
  private final long awaitedDatabase;

  /// @param cancelled called between chunks and while waiting; throws to abort
  /// @param locks holds the table in at least SHARE UPDATE EXCLUSIVE mode
  /// @param awaitedDatabase the database whose older REPEATABLE READ transactions each step waits
  ///   for; 0 for none
  public IndexSteps(
      TransactionCoordinator transactions,
      CatalogStore catalogStore,
      StatementPlanner planner,
      SpillSpace spill,
      EvaluationContext evaluation,
      Runnable cancelled,
      LockOwner locks,
      long awaitedDatabase) {
    this.locks = locks;
    this.awaitedDatabase = awaitedDatabase;
    this.planner = planner;
    this.spill = spill;

    this.transactions = transactions;
    this.catalog = catalogStore;
    this.evaluation = evaluation;
    this.cancelled = cancelled;
  }

  /// Only a session can run such a job, since the expressions may call routines.
  public static boolean evaluatesExpressions(Job job, CatalogSnapshot catalog) {
    return job.kind() == JobKind.CREATE_INDEX
        && catalog
            .table(job.target().tableId())
            .flatMap(table ->
                table
                    .findIndex(job.target().indexId())
                    .filter(index -> !index.state().isPublic())
                    .map(table::expressionsOf))
            .filter(it -> !it.isEmpty())
            .isPresent();
  }

  /// Takes the job's index from its present state to its last one. Returns the job's result: a
  /// remark for SHOW JOBS, usually empty.
  public byte[] run(JobRun run, MemoryBudget memory, StatementProgress progress) {
    Job.Target target = run.job().target();
    if (run.job().kind() == JobKind.DROP_INDEX) {
      drop(target.tableId(), target.indexId());
      return new byte[0];
    }
    return create(run, new Backfill(run, memory, progress)).getBytes(StandardCharsets.UTF_8);
  }

  /// Removes those of the indexes that are still being built, in one commit. It waits for no lock,
  /// since it also follows a cancellation.
  public void discard(List<Job.Target> indexes) {
    inOwnTransaction(
            before -> {
              CatalogSnapshot after = before;
              for (Job.Target index : indexes) {
                after = stepped(after, index, IndexStates::isBeingBuilt, IndexSteps::without);
              }
              return after;
            })
        .ifPresent(it ->
            catalog.publish(it, new TreeSet<>(Each.map(indexes, Job.Target::tableId)), cancelled));
  }

  // ---- creating

  /// If the index is dropped meanwhile, it counts as created and then dropped.
  private String create(JobRun run, Backfill backfill) {
    Job.Target target = run.job().target();
    long table = target.tableId();
    OptionalInt replaced = index(target).map(IndexStates::replacedBy).orElse(OptionalInt.empty());
    locks.awaitOlderUsers(table, false, awaitedDatabase);
    change(
        target,
        SchemaState.DELETE_ONLY,
        (it, index) -> it.withIndex(index.withState(SchemaState.WRITE_ONLY)),
        _ -> {});
    if (state(target) == SchemaState.WRITE_ONLY) {
      locks.awaitOlderUsers(table, false, awaitedDatabase);
      backfill.run();
      // One transaction publishes the index and commits the job, so a CANCEL JOB that succeeds
      // always finds the index unpublished.
      change(target, SchemaState.WRITE_ONLY, IndexStates::published, run::markCommitted);
    }
    String remark = state(target) == SchemaState.PUBLIC ? "" : DROPPED;
    replaced.ifPresent(id -> drop(table, id));
    return remark;
  }

  private Optional<IndexDescriptor> index(Job.Target target) {
    return catalog.latest().table(target.tableId()).flatMap(it -> it.findIndex(target.indexId()));
  }

  private @Nullable SchemaState state(Job.Target target) {
    return index(target).map(IndexDescriptor::state).orElse(null);
  }

  /// Applies a step if the index is in state `from`.
  private void change(
      Job.Target target,
      SchemaState from,
      BiFunction<TableDescriptor, IndexDescriptor, TableDescriptor> step,
      Consumer<Transaction> alongside) {
    long tableId = target.tableId();
    int mark = locks.mark();
    try {
      try (CatalogLease lease = catalog.acquire()) {
        var _ =
            locks.lock(List.of(LockName.definition(tableId).in(LockMode.EXCLUSIVE)), lease, true);
      }
      inOwnTransaction(alongside, before -> stepped(before, target, it -> it.state() == from, step))
          .ifPresent(it -> catalog.publish(it, Set.of(tableId), cancelled));
    } finally {
      locks.releaseTo(mark);
    }
  }

  private static CatalogSnapshot stepped(
      CatalogSnapshot before,
      Job.Target target,
      Predicate<IndexDescriptor> from,
      BiFunction<TableDescriptor, IndexDescriptor, TableDescriptor> step) {
    return before
        .table(target.tableId())
        .flatMap(table ->
            table
                .findIndex(target.indexId())
                .filter(from)
                .map(it -> before.with(step.apply(table, it).withVersion(table.version() + 1))))
        .orElse(before);
  }

  // ---- dropping

  private void drop(long tableId, int indexId) {
    Job.Target target = new Job.Target(tableId, indexId);
    locks.awaitOlderUsers(tableId, true, awaitedDatabase);
    change(
        target,
        SchemaState.WRITE_ONLY,
        (it, index) -> it.withIndex(index.withState(SchemaState.DELETE_ONLY)),
        _ -> {});
    locks.awaitOlderUsers(tableId, false, awaitedDatabase);
    change(target, SchemaState.DELETE_ONLY, IndexSteps::without, _ -> {});
  }

  private static TableDescriptor without(TableDescriptor table, IndexDescriptor index) {
    return ExpressionColumns.withoutUnused(table.withoutIndex(index.id()));
  }

  // ---- backfill

  /// Thrown when the index or its table was dropped.
  private static final class Dropped extends RuntimeException {
    private static final long serialVersionUID = 1;
  }

  /// Fills the index while writers go on and maintain it themselves: a large table by ingestion
  /// from one snapshot, a small one in a transaction per chunk. A job that is resumed or taken over
  /// begins anew.
  private final class Backfill {
    private final MemoryBudget memory;
    private final StatementProgress progress;
    private final JobRun run;
    private final Job.Target target;
    private @Nullable IndexProgress shown;

    Backfill(JobRun run, MemoryBudget memory, StatementProgress progress) {
      this.memory = memory;
      this.progress = progress;
      this.run = run;
      this.target = run.job().target();
    }

    void run() {
      try {
        var _ = transactions.read(this::fill);
      } catch (Dropped _) {
        // Nothing is left to fill.
      }
      report();
    }

    private boolean fill(Transaction reader) {
      Timestamp snapshot = reader.readTimestamp();
      TableDescriptor table =
          CatalogReader.table(reader, target.tableId()).orElseThrow(Dropped::new);
      IndexDescriptor index = table.findIndex(target.indexId()).orElseThrow(Dropped::new);
      IndexProgress listener = new IndexProgress(progress, table, index);
      shown = listener;
      BulkServices bulk = new BulkServices(transactions, memory, spill, evaluation, this::tick);
      try (IndexBuild build = new IndexBuild(layout(table, index), index.id(), bulk, listener)) {
        if (build.scan(DataAccess.of(reader))) {
          build.loadBesideWriters(snapshot, row -> inChunks(KeySpan.of(row)));
        } else {
          inChunks(TableLayout.of(table, "").primary().span());
        }
      }
      return true;
    }

    private void inChunks(KeySpan rows) {
      for (KeySpan rest = rows; rest != null; ) {
        KeySpan span = rest;
        rest = runWithRetries(own -> chunk(own, target, span)).rest();
        tick();
      }
    }

    private void tick() {
      cancelled.run();
      report();
      if (state(target) == null) {
        throw new Dropped();
      }
    }

    private void report() {
      run.report(new JobProgress(0, shown == null ? 0 : shown.rows(), 0));
    }
  }

  private TableLayout layout(TableDescriptor table, IndexDescriptor index) {
    IndexZoneRules.requireSame(table, index, catalog.latest()); // The job may have moved here.
    return table.expressionsOf(index).isEmpty()
        ? TableLayout.of(table, "")
        : planner.indexedLayout(table, catalog.latest());
  }

  /// Fills one chunk under the current catalog, since the table may have changed since the last
  /// chunk.
  private Progress chunk(Transaction own, Job.Target target, KeySpan from) {
    try (CatalogLease lease = catalog.acquire()) {
      own.limitTo(lease::expiry);
      TableDescriptor table = lease.snapshot().table(target.tableId()).orElse(null);
      IndexDescriptor index = table == null ? null : table.findIndex(target.indexId()).orElse(null);
      if (table == null || index == null) {
        return NOTHING_LEFT;
      }
      Progress done =
          IndexBackfill.run(DataAccess.of(own), layout(table, index), index.id(), from, evaluation);
      own.commit();
      return done;
    }
  }

  // ---- transactions of its own

  /// Empty when there was nothing to change.
  public Optional<CatalogCommit> inOwnTransaction(UnaryOperator<CatalogSnapshot> change) {
    return inOwnTransaction(_ -> {}, change);
  }

  private Optional<CatalogCommit> inOwnTransaction(
      Consumer<Transaction> alongside, UnaryOperator<CatalogSnapshot> change) {
    return runWithRetries(own -> {
      alongside.accept(own);
      Optional<CatalogCommit> written = catalog.write(own, change);
      own.commit();
      return written;
    });
  }

  /// Runs the body in a new transaction, and retries it on a conflict. The body must commit.
  private <T> T runWithRetries(Function<Transaction, T> body) {
    Function<Transaction, T> work =
        own -> {
          locks.setJobTransaction(own.id());
          return body.apply(own);
        };
    try {
      return transactions.run(IsolationLevel.SERIALIZABLE, false, RETRIES, work);
    } finally {
      locks.setJobTransaction(null);
    }
  }
}
