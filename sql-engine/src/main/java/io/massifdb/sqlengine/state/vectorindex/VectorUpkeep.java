package io.massifdb.sqlengine.state.vectorindex;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.DescriptorChange;
import io.massifdb.catalog.descriptor.IndexDescriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.layout.TableLayout;
import io.massifdb.cluster.metrics.Metrics;
import io.massifdb.ddl.store.CatalogReader;
import io.massifdb.ddl.store.CatalogStore;
import io.massifdb.execution.vectorindex.TreeUpkeep;
import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.collect.Each;
import io.massifdb.kvapi.WaitPolicy;
import io.massifdb.kvapi.admission.Account;
import io.massifdb.kvapi.admission.Admission;
import io.massifdb.kvapi.admission.Pace;
import io.massifdb.kvapi.admission.Priority;
import io.massifdb.kvapi.admission.StopSignal;
import io.massifdb.kvapi.admission.Work;
import io.massifdb.kvapi.seam.Clock;
import io.massifdb.kvapi.seam.Scheduler;
import io.massifdb.kvapi.task.PeriodicTask;
import io.massifdb.sqlengine.state.StatementErrors;
import io.massifdb.sqlengine.state.plancache.StatementPlanner;
import io.massifdb.sqlengine.state.statistics.StatisticsStore;
import io.massifdb.systemcatalog.dependency.IndexZoneRules;
import io.massifdb.txnlayer.InternalTransactions.Retries;
import io.massifdb.txnlayer.IsolationLevel;
import io.massifdb.txnlayer.LockNotAvailableException;
import io.massifdb.txnlayer.Transaction;
import io.massifdb.txnlayer.TransactionException;
import io.massifdb.txnlayer.coordinator.TransactionCoordinator;
import java.time.Duration;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Files the pending entries of vector indexes in their trees.
///
/// Each node looks after the tables that its own sessions have written. It also visits an index
/// when it first sees it and then every few minutes, for the entries that a stopped node, a restore
/// or a prepared transaction has left. Thread-safe.
public final class VectorUpkeep implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(VectorUpkeep.class);
  private static final Duration INTERVAL = Duration.ofSeconds(1);
  private static final Duration REVISIT = Duration.ofMinutes(5);

  /// After so many transactions, the other indexes get their turn.
  private static final int STEPS_MAX = 32;

  /// A statement that waits for another node's upkeep can be cancelled this often.
  private static final Duration LOCK_PATIENCE = Duration.ofSeconds(1);

  private static final Retries CONFLICTS = new Retries(Integer.MAX_VALUE, VectorUpkeep::isConflict);

  private final TransactionCoordinator transactions;
  private final CatalogStore catalog;
  private final StatementPlanner planner;
  private final StatisticsStore statistics;
  private final EvaluationContext evaluation;
  private final Admission admission;
  private final Clock clock;
  private final PeriodicTask rounds;
  private final LongAdder filed = new LongAdder();
  private final LongAdder splits = new LongAdder();

  // These belong to the rounds.
  private CatalogSnapshot listed = CatalogSnapshot.empty();
  private final SortedMap<Long, List<Visits>> tables = new TreeMap<>();

  /// What this node has done for one index.
  private static final class Visits {
    final int indexId;

    /// Null between passes.
    @Nullable TreeUpkeep pass;

    /// [StatisticsStore#writers] when the last pass began.
    long writers = -1;

    long begunNanos;

    Visits(int indexId) {
      this.indexId = indexId;
    }
  }

  public VectorUpkeep(
      TransactionCoordinator transactions,
      CatalogStore catalog,
      StatementPlanner planner,
      StatisticsStore statistics,
      EvaluationContext evaluation,
      Admission admission,
      Clock clock) {
    this.transactions = transactions;
    this.catalog = catalog;
    this.planner = planner;
    this.statistics = statistics;
    this.evaluation = evaluation;
    this.admission = admission;
    this.clock = clock;
    this.rounds =
        new PeriodicTask(
            "vector-indexes",
            clock,
            () -> INTERVAL,
            this::round,
            e -> LOG.warn("the upkeep of vector indexes failed", e));
  }

  public void reportTo(Metrics metrics) {
    metrics.counter(
        "massif_vector_entries_filed_total",
        "Pending entries of vector indexes that this node has filed in their trees",
        filed::sum);
    metrics.counter(
        "massif_vector_cell_splits_total",
        "Cells of vector indexes that this node has split",
        splits::sum);
  }

  /// An urgent step has the priority of a new statement. As background work it would fall behind
  /// busy writers, and the searches, which that makes slower, would then starve it. Other steps are
  /// paced, since each commit holds up the searches.
  public void start(Scheduler scheduler) {
    rounds.startOn(scheduler::spawn);
  }

  @Override
  public void close() {
    rounds.close();
  }

  /// Files the entries that were committed before this call, in all vector indexes of the table.
  ///
  /// @param cancelled throws to stop
  public void catchUp(TableDescriptor table, Runnable cancelled) {
    for (int indexId : vectorIndexes(table)) {
      var step = step(new TreeUpkeep(), table.id(), indexId, WaitPolicy.WAIT, cancelled);
      for (boolean done = false; !done; ) {
        done = transactions.run(IsolationLevel.REPEATABLE_READ, false, CONFLICTS, step);
      }
    }
  }

  private static boolean isConflict(RuntimeException failure) {
    return failure instanceof LockNotAvailableException
        || (failure instanceof TransactionException && StatementErrors.isRetryable(failure));
  }

  private static List<Integer> vectorIndexes(TableDescriptor table) {
    return table.isPartitioned()
        ? List.of()
        : Each.map(
            Each.filter(table.publicIndexes(), IndexDescriptor::isForVectors), IndexDescriptor::id);
  }

  private void round() {
    CatalogSnapshot latest = catalog.latest();
    for (DescriptorChange change : latest.changesSince(listed)) {
      if (change.before() instanceof TableDescriptor old) {
        tables.remove(old.id());
      }
      if (change.after() instanceof TableDescriptor table && !vectorIndexes(table).isEmpty()) {
        tables.put(table.id(), Each.map(vectorIndexes(table), Visits::new));
      }
    }
    listed = latest;
    tables.forEach((tableId, indexes) -> indexes.forEach(index -> visit(tableId, index)));
  }

  private void visit(long tableId, Visits index) {
    TreeUpkeep pass = index.pass;
    if (pass == null) {
      long writers = statistics.writers(tableId);
      long now = clock.monotonicNanos();
      if (writers == index.writers && now - index.begunNanos < REVISIT.toNanos()) {
        return;
      }
      index.writers = writers;
      index.begunNanos = now;
      pass = new TreeUpkeep();
    }
    index.pass = continues(pass, tableId, index.indexId) ? pass : null;
    pass.pause();
  }

  /// Returns whether the next round must go on with the pass.
  private boolean continues(TreeUpkeep pass, long tableId, int indexId) {
    var step = step(pass, tableId, indexId, WaitPolicy.NO_WAIT, () -> {});
    try {
      for (int steps = 0; steps < STEPS_MAX; steps++) {
        Account account = new Account(pass.isUrgent() ? Priority.FRESH : Priority.BACKGROUND);
        account.accept();
        try (Work _ = admission.begin(account, StopSignal.NEVER)) {
          Pace pace = Pace.begin();
          if (rounds.isClosed()
              || transactions.run(IsolationLevel.REPEATABLE_READ, false, Retries.NONE, step)) {
            return false;
          }
          pace.afterStep();
        }
      }
      rounds.wake();
      return true;
    } catch (TransactionException e) {
      // Another node is at work, or the ranges are unavailable.
      LOG.debug("the upkeep of a vector index of table {} was put off", tableId, e);
      return true;
    } catch (RuntimeException | AssertionError e) {
      // A damaged index must not keep the others from their upkeep.
      LOG.warn("the upkeep of a vector index of table {} failed", tableId, e);
      return false;
    }
  }

  /// Returns the work of one transaction, which tells whether the pass is complete.
  ///
  /// It holds neither a table lock nor a catalog lease, so it delays no DDL. It reads the table's
  /// descriptor at its own snapshot instead. DDL that changes what the entries of an index must be
  /// gives the index a new id, and a late write under the old one is dropped with it.
  private Function<Transaction, Boolean> step(
      TreeUpkeep pass, long tableId, int indexId, WaitPolicy waitPolicy, Runnable cancelled) {
    return own -> {
      cancelled.run();
      own.setLockTimeout(LOCK_PATIENCE);
      TableDescriptor table = CatalogReader.table(own, tableId).orElse(null);
      if (table == null || !vectorIndexes(table).contains(indexId)) {
        return true;
      }
      if (IndexZoneRules.differ(table, table.findIndex(indexId).orElseThrow(), catalog.latest())) {
        return true;
      }
      TableLayout layout = planner.indexedLayout(table, catalog.latest());
      TreeUpkeep.Step step = pass.step(own, layout, layout.index(indexId), waitPolicy, evaluation);
      filed.add(step.filed());
      splits.add(step.splits());
      return step.isLast();
    };
  }
}
