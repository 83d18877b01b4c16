package io.massifdb.sqlengine.prepared;

import io.massifdb.execution.ResultCursor;
import io.massifdb.execution.TransactionAccess;
import io.massifdb.execution.write.PipelinedPlans;
import io.massifdb.execution.write.PostponedWrites;
import io.massifdb.execution.write.ReferenceEvents;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.eval.EvaluationContext;
import io.massifdb.pgwire.MessageWriter;
import io.massifdb.planner.plan.PhysicalPlan;
import io.massifdb.sqlengine.cursor.Portal;
import io.massifdb.sqlengine.execution.PlanExecutor;
import io.massifdb.sqlengine.execution.ResultEncoder;
import io.massifdb.sqlengine.plancache.PlannedStatement;
import io.massifdb.sqlengine.session.StatementLifecycle;
import io.massifdb.sqlengine.transaction.SessionTransaction;
import io.massifdb.txnlayer.KeyRead;
import io.massifdb.txnlayer.Transaction;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Consecutive INSERTs of a batch or pipeline whose rows are computed, but neither checked nor
 * written yet. Their answers stay in the writer. Before anything else runs or any answer leaves
 * they are <em>settled</em>: all their keys are read in one round, then each is applied in its
 * turn. If one fails, its answers and all later ones are taken back, so the client gets the error
 * at that statement.
 */
final class PostponedInserts {
  private static final int KEYS_MAX = 4_096;
  private static final long BYTES_MAX = 1 << 20;

  private final MessageWriter writer;
  private final SessionTransaction transaction;
  private final PlanExecutor executor;
  private final StatementLifecycle lifecycle;
  private final Map<String, PreparedStatement> statements;
  private final List<Postponed> inserts = new ArrayList<>();
  private int keys;
  private long bytes;
  private boolean beganTransaction;
  private @Nullable Operators last;

  /** The operators of a statement that succeeded, for the next one if it has the same plan. */
  private record Operators(PlannedStatement plan, ResultCursor cursor, PostponedWrites recorder) {}

  /** The statement that an error belongs to; past the last one if it belongs to none. */
  private int current;

  /**
   * @param mark where its answers begin
   * @param unnamed the unnamed prepared statement at its time
   */
  private record Postponed(
      String sql,
      long mark,
      @Nullable PreparedStatement unnamed,
      PostponedWrites writes,
      ReferenceEvents references) {}

  PostponedInserts(
      MessageWriter writer,
      SessionTransaction transaction,
      PlanExecutor executor,
      StatementLifecycle lifecycle,
      Map<String, PreparedStatement> statements) {
    this.writer = writer;
    this.transaction = transaction;
    this.executor = executor;
    this.lifecycle = lifecycle;
    this.statements = statements;
  }

  boolean isEmpty() {
    return inserts.isEmpty();
  }

  boolean isFull() {
    return !isEmpty()
        && (keys >= KEYS_MAX || bytes + writer.mark() - inserts.getFirst().mark() >= BYTES_MAX);
  }

  /**
   * Runs the statement, but for its writes and their checks.
   *
   * @param begins the statement opened an implicit transaction
   */
  @SuppressWarnings("ReferenceEquality")
  void add(Portal portal, PlannedStatement plan, boolean begins) {

    long mark = writer.mark();
    PostponedWrites writes = new PostponedWrites(executor.usage(), executor.journal());
    EvaluationContext evaluation = executor.evaluation(portal.parameters());
    Operators kept = last != null && last.plan() == plan ? last : null;
    last = null;
    PostponedWrites recorder =
        kept == null ? new PostponedWrites(executor.usage(), executor.journal()) : kept.recorder();
    ResultCursor cursor =
        executor.openPostponed(plan, evaluation, recorder, kept == null ? null : kept.cursor());
    portal.open(cursor);
    writer.retain(true);
    // First: should it fail, a duplicate among the rows before is still the error to report.
    if (isEmpty()) {
      beganTransaction = begins;
    }
    inserts.add(
        new Postponed(
            portal.statement().sql(), mark, statements.get(""), writes, cursor.references()));
    try {
      var _ =
          portal.fetch(
              cursor,
              0,
              new ResultEncoder(writer, evaluation, plan.types(), portal.resultFormats()));
    } finally {
      recorder.moveTo(writes);
    }
    PhysicalPlan.Insert insert = (PhysicalPlan.Insert) plan.plan();
    executor.noteChanges(insert.table().tableId(), cursor.rowCount());
    writer.commandComplete(cursor.commandTag());
    portal.finish();
    if (transaction.inBlock()) {
      transaction.seen();
    }
    keys += writes.keys();
    bytes += writes.bytes();
    if (PipelinedPlans.mayShareOperators(insert)) {
      last = new Operators(plan, cursor, recorder);
    }
  }

  /** Settles between two statements. */
  void settle() {
    if (!isEmpty()) {
      settled(() -> applyAlone(false));
    }
  }

  /** Settles as the first step of the running statement. */
  void settleInStatement() {
    if (!isEmpty()) {
      settled(() -> apply(false));
    }
  }

  /**
   * Settles, and commits unless a block is open. When the statements are the whole transaction, the
   * commit itself finds out whether their keys are free.
   */
  void settleAndCommit(Runnable commit) {
    if (isEmpty() || !beganTransaction) {
      settle();
      commit.run();
      return;
    }
    settled(() -> {
      try {
        applyAlone(true);
        commit.run();
      } catch (SqlException e) {
        if (e.state().equals(SqlState.UNIQUE_VIOLATION)
            || e.state().equals(SqlState.FOREIGN_KEY_VIOLATION)) {
          failAtFirstViolation();
        }
        throw e;
      }
    });
  }

  /** An earlier statement may have a duplicate too. Returns if no violation is found any more. */
  private void failAtFirstViolation() {
    int failed = current;
    transaction.rollback();
    transaction.ensure();
    try {
      applyAlone(false);
    } finally {
      transaction.rollback();
    }
    current = failed;
  }

  private void settled(Runnable work) {
    try {
      work.run();
      current = inserts.size();
    } finally {
      discard();
    }
  }

  private void applyAlone(boolean checksAtCommit) {
    lifecycle.resume(inserts.getFirst().sql(), () -> apply(checksAtCommit));
  }

  private void apply(boolean checksAtCommit) {
    current = 0;
    Transaction open = transaction.open();
    TransactionAccess data = new TransactionAccess(open, checksAtCommit);
    List<KeyRead> reads = new ArrayList<>();
    inserts.forEach(insert -> insert.writes().addReads(reads, checksAtCommit));
    open.beginStatement();
    transaction.applyLockTimeout();
    var _ = open.readAhead(reads); // if not, each statement asks, and waits, for itself
    for (; current < inserts.size(); current++) {
      var _ = open.keepReadAhead();
      open.beginStatement();
      apply(inserts.get(current), data);
    }
    open.endReadAhead();
  }

  private void apply(Postponed insert, TransactionAccess data) {
    var _ =
        executor
            .retries()
            .run(
                () -> {
                  insert.writes().applyTo(data);
                  return insert;
                },
                () -> true,
                insert.references()::close);
    executor.consequences(insert.references());
  }

  /** Forgets all statements, and takes back the answers of those that are not applied. */
  void discard() {
    if (current < inserts.size()) {
      Postponed failed = inserts.get(current);
      var _ = writer.rewind(failed.mark());
      statements.compute("", (_, _) -> failed.unnamed());
    }
    forget();
  }

  /** For a round whose answers are all taken back. */
  void forget() {
    inserts.forEach(insert -> insert.references().close());
    inserts.clear();
    last = null;
    keys = 0;
    bytes = 0;
    current = 0;
    writer.retain(false);
  }
}
