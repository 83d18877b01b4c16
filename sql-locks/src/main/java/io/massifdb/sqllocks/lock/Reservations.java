package io.massifdb.sqllocks.lock;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.collect.Each;
import io.massifdb.sqllocks.lease.CatalogLease;
import io.massifdb.sqllocks.lease.NodeLease;
import io.massifdb.sqllocks.lease.Waits;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Lets a node that runs a migration lock the objects that it has just created without any message
/// (ADR 0183). Thread-safe.
///
/// A *reservation* is a stored claim over a block of ids, with a barrier at every gateway. It is in
/// place before the commit that shows the objects. Under it the node grants their locks from its
/// memory, and *defers* the claims. The reservation ends when another node wants one of the locks,
/// when two of the node's own sessions conflict, or after a minute. The deferred claims then get
/// their places in the queues and their barriers, and are ordinary claims from there on.
final class Reservations {
  private static final Logger LOG = LoggerFactory.getLogger(Reservations.class);
  private static final long LIFETIME_NANOS = Duration.ofMinutes(1).toNanos();

  /// A node reserves after this many DDL commits without a pause. A single statement would not
  /// repay the reservation, and should not make the users of its table depend on this node.
  private static final int BUSY_COMMITS = 8;

  private static final long PAUSE_NANOS = Duration.ofSeconds(2).toNanos();

  /// A commit does without a reservation if a gateway takes longer to answer.
  private static final Duration SILENCE_MAX = Duration.ofMillis(200);

  private final LockManager manager;
  private final LockServices services;
  private final ReentrantLock mutex = new ReentrantLock();

  /// Those under which locks are granted, or will be, by their block of ids.
  private final Map<Long, Reservation> open = new TreeMap<>();

  /// These and the ones that are ending.
  private final Map<Claim.Id, Reservation> all = new ConcurrentHashMap<>();

  private int commits;
  private long commitNanos;

  final class Reservation {
    private final LocalClaim claim;
    private final long sinceNanos = services.nanos();
    private final Set<Long> owned = new TreeSet<>();
    private final Set<LocalClaim> deferred = new LinkedHashSet<>();
    private final CompletableFuture<Void> ended = new CompletableFuture<>();
    private boolean isInPlace;

    private Reservation(LocalClaim claim) {
      this.claim = claim;
    }

    /// Forgets a deferred claim. Returns false if it has been stored meanwhile.
    boolean drop(LocalClaim released) {
      return locked(() -> deferred.remove(released));
    }

    private long block() {
      return claim.name().id();
    }

    /// Locks last as long as the lease of their transaction, so that must be the reservation's.
    private boolean serves(NodeLease lease) {
      return isInPlace && claim.lease.equals(lease) && !lease.hasEnded();
    }
  }

  Reservations(LockManager manager) {
    this.manager = manager;
    this.services = manager.services;
  }

  // ---- the creator's node

  /// Notes a DDL commit, and reserves the objects that it is about to create if the node is busy.
  ///
  /// @param created ids that no other transaction knows yet
  void beforeCommit(SortedSet<Long> created, NodeLease lease, Runnable cancelled) {
    List<Reservation> fresh = locked(() -> isBusy() ? missing(created, lease) : List.of());
    boolean inPlace = false;
    try {
      inPlace = fresh.isEmpty() || putInPlace(Each.map(fresh, it -> it.claim), cancelled);
    } finally {
      settle(fresh, inPlace, created, lease);
    }
  }

  private boolean isBusy() {
    long now = services.nanos();
    commits = now - commitNanos < PAUSE_NANOS ? Math.min(commits + 1, BUSY_COMMITS) : 1;
    commitNanos = now;
    return commits == BUSY_COMMITS;
  }

  private List<Reservation> missing(SortedSet<Long> created, NodeLease lease) {
    List<Reservation> fresh = new ArrayList<>();
    for (long id : created) {
      if (!open.containsKey(LockName.blockOf(id))) {
        LockRequest request = LockName.reservation(id).in(LockMode.ACCESS_EXCLUSIVE);
        Reservation reservation =
            new Reservation(manager.localClaims.issue(request, manager.newOwnerNumber(), lease));
        open.put(reservation.block(), reservation);
        all.put(reservation.claim.claim.id(), reservation);
        fresh.add(reservation);
      }
    }
    return fresh;
  }

  private boolean putInPlace(List<LocalClaim> claims, Runnable cancelled) {
    if (!services
        .waits()
        .await(
            manager.localClaims.store(claims, Claim.State.DRAINING), Waits.PATIENCE, cancelled)) {
      return false;
    }
    Drain drain = Drain.of(claims, manager.gateways, services.waits());
    return drain.ask(Duration.ZERO, () -> drain.waited().compareTo(SILENCE_MAX) < 0, cancelled);
  }

  private void settle(
      List<Reservation> fresh, boolean inPlace, SortedSet<Long> created, NodeLease lease) {
    run(() -> {
      fresh.forEach(it -> it.isInPlace = inPlace);
      if (!inPlace) {
        end(fresh);
      }
      for (long id : created) {
        Reservation reservation = openOver(LockName.object(id));
        if (reservation != null && reservation.serves(lease)) {
          reservation.owned.add(id);
        }
      }
    });
  }

  private @Nullable Reservation openOver(LockName name) {
    Reservation reservation = open.get(LockName.blockOf(name.id()));
    return reservation != null && reservation.claim.name().covers(name) ? reservation : null;
  }

  private @Nullable Reservation owning(LockName name) {
    Reservation reservation = openOver(name);
    return reservation != null && reservation.owned.contains(name.id()) ? reservation : null;
  }

  /// Whether a lock must not go to its queue before [#recall] and [#endOver] have seen it.
  boolean concerns(LockName name) {
    return manager.local.reservationOf(name) != null || locked(() -> owning(name) != null);
  }

  /// Grants a lock from memory, if its object is this node's and nobody here conflicts.
  boolean tryGrant(OwnerLocks holder, LockRequest request, CatalogLease lease) {
    return locked(() -> {
      Reservation reservation = owning(request.name());
      if (reservation == null || !reservation.serves(lease.node())) {
        return false;
      }
      LocalClaim claim = manager.localClaims.issue(request, holder.number, lease.node());
      GrantedLock hold = new GrantedLock(request, lease.node(), lease.snapshot().version(), claim);
      if (!manager.local.tryReserved(holder, hold, claim.claim)) {
        manager.localClaims.forget(List.of(claim));
        return false;
      }
      claim.barred.add(services.self());
      claim.deferredBy = reservation;
      reservation.deferred.add(claim);
      return true;
    });
  }

  /// Ends this node's reservations of the locks. What the caller then writes to their queues comes
  /// after the deferred claims.
  void endOver(Collection<LockName> names) {
    run(() -> end(names.stream().map(this::owning).filter(Objects::nonNull).distinct().toList()));
  }

  /// A grant from memory would not see the weak locks of a prepared transaction. And this node
  /// forgets such a transaction's claims, so they must have their barriers by then.
  void endBeforePrepare(List<GrantedLock> holds, Runnable cancelled) {
    endOver(Each.map(holds, it -> it.request().name()));
    for (LocalClaim claim : GrantedLock.localClaims(holds)) {
      Reservation reservation = claim.deferredBy;
      while (reservation != null && !services.waits().await(reservation.ended, Waits.SLICE)) {
        cancelled.run();
      }
    }
  }

  /// The result completes when no lock depends on the reservation any more.
  CompletableFuture<Void> end(Claim.Id id) {
    Reservation reservation = all.get(id);
    if (reservation == null) {
      return CompletableFuture.completedFuture(null);
    }
    run(() -> end(List.of(reservation)));
    return reservation.ended;
  }

  void endExpired() {
    run(() ->
        end(
            Each.filter(
                open.values(),
                it ->
                    services.nanos() - it.sinceNanos > LIFETIME_NANOS
                        || it.claim.lease.hasEnded())));
  }

  private void end(List<Reservation> reservations) {
    List<Reservation> ending = Each.filter(reservations, it -> open.remove(it.block(), it));
    if (ending.isEmpty()) {
      return;
    }
    List<LocalClaim> claims = new ArrayList<>();
    for (Reservation reservation : ending) {
      claims.addAll(reservation.deferred);
      reservation.deferred.clear();
    }
    CompletableFuture<Void> stored = manager.localClaims.store(claims, Claim.State.GRANTED);
    services.scheduler().spawn("lock-reservations", () -> giveUp(ending, claims, stored));
  }

  private void giveUp(
      List<Reservation> ending, List<LocalClaim> claims, CompletableFuture<Void> stored) {
    try {
      while (!areVisible(claims, stored)) {
        if (manager.localClaims.writer().isClosed()) {
          return;
        }
        services.waits().pause();
      }
    } catch (SqlException e) {
      LOG.debug("the node stops before it has given up its reservations", e);
      return;
    }
    var _ = manager.localClaims.withdraw(Each.map(ending, it -> it.claim));
    for (Reservation reservation : ending) {
      all.remove(reservation.claim.claim.id());
      reservation.ended.complete(null);
    }
  }

  /// Whether the claims that are still held are stored, and have their barriers at all gateways.
  private boolean areVisible(List<LocalClaim> claims, CompletableFuture<Void> stored) {
    List<LocalClaim> held = Each.filter(claims, it -> manager.localClaims.isLive(it.claim));
    if (held.isEmpty()) {
      return true;
    }
    if (!services.waits().await(stored, Waits.SLICE)) {
      return false;
    }
    List<LocalClaim> strong = Each.filter(held, it -> it.request.needsBarrier());
    return strong.isEmpty() || raiseBarriers(strong);
  }

  /// No gateway can hold a conflicting lock, so each only has to answer.
  private boolean raiseBarriers(List<LocalClaim> claims) {
    try {
      Drain drain = Drain.of(claims, manager.gateways, services.waits());
      var _ = drain.ask(Duration.ZERO, () -> {});
      // A claim that was withdrawn meanwhile may have been lifted before it was raised.
      manager.gateways.lift(Each.filter(claims, it -> !manager.localClaims.isLive(it.claim)));
      return !drain.metSilence();
    } catch (RuntimeException e) {
      LOG.debug("the barriers of deferred claims are not raised yet", e);
      return false;
    }
  }

  // ---- the other nodes

  /// Has another process end its reservation of the lock, and loads what that process has
  /// committed. Returns false if there is none. A silent node is evicted.
  boolean recall(LockName name, LockClient client) {
    LockCall.Named reservation = manager.local.reservationOf(name);
    if (reservation == null) {
      return false;
    }
    long sinceNanos = services.nanos();
    Runnable check =
        () -> {
          client.checkCancelled();
          LockWait.requireInTime(client, services.nanos() - sinceNanos);
        };
    while (!hasEnded(reservation, check)) {
      check.run();
      services.waits().pause();
    }
    var _ = services.catalog().loadNewest();
    manager.local.lift(reservation.name(), reservation.claim().id());
    return true;
  }

  private boolean hasEnded(LockCall.Named reservation, Runnable check) {
    Claim claim = reservation.claim();
    if (!manager.gateways.dead(reservation.name(), List.of(claim)).isEmpty()) {
      return true;
    }
    LockCall call = new LockCall.Identify(List.of(reservation));
    LockAnswer answer =
        manager.gateways.ask(Set.of(claim.node()), _ -> call, () -> true, check).get(claim.node());
    return answer != null && answer.entries().getFirst().isEmpty();
  }

  private <T> T locked(Supplier<T> work) {
    mutex.lock();
    try {
      return work.get();
    } finally {
      mutex.unlock();
    }
  }

  private void run(Runnable work) {
    var _ =
        locked(() -> {
          work.run();
          return true;
        });
  }
}
