package io.massifdb.rangestore.concurrency;

import io.massifdb.kvapi.Answer;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.Keys;
import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.port.TransactionStatusSource;
import io.massifdb.kvapi.task.Deadline;
import io.massifdb.rangestore.concurrency.ConcurrencyControl.LockWait;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Decides when to give up waiting for a speculative lock. The wait continues while the queue
/// moves, or while the holder goes from one statement to the next. It is never reported to the
/// deadlock detector, which might abort a transaction that waits for a regular lock.
///
/// An instance serves one wait. Confined to the request's thread.
public final class SpeculativeWait {
  /// How long the first in the queue waits for the same holders.
  private static final long PATIENCE_NANOS = Duration.ofMillis(250).toNanos();

  /// The longer limit for the key of a whole table. Its holder may have to wait out a cycle with a
  /// transaction that predates the queue. Admitting the next waiter meanwhile would create the next
  /// cycle, and so on forever.
  private static final long GATE_PATIENCE_NANOS = 3 * PATIENCE_NANOS;

  /// Later waiters wait longer, up to this position, so that one slow holder does not release them
  /// all at once.
  private static final int PLACES_COUNTED = 3;

  private final ConcurrencyControl concurrency;
  private final TransactionStatusSource gateways;
  private final Key key;
  private final Deadline deadline;
  private List<QueuePlace.Holder> holders = List.of();
  private long patientUntil;

  public SpeculativeWait(
      ConcurrencyControl concurrency,
      TransactionStatusSource gateways,
      Key key,
      Deadline deadline) {
    this.concurrency = concurrency;
    this.gateways = gateways;
    this.key = key;
    this.deadline = deadline;
  }

  /// Returns a refusal, or null to keep waiting.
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
    if (holders.stream().anyMatch(this::isAdvancing)) {
      patientUntil = now + PATIENCE_NANOS;
      return null;
    }
    // The question took time, in which the lock may have changed hands.
    QueuePlace later = wait.place();
    if (later == null || !later.holders().equals(holders)) {
      return null;
    }
    // A speculative holder has used up its time, so its lock goes to the first waiter.
    concurrency.dropSpeculative(key, holders);
    return timedOut();
  }

  private boolean isAdvancing(QueuePlace.Holder holder) {
    NodeId gateway = holder.gateway();
    return gateway != null && gateways.isAdvancing(gateway, holder.transaction());
  }

  private static Answer.Refused timedOut() {
    return new Answer.Refused(Answer.Reason.LOCK_TIMEOUT, "a speculative lock was not granted");
  }
}
