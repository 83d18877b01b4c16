package io.massifdb.sqlengine.session.protocol;

import static java.util.Objects.requireNonNull;

import io.massifdb.execution.ResultCursor;
import io.massifdb.execution.spill.RowSpool;
import io.massifdb.execution.write.fastpath.VectorInsert;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.vector.Batch;
import io.massifdb.pgwire.FrontendMessage;
import io.massifdb.pgwire.ResultSink;
import io.massifdb.planner.plan.PhysicalPlan;
import io.massifdb.sqlengine.execution.PlanExecutor;
import io.massifdb.sqlengine.execution.plan.PreparedStatement;
import io.massifdb.sqlengine.execution.portal.Portal;
import io.massifdb.sqlengine.execution.portal.ResultEncoder;
import io.massifdb.sqlengine.state.plancache.PlannedStatement;
import io.massifdb.sqlengine.transaction.SessionTransaction;
import io.massifdb.txnlayer.ConditionFailedException;
import io.massifdb.txnlayer.LockNotAvailableException;
import io.massifdb.txnlayer.Savepoint;
import io.massifdb.txnlayer.TransactionStatements;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Consecutive executions of one INSERT that run as a single statement, whose input is their
/// parameters. The first execution runs it, and each then only gives its own reply. If the
/// statement would fail or wait, it is undone before any reply is written, and the executions run
/// one by one. So errors and waits come where they would without it.
final class InsertBatch implements AutoCloseable {
  private final SessionTransaction transaction;
  private final PlanExecutor executor;
  private final ResultSink results;
  private final PlannedStatement plan;
  private final PreparedStatement statement;
  private final List<List<@Nullable Object>> parameters = new ArrayList<>();
  private int answered;

  /// The rows of RETURNING, one for each execution.
  private @Nullable RowSpool returned;

  private Supplier<@Nullable Batch> unread = () -> null;
  private @Nullable Batch rows;
  private int nextRow;

  /// Takes the repetitions up to the first whose parameters are not valid.
  InsertBatch(
      SessionTransaction transaction,
      PlanExecutor executor,
      ResultSink results,
      PlannedStatement plan,
      Portal first,
      List<FrontendMessage.Bind> repetitions) {
    this.transaction = transaction;
    this.executor = executor;
    this.results = results;
    this.plan = plan;
    this.statement = first.statement();
    parameters.add(first.parameters());
    EvaluationContext evaluation = executor.evaluation(List.of());
    try {
      for (FrontendMessage.Bind bind : repetitions) {
        parameters.add(ParameterDecoder.decoded(bind, statement, results.encoding(), evaluation));
      }
    } catch (SqlException | StackOverflowError _) {
      // The error is raised again when that message is served.
    }
  }

  int size() {
    return parameters.size();
  }

  PreparedStatement statement() {
    return statement;
  }

  PlannedStatement plan() {
    return plan;
  }

  /// Returns false if the executions must run one by one. Nothing is written or locked then.
  boolean run(VectorInsert vector) {
    TransactionStatements statements = transaction.kv().open().statements();
    Savepoint before = statements.savepoint();
    Runnable restore = transaction.deferred().restorer();
    boolean done = tryInsert(vector, /* checksLate= */ false);
    if (!done) {
      statements.rollbackTo(before);
      restore.run();
    }
    statements.release(before);
    return done;
  }

  /// Like [#run], for executions that are their whole transaction. Its commit finds out whether the
  /// keys are free. The transaction has ended in either case.
  boolean runAndCommit(VectorInsert vector, Runnable commit) {
    try {
      if (tryInsert(vector, /* checksLate= */ true)) {
        commit.run();
        return true;
      }
    } catch (ConditionFailedException _) {
      // One of the executions has a duplicate, and must report it.
    } catch (SqlException e) {
      // A deferred constraint must fail only after all replies.
      if (!e.state().code().startsWith("23")) {
        throw e;
      }
    }
    transaction.rollback();
    return false;
  }

  private boolean tryInsert(VectorInsert vector, boolean checksLate) {
    PhysicalPlan.Insert all = vector.plan(parameters);
    try (ResultCursor cursor =
        executor
            .retries()
            .drained(
                () -> executor.openTogether(plan, all, checksLate),
                this::keep,
                () -> true,
                this::close)) {
      executor.runKeyActionsAndTriggers(cursor.references());
      transaction.kv().open().statements().end();
      unread = returned == null ? unread : returned.reader();
      return true;
    } catch (LockNotAvailableException _) {
      // An execution must not wait while the transaction holds the keys of later ones.
    } catch (SqlException e) {
      if (!isAboutRows(e)) {
        throw e;
      }
    }
    close();
    return false;
  }

  /// Conflicts, timeouts and cancellations would only come again.
  private static boolean isAboutRows(SqlException error) {
    String code = error.state().code();
    return !code.startsWith("40")
        && !code.startsWith("57")
        && !error.state().equals(SqlState.LOCK_NOT_AVAILABLE);
  }

  private void keep(Batch more) {
    if (returned == null) {
      returned = executor.spool(plan.types());
    }
    returned.append(more);
  }

  /// The values that the next execution binds.
  List<@Nullable Object> nextParameters() {
    return parameters.get(answered);
  }

  /// Writes the reply of the next execution, and returns whether more follow.
  boolean answer(Portal portal) {
    executor.statement().executes(statement.sql());
    executor.statement().runs(plan.plan());
    if (plan.givesRows()) {
      if (rows == null || nextRow == rows.size()) {
        rows = requireNonNull(unread.get());
        nextRow = 0;
      }
      new ResultEncoder(
              results, executor.evaluation(List.of()), plan.types(), portal.resultFormats())
          .rows(rows, nextRow, ++nextRow);
    }
    portal.finish();
    results.commandComplete("INSERT 0 1");
    return ++answered < size();
  }

  @Override
  public void close() {
    if (returned != null) {
      returned.close();
      returned = null;
    }
  }
}
