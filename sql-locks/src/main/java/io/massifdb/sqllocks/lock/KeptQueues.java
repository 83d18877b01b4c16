package io.massifdb.sqllocks.lock;

import io.massifdb.expression.collect.Each;
import io.massifdb.sqllocks.lease.NodeLease;
import io.massifdb.sqllocks.lock.QueueWriter.Change;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Keeps the queues of advisory locks in this node's memory for a moment, while its sessions take
/// many (ADR 0141). Changes of all other queues pass through to the [QueueWriter]. Thread-safe.
///
/// A *keeper* is a granted claim in the stored queue that stands for all claims of this node. It is
/// added by a command that is sent anyway, at a lock or an unlock. From then on the node's changes
/// apply to the memory alone, until a command puts the memory's claims in the keeper's place.
final class KeptQueues {
  /// A node keeps queues after this many requests, with no pause of [#IDLE_NANOS] among them.
  private static final int BUSY_REQUESTS = 16;

  /// A lock that is held goes back after this long without a change.
  private static final long IDLE_NANOS = Duration.ofMillis(100).toNanos();

  /// A lock that has been free for this long goes back with the node's next command.
  private static final Duration LINGER = Duration.ofMillis(5);

  /// A queue that has found no such command for this long gets its own.
  private static final Duration TICK = Duration.ofMillis(5);

  /// For this long, the node's waiters may pass those of other nodes.
  private static final long TURN_NANOS = Duration.ofMillis(10).toNanos();

  /// A turn ends early if the lock has been free for this long.
  private static final Duration TURN_GAP = Duration.ofMillis(1);

  /// Only a holder that was this quick starts a turn, so that slower locks keep a strict order.
  private static final long BRIEF_NANOS = Duration.ofMillis(5).toNanos();

  private final LockServices services;
  private final QueueWriter writer;
  private final Supplier<Claim.Id> ids;
  private final Predicate<Claim> isLive;
  private final Consumer<LockQueue> observer;
  private final ReentrantLock lock = new ReentrantLock();

  /// The queues whose changes must not go to the writer.
  private final Map<LockName, Kept> byName = new LinkedHashMap<>();

  /// All keepers that may be stored, also those on their way out.
  private final Map<Claim.Id, Kept> byKeeper = new ConcurrentHashMap<>();

  private int requests;
  private long requestNanos;
  private boolean isTicking;

  /// Guarded by `lock`, except for the final fields' values.
  private static final class Kept {
    final LockName name;
    final Claim keeper;
    final NodeLease lease;
    final CompletableFuture<Void> gone = new CompletableFuture<>();

    /// The changes that have arrived while the keeper is being stored.
    final List<Order> delayed = new ArrayList<>();

    /// Null until the keeper is stored.
    @Nullable LockQueue memory;

    /// Whether other nodes were waiting already when the keeper was stored.
    boolean isTurn;

    boolean isWanted;
    long sinceNanos;
    long dueNanos;

    Kept(LockName name, Claim keeper, NodeLease lease) {
      this.name = name;
      this.keeper = keeper;
      this.lease = lease;
    }

    boolean hasOutlastedTurn(long now) {
      return isTurn && now - sinceNanos >= TURN_NANOS;
    }
  }

  /// @param entering the claim that the change adds
  /// @param leaving the claim that it removes
  private record Order(
      Change change, @Nullable LocalClaim entering, @Nullable LocalClaim leaving) {}

  /// @param observer sees each new state of a kept queue, and must not block
  KeptQueues(
      LockServices services,
      QueueWriter writer,
      Supplier<Claim.Id> ids,
      Predicate<Claim> isLive,
      Consumer<LockQueue> observer) {
    this.services = services;
    this.writer = writer;
    this.ids = ids;
    this.isLive = isLive;
    this.observer = observer;
  }

  /// Submits the changes, each of which adds the claim at its index.
  CompletableFuture<Void> enter(List<LocalClaim> claims, List<Change> changes) {
    List<Order> orders = new ArrayList<>();
    for (int i = 0; i < claims.size(); i++) {
      orders.add(new Order(changes.get(i), claims.get(i), null));
    }
    return submit(orders);
  }

  CompletableFuture<Void> withdraw(List<LocalClaim> claims) {
    return submit(
        Each.map(
            claims,
            it -> new Order(new Change(it.name(), q -> q.without(it.claim.id())), null, it)));
  }

  CompletableFuture<Void> change(List<Change> changes) {
    return submit(Each.map(changes, it -> new Order(it, null, null)));
  }

  private CompletableFuture<Void> submit(List<Order> orders) {
    locked(forWriter -> {
      if (Each.any(orders, it -> it.entering() != null && it.change().name().isAdvisory())) {
        long now = services.nanos();
        requests = now - requestNanos < IDLE_NANOS ? Math.min(requests + 1, BUSY_REQUESTS) : 1;
        requestNanos = now;
      }
      orders.forEach(it -> route(it, forWriter));
      if (!forWriter.isEmpty()) {
        giveBackDue(0, forWriter);
      }
    });
    return CompletableFuture.allOf(
        orders.stream().map(it -> it.change().done()).toArray(CompletableFuture<?>[]::new));
  }

  /// Runs the work, and submits the changes that it lists before any later work can.
  private void locked(Consumer<List<Change>> work) {
    lock.lock();
    try {
      List<Change> forWriter = new ArrayList<>();
      work.accept(forWriter);
      if (!forWriter.isEmpty()) {
        var _ = writer.submit(forWriter);
      }
    } finally {
      lock.unlock();
    }
  }

  private void route(Order order, List<Change> forWriter) {
    Kept kept = byName.get(order.change().name());
    if (kept == null) {
      store(order, forWriter);
    } else if (kept.memory == null) {
      kept.delayed.add(order);
    } else if (!applyInMemory(kept, kept.memory, order.change())) {
      giveBack(kept, forWriter);
      forWriter.add(order.change());
    }
  }

  private void store(Order order, List<Change> forWriter) {
    LocalClaim entering = order.entering();
    LocalClaim leaving = order.leaving();
    if (leaving != null && mayKeep(leaving) && startsTurn(leaving)) {
      // The keeper comes first, or the release would grant the lock to another node.
      forWriter.add(take(leaving, true));
    }
    forWriter.add(order.change());
    if (entering != null && mayKeep(entering) && seemsFree(entering)) {
      forWriter.add(take(entering, false));
    }
  }

  /// A keeper shares the claim's lease. The sweeper would remove one whose lease has ended,
  /// although the memory may have granted the lock to a stored claim of the node's next lease.
  private boolean mayKeep(LocalClaim claim) {
    return claim.name().isAdvisory()
        && requests >= BUSY_REQUESTS
        && claim.lease.isUsable(services.nanos());
  }

  /// An attempt in vain would keep the next changes of a contended lock from sharing a command.
  private boolean seemsFree(LocalClaim entering) {
    return Each.all(
        writer.guessed(entering.name()).claims(),
        it -> it.isGranted() && !it.mode().conflictsWith(entering.claim.mode()));
  }

  /// A holder that got the lock in one turn starts no other, or other nodes would starve.
  private boolean startsTurn(LocalClaim leaving) {
    return leaving.claim.mode() == LockMode.EXCLUSIVE
        && leaving.granted.isDone()
        && !leaving.wasKept
        && services.nanos() - leaving.grantedNanos < BRIEF_NANOS
        && Each.any(leaving.queue.claims(), it -> !it.isGranted() && isLive.test(it));
  }

  private Change take(LocalClaim holder, boolean passes) {
    Claim keeper =
        new Claim(
            ids.get(), services.self(), Claim.KEEPER, holder.claim.mode(), Claim.State.GRANTED);
    Kept kept = new Kept(holder.name(), keeper, holder.lease);
    byName.put(kept.name, kept);
    byKeeper.put(keeper.id(), kept);
    Change change = new Change(kept.name, it -> it.withKeeper(keeper, holder.claim.id(), passes));
    var _ = change.done().thenAccept(stored -> locked(forWriter -> taken(kept, stored, forWriter)));
    return change;
  }

  private void taken(Kept kept, LockQueue stored, List<Change> forWriter) {
    if (stored.find(kept.keeper.id()) == null) {
      byName.remove(kept.name);
      forget(kept);
    } else {
      kept.isTurn = stored.hasWaitersBehind(kept.keeper);
      kept.sinceNanos = services.nanos();
      remember(kept, stored.keptBy(kept.keeper, isLive));
      if (kept.isWanted) {
        giveBack(kept, forWriter);
      } else if (!isTicking) {
        isTicking = true;
        var _ = services.waits().clock().schedule(TICK, this::tick);
      }
    }
    kept.delayed.forEach(it -> route(it, forWriter));
  }

  /// Returns false if the change needs the stored queue.
  private boolean applyInMemory(Kept kept, LockQueue before, Change change) {
    long now = services.nanos();
    // Once the lease has run out, other nodes may have removed the keeper.
    if (!kept.lease.isUsable(now) || kept.hasOutlastedTurn(now)) {
      return false;
    }
    LockQueue after = change.function().apply(before);
    if (!Each.all(after.claims(), kept.keeper::covers)) {
      return false;
    }
    if (!after.equals(before)) {
      remember(kept, after);
    }
    change.done().complete(after);
    return true;
  }

  private void remember(Kept kept, LockQueue memory) {
    kept.memory = memory;
    boolean isFree = memory.claims().isEmpty();
    Duration linger = kept.isTurn ? TURN_GAP : LINGER;
    kept.dueNanos = services.nanos() + (isFree ? linger.toNanos() : IDLE_NANOS);
    if (isFree && kept.isTurn) {
      var _ = services.waits().clock().schedule(TURN_GAP, () -> locked(it -> giveBackDue(0, it)));
    }
    observer.accept(memory);
  }

  private void tick() {
    locked(forWriter -> {
      giveBackDue(TICK.toNanos(), forWriter);
      isTicking = Each.any(byName.values(), it -> it.memory != null);
      if (isTicking) {
        var _ = services.waits().clock().schedule(TICK, this::tick);
      }
    });
  }

  private void giveBackDue(long overdueNanos, List<Change> forWriter) {
    long now = services.nanos();
    Each.filter(
            byName.values(), it -> now - it.dueNanos >= overdueNanos || it.hasOutlastedTurn(now))
        .forEach(it -> giveBack(it, forWriter));
  }

  /// Does nothing for a queue that is not in memory.
  private void giveBack(Kept kept, List<Change> forWriter) {
    LockQueue memory = kept.memory;
    if (memory != null && byName.remove(kept.name, kept)) {
      boolean waitersLast = kept.isTurn;
      Change change =
          new Change(kept.name, it -> it.withoutKeeper(kept.keeper, memory, waitersLast));
      var _ = change.done().thenRun(() -> forget(kept));
      forWriter.add(change);
    }
  }

  private void forget(Kept kept) {
    byKeeper.remove(kept.keeper.id());
    kept.gone.complete(null);
  }

  boolean isLive(Claim keeper) {
    Kept kept = byKeeper.get(keeper.id());
    return kept != null && !kept.lease.hasEnded();
  }

  /// Gives the queue back because another node waits behind the keeper. A turn goes on to its end.
  void waitedFor(Claim keeper) {
    Kept kept = byKeeper.get(keeper.id());
    if (kept != null) {
      locked(forWriter -> {
        if (!kept.isTurn) {
          kept.isWanted = true;
          giveBack(kept, forWriter);
        }
      });
    }
  }

  /// Gives the queue back at once, because another node tries the lock. The future completes when
  /// the keeper has left the stored queue.
  CompletableFuture<Void> recall(Claim keeper) {
    Kept kept = byKeeper.get(keeper.id());
    if (kept == null) {
      return CompletableFuture.completedFuture(null);
    }
    locked(forWriter -> {
      requests = 0; // Where nodes try each other's locks, keeping them only adds calls.
      kept.isWanted = true;
      giveBack(kept, forWriter);
    });
    return kept.gone;
  }
}
