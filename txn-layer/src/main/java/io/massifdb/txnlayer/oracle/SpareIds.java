package io.massifdb.txnlayer.oracle;

import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.TransactionId;
import io.massifdb.kvapi.seam.Clock;
import io.massifdb.kvapi.seam.Scheduler;
import io.massifdb.kvapi.task.Deadline;
import io.massifdb.kvapi.task.PeriodicTask;
import io.massifdb.txnlayer.RecentTime;
import io.massifdb.txnlayer.routing.RangeSender;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Keeps a block of issued timestamps on a node that is far from the oracle (ADR 0143). Each can
/// become the id of one transaction. Nothing is read or written at them, since they are older than
/// the transaction (R6). Thread-safe.
public final class SpareIds implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(SpareIds.class);
  private static final int BLOCK = 20_000;
  private static final Duration INTERVAL = Duration.ofMillis(400);

  /// An older id would hold up garbage collection, and a new lease would refuse more point writes.
  private static final Duration AGE_MAX = Duration.ofSeconds(1);

  /// What a call may take beyond two round trips. A slower one says too little about the time.
  private static final Duration DELAY_MAX = Duration.ofMillis(50);

  private final NodeId self;
  private final OracleClient oracle;
  private final RangeSender sender;
  private final Clock clock;

  private final PeriodicTask refills;
  private volatile @Nullable Block block;
  private volatile boolean isInUse;

  private record Block(Timestamp first, long sentNanos, AtomicLong taken) {}

  public SpareIds(NodeId self, OracleClient oracle, RangeSender sender, Clock clock) {
    this.self = self;
    this.oracle = oracle;
    this.sender = sender;
    this.clock = clock;

    this.refills =
        new PeriodicTask(
            "spare-ids",
            clock,
            () -> INTERVAL,
            this::refill,
            e -> LOG.debug("no spare ids were drawn", e));
  }

  public void start(Scheduler scheduler) {
    refills.start(scheduler);
  }

  @Override
  public void close() {
    refills.close();
  }

  private void refill() throws InterruptedException {
    long distance = sender.oracleDistanceNanos();
    isInUse = distance >= RangeSender.DISTANT_NANOS;
    if (!isInUse) {
      block = null;
      return;
    }
    long sent = clock.monotonicNanos();
    Timestamp first = oracle.reserve(BLOCK, Deadline.in(clock, AGE_MAX));
    if (first != null && clock.monotonicNanos() - sent <= 2 * distance + DELAY_MAX.toNanos()) {
      block = new Block(first, sent, new AtomicLong());
    }
  }

  /// Whether the oracle is far away.
  public boolean isInUse() {
    return isInUse;
  }

  /// A range would refuse an id from before this node's eviction (R13).
  private @Nullable Block usable() {
    Block last = block;
    return last == null
            || clock.monotonicNanos() - last.sentNanos >= AGE_MAX.toNanos()
            || !oracle.isInContact()
            || oracle.evictions().endTransaction(self, new TransactionId(last.first))
        ? null
        : last;
  }

  /// Returns an id that no other transaction has, or null if there is none.
  public @Nullable TransactionId take() {
    Block last = usable();
    if (last == null) {
      return null;
    }
    long index = last.taken.getAndIncrement();
    return index < BLOCK ? new TransactionId(new Timestamp(last.first.value() + index)) : null;
  }

  /// Returns null unless the node keeps spare ids and has drawn some lately.
  public @Nullable RecentTime time() {
    Block last = usable();
    return last == null
        ? null
        : new RecentTime(
            last.first,
            last.first.millis()
                + Duration.ofNanos(clock.monotonicNanos() - last.sentNanos).toMillis());
  }

  /// Replaces the ids, after a range has found one of them too old.
  public void discard() {
    block = null;
    refills.wake();
  }
}
