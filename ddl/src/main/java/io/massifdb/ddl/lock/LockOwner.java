package io.massifdb.ddl.lock;

import static java.util.Objects.requireNonNull;

import io.massifdb.ddl.lease.CatalogLease;
import io.massifdb.ddl.lease.NodeLease;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.collect.Each;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.TransactionId;
import io.massifdb.txnlayer.DeadlockException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The locks of one session or job. Confined to its thread, except [#report].
public final class LockOwner implements AutoCloseable {
  /// Bounds the size of a message, and the claims that are withdrawn when one has to wait.
  private static final int BATCH_MAX = 500;

  private final LockManager manager;
  private final LocalLocks local;
  private final Holder holder;

  /// How many of its locks have a ticket.
  private int queued;

  private long queuedInAll;

  /// Under which the oldest of the session's locks was taken.
  private volatile @Nullable NodeLease sessionLease;

  /// Until then a commit with an unknown outcome may still arrive under the session's locks.
  private Timestamp inDoubtUntil = Timestamp.ZERO;

  LockOwner(LockManager manager, int number, LockClient client) {
    this.manager = manager;
    this.local = manager.local;
    this.holder = new Holder(number, client);
  }

  public boolean holds(LockRequest request) {
    return holder.ofTransaction.containsKey(request);
  }

  /// Grows with each lock that the owner takes through a queue, and so may have waited for.
  public long queuedInAll() {
    return queuedInAll;
  }

  /// Whether the transaction has a lock that is not of the fast path.
  public boolean hasQueuedLocks() {
    return queued > holder.ofSession.size();
  }

  /// Takes the locks in their order, for the transaction. The node's catalog then has what their
  /// last holders committed.
  ///
  /// @return the lock that was not free, if the caller does not wait; else null
  public @Nullable LockRequest lock(List<LockRequest> requests, CatalogLease lease, boolean waits) {
    int start = mark();
    long before = queuedInAll;
    List<LockRequest> order = requests;
    for (int next = 0; next < order.size(); ) {
      LockRequest request = order.get(next);
      if (holds(request)
          || (request.mode().isWeak()
              && local.tryFastPath(holder, hold(request, lease, null), waits))) {
        next++;
        continue;
      }
      List<LockRequest> batch =
          request.mode().isWeak()
              ? List.of(request)
              : order.stream()
                  .skip(next)
                  .takeWhile(it -> !it.mode().isWeak())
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
    if (queuedInAll > before && !requests.getFirst().name().isAdvisory()) {
      var _ = manager.services.catalog().loadNewest();
    }
    return null;
  }

  /// Takes a lock that the session does not have, until [#unlockForSession].
  public boolean lockForSession(LockRequest request, CatalogLease lease, boolean waits) {
    return enqueue(List.of(request), lease, true, waits, mark()) == null;
  }

  /// Takes the locks up to the first that is not free, and waits for that. Returns it if it was not
  /// granted.
  private @Nullable LockRequest enqueue(
      List<LockRequest> batch, CatalogLease lease, boolean ofSession, boolean waits, int start) {
    manager.requireRoom(batch.getFirst());
    local.register(holder);
    Acquisition acquisition = new Acquisition(manager, holder, lease.node());
    Deque<Ticket> open =
        new ArrayDeque<>(
            Each.map(batch, it -> manager.tickets.issue(it, holder.number, lease.node())));
    try {
      for (int granted = acquisition.enter(List.copyOf(open), waits); granted > 0; granted--) {
        keep(open.removeFirst(), lease, ofSession);
      }
      Ticket blocked = open.peekFirst();
      if (blocked != null) {
        if (!waits) {
          return blocked.request;
        }
        manager.withdraw(open.stream().skip(1).toList());
        open.retainAll(Set.of(blocked));
        boolean givesWay = mark() > start;
        if (!acquisition.awaitGrant(blocked, givesWay)) {
          if (givesWay) {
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

  private void keep(Ticket ticket, CatalogLease lease, boolean ofSession) {
    local.add(holder, hold(ticket.request, lease, ticket), ofSession);
    if (ofSession && sessionLease == null) {
      sessionLease = ticket.lease;
    }
    queued++;
    queuedInAll++;
    if (ticket.name().isAdvisory() && !ticket.lease.isUsable(manager.services.nanos())) {
      // The node may have told its other holders before this one had the lock.
      holder.client.lostLocks();
      holder.client.checkCancelled();
    }
  }

  private static Hold hold(LockRequest request, CatalogLease lease, @Nullable Ticket ticket) {
    return new Hold(request, lease.node(), lease.snapshot().version(), ticket);
  }

  /// A position for [#releaseTo].
  public int mark() {
    return holder.ofTransaction.size();
  }

  /// The locks that the transaction has taken since the mark.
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

  /// Releases locks of the transaction out of order, after which no later mark is valid.
  public void release(List<LockRequest> requests) {
    giveBack(remove(holder.ofTransaction, requests), Timestamp.ZERO);
  }

  public void unlockForSession(List<LockRequest> requests) {
    giveBack(remove(holder.ofSession, requests), inDoubtUntil);
    if (holder.ofSession.isEmpty()) {
      sessionLease = null;
    }
  }

  /// The transaction may yet commit below `limit`, so its locks stay until then.
  public void abandon(Timestamp limit) {
    inDoubtUntil = limit;
    // They are kept before they are removed, so that no drain finds them missing.
    manager.sweeper.keepUntil(List.copyOf(holder.ofTransaction.values()), limit);
    var _ = remove(holder.ofTransaction, since(0));
  }

  private List<Hold> remove(Map<LockRequest, Hold> holds, List<LockRequest> requests) {
    List<Hold> removed = new ArrayList<>();
    local.release(() -> requests.forEach(it -> removed.add(requireNonNull(holds.remove(it)))));
    queued -= Hold.tickets(removed).size();
    return removed;
  }

  private void giveBack(List<Hold> holds, Timestamp notBefore) {
    if (manager.sweeper.hasPassed(notBefore)) {
      manager.withdraw(Hold.tickets(holds));
    } else {
      manager.sweeper.keepUntil(holds, notBefore);
    }
  }

  /// The session's locks may go to others from this time on, so it must commit before.
  public Timestamp limit() {
    NodeLease lease = sessionLease;
    return lease == null ? Timestamp.MAX : lease.expiry();
  }

  /// Names the transaction of a job whose waits for rows are the owner's; null after it.
  public void actsThrough(@Nullable TransactionId transaction) {
    holder.aside = transaction;
  }

  /// The transaction cannot move to a newer catalog, so concurrent index builds wait for it.
  public void pin(long databaseId, CatalogLease lease) {
    local.register(holder);
    holder.pin = new Holder.Pin(databaseId, lease.snapshot().version(), lease.node());
  }

  public void unpin() {
    if (holder.pin != null) {
      local.release(() -> holder.pin = null);
    }
  }

  /// Waits until nobody else writes the table under a catalog older than this node's. It holds up
  /// nobody.
  ///
  /// @param readers whether those count too who only read it
  /// @param databaseId where all older transactions count that have [#pin]ned their catalog; 0 for
  ///   nowhere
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
          // The statement has committed a part, so this must be no error that the session retries.
          throw new SqlException(SqlState.DEADLOCK_DETECTED, "deadlock detected");
        }
      } while (!drain.ask(wait.nextRound(), wait::check));
    }
  }

  /// Lists at most so many advisory locks.
  public LockReport report(int advisoryMax) {
    // A grant adds the lock after it ends the wait, so this order shows no wait for a held lock.
    List<LockRequest> all = local.get(() -> holder.all().map(Hold::request).toList());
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
