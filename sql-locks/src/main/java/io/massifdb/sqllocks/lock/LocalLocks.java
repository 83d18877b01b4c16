package io.massifdb.sqllocks.lock;

import io.massifdb.expression.collect.Each;
import io.massifdb.kvapi.NodeId;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The locks that this gateway's owners hold, and the fast path by which they take weak locks in
/// memory.
///
/// A strong claim raises a barrier here, which sends conflicting requests to the lock's queue. So
/// once no fast-path lock blocks the claim, none will. Thread-safe.
final class LocalLocks {
  private final NodeId self;
  private final ReentrantLock mutex = new ReentrantLock();
  private final Map<Integer, OwnerLocks> holders = new LinkedHashMap<>();
  private final Map<LockName, Map<Claim.Id, Claim>> barriers = new LinkedHashMap<>();

  /// For each table, the catalog version below which this node has reported that it has no users.
  private final Map<Long, Long> settled = new ConcurrentHashMap<>();

  private final Map<LockName, Set<BarrierWatch>> watches = new LinkedHashMap<>();

  /// Those of the barriers that are reservations of other processes, by their block of ids.
  private final Map<Long, Map<Claim.Id, LockCall.Named>> reserved = new HashMap<>();

  private @Nullable CompletableFuture<Void> released;

  LocalLocks(NodeId self) {
    this.self = self;
  }

  /// Returns false if the request must go through the queue, or recall a reservation first.
  boolean tryFastPath(OwnerLocks holder, GrantedLock hold) {
    mutex.lock();
    try {
      if (!barriers.isEmpty()
          && (isBarred(holder, hold.request()) || isReserved(hold.request().name()))) {
        return false;
      }
      add(holder, hold, false);
      return true;
    } finally {
      mutex.unlock();
    }
  }

  /// The owner may pass a barrier whose claim already waits for it.
  private boolean isBarred(OwnerLocks holder, LockRequest request) {
    return barriers.getOrDefault(request.name(), Map.of()).values().stream()
        .anyMatch(it ->
            it.mode().conflictsWith(request.mode())
                && !owns(holder, it.node(), it.owner())
                && !holder.blocks(request.name(), it));
  }

  private boolean isReserved(LockName name) {
    return reservationOf(name) != null;
  }

  /// Returns a reservation of another process that covers the lock.
  LockCall.@Nullable Named reservationOf(LockName name) {
    mutex.lock();
    try {
      for (LockCall.Named each :
          reserved.getOrDefault(LockName.blockOf(name.id()), Map.of()).values()) {
        if (each.name().covers(name)) {
          return each;
        }
      }
      return null;
    } finally {
      mutex.unlock();
    }
  }

  /// Grants a lock that no other node can hold, unless an owner here has a conflicting one.
  boolean tryReserved(OwnerLocks holder, GrantedLock hold, Claim claim) {
    LockRequest request = hold.request();
    return get(() -> {
      if (hasRival(holder, request)) {
        return false;
      }
      add(holder, hold, false);
      if (request.needsBarrier()) {
        raise(request.name(), claim);
      }
      return true;
    });
  }

  private boolean hasRival(OwnerLocks holder, LockRequest request) {
    return Each.any(
        holders.values(),
        it ->
            it.number != holder.number
                && Each.any(it.modes(request.name()), request.mode()::conflictsWith));
  }

  private boolean owns(OwnerLocks holder, NodeId node, int owner) {
    return holder.number == owner && node.equals(self);
  }

  void add(OwnerLocks holder, GrantedLock hold, boolean ofSession) {
    mutex.lock();
    try {
      register(holder);
      (ofSession ? holder.ofSession : holder.ofTransaction).put(hold.request(), hold);
    } finally {
      mutex.unlock();
    }
  }

  void register(OwnerLocks holder) {
    if (!holder.registered) {
      holder.registered = true;
      run(() -> holders.put(holder.number, holder));
    }
  }

  void deregister(OwnerLocks holder) {
    holder.registered = false;
    release(() -> holders.remove(holder.number));
  }

  /// Runs the removal of locks, and wakes the threads that wait for a release.
  void release(Runnable removal) {
    CompletableFuture<Void> waiting;
    mutex.lock();
    try {
      removal.run();
      waiting = released;
      released = null;
    } finally {
      mutex.unlock();
    }
    if (waiting != null) {
      waiting.complete(null);
    }
  }

  CompletableFuture<Void> nextRelease() {
    return get(() -> {
      if (released == null) {
        released = new CompletableFuture<>();
      }
      return released;
    });
  }

  void raise(LockName name, Claim claim) {
    run(() -> {
      barriers.computeIfAbsent(name, _ -> new LinkedHashMap<>()).put(claim.id(), claim);
      watches.getOrDefault(name, Set.of()).forEach(BarrierWatch::trip);
      if (name.isReservation() && (!claim.node().equals(self) || claim.owner() == Claim.EARLIER)) {
        reserved
            .computeIfAbsent(name.id(), _ -> new LinkedHashMap<>())
            .put(claim.id(), new LockCall.Named(name, claim));
      }
    });
  }

  /// Returns false, and adds nothing, if the lock has a barrier.
  boolean addWatch(LockName name, BarrierWatch watch) {
    return get(() ->
        !hasBarrier(name) && watches.computeIfAbsent(name, _ -> new LinkedHashSet<>()).add(watch));
  }

  private boolean hasBarrier(LockName name) {
    return barriers.containsKey(name);
  }

  void removeWatch(LockName name, BarrierWatch watch) {
    run(() -> {
      Set<BarrierWatch> ofName = watches.get(name);
      if (ofName != null && ofName.remove(watch) && ofName.isEmpty()) {
        watches.remove(name);
      }
    });
  }

  /// The owners whose fast-path locks conflict with the claim.
  List<OwnerLocks> blockers(LockName name, Claim claim) {
    return holders(it -> !owns(it, claim.node(), claim.owner()) && it.blocks(name, claim));
  }

  void lift(LockName name, Claim.Id id) {
    run(() -> {
      Map<Claim.Id, Claim> raised = barriers.get(name);
      if (raised != null && raised.remove(id) != null && raised.isEmpty()) {
        barriers.remove(name);
      }
      Map<Claim.Id, LockCall.Named> ofBlock = name.isReservation() ? reserved.get(name.id()) : null;
      if (ofBlock != null && ofBlock.remove(id) != null && ofBlock.isEmpty()) {
        reserved.remove(name.id());
      }
    });
  }

  Map<Claim.Id, LockName> barriers() {
    Map<Claim.Id, LockName> all = new LinkedHashMap<>();
    run(() -> barriers.forEach((name, claims) -> claims.keySet().forEach(id -> all.put(id, name))));
    return all;
  }

  /// Returns the owners that use the table under an older catalog. If there are none, it records
  /// the version as the table's minimum.
  List<OwnerLocks> olderUsers(LockCall.Older asked) {
    return get(() -> {
      List<OwnerLocks> users =
          holders(it -> !owns(it, asked.node(), asked.owner()) && isOlder(it, asked));
      if (users.isEmpty()) {
        settled.merge(asked.table(), asked.catalogVersion(), Math::max);
      }
      return users;
    });
  }

  private static boolean isOlder(OwnerLocks holder, LockCall.Older asked) {
    OwnerLocks.Pin pin = holder.pin;
    return (pin != null
            && pin.databaseId() == asked.database()
            && pin.catalogVersion() < asked.catalogVersion()
            && !pin.lease().hasEnded())
        || holder.hasWeak(
            LockName.object(asked.table()),
            it ->
                it.catalogVersion() < asked.catalogVersion()
                    && (asked.readers() || it.request().mode() == LockMode.ROW_EXCLUSIVE));
  }

  long settledVersion(long tableId) {
    return settled.getOrDefault(tableId, 0L);
  }

  List<OwnerLocks> numbered(int number) {
    return get(() -> Stream.ofNullable(holders.get(number)).toList());
  }

  List<OwnerLocks> holders(Predicate<OwnerLocks> test) {
    return get(() -> holders.values().stream().filter(test).toList());
  }

  <T> T get(Supplier<T> read) {
    mutex.lock();
    try {
      return read.get();
    } finally {
      mutex.unlock();
    }
  }

  private void run(Runnable change) {
    mutex.lock();
    try {
      change.run();
    } finally {
      mutex.unlock();
    }
  }
}
