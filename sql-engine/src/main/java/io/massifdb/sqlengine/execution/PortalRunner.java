package io.massifdb.sqlengine.execution;

import io.massifdb.execution.ResultCursor;
import io.massifdb.execution.write.fastpath.PointWrite;
import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.codec.BatchCodec;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.vector.Batch;
import io.massifdb.kvapi.admission.StopSignal;
import io.massifdb.kvapi.admission.Work;
import io.massifdb.pgwire.ResultSink;
import io.massifdb.sqlengine.execution.plan.PreparedStatement;
import io.massifdb.sqlengine.execution.plan.SessionPlans;
import io.massifdb.sqlengine.execution.plan.Speculations;
import io.massifdb.sqlengine.execution.portal.Portal;
import io.massifdb.sqlengine.execution.portal.ResultEncoder;
import io.massifdb.sqlengine.execution.retry.Attempts;
import io.massifdb.sqlengine.state.plancache.PlannedStatement;
import io.massifdb.sqlengine.transaction.BlockStatus;
import io.massifdb.sqlengine.transaction.KvTransaction;
import io.massifdb.sqlengine.transaction.TransactionSchema;
import io.massifdb.sqlfrontend.tree.ParsedStatement;
import io.massifdb.txnlayer.PointWriteResult;
import io.massifdb.txnlayer.Transaction;
import io.massifdb.txnlayer.speculation.Speculation;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Runs the query or DML statement of a portal and writes its rows and its command tag. It retries
/// the statement after a conflict, and sends a point write as one request.
public final class PortalRunner {

  private final ResultSink results;
  private final BlockStatus status;
  private final KvTransaction kv;
  private final TransactionSchema schema;
  private final Attempts attempts;
  private final TransactionOpener opener;
  private final PlanExecutor executor;
  private final Speculations speculations;

  public PortalRunner(
      ResultSink results,
      BlockStatus status,
      KvTransaction kv,
      TransactionSchema schema,
      Attempts attempts,
      TransactionOpener opener,
      PlanExecutor executor,
      Speculations speculations) {
    this.speculations = speculations;
    this.results = results;
    this.status = status;
    this.kv = kv;
    this.schema = schema;
    this.attempts = attempts;
    this.opener = opener;
    this.executor = executor;
  }

  /// Plans the portal's statement and runs it, from its beginning or from where it stopped.
  public void run(Portal portal, ParsedStatement parsed, int maxRows) {
    executor.statement().executes(parsed.sql());
    opener.begin(parsed);
    SessionPlans plans = executor.plans();
    // A resumed portal keeps its operators, so the generic plan is enough here.
    PlannedStatement plan =
        portal.cursor() == null
            ? plans.forRun(parsed, portal.statement().given(), portal.parameters())
            : plans.generic(parsed, portal.statement().given(), portal.parameters());
    portal.statement().requireSameResult(plan.columns());
    runPlanned(portal, plan, maxRows, false);
  }

  /// Runs a plan of a simple query to its end, and describes its rows.
  public void runAtOnce(
      PreparedStatement statement, PlannedStatement plan, List<? extends @Nullable Object> values) {
    Portal portal = new Portal(statement, new ArrayList<>(values), new short[0]);
    try {
      runPlanned(portal, plan, 0, true);
    } finally {
      portal.close();
    }
  }

  private void runPlanned(Portal portal, PlannedStatement plan, int maxRows, boolean describeRows) {

    executor.requireRights(plan);
    executor.requireWritable(plan);
    executor.statement().runs(plan.plan());
    if (plan.readOnly() && attempts.isAlone()) {
      status.readOnlyHint();
      // It cannot conflict and be retried, so its rows can be sent before it ends.
      results.release();
      if (!results.sent().isWithheld()) {
        results.sent().stop();
      }
    }
    if (describeRows && plan.givesRows()) {
      results.rowDescription(plan.columns());
    }
    EvaluationContext evaluation = executor.evaluation(portal.parameters());
    ResultEncoder encoder =
        new ResultEncoder(results, evaluation, plan.types(), portal.resultFormats());
    if (isWrittenAtOnce(portal, plan, maxRows, evaluation, encoder)) {
      return;
    }
    boolean more = fetchWithRetries(portal, plan, evaluation, encoder, maxRows);
    ResultCursor ended = portal.cursor();
    if (more) {

      results.portalSuspended();
    } else {
      String tag = ended == null ? "SELECT 0" : ended.commandTag();
      portal.finish();
      results.commandComplete(tag);
    }
  }

  /// Runs and commits in one request a statement that is its whole transaction and changes one row
  /// by key. Returns false, having changed nothing, if that is not possible.
  private boolean isWrittenAtOnce(
      Portal portal,
      PlannedStatement plan,
      int maxRows,
      EvaluationContext evaluation,
      ResultEncoder encoder) {
    PointWrite write = plan.pointWrite();
    if (write == null
        || maxRows != 0
        || results.sent().isWithheld()
        || portal.cursor() != null
        || !attempts.isAlone()
        || !schema.isUntouched()
        || kv.inheritsLocks()) {
      return false;
    }
    PointWrite.Bound bound = write.bind(evaluation);
    if (bound == null) {
      return false;
    }
    Transaction open = executor.beginStatement(plan);
    if (!(open.writeAndCommit(bound.key(), bound.program())
        instanceof PointWriteResult.Done(long rows, byte[] output))) {
      return false;
    }
    write.count(executor.usage(), rows);
    List<SqlType> types = write.returningTypes();
    if (types != null && rows > 0) {
      // The write is committed, so a timeout must not report it as failed any more.
      try (var _ = Work.stoppedOnlyBy(StopSignal.NEVER)) {
        Batch returned = BatchCodec.decode(output, types);
        encoder.rows(returned, 0, returned.size());
      }
    }
    portal.finish();
    results.commandComplete(PlanExecutor.tagOf(plan.plan()) + " " + rows);
    return true;
  }

  private boolean fetch(
      Portal portal,
      ResultCursor cursor,
      int maxRows,
      ResultEncoder encoder,
      @Nullable Speculation speculation) {
    if (speculation == null) {
      return portal.fetch(cursor, maxRows, encoder);
    }
    return kv.open()
        .statements()
        .speculating(speculation, () -> portal.fetch(cursor, maxRows, encoder));
  }

  /// At READ COMMITTED, and in a first statement, a conflict causes a retry on a new snapshot.
  private boolean fetchWithRetries(
      Portal portal,
      PlannedStatement plan,
      EvaluationContext evaluation,
      ResultEncoder encoder,
      int maxRows) {
    long mark = results.mark();
    boolean resumed = portal.cursor() != null; // if so, the client already has some of its rows

    boolean more =
        executor
            .retries()
            .run(
                () -> {
                  ResultCursor cursor = portal.cursor();
                  if (cursor == null) {
                    cursor = executor.open(plan, evaluation);
                    portal.open(cursor);
                  }
                  Speculation speculation =
                      resumed ? null : speculations.of(plan, () -> results.mark() == mark);
                  return fetch(portal, cursor, maxRows, encoder, speculation);
                },
                () -> !resumed && results.canRewind(mark),
                () -> {
                  var _ = results.rewind(mark);
                  portal.close();
                });
    if (more) {
      portal.suspend(kv.open(), plan);
    }
    executor.runKeyActionsAndTriggers(Objects.requireNonNull(portal.cursor()).references());
    kv.open().statements().end();
    return more;
  }
}
