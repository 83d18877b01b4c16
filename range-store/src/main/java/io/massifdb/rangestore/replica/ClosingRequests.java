package io.massifdb.rangestore.replica;

import io.massifdb.kvapi.Request;
import io.massifdb.kvapi.Timestamp;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;

/// Keeps the closed timestamp of a follower ahead of its readers, if the leaseholder is far away.
///
/// An idle range closes timestamps only on demand, which takes two or three round trips. So the
/// follower asks in the background, for as long as further reads are likely. Thread-safe.
final class ClosingRequests {
  /// From this round trip on, the leaseholder answers a read much sooner than it closes the range.
  private static final long FAR_NANOS = Duration.ofMillis(20).toNanos();

  /// A read this close to the closed timestamp shows that its successors will soon pass it.
  private static final Duration MARGIN = Duration.ofMillis(2_500);

  /// As often as the closed timestamps of busy ranges advance.
  private static final Duration INTERVAL = Duration.ofSeconds(1);

  /// Reads that are farther apart do not repay a command in each interval.
  private static final long GAP_MAX_NANOS = Duration.ofSeconds(30).toNanos();

  private final Replica replica;
  private final AtomicBoolean running = new AtomicBoolean();
  private final AtomicLong readNanos;
  private final AtomicLong untilNanos;

  ClosingRequests(Replica replica) {
    this.replica = replica;
    this.readNanos = new AtomicLong(nanos() - GAP_MAX_NANOS);
    this.untilNanos = new AtomicLong(nanos());
  }

  boolean isLeaseholderFar() {
    return replica
        .group()
        .leader()
        .filter(leader -> replica.services().sender().distanceNanos(leader) >= FAR_NANOS)
        .isPresent();
  }

  /// Notes a read at this timestamp. A single read causes one request. After several, the requests
  /// go on for twice the pause between them.
  void noteRead(Timestamp at) {
    if (replica.closed().millis() - at.millis() >= MARGIN.toMillis()) {
      return;
    }
    long now = nanos();
    long gap = now - readNanos.getAndSet(now);
    if (gap < GAP_MAX_NANOS) {
      untilNanos.accumulateAndGet(now + 2 * gap, (old, next) -> next - old > 0 ? next : old);
    }
    if (running.compareAndSet(false, true)) {
      askSoon();
    }
  }

  private void askSoon() {
    replica.services().scheduler().spawn("close " + replica.range(), this::ask);
  }

  /// The leaseholder closes as far as it may, once it is asked for any step beyond this replica's.
  private void ask() {
    var _ = replica.services().clock().schedule(INTERVAL, this::intervalEnded);
    Timestamp next = new Timestamp(replica.closed().value() + 1);
    replica
        .descriptor()
        .map(range -> new Request.Upkeep.CloseTimestamps(range.span().start(), next))
        .ifPresent(close -> replica.services().sender().send(close, INTERVAL));
  }

  private void intervalEnded() {
    if (untilNanos.get() - nanos() > 0 && !replica.isDestroyed() && isLeaseholderFar()) {
      askSoon();
    } else {
      running.set(false);
    }
  }

  private long nanos() {
    return replica.services().clock().monotonicNanos();
  }
}
