package io.massifdb.server.login;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.kvapi.seam.Clock;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.SequencedMap;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;

/// Slows password guessing. After a failure, the attempts of that address for that user are checked
/// one per delay, right ones too, so that parallel connections gain nothing. Other addresses are
/// not affected: nobody can lock a role out from elsewhere. Thread-safe.
final class LoginThrottle {
  private static final long FIRST_DELAY_NANOS = Duration.ofMillis(100).toNanos();
  private static final long DELAY_NANOS_MAX = Duration.ofSeconds(2).toNanos();
  private static final long WAIT_NANOS_MAX = Duration.ofSeconds(10).toNanos();
  private static final long MEMORY_NANOS = Duration.ofMinutes(10).toNanos();
  private static final int ENTRIES_MAX = 10_000;
  private static final int NAME_CHARS_MAX = 64;

  private record Source(String address, String user) {}

  private record Penalty(long delayNanos, long nextTurn) {}

  private final Clock clock;
  private final ReentrantLock lock = new ReentrantLock();
  private final SequencedMap<Source, Penalty> penalties = new LinkedHashMap<>();

  LoginThrottle(Clock clock) {
    this.clock = clock;
  }

  /// Runs the check when its turn has come; a failure returns only after its delay.
  ///
  /// @throws SqlException 53300 when too many attempts wait
  boolean check(String address, String user, BooleanSupplier check) {
    Source source = new Source(address, user.substring(0, Math.min(user.length(), NAME_CHARS_MAX)));
    long deadline = clock.monotonicNanos() + WAIT_NANOS_MAX;
    for (long wait = takeTurn(source); wait > 0; wait = takeTurn(source)) {
      if (clock.monotonicNanos() + wait - deadline > 0) {
        throw new SqlException(
            SqlState.TOO_MANY_CONNECTIONS, "too many failed login attempts; try again later");
      }
      sleep(wait);
    }
    boolean passed = check.getAsBoolean();
    sleep(settle(source, passed));
    return passed;
  }

  /// Returns 0 when the caller may check now, else the time until the next turn.
  private long takeTurn(Source source) {
    lock.lock();
    try {
      Penalty penalty = penalties.get(source);
      long now = clock.monotonicNanos();
      if (penalty == null || now - penalty.nextTurn > MEMORY_NANOS) {
        penalties.remove(source);
        return 0;
      }
      if (penalty.nextTurn - now > 0) {
        return penalty.nextTurn - now;
      }
      penalties.put(source, new Penalty(penalty.delayNanos, now + penalty.delayNanos));
      return 0;
    } finally {
      lock.unlock();
    }
  }

  /// Returns the delay of the answer.
  private long settle(Source source, boolean passed) {
    lock.lock();
    try {
      Penalty last = penalties.remove(source);
      if (passed) {
        return 0;
      }
      long delay =
          last == null ? FIRST_DELAY_NANOS : Math.min(2 * last.delayNanos, DELAY_NANOS_MAX);
      penalties.put(source, new Penalty(delay, clock.monotonicNanos() + delay));
      if (penalties.size() > ENTRIES_MAX) {
        penalties.pollFirstEntry();
      }
      return delay;
    } finally {
      lock.unlock();
    }
  }

  private void sleep(long nanos) {
    try {
      if (nanos > 0) {
        clock.sleep(Duration.ofNanos(nanos));
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      throw new SqlException(
          SqlState.ADMIN_SHUTDOWN, "terminating connection due to administrator command");
    }
  }
}
