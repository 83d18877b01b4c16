package io.massifdb.server.lifecycle;

import io.massifdb.kvapi.seam.Clock;
import io.massifdb.kvapi.seam.Scheduler;
import io.massifdb.kvapi.task.Backoff;
import io.massifdb.kvapi.task.PeriodicTask;
import io.massifdb.server.node.Node;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Takes the work off a node:
///
/// ```
/// at once           not ready; logins get 57P03; drivers, peers and the allocator are told
/// from then on      leases go to nodes that serve; sessions end between their transactions
/// at the limit      the remaining sessions are terminated
/// last              commits finish their clean-up, flows of other nodes' queries end
/// ```
///
/// The node keeps its replicas and votes. It also stands for election, since it may be the only one
/// that can win, and then gives the lease away again. Nothing is stored, so a restart ends the
/// drain. Thread-safe.
public final class Drain implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Drain.class);
  private static final Backoff POLL = Backoff.constant("drain", Duration.ofMillis(10));
  private static final Duration LEASE_ROUND = Duration.ofSeconds(1);
  private static final Duration LEASE_WATCH = Duration.ofMillis(200);

  /// For a driver's statement that is running at the limit, and for terminated sessions.
  private static final Duration LAST_MOMENT = Duration.ofMillis(500);

  /// The time allowed for redirecting requests that are in flight to a former leaseholder.
  private static final Duration REDIRECTS = Duration.ofMillis(100);

  public enum Outcome {
    DRAINED,
    /// Other nodes could have taken some of the node's leases, but did not in time.
    KEEPS_LEASES,
    UNDONE
  }

  private final Node node;
  private final Sessions sql;
  private final Clock clock;
  private final Scheduler scheduler;
  private final ReentrantLock switching = new ReentrantLock();
  private final ReentrantLock handingOver = new ReentrantLock();

  /// A token that identifies the current drain, until it is undone.
  private final AtomicReference<@Nullable Object> current = new AtomicReference<>();

  private volatile long movedLeaseNanos;
  private volatile @Nullable PeriodicTask leaseWatch;
  private volatile boolean closed;

  public Drain(Node node, Sessions sql, Clock clock, Scheduler scheduler) {
    this.node = node;
    this.sql = sql;
    this.clock = clock;
    this.scheduler = scheduler;
    this.movedLeaseNanos = clock.monotonicNanos() - REDIRECTS.toNanos();
  }

  public boolean isDraining() {
    return current.get() != null;
  }

  /// Begins the drain, unless it is under way, and blocks until it is done.
  ///
  /// @param limit for open transactions and running statements
  /// @param leaseLimit how much longer the leases may take
  public Outcome run(Duration limit, Duration leaseLimit) throws InterruptedException {
    Object drain = begin();
    long deadline = after(limit);
    // No lease moves before it is known which nodes are starting or draining.
    node.directory().refreshAndWait();
    watchLeases(drain);
    // Without a majority no transaction can end, as when all nodes stop at once.
    BooleanSupplier worthWaiting = () -> isCurrent(drain) && node.hasMajority();
    await(
        deadline,
        () ->
            worthWaiting.getAsBoolean()
                && hasSessionsAfterClosingIdle(node.directory().othersServe()));
    await(after(LAST_MOMENT), () -> isCurrent(drain) && hasSessionsAfterClosingIdle(false));
    if (isCurrent(drain) && sql.sessions() > 0) {
      LOG.warn("the drain ends sessions that are still at work: count={}", sql.sessions());
      sql.terminateSessions();
      await(after(LAST_MOMENT), () -> isCurrent(drain) && sql.sessions() > 0);
      if (isCurrent(drain)) {
        sql.abortSessions();
      }
    }
    long leaseDeadline = after(leaseLimit);
    boolean keepsLeases = handOver(drain);
    while (keepsLeases && worthWaiting.getAsBoolean() && !isPast(leaseDeadline)) {
      POLL.pause(clock);
      keepsLeases = handOver(drain);
    }
    await(deadline, () -> worthWaiting.getAsBoolean() && node.flows().size() > 0);
    await(after(LAST_MOMENT), () -> worthWaiting.getAsBoolean() && node.isCleaningUp());
    await(movedLeaseNanos + REDIRECTS.toNanos(), worthWaiting);
    if (!isCurrent(drain)) {
      return Outcome.UNDONE;
    }
    return keepsLeases ? Outcome.KEEPS_LEASES : Outcome.DRAINED;
  }

  /// The node serves again.
  public void undo() {
    switching.lock();
    try {
      if (current.getAndSet(null) != null) {
        endLeaseWatch();
        sql.drain(false);
        node.drain(false);
        LOG.info("the drain is undone");
      }
    } finally {
      switching.unlock();
    }
  }

  private Object begin() {
    switching.lock();
    try {
      Object present = current.get();
      if (present != null) {
        return present;
      }
      Object drain = new Object();
      current.set(drain);
      LOG.info("draining: sessions={}", sql.sessions());
      node.drain(true);
      sql.drain(true);
      return drain;
    } finally {
      switching.unlock();
    }
  }

  private void watchLeases(Object drain) {
    switching.lock();
    try {
      if (isCurrent(drain) && leaseWatch == null) {
        leaseWatch = keepLeasesAway(clock, scheduler, () -> handOver(drain));
      }
    } finally {
      switching.unlock();
    }
  }

  private boolean isCurrent(Object drain) {
    return drain.equals(current.get()) && !closed;
  }

  private boolean hasSessionsAfterClosingIdle(boolean letDriversMove) {
    sql.closeIdleSessions(letDriversMove);
    return sql.sessions() > 0;
  }

  static PeriodicTask keepLeasesAway(Clock clock, Scheduler scheduler, PeriodicTask.Step handOver) {
    PeriodicTask task =
        new PeriodicTask(
            "drain",
            clock,
            () -> LEASE_WATCH,
            handOver,
            e -> LOG.warn("a draining node could not hand its leases over, and tries again", e));
    task.retryAfter(LEASE_ROUND.plus(LEASE_WATCH)).wake();
    task.startOn(scheduler::spawn);
    return task;
  }

  private void endLeaseWatch() {
    PeriodicTask task = leaseWatch;
    if (task != null) {
      task.close();
      leaseWatch = null;
    }
  }

  /// Whether there was a lease to give away.
  private boolean handOver(Object drain) throws InterruptedException {
    handingOver.lock();
    try {
      if (!isCurrent(drain)) {
        return false;
      }
      // In a rolling restart, the node before this one is still cold.
      int toWarm = node.store().handOverLeases(LEASE_ROUND, node.directory()::takesLeasesWarm);
      int toCold = node.store().handOverLeases(LEASE_ROUND, node.directory()::takesLeases);
      boolean any = toWarm + toCold > 0;
      if (any) {
        movedLeaseNanos = clock.monotonicNanos();
      }
      return any;
    } finally {
      handingOver.unlock();
    }
  }

  private void await(long deadlineNanos, BooleanSupplier waiting) throws InterruptedException {
    POLL.await(clock, () -> !waiting.getAsBoolean() || isPast(deadlineNanos));
  }

  private long after(Duration time) {
    return clock.monotonicNanos() + time.toNanos();
  }

  private boolean isPast(long deadlineNanos) {
    return clock.monotonicNanos() - deadlineNanos >= 0;
  }

  @Override
  public void close() {
    closed = true;
    endLeaseWatch();
  }
}
