package io.massifdb.sqlengine.state.settings;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.kvapi.admission.Work;
import io.massifdb.kvapi.seam.Clock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * How a session's running statement is told to stop: by its user, by a timeout, or because the
 * session ends. The only part of a session that other threads use. What comes when no statement
 * runs, or too late for the one that it was meant for, changes nothing.
 */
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

  /**
   * @param endWaiting ends what the running statement waits for, from any thread
   */
  public Interruption(Clock clock, Runnable endWaiting) {
    this.clock = clock;
    this.endWaiting = endWaiting;
  }

  /** From now on this statement can be stopped. */
  public void begin(String sql) {
    lock.lock();
    try {
      if (terminated) {
        throw shutdown();
      }
      statements++;
      mustEnd = false;
      activity = sql;
    } finally {
      lock.unlock();
    }
  }

  /** Nothing runs any more. */
  public void end() {
    lock.lock();
    try {
      activity = "";
      reason = null;
    } finally {
      lock.unlock();
    }
  }

  /** Stops the running statement when the limit has passed. */
  public Clock.Timer stopAfter(Timeouts.@Nullable Limit limit) {
    if (limit == null) {
      return () -> {};
    }
    long meant = statements;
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

  /** The user wants the running statement to end. */
  public void cancel() {
    lock.lock();
    try {
      if (!activity.isEmpty()) {
        stop(new SqlException(SqlState.QUERY_CANCELED, "canceling statement due to user request"));
      }
    } finally {
      lock.unlock();
    }
  }

  /** Somebody wants the session to end, with its running statement if there is one. */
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

  /** A routine catches a cancellation or timeout. False if the session has to end. */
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

  /** The session ends, and what it still runs. */
  public void close() {
    closed = true;
  }

  /** Why the statement is to stop; null while it is not. */
  public @Nullable SqlException reason() {
    SqlException why = reason;
    BooleanSupplier stopped = jobStopped;
    return why == null && stopped != null && stopped.getAsBoolean()
        ? new SqlException(SqlState.QUERY_CANCELED, "the statement's job was stopped")
        : why;
  }

  /**
   * Whether the session must end with the last statement: it took too long, or somebody ends it.
   */
  public boolean mustEnd() {
    return mustEnd || terminated;
  }

  /** Called now and then by what takes long; throws when it is to stop. */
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
