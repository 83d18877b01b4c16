package io.massifdb.sqlengine.state.settings;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.kvapi.admission.Work;
import io.massifdb.kvapi.seam.Clock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/// Stops a session's running statement: on the user's request, on a timeout, or because the session
/// ends. This is the only part of a session that other threads use. A cancel or timeout that
/// arrives when no statement runs, or after its statement has ended, has no effect.
public final class Interruption {
  private final ReentrantLock lock = new ReentrantLock();
  private final Clock clock;
  private final Runnable endWaiting;
  private volatile String activity = "";
  private volatile @Nullable SqlException reason;
  private volatile @Nullable BooleanSupplier jobStopped;
  private volatile boolean closed;
  private volatile boolean mustEnd;
  private volatile boolean terminated;
  private long statements;
  private boolean isRepeating;

  /// Why the next statement must stop. To its client, a repeat is part of one running statement.
  private @Nullable SqlException pending;

  /// @param endWaiting aborts the running statement's wait; callable from any thread
  public Interruption(Clock clock, Runnable endWaiting) {
    this.clock = clock;
    this.endWaiting = endWaiting;
  }

  /// Marks the start of a statement, which can be stopped from now on.
  public void begin(String sql) {
    lock.lock();
    try {
      if (terminated) {
        throw shutdown();
      }
      SqlException stopped = pending;
      pending = null;
      if (stopped != null) {
        throw stopped;
      }
      statements++;
      mustEnd = false;
      activity = sql;
    } finally {
      lock.unlock();
    }
  }

  public void end() {
    lock.lock();
    try {
      activity = "";
      pending = isRepeating && reason != null ? reason : pending;
      reason = null;
    } finally {
      lock.unlock();
    }
  }

  /// While a transaction is repeated, a cancellation between two statements stops the next.
  public void setRepeating(boolean on) {
    lock.lock();
    try {
      isRepeating = on;
    } finally {
      lock.unlock();
    }
  }

  /// Drops a cancellation that no statement has taken, because its client has been answered.
  public void forgetPending() {
    lock.lock();
    try {
      pending = null;
    } finally {
      lock.unlock();
    }
  }

  /// Stops the running statement when the limit has passed.
  public Clock.Timer stopAfter(Timeouts.@Nullable Limit limit) {
    if (limit == null) {
      return () -> {};
    }
    long meant = statements;
    if (limit.after().isZero()) {
      passed(limit, meant); // a short statement would end before any timer
      return () -> {};
    }
    return clock.schedule(limit.after(), () -> passed(limit, meant));
  }

  private void passed(Timeouts.Limit limit, long meant) {
    lock.lock();
    try {
      if (meant == statements && !activity.isEmpty()) {
        mustEnd = limit.ends();
        stop(limit.error());
      }
    } finally {
      lock.unlock();
    }
  }

  /// Cancels the running statement at the user's request.
  public void cancel() {
    lock.lock();
    try {
      SqlException why =
          new SqlException(SqlState.QUERY_CANCELED, "canceling statement due to user request");
      if (!activity.isEmpty()) {
        stop(why);
      } else if (isRepeating) {
        pending = why;
      }
    } finally {
      lock.unlock();
    }
  }

  /// Terminates the session, and its running statement if there is one.
  public void terminate() {
    lock.lock();
    try {
      terminated = true;
      if (!activity.isEmpty()) {
        stop(shutdown());
      }
    } finally {
      lock.unlock();
    }
  }

  private static SqlException shutdown() {
    return new SqlException(
        SqlState.ADMIN_SHUTDOWN, "terminating connection due to administrator command");
  }

  private void stop(SqlException why) {
    reason = why;
    endWaiting.run();
  }

  /// Clears a cancellation or timeout that a routine catches. Returns false if the session has to
  /// end.
  public boolean dismiss() {
    lock.lock();
    try {
      if (mustEnd() || closed) {
        return false;
      }
      reason = null;
      return true;
    } finally {
      lock.unlock();
    }
  }

  /// Marks the session as closed, which stops whatever it still runs.
  public void close() {
    closed = true;
  }

  /// Returns why the statement must stop, or null if it need not.
  public @Nullable SqlException reason() {
    SqlException why = reason;
    BooleanSupplier stopped = jobStopped;
    return why == null && stopped != null && stopped.getAsBoolean()
        ? new SqlException(SqlState.QUERY_CANCELED, "the statement's job was stopped")
        : why;
  }

  /// Whether the session must end after the last statement, because of a timeout or a termination.
  public boolean mustEnd() {
    return mustEnd || terminated;
  }

  /// Throws if the statement must stop. Long-running work calls this regularly.
  public void check() {
    SqlException why = reason();
    if (why != null) {
      throw why;
    }
    if (closed) {
      throw shutdown();
    }
  }

  /// Until the scope is closed, the statement also stops when the job that it runs is stopped.
  public Work.Scope alsoWhen(BooleanSupplier stopped) {
    jobStopped = stopped;
    return () -> jobStopped = null;
  }
}
