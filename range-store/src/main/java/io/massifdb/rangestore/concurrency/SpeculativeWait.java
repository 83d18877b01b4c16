package io.massifdb.rangestore.concurrency;

import io.massifdb.kvapi.Answer;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.Keys;
import io.massifdb.kvapi.task.Deadline;
import io.massifdb.rangestore.concurrency.ConcurrencyControl.LockWait;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * When the wait for a speculative lock ends without it. It goes on while the queue moves. It is
 * never reported to the deadlock detector, which might end a transaction that waits in earnest.
 *
 * <p>Lives for one wait; confined to the request's thread.
 */
public final class SpeculativeWait {
  /** How long the first in the queue waits for the same holders. */
  private static final long PATIENCE_NANOS = Duration.ofMillis(250).toNanos();

  /**
   * The same at the key of a whole table. Its holder may have to sit out a cycle with one that came
   * before the queue; to let the next in meanwhile would make the next cycle, and so on for ever.
   */
  private static final long GATE_PATIENCE_NANOS = 3 * PATIENCE_NANOS;

  /** Those behind it wait longer, so that one slow holder does not let all go at once. */
  private static final int PLACES_COUNTED = 3;

  private final ConcurrencyControl concurrency;
  private final Key key;
  private final Deadline deadline;
  private List<QueuePlace.Holder> holders = List.of();
  private long patientUntil;

  public SpeculativeWait(ConcurrencyControl concurrency, Key key, Deadline deadline) {
    this.concurrency = concurrency;
    this.key = key;
    this.deadline = deadline;
  }

  /** Null: wait on. */
  public Answer.@Nullable Refused refusal(LockWait wait) {
    QueuePlace place = wait.place();
    if (place == null) {
      return null;
    }
    if (place.inCycle()) {
      return new Answer.Refused(Answer.Reason.DEADLOCK, "the holder waits for this transaction");
    }
    if (deadline.hasPassed()) {
      return timedOut();
    }
    long now = deadline.clock().monotonicNanos();
    if (holders.isEmpty() || !place.holders().equals(holders)) {
      holders = place.holders();
      long first = key.compareTo(Keys.TABLES_START) < 0 ? GATE_PATIENCE_NANOS : PATIENCE_NANOS;
      patientUntil = now + first + PATIENCE_NANOS * Math.min(place.ahead(), PLACES_COUNTED);
    }
    if (now - patientUntil < 0) {
      return null;
    }
    // A holder that only speculates has had its time. Its lock goes to the first in the queue.
    concurrency.dropSpeculative(key, holders);
    return timedOut();
  }

  private static Answer.Refused timedOut() {
    return new Answer.Refused(Answer.Reason.LOCK_TIMEOUT, "a speculative lock was not granted");
  }
}
