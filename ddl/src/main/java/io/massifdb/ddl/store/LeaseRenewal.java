package io.massifdb.ddl.store;

import io.massifdb.cluster.meta.MetaEntries;
import io.massifdb.ddl.lease.CatalogLease;
import io.massifdb.ddl.lease.CatalogLeaseRegistry;
import io.massifdb.ddl.lease.CatalogLeaseRegistry.Fence;
import io.massifdb.ddl.lease.FenceEntries;
import io.massifdb.ddl.lease.NodeLeases;
import io.massifdb.ddl.lease.SharedRefresh;
import io.massifdb.ddl.lease.Waits;
import io.massifdb.ddl.lock.LockManager;
import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.admission.Work;
import io.massifdb.kvapi.seam.Clock;
import io.massifdb.kvapi.seam.Scheduler;
import io.massifdb.kvapi.task.PeriodicTask;
import io.massifdb.txnlayer.coordinator.TransactionCoordinator;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Takes and renews the node's catalog lease, from which its transactions derive theirs.
/// Thread-safe.
final class LeaseRenewal {
  private static final Logger LOG = LoggerFactory.getLogger(LeaseRenewal.class);
  private static final Duration RETRY = Duration.ofMillis(200);

  private final NodeId self;
  private final TransactionCoordinator transactions;
  private final NodeLeases leases;
  private final FenceEntries fences;
  private final Duration leaseLength;
  private final Clock clock;
  private final Waits waits;
  private final CatalogLeaseRegistry book;
  private final CatalogCache cache;
  private final LockManager locks;
  private final SharedRefresh sharedRefresh;

  /// Held while this node's lease entry is changed.
  private final ReentrantLock renewal = new ReentrantLock();

  /// The oracle's time at the recent renewals, oldest first; guarded by [#renewal].
  private final Deque<Reading> readings = new ArrayDeque<>();

  private record Reading(Timestamp oracle, long monotonicNanos) {
    Timestamp advancedTo(long nanos) {
      return Timestamp.ofMillis(
          oracle.millis() + TimeUnit.NANOSECONDS.toMillis(nanos - monotonicNanos));
    }
  }

  private volatile Reading lastReading;
  private final PeriodicTask renewals;
  private volatile Runnable afterRenewal = () -> {};

  /// In tenths of the lease's length. Only the runs of [#renewals] use it.
  private int tenthsToRenewal;

  LeaseRenewal(
      NodeId self,
      TransactionCoordinator transactions,
      MetaEntries entries,
      Duration leaseLength,
      Clock clock,
      Scheduler scheduler,
      CatalogLeaseRegistry book,
      CatalogCache cache,
      LockManager locks) {
    this.locks = locks;
    this.self = self;
    this.transactions = transactions;
    this.leases = new NodeLeases(entries);
    this.fences = new FenceEntries(entries);
    this.leaseLength = leaseLength;
    this.clock = clock;
    this.lastReading = new Reading(Timestamp.ZERO, clock.monotonicNanos());
    this.waits = new Waits(clock);
    this.book = book;
    this.cache = cache;
    this.sharedRefresh = new SharedRefresh(scheduler, this::refresh);
    this.renewals =
        new PeriodicTask(
            "catalog-lease",
            clock,
            () -> leaseLength.dividedBy(10),
            this::renewIfDue,
            e -> LOG.debug("catalog lease not renewed", e));
  }

  /// Returns the oracle's time at the last renewal, discounting recent forward jumps of its clock.
  Timestamp lastPresent() {
    return lastReading.oracle();
  }

  /// Returns [#lastPresent], advanced by this node's clock. It may be ahead of the oracle, so it
  /// cannot prove that a lease has ended.
  Timestamp estimatedPresent() {
    return lastReading.advancedTo(clock.monotonicNanos());
  }

  /// Adds one lease length to the timestamp.
  Timestamp later(Timestamp now) {
    return Timestamp.ofMillis(now.millis() + leaseLength.toMillis());
  }

  CatalogLease acquire() {
    while (true) {
      CatalogLease lease = book.tryAcquire();
      if (lease != null) {
        return lease;
      }
      awaitRefresh(Work::checkpoint);
    }
  }

  void awaitRefresh(Runnable cancelled) {
    CompletableFuture<Void> outcome = sharedRefresh.start();
    while (!waits.await(outcome, Waits.SLICE)) {
      cancelled.run();
      if (renewals.isClosed()) {
        throw Waits.stopping();
      }
    }
    if (outcome.isCompletedExceptionally()) {
      if (outcome.exceptionNow() instanceof Error error) {
        throw error;
      }
      throw (RuntimeException) outcome.exceptionNow();
    }
  }

  /// Takes or renews the node's lease, and loads the newest version.
  void refresh() {
    renewal.lock();
    try {
      if (!locks.isStarted()) {
        Map<NodeId, NodeLeases.Entry> all = leases.all();
        NodeLeases.Entry earlier = all.get(self);
        if (all.keySet().equals(Set.of(self))) {
          locks.ruleOutEarlierCommits();
        }
        locks.start(transactions.now(), earlier == null ? Timestamp.ZERO : earlier.expiry());
      }
      Timestamp end = book.node().expiry();
      long started = clock.monotonicNanos();
      Timestamp until = later(transactions.now());
      leases.write(self, new NodeLeases.Entry(book.oldestInUse(), until, true));
      Timestamp written = transactions.now();
      boolean unbroken = written.isBefore(end);
      if (!unbroken) {
        locks.rejoin();
        fences.all().forEach((table, entry) -> book.fence(table, new Fence(entry.nonce(), null)));
      }
      if (cache.loadNewest().version() > 0) {
        long usableUntil = started + leaseLength.toNanos() * 9 / 10;
        book.renewed(until, usableUntil, unbroken);
        locks.renewed(written, usableUntil, unbroken);
        lastReading = new Reading(withoutRecentJumps(written), clock.monotonicNanos());
        book.forgetEnded(written);
      }
    } finally {
      renewal.unlock();
    }
  }

  /// A jump of the oracle's clock ends all leases at once, but the other nodes keep resolving names
  /// under theirs until they renew. They must still be notified of changes during that time.
  private Timestamp withoutRecentJumps(Timestamp present) {
    long nanos = clock.monotonicNanos();
    readings.removeIf(it -> nanos - it.monotonicNanos() > 2 * leaseLength.toNanos());
    Timestamp earliest = present;
    for (Reading reading : readings) {
      earliest = Timestamp.min(earliest, reading.advancedTo(nanos));
    }
    readings.add(new Reading(present, nanos));
    return earliest;
  }

  /// Renews the lease until [#close], and runs `also` after each renewal.
  void keepRenewing(Scheduler scheduler, Runnable also) {
    afterRenewal = also;
    renewals.retryAfter(RETRY).wake();
    renewals.start(scheduler);
  }

  private void renewIfDue() {
    // An expired lease ends the sessions that hold advisory locks, so a node with claims renews
    // more often.
    if (--tenthsToRenewal <= 0 || locks.hasClaims()) {
      tenthsToRenewal = 0;
      refresh();
      afterRenewal.run();
      tenthsToRenewal = 3;
    }
  }

  void close() {
    renewals.close();
  }
}
