package io.massifdb.sqlengine.explain;

import io.massifdb.pgwire.MessageWriter;
import io.massifdb.sqlengine.execution.PlanExecutor;
import io.massifdb.sqlengine.prepared.Arguments;
import io.massifdb.sqlengine.session.SqlServices;
import io.massifdb.sqlengine.session.TextRows;
import io.massifdb.sqlengine.transaction.Attempts;
import io.massifdb.sqlengine.transaction.SessionCommit;
import io.massifdb.sqlengine.transaction.SessionTransaction;
import io.massifdb.sqlfrontend.tree.ParsedStatement;
import io.massifdb.sqlfrontend.tree.Statement;
import java.util.List;

/** Runs an EXPLAIN statement and writes the lines that {@link Explainer} makes. */
public final class ExplainCommand {
  private final SqlServices services;
  private final MessageWriter writer;
  private final TextRows rows;
  private final SessionTransaction transaction;
  private final Attempts attempts;
  private final PlanExecutor executor;
  private final SessionCommit commit;

  public ExplainCommand(
      SqlServices services,
      MessageWriter writer,
      TextRows rows,
      SessionTransaction transaction,
      Attempts attempts,
      PlanExecutor executor,
      SessionCommit commit) {
    this.services = services;
    this.writer = writer;
    this.rows = rows;
    this.transaction = transaction;
    this.attempts = attempts;
    this.executor = executor;
    this.commit = commit;
  }

  public void run(
      Statement.Explain explain,
      ParsedStatement parsed,
      Arguments arguments,
      boolean describeRows) {
    Explainer explainer = new Explainer(services, executor, explain);
    transaction.ensure();
    ParsedStatement inner =
        new ParsedStatement(
            explain.statement(),
            ExplainText.withoutExplain(parsed.sql()),
            parsed.offset(),
            parsed.parameterCount(),
            List.of());
    List<String> lines = explainer.explain(inner, arguments, this::commitIfAlone);
    rows.describe(List.of(Explainer.column(explain)), describeRows);
    lines.forEach(rows::row);
    writer.commandComplete("EXPLAIN");
  }

  /** Writes leave the gateway only at the commit, so EXPLAIN ANALYZE measures the commit too. */
  private void commitIfAlone() {
    if (attempts.isAlone()) {
      commit.commit();
    }
  }
}
