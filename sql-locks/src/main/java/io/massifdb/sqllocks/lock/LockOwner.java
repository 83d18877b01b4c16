package io.massifdb.sqllocks.lock;

import static java.util.Objects.requireNonNull;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.collect.Each;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.TransactionId;
import io.massifdb.sqllocks.lease.CatalogLease;
import io.massifdb.sqllocks.lease.NodeLease;
import io.massifdb.sqllocks.prepared.PreparedEntry;
import io.massifdb.txnlayer.DeadlockException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The locks of one session or job. Confined to its thread, except [#report].
public final class LockOwner implements AutoCloseable {
  /// Bounds the size of a message, and how many claims are withdrawn when one of a batch has to
  /// wait.
  private static final int BATCH_MAX = 500;

  private final LockManager manager;
  private final LocalLocks local;
  private final OwnerLocks holder;

  /// How many of the held locks have a claim.
  private int queued;

  private long queuedInAll;

  /// The lease under which the oldest session-level lock was taken.
  private volatile @Nullable NodeLease sessionLease;

  /// Until this time, a commit with an unknown outcome may still arrive under the session's locks.
  private Timestamp inDoubtUntil = Timestamp.ZERO;

  LockOwner(LockManager manager, int number, LockClient client) {
    this.manager = manager;
    this.local = manager.local;
    this.holder = new OwnerLocks(number, client);
  }

  public boolean holds(LockRequest request) {
    return holder.ofTransaction.containsKey(request);
  }

  /// Counts the locks ever taken off the fast path. Their earlier holders may just have committed.
  public long queuedInAll() {
    return queuedInAll;
  }

  /// Whether the transaction holds a lock that was taken through a queue.
  public boolean hasQueuedLocks() {
    return queued > holder.ofSession.size();
  }

  public boolean hasSessionLocks() {
    return !holder.ofSession.isEmpty();
  }

  /// Takes the locks in order, for the transaction. Afterwards the node's catalog includes what
  /// their previous holders committed.
  ///
  /// @return the first lock that was not free if `waits` is false; otherwise null
  public @Nullable LockRequest lock(List<LockRequest> requests, CatalogLease lease, boolean waits) {
    int start = mark();
    boolean usedQueue = false;
    List<LockRequest> order = requests;
    for (int next = 0; next < order.size(); ) {
      LockRequest request = order.get(next);
      if (holds(request)
          || (request.mode().isWeak() && local.tryFastPath(holder, hold(request, lease, null)))) {
        next++;
        continue;
      }
      if (manager.reservations.recall(request.name(), holder.client)) {
        queuedInAll++;
        continue;
      }
      if (!request.mode().isWeak() && manager.reservations.tryGrant(holder, request, lease)) {
        queued++;
        queuedInAll++;
        next++;
        continue;
      }
      manager.reservations.endOver(List.of(request.name()));
      usedQueue = true;
      List<LockRequest> batch =
          request.mode().isWeak()
              ? List.of(request)
              : order.stream()
                  .skip(next)
                  .takeWhile(it ->
                      it.equals(request)
                          || !(it.mode().isWeak() || manager.reservations.concerns(it.name())))
                  .filter(it -> !holds(it))
                  .distinct()
                  .limit(BATCH_MAX)
                  .toList();
      LockRequest refused = enqueue(batch, lease, false, waits, start);
      if (refused != null && !waits) {
        return refused;
      }
      if (refused != null) {
        // Nothing relies on the locks of this call yet, so another order can avoid the deadlock.
        releaseTo(start);
        order = Stream.concat(Stream.of(refused), requests.stream()).toList();
        next = 0;
      }
    }
    if (usedQueue && !requests.getFirst().name().isAdvisory()) {
      var _ = manager.services.catalog().loadNewest();
    }
    return null;
  }

  /// Whether nobody holds or awaits any of the locks, which must have no fast path.
  public boolean areFree(List<LockName> names) {
    return manager.localClaims.writer().areEmpty(names);
  }

  /// Must be called before each commit of DDL, once the cluster's format has reservations.
  ///
  /// @param created the new objects, whose locks the node may keep for a while ([Reservations])
  public void reserve(SortedSet<Long> created, CatalogLease lease) {
    manager.reservations.beforeCommit(created, lease.node(), holder.client::checkCancelled);
  }

  /// Takes a session-level lock that the session does not hold yet. It lasts until
  /// [#unlockForSession].
  public boolean lockForSession(LockRequest request, CatalogLease lease, boolean waits) {
    return enqueue(List.of(request), lease, true, waits, mark()) == null;
  }

  /// Takes the locks up to the first that is not free, and waits for that one. Returns it if it was
  /// not granted.
  private @Nullable LockRequest enqueue(
      List<LockRequest> batch, CatalogLease lease, boolean ofSession, boolean waits, int start) {
    manager.requireRoom(batch.getFirst());
    local.register(holder);
    NodeLease node = batch.getFirst().name().isAdvisory() ? lease.node().full() : lease.node();
    Acquisition acquisition = new Acquisition(manager, holder, node, waits);
    LockRequest refused = claim(batch, acquisition, lease, ofSession, waits, start);
    if (refused != null && acquisition.mustRetreat()) {
      acquisition.noteRetreat();
      return claim(List.of(refused), acquisition, lease, ofSession, waits, start);
    }
    return refused;
  }

  private @Nullable LockRequest claim(
      List<LockRequest> batch,
      Acquisition acquisition,
      CatalogLease lease,
      boolean ofSession,
      boolean waits,
      int start) {
    Deque<LocalClaim> open =
        new ArrayDeque<>(
            Each.map(
                batch, it -> manager.localClaims.issue(it, holder.number, acquisition.lease())));
    try {
      if (waits) {
        open.stream()
            .filter(it -> it.request.needsBarrier())
            .findFirst()
            .ifPresent(acquisition::awaitGateways);
      }
      for (int granted = acquisition.enter(List.copyOf(open), waits); granted > 0; granted--) {
        keep(open.removeFirst(), lease, ofSession);
      }
      LocalClaim blocked = open.peekFirst();
      if (blocked != null) {
        if (!waits) {
          return blocked.request;
        }
        manager.withdraw(open.stream().skip(1).toList());
        open.retainAll(Set.of(blocked));
        boolean givesWay = mark() > start;
        if (!acquisition.awaitGrant(blocked, givesWay)) {
          if (givesWay || acquisition.mustRetreat()) {
            return blocked.request;
          }
          throw new DeadlockException("deadlock detected");
        }
        keep(open.removeFirst(), lease, ofSession);
      }
      return null;
    } finally {
      manager.withdraw(List.copyOf(open));
    }
  }

  private void keep(LocalClaim localClaim, CatalogLease lease, boolean ofSession) {
    local.add(holder, hold(localClaim.request, lease, localClaim), ofSession);
    if (ofSession && sessionLease == null) {
      sessionLease = localClaim.lease;
    }
    queued++;
    queuedInAll++;
    if (localClaim.name().isAdvisory() && !localClaim.lease.isUsable(manager.services.nanos())) {
      // The node may have notified its holders of the lost lease before this lock was added.
      holder.client.lostLocks();
      holder.client.checkCancelled();
    }
  }

  private static GrantedLock hold(
      LockRequest request, CatalogLease lease, @Nullable LocalClaim localClaim) {
    NodeLease node = localClaim == null ? lease.node() : localClaim.lease;
    return new GrantedLock(request, node, lease.snapshot().version(), localClaim);
  }

  /// Returns a position for [#releaseTo].
  public int mark() {
    return holder.ofTransaction.size();
  }

  public List<LockRequest> since(int mark) {
    return holder.ofTransaction.sequencedKeySet().reversed().stream()
        .limit((long) mark() - mark)
        .toList();
  }

  public Set<LockName> namesBefore(int mark) {
    return holder.ofTransaction.keySet().stream()
        .limit(mark)
        .map(LockRequest::name)
        .collect(Collectors.toSet());
  }

  public void releaseTo(int mark) {
    if (mark == 0 && !hasQueuedLocks()) {
      if (mark() > 0) {
        local.release(holder.ofTransaction::clear);
      }
    } else if (mark() > mark) {
      release(since(mark));
    }
  }

  /// Releases some of the transaction's locks out of order, which invalidates later marks.
  public void release(List<LockRequest> requests) {
    giveBack(remove(holder.ofTransaction, requests), Timestamp.ZERO);
  }

  public void unlockForSession(List<LockRequest> requests) {
    giveBack(remove(holder.ofSession, requests), inDoubtUntil);
    if (holder.ofSession.isEmpty()) {
      sessionLease = null;
    }
  }

  /// Keeps the transaction's locks until `limit`, because it may still commit below that.
  public void abandon(Timestamp limit) {
    inDoubtUntil = limit;
    // The sweeper takes them over before they are removed here, so that no drain misses them.
    manager.sweeper.keepUntil(List.copyOf(holder.ofTransaction.values()), limit);
    var _ = remove(holder.ofTransaction, since(0));
  }

  /// Returns the transaction's locks, for its entry in the list of prepared transactions.
  public List<PreparedEntry.Held> toPrepare() {
    manager.reservations.endBeforePrepare(
        List.copyOf(holder.ofTransaction.values()), holder.client::checkCancelled);
    return holder.ofTransaction.values().stream()
        .map(it ->
            new PreparedEntry.Held(
                it.request().name().key(),
                it.request().mode().name(),
                it.catalogVersion(),
                it.localClaim() != null))
        .toList();
  }

  /// Whether the session and its transaction both hold some lock. They could not be told apart
  /// afterwards.
  public boolean sharesLockWithSession() {
    Set<LockName> ofTransaction = namesBefore(mark());
    return holder.ofSession.keySet().stream().anyMatch(it -> ofTransaction.contains(it.name()));
  }

  /// Lets the transaction's queued locks outlast this node. The transaction must be listed already.
  public void handOver(TransactionId transaction) {
    manager.prepared.takeOver(
        GrantedLock.localClaims(List.copyOf(holder.ofTransaction.values())),
        transaction,
        holder.client::checkCancelled);
  }

  /// Forgets the locks of a transaction that is prepared, or may be, without releasing them.
  public void leaveToPrepared() {
    manager.localClaims.forget(GrantedLock.localClaims(remove(holder.ofTransaction, since(0))));
  }

  private List<GrantedLock> remove(
      Map<LockRequest, GrantedLock> holds, List<LockRequest> requests) {
    List<GrantedLock> removed = new ArrayList<>();
    local.release(() -> requests.forEach(it -> removed.add(requireNonNull(holds.remove(it)))));
    queued -= GrantedLock.localClaims(removed).size();
    return removed;
  }

  private void giveBack(List<GrantedLock> holds, Timestamp notBefore) {
    if (manager.sweeper.hasPassed(notBefore)) {
      manager.withdraw(GrantedLock.localClaims(holds));
    } else {
      manager.sweeper.keepUntil(holds, notBefore);
    }
  }

  /// Returns the timestamp before which the session must commit, because its locks may then pass to
  /// others.
  public Timestamp limit() {
    NodeLease lease = sessionLease;
    return lease == null ? Timestamp.MAX : lease.expiry();
  }

  /// Sets the job transaction whose waits for row locks count as this owner's; null clears it.
  public void setJobTransaction(@Nullable TransactionId transaction) {
    holder.aside = transaction;
  }

  /// Declares that the transaction cannot move to a newer catalog, so that concurrent index builds
  /// wait for it.
  public void pin(long databaseId, CatalogLease lease) {
    local.register(holder);
    holder.pin = new OwnerLocks.Pin(databaseId, lease.snapshot().version(), lease.node());
  }

  public void unpin() {
    if (holder.pin != null) {
      local.release(() -> holder.pin = null);
    }
  }

  /// Waits until no other owner writes the table under a catalog older than this node's. The wait
  /// blocks no one.
  ///
  /// @param readers whether to wait for readers of the table too
  /// @param databaseId also waits for all older transactions in this database that have called
  ///   [#pin]; 0 for none
  public void awaitOlderUsers(long tableId, boolean readers, long databaseId) {
    LockServices services = manager.services;
    long version = services.catalog().version();
    Drain drain =
        new Drain(
            manager.gateways,
            services.waits(),
            patience ->
                new LockCall.Older(
                    tableId,
                    version,
                    readers,
                    databaseId,
                    services.self(),
                    holder.number,
                    patience));
    if (drain.ask(Duration.ZERO, holder.client::checkCancelled)) {
      return;
    }
    try (LockWait wait =
        new LockWait(services, holder, LockName.object(tableId).in(LockMode.SHARE), null)) {
      do {
        wait.show(drain.owners());
        wait.check();
        if (wait.report(drain.owners(), List.of(), true) == LockWait.Verdict.GIVE_UP) {
          // The statement has already committed a part, so the session must not retry this error.
          throw new SqlException(SqlState.DEADLOCK_DETECTED, "deadlock detected");
        }
      } while (!drain.ask(wait.nextRound(), wait::check));
    }
  }

  /// Lists the held and awaited locks, with at most `advisoryMax` advisory ones.
  public LockReport report(int advisoryMax) {
    // A grant ends the wait before it adds the lock, so this order never shows a wait for a held
    // lock.
    List<LockRequest> all = local.get(() -> holder.all().map(GrantedLock::request).toList());
    LockWait wait = holder.wait;
    return new LockReport(
        Stream.concat(
                all.stream().filter(it -> !it.name().isAdvisory()),
                all.stream().filter(it -> it.name().isAdvisory()).distinct().limit(advisoryMax))
            .toList(),
        wait == null ? null : wait.shown());
  }

  @Override
  public void close() {
    releaseTo(0);
    unlockForSession(List.copyOf(holder.ofSession.keySet()));
    local.deregister(holder);
  }
}
