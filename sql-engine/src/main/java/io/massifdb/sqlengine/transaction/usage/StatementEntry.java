package io.massifdb.sqlengine.transaction.usage;

import io.massifdb.planner.plan.PhysicalPlan;
import io.massifdb.sqlengine.state.activity.RunningStatement;
import io.massifdb.systemcatalog.state.StatementCost;
import io.massifdb.systemcatalog.state.Timing;
import java.util.List;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/// A mutable accumulator for a [StatementCost]. Thread-safe.
final class StatementEntry {
  private static final double DECAY = 0.99;

  final StatementCost.Key key;
  private final String user;
  private final String query;
  private final ReentrantLock lock = new ReentrantLock();
  private final Durations planning = new Durations();
  private final Durations execution = new Durations();
  private final Durations whole = new Durations();
  private long rows;
  private long errors;
  private long retries;
  private long temporaryBytes;
  private long lockNanos;
  private long consensusNanos;
  private long oracleNanos;
  private long lastRunNanos;
  private @Nullable String lastError;

  /// The statement's total time, with older time decayed. Entries with the lowest worth are evicted
  /// first.
  private double worth;

  private volatile @Nullable PhysicalPlan plan;
  private long planBytes;
  private volatile boolean dropped;

  StatementEntry(StatementCost.Key key, String user, String query) {
    this.key = key;
    this.user = user;
    this.query = query;
  }

  void planned(long nanos) {
    lock.lock();
    try {
      planning.add(nanos);
      worth += nanos;
    } finally {
      lock.unlock();
    }
  }

  /// @param error an SQLSTATE; null for success
  /// @param wholeBefore for a remainder, the nanoseconds that its statement had already taken
  /// @param executionBefore the same without planning
  void ran(
      RunningStatement run,
      @Nullable String error,
      long spilledBytes,
      long wholeBefore,
      long executionBefore) {
    long executionNanos = run.nanos() - run.planningNanos();
    lock.lock();
    try {
      if (run.isRemainder() && whole.isEmpty()) {
        return; // its statement was reset or evicted
      }
      if (run.isRemainder()) {
        whole.extend(wholeBefore, run.nanos());
        execution.extend(executionBefore, error == null ? executionNanos : 0);
      } else {
        whole.add(run.nanos());
        if (error == null) {
          execution.add(executionNanos);
        }
      }
      if (error != null) {
        errors++;
        lastError = error;
      }
      rows += run.rows();
      retries += run.retries();
      temporaryBytes += spilledBytes;
      lockNanos += run.lockNanos();
      consensusNanos += run.consensusNanos();
      oracleNanos += run.oracleNanos();
      lastRunNanos = run.startedNanos() + run.nanos();
      worth += run.nanos();
    } finally {
      lock.unlock();
    }
  }

  /// Counts the last error as a retry instead, because the server runs the statement again.
  void repeated() {
    lock.lock();
    try {
      if (errors > 0) {
        retries++;
        errors--;
        lastError = errors == 0 ? null : lastError;
      }
    } finally {
      lock.unlock();
    }
  }

  @Nullable PhysicalPlan plan() {
    return plan;
  }

  /// Replaces the kept plan, and returns the change in retained bytes.
  long keep(@Nullable PhysicalPlan latest, long bytes) {
    lock.lock();
    try {
      long before = planBytes;
      plan = dropped ? null : latest;
      planBytes = plan == null ? 0 : bytes;
      return planBytes - before;
    } finally {
      lock.unlock();
    }
  }

  /// Marks the entry as dropped, and returns the change in retained bytes.
  long drop() {
    dropped = true;
    return keep(null, 0);
  }

  boolean isDropped() {
    return dropped;
  }

  /// Decays the entry's worth and returns it.
  double age() {
    lock.lock();
    try {
      worth *= DECAY;
      return worth;
    } finally {
      lock.unlock();
    }
  }

  /// @param zeroMicros the time of day at which the monotonic clock read zero
  StatementCost cost(long nodeId, long zeroMicros) {
    lock.lock();
    try {
      Timing runs = whole.timing();
      boolean ran = runs.count() > 0;
      return new StatementCost(
          key,
          user,
          query,
          planning.timing(),
          execution.timing(),
          runs,
          new StatementCost.Totals(
              rows, errors, retries, temporaryBytes, lockNanos, consensusNanos, oracleNanos),
          ran ? zeroMicros + lastRunNanos / 1000 : 0,
          lastError,
          ran ? List.of(nodeId) : List.of(),
          null);
    } finally {
      lock.unlock();
    }
  }
}
