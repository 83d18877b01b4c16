package io.massifdb.txnlayer.speculation;

import java.time.Duration;
import java.util.concurrent.locks.ReentrantLock;

/**
 * What became of the rows that one statement read from one index. A new read locks from the start:
 * had it to fail first, all transactions that begin together would. Times are of the monotonic
 * clock. Thread-safe; changed under {@code lock}.
 */
public final class ReadProfile {
  /** Each is a number of reads without a write that lock before the read stops locking. */
  private static final int CREDIT_FIRST = 4;

  private static final int CREDIT_OF_WRITE = 4;
  private static final int CREDIT_OF_CONTENDED_WRITE = 16;
  private static final int CREDIT_MAX = 32;

  /** A failure weighs so many locks that were granted; the third in a short time counts. */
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

  /** Starts at its limit: a cycle among the first locks says enough. */
  private int cycles = CYCLES_MAX + CYCLE_WEIGHT / 2;

  private int timeouts;

  public ReadProfile(long now) {
    writtenAt = now;
    contendedUntil = now;
    gatedUntil = now;
    pausedUntil = now;
  }

  /** Whether the next read should lock. */
  public boolean locks(long now) {
    return credit > 0
        && (now - pausedUntil >= 0 || isGated(now))
        && now - writtenAt < FORGOTTEN_NANOS;
  }

  /** Whether transactions have lately queued for these rows. */
  public boolean isContended(long now) {
    return now - contendedUntil < 0;
  }

  /** Whether transactions have lately waited for each other in a cycle. */
  public boolean isGated(long now) {
    return now - gatedUntil < 0;
  }

  /** Another transaction held the row or committed it while the read was under way. */
  public void contended(long now) {
    contendedUntil = now + CONTENDED_NANOS;
  }

  /** The transaction went on to write a row of the read. */
  public void written(boolean contended, long now) {
    writtenAt = now;
    addCredit(contended ? CREDIT_OF_CONTENDED_WRITE : CREDIT_OF_WRITE);
  }

  /** The transaction ended without. */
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

  /** The holder waited for a row that the reader had locked. */
  public void metCycle(long now) {
    lock.lock();
    try {
      cycles += CYCLE_WEIGHT;
      if (cycles > CYCLES_MAX) {
        cycles = CYCLES_MAX;
        gatedUntil = now + GATED_NANOS; // and the waits that the cycles have caused are over
        timeouts = 0;
        contended(now);
      }
    } finally {
      lock.unlock();
    }
  }

  /** The read waited in vain. */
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
