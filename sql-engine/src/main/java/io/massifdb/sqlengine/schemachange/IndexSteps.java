package io.massifdb.sqlengine.schemachange;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.descriptor.IndexDescriptor;
import io.massifdb.catalog.descriptor.SchemaState;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.layout.TableLayout;
import io.massifdb.ddl.job.SchemaJob;
import io.massifdb.ddl.job.SchemaJobs;
import io.massifdb.ddl.lease.CatalogLease;
import io.massifdb.ddl.lease.StaleCatalogException;
import io.massifdb.ddl.store.CatalogCommit;
import io.massifdb.ddl.store.CatalogReader;
import io.massifdb.ddl.store.CatalogStore;
import io.massifdb.execution.TransactionAccess;
import io.massifdb.execution.bulk.BulkServices;
import io.massifdb.execution.bulk.IndexBackfill;
import io.massifdb.execution.bulk.IndexBackfill.Progress;
import io.massifdb.execution.bulk.IndexBuild;
import io.massifdb.execution.memory.MemoryBudget;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.eval.EvaluationContext;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.sqlengine.backend.StatementProgress;
import io.massifdb.sqlengine.session.SqlServices;
import io.massifdb.sqlengine.session.StatementErrors;
import io.massifdb.txnlayer.IsolationLevel;
import io.massifdb.txnlayer.Transaction;
import io.massifdb.txnlayer.TransactionCoordinator;
import io.massifdb.txnlayer.TransactionException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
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
 * <p>Each step is a transaction that finds the state before it, and is published before the next,
 * so two nodes that believe in the same job do no harm: the later one finds its step made, or
 * fails.
 */
final class IndexSteps {
  /** The remark of a job whose index, or its table, somebody dropped while it was built. */
  static final String DROPPED = "the index was dropped meanwhile";

  private static final Duration NOTE = Duration.ofSeconds(2);
  private static final Progress NOTHING_LEFT = new Progress(0, null);

  private final TransactionCoordinator transactions;
  private final CatalogStore catalog;
  private final SqlServices services;
  private final EvaluationContext evaluation;
  private final Runnable cancelled;

  /**
   * @param cancelled asked between chunks and while waiting; throws to give up
   */
  IndexSteps(SqlServices services, EvaluationContext evaluation, Runnable cancelled) {
    this.services = services;
    this.transactions = services.transactions();
    this.catalog = services.catalog();
    this.evaluation = evaluation;
    this.cancelled = cancelled;
  }

  private SchemaJobs jobs() {
    return catalog.jobs();
  }

  /**
   * From where it stands to its end. An index that cannot be built is taken away again; a node that
   * stops leaves the job to others.
   */
  void run(SchemaJob job, MemoryBudget memory, StatementProgress progress) {
    try {
      switch (job.kind()) {
        case CREATE_INDEX -> create(job, new Backfill(job, memory, progress));
        case DROP_INDEX -> drop(job);
      }
    } catch (TakenOver _) {
      awaitOther(job);
    } catch (RuntimeException e) {
      if (!isStopping(e)) {
        if (job.kind() == SchemaJob.Kind.CREATE_INDEX) {
          removeUnlessPublic(job);
        }
        jobs()
            .find(job.id())
            .ifPresent(present ->
                jobs().finish(present, SchemaJob.Status.FAILED, String.valueOf(e.getMessage())));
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
      try {
        services.clock().sleep(NOTE);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        throw new SqlException(SqlState.ADMIN_SHUTDOWN, "the node is stopping");
      }
    }
  }

  private static boolean isStopping(RuntimeException failure) {
    return failure instanceof SqlException error && error.state().equals(SqlState.ADMIN_SHUTDOWN);
  }

  // ---- creating

  /** An index that somebody drops meanwhile counts as created before: PostgreSQL's DROP waits. */
  private void create(SchemaJob job, Backfill backfill) {
    SchemaJob last = job;
    if (change(job, SchemaState.DELETE_ONLY, SchemaState.WRITE_ONLY)
        || state(job) == SchemaState.WRITE_ONLY) {
      last = backfill.run();
      var _ = change(job, SchemaState.WRITE_ONLY, SchemaState.PUBLIC);
    }
    String remark = state(job) == SchemaState.PUBLIC ? "" : DROPPED;
    jobs().finish(last, SchemaJob.Status.SUCCEEDED, remark);
  }

  private @Nullable SchemaState state(SchemaJob job) {
    return catalog
        .latest()
        .table(job.tableId())
        .flatMap(table -> table.findIndex(job.indexId()))
        .map(IndexDescriptor::state)
        .orElse(null);
  }

  /** False when the index is not in the first state. */
  private boolean change(SchemaJob job, SchemaState from, SchemaState to) {
    return publish(
        job,
        inOwnTransaction(before ->
            before
                .table(job.tableId())
                .map(table -> withState(before, table, job.indexId(), from, to))
                .orElse(before)));
  }

  private static CatalogSnapshot withState(
      CatalogSnapshot catalog,
      TableDescriptor table,
      int indexId,
      SchemaState from,
      SchemaState to) {
    IndexDescriptor index = table.findIndex(indexId).orElse(null);
    return index == null || index.state() != from
        ? catalog
        : catalog.with(table.withIndex(index.withState(to)).withVersion(table.version() + 1));
  }

  private boolean publish(SchemaJob job, Optional<CatalogCommit> commit) {
    commit.ifPresent(it -> catalog.publish(it, Set.of(job.tableId()), List.of(), cancelled));
    return commit.isPresent();
  }

  // ---- dropping

  private void drop(SchemaJob job) {
    var _ = change(job, SchemaState.WRITE_ONLY, SchemaState.DELETE_ONLY);
    removeUnlessPublic(job);
    jobs().finish(job, SchemaJob.Status.SUCCEEDED, "");
  }

  private void removeUnlessPublic(SchemaJob job) {
    var _ =
        publish(
            job,
            inOwnTransaction(before ->
                before
                    .table(job.tableId())
                    .filter(table ->
                        table
                            .findIndex(job.indexId())
                            .filter(index -> !index.state().isPublic())
                            .isPresent())
                    .map(table ->
                        before.with(
                            table.withoutIndex(job.indexId()).withVersion(table.version() + 1)))
                    .orElse(before)));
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
    private long notedNanos = services.clock().monotonicNanos();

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
      // No lease is held during the scan: it would hold up other DDL on the table.
      Timestamp snapshot = reader.readTimestamp();
      TableDescriptor table = CatalogReader.table(reader, job.tableId()).orElseThrow(Dropped::new);
      IndexDescriptor index = table.findIndex(job.indexId()).orElseThrow(Dropped::new);
      IndexProgress listener = new IndexProgress(progress, table, index);
      shown = listener;
      BulkServices bulk =
          new BulkServices(transactions, memory, services.spill(), evaluation, this::tick);
      try (IndexBuild build =
          new IndexBuild(TableLayout.of(table, ""), index.id(), bulk, listener)) {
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
      if (services.clock().monotonicNanos() - notedNanos > NOTE.toNanos()) {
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
      notedNanos = services.clock().monotonicNanos();
    }
  }

  /** Under the present catalog: the table may have changed since the last chunk. */
  private Progress chunk(Transaction own, SchemaJob job, KeySpan from) {
    try (CatalogLease lease = catalog.acquire()) {
      catalog.touch(lease, Set.of(job.tableId()), cancelled);
      own.limitTo(lease::expiry);
      TableDescriptor table = lease.snapshot().table(job.tableId()).orElse(null);
      IndexDescriptor index = table == null ? null : table.findIndex(job.indexId()).orElse(null);
      if (table == null || index == null) {
        return NOTHING_LEFT;
      }
      Progress done =
          IndexBackfill.run(
              new TransactionAccess(own, false),
              TableLayout.of(table, ""),
              index.id(),
              from,
              evaluation);
      own.commit();
      return done;
    }
  }

  // ---- transactions of its own

  /** Empty when there was nothing to change. */
  Optional<CatalogCommit> inOwnTransaction(UnaryOperator<CatalogSnapshot> change) {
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
        return body.apply(own);
      } catch (TransactionException | StaleCatalogException e) {
        if (!StatementErrors.isRetryable(e) || attempt > 50) {
          throw e;
        }
      } finally {
        own.rollback();
      }
    }
  }
}
