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
  private final RecentRuns recent = new RecentRuns();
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
  private volatile @Nullable String fullText;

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
    long endedNanos = run.startedNanos() + run.nanos();
    lock.lock();
    try {
      if (run.isRemainder() && whole.isEmpty()) {
        return; // its statement was reset or evicted
      }
      if (!run.isRemainder() && recent.needsSlice(endedNanos)) {
        recent.beginSlice(endedNanos, sums());
      }
      recent.ran(endedNanos, wholeBefore + run.nanos());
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
      lastRunNanos = endedNanos;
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

  /// The text of a statement that is too long for its [StatementCost]; null if it is not kept.
  @Nullable String fullText() {
    return fullText;
  }

  /// Replaces the kept text, and returns the change in retained characters.
  int keepText(@Nullable String text) {
    lock.lock();
    try {
      String before = fullText;
      String after = dropped ? null : text;
      fullText = after;
      return (after == null ? 0 : after.length()) - (before == null ? 0 : before.length());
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
          totals(),
          ran ? zeroMicros + lastRunNanos / 1000 : 0,
          lastError,
          ran ? List.of(nodeId) : List.of(),
          null);
    } finally {
      lock.unlock();
    }
  }

  /// As [#cost], for the runs that ended from `sinceNanos` on; null if there are none. Of the
  /// timings, it fills only the counts and the total and maximum of whole runs.
  @Nullable StatementCost costSince(long sinceNanos, long nodeId, long zeroMicros) {
    lock.lock();
    try {
      RecentRuns.Period period = recent.since(sinceNanos, sums());
      if (period == null) {
        return null;
      }
      RecentRuns.Sums sums = period.sums();
      return new StatementCost(
          key,
          user,
          query,
          new Timing(0, 0, 0, 0, 0),
          new Timing(sums.calls(), 0, 0, 0, 0),
          new Timing(sums.runs(), sums.millis(), 0, period.longestNanos() / 1e6, 0),
          sums.totals(),
          zeroMicros + lastRunNanos / 1000,
          sums.totals().errors() > 0 ? lastError : null,
          List.of(nodeId),
          null);
    } finally {
      lock.unlock();
    }
  }

  private RecentRuns.Sums sums() {
    Timing runs = whole.timing();
    return new RecentRuns.Sums(execution.timing().count(), runs.count(), runs.total(), totals());
  }

  private StatementCost.Totals totals() {
    return new StatementCost.Totals(
        rows, errors, retries, temporaryBytes, lockNanos, consensusNanos, oracleNanos);
  }
}
