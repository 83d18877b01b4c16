package io.massifdb.txnlayer.routing;

import io.massifdb.kvapi.seam.RandomSource;
import io.massifdb.kvapi.task.Backoff;
import io.massifdb.kvapi.task.Deadline;
import java.time.Duration;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/// Counts the attempts of one send, and picks the pause after each. Confined to its thread.
final class SendRetries {
  private static final long FIRST_MILLIS = 5;
  private static final long LONGEST_MILLIS = 400;

  /// Pauses double only up to this length, because longer ones would noticeably prolong a failover.
  private static final long DOUBLED_MILLIS_MAX = 80;

  private static final Backoff SHORT = Backoff.constant("routing", Duration.ofMillis(1));

  private final Backoff growing;
  private int pauses;
  private int shortPauses;

  SendRetries(Backoff growing) {
    this.growing = growing;
  }

  /// Growing pauses with jitter, for all sends of a gateway.
  static Backoff growing(RandomSource random) {
    ReentrantLock lock = new ReentrantLock();
    return new Backoff(
        "routing",
        attempt -> {
          long millis = FIRST_MILLIS;
          for (int i = 1; i < attempt && millis < LONGEST_MILLIS; i++) {
            millis =
                millis < DOUBLED_MILLIS_MAX
                    ? millis * 2
                    : Math.min(millis + millis / 16, LONGEST_MILLIS);
          }
          lock.lock();
          try {
            return Duration.ofMillis(millis / 2 + random.nextInt((int) millis + 1));
          } finally {
            lock.unlock();
          }
        });
  }

  /// Sleeps; false when the deadline passed or the call was cancelled or interrupted.
  boolean pause(Deadline deadline, @Nullable Cancellation cancellation) {
    pauses++;
    return goesOn(deadline, cancellation)
        && growing.tryPause(deadline, pauses)
        && goesOn(deadline, cancellation);
  }

  /// Does not sleep the first two times, since one stale hint is normal. It then sleeps a
  /// millisecond four times, and then acts like [#pause].
  boolean shortPause(Deadline deadline, @Nullable Cancellation cancellation) {
    shortPauses++;
    if (shortPauses <= 2) {
      return !deadline.hasPassed();
    }
    if (shortPauses > 6) {
      return pause(deadline, cancellation);
    }
    return goesOn(deadline, cancellation)
        && SHORT.tryPause(deadline, 1)
        && goesOn(deadline, cancellation);
  }

  private static boolean goesOn(Deadline deadline, @Nullable Cancellation cancellation) {
    return !deadline.hasPassed() && !Cancellation.isSet(cancellation);
  }
}
