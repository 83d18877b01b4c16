package io.massifdb.sqlengine.session.protocol;

import io.massifdb.execution.write.fastpath.VectorInsert;
import io.massifdb.pgwire.MessageLookahead;
import io.massifdb.pgwire.ResultSink;
import io.massifdb.sqlengine.execution.PlanExecutor;
import io.massifdb.sqlengine.execution.plan.PreparedStatement;
import io.massifdb.sqlengine.execution.portal.Portal;
import io.massifdb.sqlengine.state.plancache.PlannedStatement;
import io.massifdb.sqlengine.state.settings.Derived;
import io.massifdb.sqlengine.transaction.SessionTransaction;
import io.massifdb.sqlengine.transaction.sequence.SessionSequences;
import io.massifdb.sqlfrontend.tree.ParsedStatement;
import io.massifdb.sqlfrontend.tree.Statement;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Lets the statements that wait in the input share round trips with the running one: repetitions
/// of an INSERT as an [InsertBatch], and other statements by key through [LookAhead].
final class Pipeline {
  private final SessionTransaction transaction;
  private final PlanExecutor executor;
  private final ResultSink results;
  private final Map<String, PreparedStatement> statements;
  private final SessionSequences sequences;
  private final LookAhead lookAhead;
  private final Runnable commit;
  private final Derived<Long> statementTimeout;
  private final Derived<Long> lockTimeout;

  /// The batch that has run, until its last execution has its reply.
  private @Nullable InsertBatch batch;

  /// How many of the next executions belong to a batch that was undone.
  private int unbatched;

  /// @param commit commits the implicit transaction within the running statement
  Pipeline(
      SessionTransaction transaction,
      PlanExecutor executor,
      ResultSink results,
      Map<String, PreparedStatement> statements,
      SessionSequences sequences,
      LookAhead lookAhead,
      Runnable commit) {
    this.transaction = transaction;
    this.executor = executor;
    this.results = results;
    this.statements = statements;
    this.sequences = sequences;
    this.lookAhead = lookAhead;
    this.commit = commit;
    this.statementTimeout = Derived.number(transaction.settings(), "statement_timeout");
    this.lockTimeout = Derived.number(transaction.settings(), "lock_timeout");
  }

  /// Whether the portal is a query or DML, without AS OF, that runs from start to end in one call.
  static boolean mayTakePart(Portal portal, ParsedStatement parsed, int maxRows) {
    return maxRows == 0
        && portal.cursor() == null
        && !portal.isFinished()
        && parsed.asOf() == null
        && parsed.statement() instanceof Statement.Planned;
  }

  /// Returns the batch that has already run the statement of the next message, if there is one. It
  /// may have committed too, so serving that message must not fail.
  @Nullable InsertBatch batch() {
    return batch;
  }

  /// Runs a portal for which [#mayTakePart] holds. `alone` runs it in the ordinary way.
  void run(Portal portal, ParsedStatement parsed, MessageLookahead upcoming, Runnable alone) {
    boolean mayBatch = unbatched == 0;
    unbatched = Math.max(0, unbatched - 1);
    if (!lookAhead.coversNext() && upcoming.isStatementNext()) {
      boolean begins = transaction.status().isIdle();
      PlannedStatement plan = planOf(portal, parsed);
      if (plan != null && mayBatch && runBatch(portal, plan, upcoming, begins)) {
        return;
      }
      // A batch that was undone may have ended the transaction, and with it the plan's locks.
      plan = transaction.status().isIdle() ? planOf(portal, parsed) : plan;
      if (plan != null) {
        lookAhead.begin(portal, plan, upcoming);
      }
    }
    executor.whileFollowed(!upcoming.isSyncNext(), alone);
  }

  /// Returns null after DDL. Plans are not cached then, and planning twice would cost more than the
  /// round trips save.
  private @Nullable PlannedStatement planOf(Portal portal, ParsedStatement parsed) {
    transaction.status().ensure();
    if (transaction.schema().hasOwnSchemaChanges() || transaction.kv().readsPast()) {
      return null;
    }
    PlannedStatement plan =
        executor.plans().generic(parsed, portal.statement().given(), portal.parameters());
    portal.statement().requireSameResult(plan.columns());
    return plan;
  }

  /// @param begins whether the portal has opened an implicit transaction
  private boolean runBatch(
      Portal portal, PlannedStatement plan, MessageLookahead upcoming, boolean begins) {
    VectorInsert vector =
        plan.writesRowByRow() ? null : VectorInsert.of(plan.plan(), plan.parameterTypes());
    if (vector == null) {
      return false;
    }
    Repetitions following = new Repetitions(portal, plan.givesRows(), statements, upcoming);
    InsertBatch all =
        new InsertBatch(transaction, executor, results, plan, portal, following.binds());
    if (all.size() == 1) {
      return false;
    }
    executor.requireRights(plan);
    executor.requireWritable(plan);
    boolean isWhole = begins && following.endAtSync() && all.size() > following.binds().size();
    boolean commits = isWhole && mayCommitAtOnce(plan);
    batch = all;
    Runnable takeBackValues = sequences.beginBatch();
    if (commits ? all.runAndCommit(vector, commit) : all.run(vector)) {
      answer(all, portal);
      return true;
    }
    takeBackValues.run();
    batch = null;
    unbatched = all.size() - 1;
    return false;
  }

  /// Encoding returned rows may fail, and a repeat of the transaction must first show that its
  /// replies are those that the client has. A timeout is meant for one execution, but the commit
  /// waits for the keys of all.
  private boolean mayCommitAtOnce(PlannedStatement plan) {
    return !plan.givesRows()
        && !results.sent().isWithheld()
        && statementTimeout.get() == 0
        && lockTimeout.get() == 0;
  }

  /// Writes the reply of an execution that the batch has run.
  void answer(InsertBatch done, Portal portal) {
    if (!done.answer(portal)) {
      end();
    }
  }

  /// Gives up all that was done for statements which have not been served.
  void end() {
    lookAhead.end();
    unbatched = 0;
    if (batch != null) {
      batch.close();
      batch = null;
    }
  }
}
