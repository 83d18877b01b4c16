package io.massifdb.txnlayer.speculation;

import java.time.Duration;
import java.util.concurrent.locks.ReentrantLock;

/// Learns whether the rows that one statement reads from one index are usually written afterwards.
/// A new read locks from the start, because otherwise all transactions that begin together would
/// have to fail first. Times are on the monotonic clock. Thread-safe; changed under `lock`.
public final class ReadProfile {
  /// A credit lets the read lock once more without a write following.
  private static final int CREDIT_FIRST = 4;

  private static final int CREDIT_OF_WRITE = 4;
  private static final int CREDIT_OF_CONTENDED_WRITE = 16;
  private static final int CREDIT_MAX = 32;

  /// One failure offsets this many granted locks, so the third failure in a short time takes
  /// effect.
  private static final int CYCLE_WEIGHT = 32;

  private static final int CYCLES_MAX = 2 * CYCLE_WEIGHT;
  private static final int TIMEOUT_WEIGHT = 4;
  private static final int TIMEOUTS_MAX = 8 * TIMEOUT_WEIGHT;

  private static final long CONTENDED_NANOS = Duration.ofSeconds(5).toNanos();
  private static final long GATED_NANOS = Duration.ofSeconds(5).toNanos();
  private static final long PAUSED_NANOS = Duration.ofSeconds(2).toNanos();
  private static final long FORGOTTEN_NANOS = Duration.ofMinutes(10).toNanos();

  private final ReentrantLock lock = new ReentrantLock();
  private volatile int credit = CREDIT_FIRST;
  private volatile long writtenAt;
  private volatile long contendedUntil;
  private volatile long gatedUntil;
  private volatile long pausedUntil;

  /// Starts at its limit, so that a single cycle among the first locks turns the gate on.
  private int cycles = CYCLES_MAX + CYCLE_WEIGHT / 2;

  private int timeouts;

  public ReadProfile(long now) {
    writtenAt = now;
    contendedUntil = now;
    gatedUntil = now;
    pausedUntil = now;
  }

  public boolean locks(long now) {
    return credit > 0
        && (now - pausedUntil >= 0 || isGated(now))
        && now - writtenAt < FORGOTTEN_NANOS;
  }

  /// Whether transactions have recently queued for these rows.
  public boolean isContended(long now) {
    return now - contendedUntil < 0;
  }

  /// Whether transactions must queue at the table's gate key, because they have recently waited in
  /// cycles.
  public boolean isGated(long now) {
    return now - gatedUntil < 0;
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
    lock.lock();
    try {
      cycles = Math.max(0, cycles - 1);
      timeouts = Math.max(0, timeouts - 1);
    } finally {
      lock.unlock();
    }
  }

  /// Records that the lock's holder was waiting for a row that the reader had locked.
  public void metCycle(long now) {
    lock.lock();
    try {
      cycles += CYCLE_WEIGHT;
      if (cycles > CYCLES_MAX) {
        cycles = CYCLES_MAX;
        gatedUntil = now + GATED_NANOS; // the gate also ends the timeouts that cycles caused
        timeouts = 0;
        contended(now);
      }
    } finally {
      lock.unlock();
    }
  }

  /// Records that the read waited without getting the lock.
  public void timedOut(long now) {
    lock.lock();
    try {
      timeouts += TIMEOUT_WEIGHT;
      if (timeouts > TIMEOUTS_MAX) {
        timeouts = TIMEOUTS_MAX;
        pausedUntil = now + PAUSED_NANOS;
      }
    } finally {
      lock.unlock();
    }
  }
}
