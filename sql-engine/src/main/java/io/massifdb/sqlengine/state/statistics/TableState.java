package io.massifdb.sqlengine.state.statistics;

import io.massifdb.planner.statistics.TableStatistics;
import java.util.Arrays;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/// A node's statistics of one table: its last analysis, and the rows that this node's sessions have
/// written since. Thread-safe.
final class TableState {
  /// A table that grew by fewer rows is cheap to read by any plan.
  private static final long GROWTH_MIN = 250;

  /// Rows that committed transactions inserted, updated or deleted.
  private final AtomicLong changed = new AtomicLong();

  /// Rows that committed transactions inserted, less those that they deleted.
  private final AtomicLong added = new AtomicLong();

  /// The net rows added by open transactions. An analysis does not see them, so it does not reset
  /// this count.
  private final AtomicLong uncommitted = new AtomicLong();

  /// Counts the committed transactions that wrote rows. Nothing resets it.
  private final AtomicLong writers = new AtomicLong();

  private final ReentrantLock lock = new ReentrantLock();
  private byte @Nullable [] stored;
  private volatile @Nullable TableStatistics analyzed;
  private volatile TableStatistics current = TableStatistics.UNKNOWN;

  @Nullable TableStatistics analyzed() {
    return analyzed;
  }

  /// Returns the last analysis, scaled up if the table has doubled since.
  TableStatistics current() {
    return current;
  }

  boolean isStoredAs(byte @Nullable [] encoded) {
    lock.lock();
    try {
      return Arrays.equals(stored, encoded);
    } finally {
      lock.unlock();
    }
  }

  /// Both arguments are null to mark the table as never analysed.
  void replace(byte @Nullable [] encoded, @Nullable TableStatistics statistics) {
    lock.lock();
    try {
      stored = encoded;
      analyzed = statistics;
      current = statistics == null ? TableStatistics.UNKNOWN : statistics;
      var _ = resize();
    } finally {
      lock.unlock();
    }
  }

  /// Resets the counts, since an analysis has seen everything committed so far.
  void restartCounts() {
    changed.set(0);
    added.set(0);
  }

  long writers() {
    return writers.get();
  }

  /// Returns whether [#current] has changed.
  boolean count(long changedRows, long addedRows, long uncommittedRows) {
    if (changedRows > 0) {
      changed.addAndGet(changedRows);
      writers.incrementAndGet();
    }
    if (addedRows == 0 && uncommittedRows == 0) {
      return false;
    }
    added.addAndGet(addedRows);
    uncommitted.addAndGet(uncommittedRows);
    return isFarOff(rows()) && resize();
  }

  private double rows() {
    TableStatistics known = analyzed;
    return (known == null ? 0 : known.rows()) + (double) (added.get() + uncommitted.get());
  }

  private TableStatistics base() {
    TableStatistics known = analyzed;
    return known == null ? TableStatistics.UNKNOWN : known;
  }

  /// The estimate rises when the rows double, and falls back when half of them are gone again.
  private boolean isFarOff(double rows) {
    double assumed = current.rows();
    return rows > 2 * assumed + GROWTH_MIN || (rows < assumed / 2 && assumed > base().rows());
  }

  private boolean resize() {
    lock.lock();
    try {
      double rows = rows();
      if (!isFarOff(rows)) {
        return false;
      }
      TableStatistics base = base();
      current = rows > base.rows() ? base.grownTo(rows) : base;
      return true;
    } finally {
      lock.unlock();
    }
  }

  boolean isBeingLoaded() {
    return uncommitted.get() > 0;
  }

  long changed() {
    return changed.get();
  }

  /// Whether the table is to be analysed again after so many changes.
  boolean isDue(long changes) {
    TableStatistics known = analyzed;
    return AnalysisRule.isDue(changes, known == null ? 0 : known.rows());
  }
}
