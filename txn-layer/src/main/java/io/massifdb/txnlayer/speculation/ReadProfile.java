package io.massifdb.txnlayer.speculation;

import java.time.Duration;
import java.util.concurrent.locks.ReentrantLock;

/// Learns whether the rows that one statement reads from one index are usually written afterwards,
/// and whether its transaction writes at all. A new read locks from the start, because otherwise
/// all transactions that begin together would have to fail first. Times are on the monotonic clock.
/// Thread-safe; changed under `lock`.
public final class ReadProfile {
  /// A credit lets the read lock once more without a write following.
  private static final int CREDIT_FIRST = 4;

  private static final int CREDIT_OF_WRITE = 4;
  private static final int CREDIT_OF_CONTENDED_WRITE = 16;
  private static final int CREDIT_MAX = 32;

  /// One timeout offsets this many granted locks.
  private static final int TIMEOUT_WEIGHT = 4;

  private static final int TIMEOUTS_MAX = 8 * TIMEOUT_WEIGHT;

  private static final long CONTENDED_NANOS = Duration.ofSeconds(5).toNanos();
  private static final long PAUSED_NANOS = Duration.ofSeconds(2).toNanos();
  private static final long FORGOTTEN_NANOS = Duration.ofMinutes(10).toNanos();

  private final TableProfile table;
  private final ReentrantLock lock = new ReentrantLock();
  private volatile int credit = CREDIT_FIRST;
  private volatile long writtenAt;
  private volatile long contendedUntil;
  private volatile long pausedUntil;

  /// Like `credit`, but earned by a write of any row. A lost update of it does no harm.
  private volatile int writerCredit = CREDIT_FIRST;

  private int timeouts;

  public ReadProfile(TableProfile table, long now) {
    this.table = table;
    writtenAt = now;
    contendedUntil = now;
    pausedUntil = now;
  }

  public TableProfile table() {
    return table;
  }

  /// Whether the transaction is likely to write the rows of this read.
  public boolean expectsWrite(long now) {
    return credit > 0 && now - writtenAt < FORGOTTEN_NANOS;
  }

  /// Whether the transaction is likely to write anything.
  public boolean expectsWriter() {
    return writerCredit > 0;
  }

  /// Whether the read should not lock for a while, because it has often waited in vain.
  public boolean isPaused(long now) {
    return now - pausedUntil < 0 && !table.isGated(now);
  }

  /// Whether transactions have recently queued for these rows, or failed over them.
  public boolean isContended(long now) {
    return now - contendedUntil < 0 || table.isFragile(now) || table.isGated(now);
  }

  public void transactionEnded(boolean hasWritten) {
    writerCredit = Math.clamp(writerCredit + (hasWritten ? CREDIT_OF_WRITE : -1L), 0, CREDIT_MAX);
  }

  /// Records that another transaction held or committed the row during the read.
  public void contended(long now) {
    contendedUntil = now + CONTENDED_NANOS;
  }

  /// Records that the transaction wrote a row that it had read.
  public void written(boolean contended, long now) {
    writtenAt = now;
    addCredit(contended ? CREDIT_OF_CONTENDED_WRITE : CREDIT_OF_WRITE);
  }

  /// Records that the transaction ended without such a write.
  public void notWritten() {
    if (credit > 0) {
      addCredit(-1);
    }
  }

  private void addCredit(int more) {
    lock.lock();
    try {
      credit = Math.clamp((long) credit + more, 0, CREDIT_MAX);
    } finally {
      lock.unlock();
    }
  }

  public void granted() {
    table.granted();
    addTimeouts(-1);
  }

  /// Records that the lock's holder was waiting for a row that the reader had locked.
  public void metCycle(long now) {
    if (table.metCycle(now)) {
      addTimeouts(-TIMEOUTS_MAX); // The gate also ends the timeouts that cycles caused.
    }
  }

  /// Records that the read waited without getting the lock.
  public void timedOut(long now) {
    if (addTimeouts(TIMEOUT_WEIGHT)) {
      pausedUntil = now + PAUSED_NANOS;
    }
  }

  /// Returns whether they have exceeded their limit.
  private boolean addTimeouts(int more) {
    lock.lock();
    try {
      int sum = timeouts + more;
      timeouts = Math.clamp(sum, 0, TIMEOUTS_MAX);
      return sum > TIMEOUTS_MAX;
    } finally {
      lock.unlock();
    }
  }
}
