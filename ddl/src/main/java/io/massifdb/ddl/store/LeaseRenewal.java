package io.massifdb.ddl.store;

import io.massifdb.cluster.meta.MetaEntries;
import io.massifdb.kvapi.Evictions.Eviction;
import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.admission.Work;
import io.massifdb.kvapi.seam.Clock;
import io.massifdb.kvapi.seam.Scheduler;
import io.massifdb.kvapi.task.PeriodicTask;
import io.massifdb.sqllocks.lease.CatalogLease;
import io.massifdb.sqllocks.lease.CatalogLeaseRegistry;
import io.massifdb.sqllocks.lease.CatalogLeaseRegistry.Previous;
import io.massifdb.sqllocks.lease.Evictor;
import io.massifdb.sqllocks.lease.NodeLease;
import io.massifdb.sqllocks.lease.NodeLeases;
import io.massifdb.sqllocks.lease.SharedRefresh;
import io.massifdb.sqllocks.lease.Waits;
import io.massifdb.sqllocks.lock.LockManager;
import io.massifdb.txnlayer.coordinator.TransactionCoordinator;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.concurrent.locks.ReentrantLock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Takes and renews the node's catalog lease, from which its transactions derive theirs.
/// Thread-safe.
final class LeaseRenewal {
  private static final Logger LOG = LoggerFactory.getLogger(LeaseRenewal.class);
  private static final Duration RETRY = Duration.ofMillis(200);
  private static final Duration GIVE_BACK_LIMIT = Duration.ofSeconds(1);

  private final NodeId self;
  private final TransactionCoordinator transactions;
  private final NodeLeases leases;
  private final Duration leaseLength;
  private final Clock clock;
  private final Waits waits;
  private final CatalogLeaseRegistry book;
  private final CatalogCache cache;
  private final LockManager locks;
  private final Evictor evictor;
  private final Scheduler scheduler;
  private final SharedRefresh sharedRefresh;
  private final LongAdder timesEvicted = new LongAdder();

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

  /// In tenths of the lease's length. Only the runs of [#renewals] use it.
  private int tenthsToRenewal;

  /// Guarded by [#renewal].
  private boolean isGivenBack;

  LeaseRenewal(
      NodeId self,
      TransactionCoordinator transactions,
      MetaEntries entries,
      Duration leaseLength,
      Clock clock,
      Scheduler scheduler,
      CatalogLeaseRegistry book,
      CatalogCache cache,
      LockManager locks,
      Evictor evictor) {
    this.locks = locks;
    this.evictor = evictor;
    this.scheduler = scheduler;
    this.self = self;
    this.transactions = transactions;
    this.leases = new NodeLeases(entries);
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
  private Timestamp later(Timestamp now) {
    return Timestamp.ofMillis(now.millis() + leaseLength.toMillis());
  }

  CatalogLease acquire() {
    awaitContact();
    while (true) {
      CatalogLease lease = book.tryAcquire();
      if (lease != null) {
        return lease;
      }
      awaitRefresh(Work::checkpoint);
    }
  }

  /// Returns once the node knows of any eviction that came before the call. Without that, a
  /// statement that needs no timestamp could answer from a catalog that has since changed (R13).
  void awaitContact() {
    if (!evictor.isInContact()) {
      CompletableFuture<Void> answered = new CompletableFuture<>();
      // On a thread of its own, so that the statement can be cancelled.
      scheduler.spawn("oracle-check", () -> callOracle(answered));
      await(answered, Work::checkpoint);
    }
  }

  private void callOracle(CompletableFuture<Void> answered) {
    try {
      var _ = transactions.now();
      answered.complete(null);
    } catch (RuntimeException | Error e) {
      answered.completeExceptionally(e);
    }
  }

  /// Ends the node's lease if the eviction concerns it, and takes a new one. Does not block.
  void evicted(Eviction eviction) {
    if (book.evicted(eviction)) {
      timesEvicted.increment();
      LOG.warn(
          "this node was evicted while it was silent: its open transactions fail with 40001, and it"
              + " takes a new catalog lease");
      renewals.wake();
    }
  }

  long timesEvicted() {
    return timesEvicted.sum();
  }

  void awaitRefresh(Runnable cancelled) {
    await(sharedRefresh.start(), cancelled);
  }

  private void await(CompletableFuture<Void> outcome, Runnable cancelled) {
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
      if (isGivenBack) {
        throw Waits.stopping();
      }
      if (!locks.isStarted()) {
        succeedFormerProcess();
      }
      while (!tryRenewal()) {
        LOG.debug("an eviction overtook the renewal of the catalog lease");
      }
    } finally {
      renewal.unlock();
    }
  }

  private void succeedFormerProcess() {
    Map<NodeId, NodeLeases.Entry> all = leases.all();
    NodeLeases.Entry earlier = all.get(self);
    Timestamp end = earlier == null ? Timestamp.ZERO : earlier.expiry();
    Timestamp now = transactions.now();
    if (all.keySet().equals(Set.of(self))) {
      locks.ruleOutEarlierCommits();
    } else if (now.isBefore(end)) {
      evictor.evictFormerSelf(end);
      locks.ruleOutEarlierCommits();
    }
    locks.start(now, end);
  }

  /// Returns false if the renewal must be repeated.
  private boolean tryRenewal() {
    long started = clock.monotonicNanos();
    Timestamp until = Timestamp.max(later(transactions.now()), book.earliestExpiry());
    leases.write(self, new NodeLeases.Entry(book.oldestInUse(), until));
    Timestamp written = transactions.now();
    Previous previous = previousAt(written);
    locks.prepared().shownIds().leased(written, until, previous != Previous.VALID);
    if (previous != Previous.VALID) {
      locks.rejoin();
    }
    if (cache.loadNewest().version() > 0) {
      long usableUntil = started + leaseLength.toNanos() * 9 / 10;
      if (!book.renewed(until, usableUntil, previous)) {
        return false;
      }
      locks.renewed(written, usableUntil, previous == Previous.VALID);
      lastReading = new Reading(withoutRecentJumps(written), clock.monotonicNanos());
      book.forgetEnded(written);
    }
    return true;
  }

  private Previous previousAt(Timestamp written) {
    NodeLease lease = book.node();
    if (written.isBefore(lease.expiry())) {
      return Previous.VALID;
    }
    return written.isBefore(lease.full().expiry()) ? Previous.EVICTED : Previous.EXPIRED;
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

  /// Renews the lease until [#close].
  void keepRenewing() {
    renewals.retryAfter(RETRY).wake();
    renewals.start(scheduler);
  }

  private void renewIfDue() {
    // An expired lease ends the sessions that hold advisory locks, so a node with claims renews
    // more often.
    if (--tenthsToRenewal <= 0 || locks.hasClaims() || book.node().hasEnded()) {
      tenthsToRenewal = 0;
      refresh();
      tenthsToRenewal = 3;
    }
  }

  /// See [CatalogStore#giveLeaseBack].
  void giveBack() {
    renewals.close();
    CompletableFuture<Void> over = new CompletableFuture<>();
    Scheduler.Task task =
        scheduler.spawn(
            "catalog-lease",
            () -> {
              try {
                endLease();
              } catch (RuntimeException e) {
                LOG.debug("catalog lease not given back", e);
              } finally {
                over.complete(null);
              }
            });
    try {
      var _ = clock.await(over, GIVE_BACK_LIMIT);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
    task.interrupt();
  }

  private void endLease() {
    renewal.lock();
    try {
      if (!locks.isStarted()) {
        return; // The entry is still that of the previous process.
      }
      while (!book.endIfUnused()) {
        waits.pause();
      }
      isGivenBack = true;
      locks.prepared().shownIds().leaseGivenBack();
      // The previous process may have crashed moments ago, with a commit in flight.
      // A snapshot from before now must not take this node for one that was gone by then.
      Timestamp end = Timestamp.max(locks.earlierLeaseEnd(), transactions.now());
      leases.write(self, new NodeLeases.Entry(0, end));
    } finally {
      renewal.unlock();
    }
  }

  void close() {
    renewals.close();
  }
}
