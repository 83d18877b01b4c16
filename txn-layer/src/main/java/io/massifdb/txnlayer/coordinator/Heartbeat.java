package io.massifdb.txnlayer.coordinator;

import io.massifdb.kvapi.Answer;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.Request;
import io.massifdb.kvapi.TransactionId;
import io.massifdb.kvapi.seam.Clock;
import io.massifdb.kvapi.task.Backoff;
import io.massifdb.kvapi.task.Deadline;
import io.massifdb.txnlayer.TransactionAbortedException;
import io.massifdb.txnlayer.TransactionCancelledException;
import io.massifdb.txnlayer.TransactionUnavailableException;
import io.massifdb.txnlayer.routing.Cancellation;
import java.time.Duration;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * Tells the record's leaseholder that the coordinator lives, from the first interval after the
 * intents were sent until {@link #close}. A commit that takes less costs nothing. Also the other
 * way round: whether the record is known to be alive, counted from the sending of the last
 * heartbeat that was acknowledged (F28). Thread-safe; guarded by {@code lock}.
 */
final class Heartbeat implements AutoCloseable {
  private static final Duration BUDGET = Duration.ofSeconds(5);
  private static final Backoff RETRY = Backoff.constant("heartbeat", Duration.ofMillis(20));

  private final Gateway gateway;
  private final Key anchor;
  private final TransactionId id;
  private final ReentrantLock lock = new ReentrantLock();
  private Clock.@Nullable Timer timer;
  private boolean closed;
  private boolean aborted;
  private long aliveSinceNanos;

  /** To be created before the request that creates the record is sent. */
  Heartbeat(Gateway gateway, Key anchor, TransactionId id) {
    this.gateway = gateway;
    this.anchor = anchor;
    this.id = id;
    this.aliveSinceNanos = gateway.clock().monotonicNanos();
    schedule();
  }

  private void schedule() {
    lock.lock();
    try {
      if (!closed) {
        timer =
            gateway
                .clock()
                .schedule(
                    gateway.limits().heartbeatInterval(),
                    () -> gateway.scheduler().spawn("heartbeat", this::scheduledBeat));
      }
    } finally {
      lock.unlock();
    }
  }

  private void scheduledBeat() {
    schedule();
    var _ = beat(BUDGET);
  }

  /** True if the record was alive at some moment during the call. */
  private boolean beat(Duration budget) {
    long sent = gateway.clock().monotonicNanos();
    Answer answer = gateway.sender().send(new Request.HeartbeatTransaction(anchor, id), budget);
    lock.lock();
    try {
      if (answer instanceof Answer.Done) {
        aliveSinceNanos = Math.max(aliveSinceNanos, sent);
      } else if (answer instanceof Answer.Aborted) {
        aborted = true;
      }
      return answer instanceof Answer.Done;
    } finally {
      lock.unlock();
    }
  }

  /** Returns when the record is known not to have been aborted until now; else throws. */
  void requireAlive(Deadline deadline, Cancellation cancellation) {
    while (true) {
      if (isAborted()) {
        throw new TransactionAbortedException(
            "the transaction was silent for too long and was aborted");
      }
      if (isTrusted()) {
        return;
      }
      if (cancellation.isCancelled()) {
        throw new TransactionCancelledException("canceling statement due to user request");
      }
      if (deadline.hasPassed()) {
        throw new TransactionUnavailableException("the transaction's record does not answer");
      }
      // However late its answer comes, this heartbeat was sent after the caller's read.
      if (beatCancellably(deadline, cancellation)) {
        return;
      }
      if (!isTrusted() && !isAborted() && !RETRY.tryPause(gateway.clock())) {
        throw new TransactionCancelledException("interrupted");
      }
    }
  }

  private boolean beatCancellably(Deadline deadline, Cancellation cancellation) {
    Cancellation.enter(cancellation);
    try {
      return !cancellation.isCancelled() && beat(deadline.remaining());
    } finally {
      Cancellation.exit(cancellation);
    }
  }

  private boolean isAborted() {
    lock.lock();
    try {
      return aborted;
    } finally {
      lock.unlock();
    }
  }

  private boolean isTrusted() {
    lock.lock();
    try {
      long age = gateway.clock().monotonicNanos() - aliveSinceNanos;
      return age < gateway.limits().heartbeatTrust().toNanos();
    } finally {
      lock.unlock();
    }
  }

  @Override
  public void close() {
    lock.lock();
    try {
      closed = true;
      if (timer != null) {
        timer.cancel();
      }
    } finally {
      lock.unlock();
    }
  }
}
