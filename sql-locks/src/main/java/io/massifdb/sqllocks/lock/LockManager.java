package io.massifdb.sqllocks.lock;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.collect.Each;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.admission.StopSignal;
import io.massifdb.kvapi.admission.Work;
import io.massifdb.kvapi.seam.Clock;
import io.massifdb.sqllocks.lease.NodeLease;
import io.massifdb.sqllocks.lease.Waits;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// One node's manager of the cluster's table and advisory locks. Thread-safe.
///
/// Each lock has a [LockQueue] in the system range, so it survives the failure of any node but its
/// holder's. The weak modes of queries and DML bypass the queue ([LocalLocks]). A lock lasts as
/// long as its node's catalog lease, and its holder can commit only before that expires. An
/// eviction ends the lease early for all but advisory locks.
public final class LockManager implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(LockManager.class);
  private static final int ADVISORY_MAX = 200_000;
  private static final int MANY = 2_000;

  final LockServices services;
  final LocalLocks local;
  final Gateways gateways;
  final LocalClaims localClaims;
  final LockSweeper sweeper;
  final Recalls recalls;
  final Reservations reservations;
  final PreparedHolders prepared;

  /// Sessions use their process ids as owner numbers. Other owners get negative numbers from this
  /// counter.
  private final AtomicInteger lastOwner = new AtomicInteger();

  private final AtomicBoolean sweeping = new AtomicBoolean();
  private volatile Clock.Timer lapse = () -> {};

  public LockManager(LockServices services) {
    this.services = services;
    this.local = new LocalLocks(services.self());
    this.prepared = new PreparedHolders(this);
    this.gateways = new Gateways(services, this::answer, prepared);
    this.localClaims = new LocalClaims(services, gateways);
    this.recalls = new Recalls(services);
    this.reservations = new Reservations(this);
    this.sweeper = new LockSweeper(this);
  }

  public LockOwner ownerFor(int processId, LockClient session) {
    return new LockOwner(this, processId, session);
  }

  public LockOwner ownerFor(LockClient job) {
    return new LockOwner(this, newOwnerNumber(), job);
  }

  public PreparedHolders prepared() {
    return prepared;
  }

  int newOwnerNumber() {
    return lastOwner.decrementAndGet();
  }

  /// Returns the oldest catalog version under which a transaction may begin to use the table's
  /// indexes. An index job relies on that.
  public long settledVersion(long tableId) {
    return local.settledVersion(tableId);
  }

  void requireRoom(LockRequest request) {
    if (request.name().isAdvisory() && localClaims.size() >= ADVISORY_MAX) {
      throw new SqlException(SqlState.OUT_OF_MEMORY, "too many advisory locks")
          .withDetail("The sessions of a node may hold " + ADVISORY_MAX + " locks.");
    }
  }

  /// Withdraws the claims, and waits briefly for the release, because the client may at once tell
  /// another to try the lock.
  void withdraw(List<LocalClaim> withdrawn) {
    if (withdrawn.isEmpty()) {
      return;
    }
    CompletableFuture<Void> done = localClaims.withdraw(withdrawn);
    if (!localClaims.writer().isClosed()
        && Each.any(
            withdrawn,
            it ->
                (it.name().isAdvisory() || it.name().hasFastPath())
                    && it.queue.find(it.claim.id()) != null)) {
      try (var _ = Work.stoppedOnlyBy(StopSignal.NEVER)) {
        var _ = services.waits().clock().await(done, Waits.PATIENCE);
      } catch (InterruptedException _) {
        Thread.currentThread().interrupt();
      }
    }
  }

  // ---- the node's lease

  public boolean hasClaims() {
    return localClaims.size() > 0;
  }

  /// When the lease of this node's previous process ends.
  public Timestamp earlierLeaseEnd() {
    return sweeper.earlierLeaseEnd();
  }

  public boolean isStarted() {
    return localClaims.incarnation() != 0;
  }

  /// Must be called before the process writes its first lease.
  public void start(Timestamp allocated, Timestamp earlierLeaseEnd) {
    sweeper.start(earlierLeaseEnd);
    localClaims.start(allocated);
  }

  /// Declares that this node's previous process can commit at no later timestamp, because it was
  /// evicted, has no peers, or they all run in this process.
  public void ruleOutEarlierCommits() {
    sweeper.ruleOutEarlierCommits();
  }

  /// Must be called when the node has written a lease after a gap or an eviction, before it loads
  /// the catalog.
  public void rejoin() {
    sweeper.rejoin();
  }

  /// @param now a timestamp that was allocated before the node last loaded the catalog
  public void renewed(Timestamp now, long usableUntilNanos, boolean unbroken) {
    lapse.cancel();
    lapse =
        services
            .waits()
            .clock()
            .schedule(
                Duration.ofNanos(Math.max(0, usableUntilNanos - services.nanos())),
                () -> tellHolders(_ -> true));
    if (!unbroken) {
      tellHolders(NodeLease::hasEnded);
      sweeper.sweepLater();
    }
    sweeper.reached(now);
    // A long sweep must not delay the next renewal.
    if (sweeping.compareAndSet(false, true)) {
      services.scheduler().spawn("lock-sweep", this::sweep);
    }
  }

  /// With many locks a sweep takes long, so it is followed by a pause of several times its
  /// duration.
  private void sweep() {
    long started = services.nanos();
    try {
      sweeper.sweep();
      if (localClaims.size() > MANY) {
        var _ =
            services
                .waits()
                .await(
                    new CompletableFuture<>(), Duration.ofNanos(20 * (services.nanos() - started)));
      }
    } catch (RuntimeException e) {
      LOG.debug("lock queues not swept", e);
    } finally {
      sweeping.set(false);
    }
  }

  private void tellHolders(Predicate<NodeLease> lost) {
    for (OwnerLocks holder :
        local.holders(it ->
            it.number >= 0
                && it.all()
                    .anyMatch(
                        hold -> hold.request().name().isAdvisory() && lost.test(hold.lease())))) {
      LOG.warn(
          "session {} ends: the node could not renew the lease of its advisory locks",
          holder.number);
      holder.client.lostLocks();
    }
  }

  @Override
  public void close() {
    lapse.cancel();
    localClaims.writer().close();
  }

  // ---- calls of other gateways

  public static boolean isCall(byte[] message) {
    return message.length > 0 && message[0] == LockCodec.MARK;
  }

  /// Blocks.
  public byte[] serve(byte[] message) {
    return LockCodec.encode(answer(LockCodec.call(message)));
  }

  private LockAnswer answer(LockCall call) {
    return new LockCallHandler(this).answer(call);
  }
}
