package io.massifdb.sqlengine.session.protocol;

import static java.util.Objects.requireNonNull;

import io.massifdb.execution.ResultCursor;
import io.massifdb.execution.access.DirectWrites;
import io.massifdb.execution.reference.ReferenceEvents;
import io.massifdb.execution.usage.TableUsage;
import io.massifdb.execution.write.fastpath.PostponedWrites;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.collect.Each;
import io.massifdb.pgwire.MessageWriter;
import io.massifdb.sqlengine.execution.PlanExecutor;
import io.massifdb.sqlengine.execution.plan.PreparedStatement;
import io.massifdb.sqlengine.execution.portal.Portal;
import io.massifdb.sqlengine.execution.portal.ResultEncoder;
import io.massifdb.sqlengine.state.plancache.PlannedStatement;
import io.massifdb.sqlengine.statement.lifecycle.StatementLifecycle;
import io.massifdb.sqlengine.transaction.SessionTransaction;
import io.massifdb.txnlayer.KeyRead;
import io.massifdb.txnlayer.Savepoint;
import io.massifdb.txnlayer.Transaction;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Consecutive INSERTs of a batch or pipeline whose rows are computed, but not yet checked or
/// written. Their replies stay in the writer. Before anything else runs or any reply is sent, they
/// are *settled*: all their keys are read in one round trip, and then they are applied in order. If
/// one fails, its replies and all later ones are discarded, so the client gets the error at that
/// statement.
///
/// Repeats of the last INSERT keep only their parameters, and are computed and applied as one
/// vector. If that would fail or wait, they are run one by one instead. Their size is only
/// estimated until then, so repeats that turn out to be large are computed and applied in portions.
final class PostponedInserts {
  private static final int KEYS_MAX = 4_096;
  private static final long BYTES_MAX = 1 << 20;
  private static final long VECTOR_BYTES_MAX = 4 << 20;

  /// Above [#VECTOR_BYTES_MAX], so that repeats which were tried as a vector are one portion.
  private static final long PORTION_BYTES_MAX = 2 * VECTOR_BYTES_MAX;

  private static final int VECTOR_ROWS_MIN = 2;

  private final MessageWriter writer;
  private final SessionTransaction transaction;
  private final PlanExecutor executor;
  private final StatementLifecycle lifecycle;
  private final Map<String, PreparedStatement> statements;
  private final List<Postponed> inserts = new ArrayList<>();
  private int keys;
  private long bytes;
  private boolean beganTransaction;

  /// A repeat has failed, so no commit will check the keys of the statements before it.
  private boolean hasFailed;

  /// Some writes were dropped once they were applied, so all keys are checked at once and in order.
  private boolean inPortions;

  private @Nullable InsertRuns last;

  /// The runs of `last` that follow all of `inserts`, and are not computed yet.
  private final List<Repeat> repeats = new ArrayList<>();

  /// The index of the statement that an error belongs to; past the last one if it belongs to none.
  private int current;

  /// @param mark where the statement's replies begin in the writer
  /// @param unnamed the unnamed prepared statement when the statement arrived
  private record Place(String sql, long mark, @Nullable PreparedStatement unnamed) {}

  private record Postponed(Place place, PostponedWrites writes, ReferenceEvents references) {}

  private record Repeat(Place place, List<@Nullable Object> parameters) {}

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

  private int size() {
    return inserts.size() + repeats.size();
  }

  boolean isFull() {
    return !isEmpty()
        && (keys >= KEYS_MAX
            || bytes + writer.mark() - inserts.getFirst().place().mark() >= BYTES_MAX);
  }

  /// Runs the statement, except for its writes and their checks.
  ///
  /// @param begins whether the statement opened an implicit transaction
  void add(Portal portal, PlannedStatement plan, boolean begins) {
    executor.admitPostponed(plan);
    InsertRuns runs = last != null && last.continuesWith(plan) ? last : null;
    boolean repeated = runs != null && runs.formsVectors();
    if (!repeated) {
      computeRepeats();
      if (!repeats.isEmpty()) {
        settleInStatement();
      }
    }
    if (isEmpty()) {
      beganTransaction = begins;
    }
    Place place = new Place(portal.statement().sql(), writer.mark(), statements.get(""));
    if (repeated) {
      repeat(portal, place);
    } else {
      compute(portal, plan, place, runs == null ? new InsertRuns(executor, plan) : runs);
    }
    portal.finish();
  }

  private void repeat(Portal portal, Place place) {
    repeats.add(new Repeat(place, portal.parameters()));
    writer.commandComplete("INSERT 0 1");
    PostponedWrites first = inserts.getLast().writes();
    keys += first.keys();
    bytes += Math.max(first.bytes(), portal.parameterBytes());
  }

  private void compute(Portal portal, PlannedStatement plan, Place place, InsertRuns runs) {
    last = null;
    EvaluationContext evaluation = executor.evaluation(portal.parameters());
    ResultCursor cursor = runs.open(evaluation);
    portal.open(cursor);
    writer.retain(true);
    // Enlist first: if the statement fails, a duplicate among its earlier rows is still the error
    // to report.
    PostponedWrites writes = enlist(place, cursor);
    try {
      var _ =
          portal.fetch(
              cursor,
              0,
              new ResultEncoder(writer, evaluation, plan.types(), portal.resultFormats()));
    } finally {
      runs.moveWritesTo(writes);
    }
    writer.commandComplete(cursor.commandTag());
    keys += writes.keys();
    bytes += writes.bytes();
    last = runs;
  }

  private PostponedWrites enlist(Place place, ResultCursor cursor) {
    PostponedWrites writes = new PostponedWrites();
    inserts.add(new Postponed(place, writes, cursor.references()));
    return writes;
  }

  /// Computes the next portion of the repeats one by one. A repeat's error is raised when that
  /// repeat is applied.
  private void computeRepeats() {
    long computedBytes = 0;
    while (!repeats.isEmpty() && computedBytes < PORTION_BYTES_MAX) {
      Repeat repeat = repeats.removeFirst();
      InsertRuns runs = requireNonNull(last);
      ResultCursor cursor = runs.open(executor.evaluation(repeat.parameters()));
      PostponedWrites writes = enlist(repeat.place(), cursor);
      try (cursor) {
        cursor.drain();
        runs.moveWritesTo(writes);
      } catch (RuntimeException e) {
        runs.moveWritesTo(writes);
        writes.withChecks(() -> {
          throw e;
        });
        hasFailed = true;
        last = null;
        repeats.clear();
      }
      computedBytes += writes.bytes();
    }
    bytes = Math.max(bytes, computedBytes);
    inPortions |= !repeats.isEmpty();
  }

  /// Settles between two statements.
  void settle() {
    if (!isEmpty()) {
      settled(() -> applyAlone(false));
    }
  }

  /// Settles as the first step of the running statement.
  void settleInStatement() {
    if (!isEmpty()) {
      settled(() -> apply(false));
    }
  }

  /// Settles, and commits unless a block is open. When the statements are the whole transaction,
  /// the commit itself finds out whether their keys are free.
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
        if (violatesKey(e) && !inPortions) {
          failAtFirstViolation();
        }
        throw e;
      }
    });
  }

  /// Applies the statements again with checks, since an earlier one may also have a duplicate.
  /// Returns normally if no violation is found any more.
  private void failAtFirstViolation() {
    int failed = current;
    transaction.rollback();
    transaction.status().ensure();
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
      current = size();
    } finally {
      discard();
    }
  }

  private void applyAlone(boolean checksAtCommit) {
    lifecycle.resume(inserts.getFirst().place().sql(), () -> apply(checksAtCommit));
  }

  private void apply(boolean checksAtCommit) {
    current = 0;
    PostponedWrites vector =
        repeats.size() < VECTOR_ROWS_MIN || inPortions
            ? null
            : requireNonNull(last)
                .together(Each.map(repeats, Repeat::parameters), VECTOR_BYTES_MAX);
    if (vector == null || !applyRest(vector, checksAtCommit)) {
      do {
        computeRepeats();
        int first = current;
        var _ = applyRest(null, checksAtCommit);
        if (inPortions) {
          inserts.subList(first, current).forEach(insert -> insert.writes().clear());
        }
      } while (!repeats.isEmpty());
    }
  }

  /// Applies the computed statements from the current one on. Returns whether the vector was
  /// applied too.
  private boolean applyRest(@Nullable PostponedWrites vector, boolean commitFollows) {
    boolean checksAtCommit = commitFollows && !hasFailed && !inPortions;
    Transaction open = transaction.kv().open();
    DirectWrites data = new DirectWrites(open, checksAtCommit);
    List<KeyRead> reads = new ArrayList<>();
    inserts
        .subList(current, inserts.size())
        .forEach(insert -> insert.writes().addReads(reads, checksAtCommit, data.isReadCommitted()));
    if (vector != null) {
      vector.addReads(reads, checksAtCommit, data.isReadCommitted());
    }
    open.statements().begin();
    transaction.kv().applyLockTimeout();
    boolean free =
        open.reads().readAhead(reads); // if not, each statement reads and waits on its own
    for (; current < inserts.size(); current++) {
      var _ = open.reads().keepReadAhead();
      open.statements().begin();
      apply(inserts.get(current), data);
    }
    boolean applied = vector != null && free && applyVector(vector, open, data, checksAtCommit);
    open.reads().endReadAhead();
    return applied;
  }

  /// Returns false, with nothing written, if one of the rows violates a key.
  private boolean applyVector(
      PostponedWrites vector, Transaction open, DirectWrites data, boolean checksAtCommit) {
    Savepoint before = open.statements().savepoint();
    var _ = open.reads().keepReadAhead();
    open.statements().begin();
    try {
      Postponed first = inserts.getLast();
      apply(new Postponed(first.place(), vector, first.references()), data);
    } catch (SqlException e) {
      // If the checks are left to the commit, failAtFirstViolation finds the statement.
      if (checksAtCommit || !violatesKey(e)) {
        throw e;
      }
      open.reads().endReadAhead();
      open.statements().rollbackTo(before);
      open.statements().release(before);
      return false;
    }
    open.statements().release(before);
    executor
        .usage()
        .written(requireNonNull(last).tableId(), TableUsage.Change.INSERT, repeats.size());
    current = size();
    return true;
  }

  private static boolean violatesKey(SqlException error) {
    return error.state().equals(SqlState.UNIQUE_VIOLATION)
        || error.state().equals(SqlState.FOREIGN_KEY_VIOLATION);
  }

  private void apply(Postponed insert, DirectWrites data) {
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
    executor.runKeyActionsAndTriggers(insert.references());
  }

  /// Forgets all statements, and discards the replies of those that were not applied.
  void discard() {
    if (current < size()) {
      Place failed =
          current < inserts.size()
              ? inserts.get(current).place()
              : repeats.get(current - inserts.size()).place();
      var _ = writer.rewind(failed.mark());
      statements.compute("", (_, _) -> failed.unnamed());
    }
    forget();
  }

  private void forget() {
    inserts.forEach(insert -> insert.references().close());
    inserts.clear();
    hasFailed = false;
    inPortions = false;
    repeats.clear();
    last = null;
    keys = 0;
    bytes = 0;
    current = 0;
    writer.retain(false);
  }
}
