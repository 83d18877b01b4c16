package io.massifdb.sqlengine.session.dispatch;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.kvapi.seam.Clock;
import io.massifdb.sqlengine.execution.PlanExecutor;
import io.massifdb.sqlengine.execution.portal.Arguments;
import io.massifdb.sqlengine.execution.portal.Portal;
import io.massifdb.sqlengine.execution.portal.TextRows;
import io.massifdb.sqlengine.execution.retry.Attempts;
import io.massifdb.sqlengine.state.plancache.StatementPlanner;
import io.massifdb.sqlengine.statement.commit.SessionCommit;
import io.massifdb.sqlengine.statement.explain.ExplainText;
import io.massifdb.sqlengine.statement.explain.Explainer;
import io.massifdb.sqlengine.transaction.BlockStatus;
import io.massifdb.sqlfrontend.tree.ParsedStatement;
import io.massifdb.sqlfrontend.tree.Utility;
import java.util.List;

/// Runs an EXPLAIN statement and writes the lines that [Explainer] makes.
public final class ExplainCommand {
  private final StatementPlanner planner;
  private final Clock clock;
  private final TextRows rows;
  private final BlockStatus status;
  private final Attempts attempts;
  private final PlanExecutor executor;
  private final SessionCommit commit;

  public ExplainCommand(
      StatementPlanner planner,
      Clock clock,
      TextRows rows,
      BlockStatus status,
      Attempts attempts,
      PlanExecutor executor,
      SessionCommit commit) {
    this.planner = planner;
    this.clock = clock;
    this.rows = rows;
    this.status = status;
    this.attempts = attempts;
    this.executor = executor;
    this.commit = commit;
  }

  public void run(
      Utility.Explain explain, ParsedStatement parsed, Arguments arguments, boolean describeRows) {
    ParsedStatement inner = ExplainText.explained(explain, parsed);
    Utility.Explain resolved =
        new Utility.Explain(inner.statement(), explain.analyze(), explain.options());
    write(
        new Explainer(planner, clock, executor, resolved), explain, inner, arguments, describeRows);
  }

  /// EXPLAIN EXECUTE.
  public void run(Utility.Explain explain, Portal portal, boolean describeRows) {
    ParsedStatement inner = portal.statement().parsed();
    if (inner == null || inner.asOf() != null) {
      throw new SqlException(
          SqlState.FEATURE_NOT_SUPPORTED, "this prepared statement cannot be explained");
    }
    Utility.Explain resolved =
        new Utility.Explain(inner.statement(), explain.analyze(), explain.options());
    write(
        new Explainer(planner, clock, executor, resolved),
        explain,
        inner,
        portal.arguments(),
        describeRows);
  }

  private void write(
      Explainer explainer,
      Utility.Explain explain,
      ParsedStatement inner,
      Arguments arguments,
      boolean describeRows) {
    status.ensure();
    List<String> lines = explainer.explain(inner, arguments, this::commitIfAlone);
    rows.describe(List.of(Explainer.column(explain)), describeRows);
    lines.forEach(rows::row);
  }

  /// Writes leave the gateway only at the commit, so EXPLAIN ANALYZE measures the commit too.
  private void commitIfAlone() {
    if (attempts.isAlone()) {
      commit.commit();
    }
  }
}
