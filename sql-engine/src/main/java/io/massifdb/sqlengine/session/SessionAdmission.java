package io.massifdb.sqlengine.session;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.kvapi.admission.Account;
import io.massifdb.kvapi.admission.Admission;
import io.massifdb.kvapi.admission.Priority;
import io.massifdb.kvapi.admission.StopSignal;
import io.massifdb.kvapi.admission.WaitAccount;
import io.massifdb.kvapi.admission.Work;
import io.massifdb.sqlengine.state.settings.Interruption;
import org.jspecify.annotations.Nullable;

/// Puts a session's thread under admission control. All messages of one round (a query text, a
/// batch up to its Sync, a COPY) share one account of processor time. Confined to the session's
/// thread, except [#clientDisconnected] and [#reason].
final class SessionAdmission implements StopSignal {
  private static final SqlState INSUFFICIENT_RESOURCES = new SqlState("53000");

  /// Lets a short statement complete even if its client closes the socket right after sending it.
  private static final long GRACE_NANOS = 100_000_000;

  private final Admission admission;
  private final Interruption interruption;
  private final WaitAccount waits;
  private volatile Account account = new Account(Priority.FRESH);
  private volatile boolean disconnected;
  private @Nullable Work work;

  SessionAdmission(Admission admission, Interruption interruption, WaitAccount waits) {
    this.admission = admission;
    this.interruption = interruption;
    this.waits = waits;
  }

  /// The thread serves messages until it closes the result.
  Work.Scope serve(boolean inRound) {
    if (!inRound) {
      account = new Account(Priority.FRESH);
    }
    Work begun = admission.begin(account, this);
    Work.waitsFor(waits);
    work = begun;
    return begun::close;
  }

  /// The thread's own work continues, and stops when a statement of the session is cancelled.
  Work.Scope serveInBackground() {
    Work.Scope stoppable = Work.stoppedOnlyBy(this);
    Work.waitsFor(waits);
    return () -> {
      Work.waitsFor(null);
      stoppable.close();
    };
  }

  void beginRound() {
    account = new Account(Priority.FRESH);
    if (work != null) {
      work.switchTo(account);
    }
  }

  /// From now on, admission control refuses no work of this round.
  void commitBegins() {
    account.accept();
  }

  void clientDisconnected() {
    disconnected = true;
  }

  @Override
  public @Nullable RuntimeException reason() {
    SqlException reason = interruption.reason();
    if (reason == null && disconnected && account.usedNanos() > GRACE_NANOS) {
      return new SqlException(SqlState.QUERY_CANCELED, "canceling statement: the client is gone");
    }
    return reason;
  }

  @Override
  public RuntimeException refusal(int waiting) {
    return new SqlException(
        INSUFFICIENT_RESOURCES,
        "the node is overloaded",
        waiting + " long-running tasks are waiting for a processor.",
        "Retry later or on another node, or run fewer long statements at once.");
  }
}
