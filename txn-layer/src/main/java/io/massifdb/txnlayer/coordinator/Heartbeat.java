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

/// Sends heartbeats to the leaseholder of a transaction's record until [#close]. The first follows
/// one interval after the intents, so a short commit sends none.
///
/// It also tracks whether the record is known to be alive, counted from when the last acknowledged
/// heartbeat was sent (F28). Thread-safe; guarded by `lock`.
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

  /// Must be called before the request that creates the record is sent.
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

  /// True if the record was alive at some moment during the call.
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

  /// Blocks until the record is known not to have been aborted, and throws otherwise.
  void requireAlive(Deadline deadline, Cancellation cancellation) {
    while (true) {
      if (isAborted()) {
        throw new TransactionAbortedException(
            "the transaction was aborted because its heartbeats stopped");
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
      // This heartbeat is sent after the caller's read, so even a late reply proves enough.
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
