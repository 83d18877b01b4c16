package io.massifdb.sqlengine.session.resources;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.call.Backends;
import io.massifdb.pgwire.ResultSink;
import io.massifdb.sqlengine.state.authorization.Authorizer;
import io.massifdb.sqlengine.state.monitor.ClusterBackends;
import io.massifdb.sqlengine.state.monitor.SessionMonitor;
import io.massifdb.sqlengine.transaction.DrawnValues;
import io.massifdb.sqlengine.transaction.user.SessionUser;
import io.massifdb.systemcatalog.state.SystemState.SessionActivity;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/// Implements `pg_cancel_backend` and `pg_terminate_backend`. A user may signal sessions on any
/// node that belong to that user or to a role that the user is a member of. Only a superuser may
/// signal a superuser's session.
public final class SessionSignals implements Backends {
  private final SessionUser user;
  private final ClusterBackends backends;
  private final ResultSink results;
  private final SessionMonitor monitor;
  private final DrawnValues drawn;

  private record Signal(int processId, boolean terminates) {}

  public SessionSignals(
      SessionUser user,
      ClusterBackends backends,
      ResultSink results,
      SessionMonitor monitor,
      DrawnValues drawn) {
    this.drawn = drawn;
    this.user = user;
    this.backends = backends;
    this.results = results;
    this.monitor = monitor;
  }

  @Override
  public List<Integer> blockersOf(int processId) {
    return monitor.blockersOf(processId);
  }

  @Override
  public boolean cancel(int processId) {
    return once(
        new Signal(processId, false),
        () -> mayReach(processId, /* terminate= */ false) && backends.cancel(processId));
  }

  /// A repeat of the transaction must not hit what the other session has gone on to do.
  private boolean once(Signal signal, BooleanSupplier send) {
    return drawn.once(signal, () -> send.getAsBoolean() ? 1 : 0) == 1;
  }

  @Override
  public boolean terminate(int processId, long waitMillis) {
    if (waitMillis < 0) {
      throw new SqlException(
          SqlState.NUMERIC_VALUE_OUT_OF_RANGE, "\"timeout\" must not be negative");
    }
    return once(new Signal(processId, true), () -> terminateNow(processId, waitMillis));
  }

  private boolean terminateNow(int processId, long waitMillis) {
    if (!mayReach(processId, /* terminate= */ true)) {
      return false;
    }
    boolean ended = backends.terminate(processId, Duration.ofMillis(waitMillis));
    if (!ended && waitMillis > 0) {
      results.notice(
          "WARNING",
          "01000",
          "backend with PID %d did not terminate within %d milliseconds"
              .formatted(processId, waitMillis));
    }
    return ended;
  }

  private boolean mayReach(int processId, boolean terminate) {
    Optional<SessionActivity> target = backends.find(processId);
    if (target.isEmpty()) {
      results.notice(
          "WARNING", "01000", "PID " + processId + " is not a PostgreSQL backend process");
      return false;
    }
    Authorizer.checkSignal(user.rights(), target.get().user(), terminate);
    return true;
  }
}
