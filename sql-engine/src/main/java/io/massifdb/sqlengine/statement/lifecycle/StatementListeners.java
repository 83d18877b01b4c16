package io.massifdb.sqlengine.statement.lifecycle;

import io.massifdb.cluster.metrics.Metrics;
import io.massifdb.ddl.store.CatalogStore;
import io.massifdb.sqlengine.state.activity.RunningStatement;
import io.massifdb.sqlengine.statement.telemetry.SlowStatements;
import io.massifdb.sqlengine.statement.telemetry.StatementTrace;
import io.massifdb.sqlengine.statement.telemetry.Telemetry;
import io.massifdb.sqlengine.transaction.SessionTransaction;
import io.massifdb.sqlengine.transaction.context.SessionContext;
import io.massifdb.sqlengine.transaction.usage.SessionUsage;
import org.jspecify.annotations.Nullable;

/**
 * Who hears of the statements of a session, on its thread. None of them may throw. They have no
 * common interface, because calls through one cost a read by key half a percent.
 */
public final class StatementListeners {
  private final @Nullable StatementTrace trace;
  private final SlowStatements slow;
  private final StatementMetrics metrics;
  private final SessionUsage usage;
  private final SessionStatistics statistics;

  public StatementListeners(
      CatalogStore catalog,
      Metrics nodeMetrics,
      Telemetry telemetry,
      SessionContext session,
      SessionTransaction transaction,
      SessionStatistics statistics,
      int processId) {
    trace =
        telemetry.tracer().isOn()
            ? new StatementTrace(catalog, telemetry, session, transaction, processId)
            : null;
    slow = new SlowStatements(catalog, session, processId);
    metrics = new StatementMetrics(nodeMetrics, transaction);
    usage = session.usage();
    this.statistics = statistics;
  }

  /** The next statements are parts of this text, which has the comments around them too. */
  void textArrives(String text) {
    if (trace != null) {
      trace.textArrives(text);
    }
  }

  /** Before any work. */
  void begins(RunningStatement statement) {
    if (trace != null) {
      trace.begins(statement);
    }
    usage.begins(statement);
  }

  /** After the commit of a statement that is its whole transaction; once for all its attempts. */
  void ends(RunningStatement statement) {
    statistics.ends(statement);
    usage.ends(statement);
    metrics.ends(statement);
    slow.ends(statement);
    if (trace != null) {
      trace.ends(statement);
    }
  }
}
