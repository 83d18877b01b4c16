package io.massifdb.sqllocks.lock;

import io.massifdb.expression.collect.Each;
import io.massifdb.kvapi.TransactionId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The holders and waiters of one lock, in the order in which they are served.
///
/// Every change also grants all claims that can be granted. Changes are idempotent, because a reply
/// can be lost.
record LockQueue(List<Claim> claims) {
  static final LockQueue EMPTY = new LockQueue(List.of());

  @Nullable Claim find(Claim.Id id) {
    return claims.stream().filter(it -> it.id().equals(id)).findFirst().orElse(null);
  }

  /// Appends a claim, but ahead of any waiter that conflicts with a mode which its owner already
  /// holds.
  LockQueue with(Claim claim, Set<LockMode> held) {
    if (find(claim.id()) != null) {
      return this;
    }
    List<Claim> next = new ArrayList<>(claims);
    next.add(
        (int)
            claims.stream()
                .takeWhile(
                    it -> it.isGranted() || held.stream().noneMatch(it.mode()::conflictsWith))
                .count(),
        claim);
    return granting(next);
  }

  /// As [#with], but only if nothing then blocks the claim.
  LockQueue withIfFree(Claim claim, Set<LockMode> held) {
    LockQueue next = with(claim, held);
    return next.blockers(claim).findAny().isEmpty() ? next : this;
  }

  LockQueue without(Claim.Id id) {
    return granting(Each.filter(claims, it -> !it.id().equals(id)));
  }

  /// Removes a claim that was judged dead, unless a prepared transaction has taken it over since.
  LockQueue withoutDead(Claim dead) {
    Claim present = find(dead.id());
    return present != null && present.isPrepared() != dead.isPrepared() ? this : without(dead.id());
  }

  LockQueue handedTo(TransactionId prepared, Claim.Id id) {
    return new LockQueue(Each.map(claims, it -> it.id().equals(id) ? it.heldBy(prepared) : it));
  }

  LockQueue withoutClaimsOf(TransactionId prepared) {
    return granting(Each.filter(claims, it -> !prepared.equals(it.prepared())));
  }

  LockQueue drained(Claim.Id id) {
    return granting(
        Each.map(
            claims, it -> it.id().equals(id) && !it.isGranted() ? it.in(Claim.State.WAITING) : it));
  }

  /// Moves a claim ahead of all waiters.
  LockQueue withFirst(Claim.Id id) {
    return granting(
        claims.stream().sorted(Comparator.comparing(it -> !it.id().equals(id))).toList());
  }

  /// Adds a keeper for the process whose claim `holder` is granted in the keeper's mode. That
  /// process's claims stay, so that repeating the changes before this one has no effect.
  ///
  /// @param passes whether other processes may be waiting
  LockQueue withKeeper(Claim keeper, Claim.Id holder, boolean passes) {
    Claim held = find(holder);
    if (find(keeper.id()) != null
        || held == null
        || !held.isGranted()
        || (!passes && hasWaitersBehind(keeper))
        || Each.any(claims, it -> it.isOfSameProcess(keeper) && !keeper.covers(it))) {
      return this;
    }
    return new LockQueue(Stream.concat(Stream.of(keeper), claims.stream()).toList());
  }

  boolean hasWaitersBehind(Claim keeper) {
    return Each.any(claims, it -> !it.isGranted() && !it.isOfSameProcess(keeper));
  }

  /// Returns the queue that the keeper's process begins with.
  LockQueue keptBy(Claim keeper, Predicate<Claim> isLive) {
    return granting(
        Each.filter(claims, it -> it.isOfSameProcess(keeper) && !it.isKeeper() && isLive.test(it)));
  }

  /// Replaces the keeper, and the outdated claims of its process, by the claims in that process's
  /// memory. If the keeper is gone, so is the lease of those claims, or this change has applied.
  ///
  /// @param waitersLast whether the memory's waiters go behind those of other processes
  LockQueue withoutKeeper(Claim keeper, LockQueue memory, boolean waitersLast) {
    if (find(keeper.id()) == null) {
      return this;
    }
    List<Claim> next = new ArrayList<>(Each.filter(claims, it -> !it.isOfSameProcess(keeper)));
    next.addAll(0, Each.filter(memory.claims, it -> it.isGranted() || !waitersLast));
    LockQueue queue = granting(next);
    for (Claim waiter : Each.filter(memory.claims, it -> !it.isGranted())) {
      queue = queue.with(waiter, memory.modesHeldBy(waiter.owner()));
    }
    return queue;
  }

  private Set<LockMode> modesHeldBy(int owner) {
    return claims.stream()
        .filter(it -> it.isGranted() && it.owner() == owner)
        .map(Claim::mode)
        .collect(Collectors.toSet());
  }

  /// Returns the conflicting claims that are granted or ahead in the queue.
  Stream<Claim> blockers(Claim claim) {
    return Stream.concat(
            claims.stream().filter(Claim::isGranted),
            claims.stream()
                .takeWhile(it -> !it.id().equals(claim.id()))
                .filter(it -> !it.isGranted()))
        .filter(claim::conflictsWith);
  }

  private static LockQueue granting(List<Claim> before) {
    LockQueue queue = new LockQueue(new ArrayList<>(before));
    for (int i = 0; i < before.size(); i++) {
      Claim claim = before.get(i);
      if (claim.state() == Claim.State.WAITING && queue.blockers(claim).findAny().isEmpty()) {
        queue.claims.set(i, claim.in(Claim.State.GRANTED));
      }
    }
    return queue;
  }
}
