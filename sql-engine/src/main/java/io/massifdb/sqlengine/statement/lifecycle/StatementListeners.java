package io.massifdb.sqlengine.statement.lifecycle;

import io.massifdb.cluster.metrics.Metrics;
import io.massifdb.ddl.store.CatalogStore;
import io.massifdb.expression.SqlException;
import io.massifdb.sqlengine.state.activity.RunningStatement;
import io.massifdb.sqlengine.state.activity.ShownTransaction;
import io.massifdb.sqlengine.statement.telemetry.SlowStatements;
import io.massifdb.sqlengine.statement.telemetry.StatementTrace;
import io.massifdb.sqlengine.statement.telemetry.Telemetry;
import io.massifdb.sqlengine.transaction.BlockStatus;
import io.massifdb.sqlengine.transaction.context.SessionContext;
import io.massifdb.sqlengine.transaction.usage.SessionUsage;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// The listeners that are notified of a session's statements, on its thread. None of them may
/// throw. They have no common interface, because calling through one slows a point read by half a
/// percent.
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
      BlockStatus status,
      ShownTransaction shown,
      SessionStatistics statistics,
      Predicate<@Nullable Throwable> isUndecided,
      int processId) {
    trace =
        telemetry.tracer().isOn()
            ? new StatementTrace(catalog, telemetry, session, status, processId)
            : null;
    slow = new SlowStatements(catalog, session, processId);
    metrics = new StatementMetrics(nodeMetrics, status, shown, isUndecided);
    usage = session.usage();
    this.statistics = statistics;
  }

  /// Announces the client's text, including comments, that contains the next statements.
  void textArrives(String text) {
    if (trace != null) {
      trace.textArrives(text);
    }
  }

  void begins(RunningStatement statement) {
    if (trace != null) {
      trace.begins(statement);
    }
    usage.begins(statement);
  }

  /// Called once for all attempts, and after the commit if the statement is its whole transaction.
  void ends(RunningStatement statement) {
    statistics.ends(statement);
    usage.ends(statement);
    metrics.ends(statement);
    slow.ends(statement);
    if (trace != null) {
      trace.ends(statement);
    }
  }

  /// The last statement has ended with a conflict, for which its transaction is repeated.
  void repeatBegins() {
    usage.repeatBegins();
  }

  /// @param error what the client gets; null if the repeat has caught up
  void repeatEnds(@Nullable SqlException error) {
    usage.repeatEnds(error == null);
    if (error != null) {
      metrics.repeatFailed(error);
    }
  }
}
