package io.massifdb.ddl.lock;

import io.massifdb.expression.collect.Each;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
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

  /// Adds a claim only if nothing blocks it. It passes waiters only if its owner already holds the
  /// same mode.
  LockQueue withIfFree(Claim claim, Set<LockMode> held) {
    LockQueue next = with(claim, held.contains(claim.mode()) ? held : Set.of());
    return next.blockers(claim).findAny().isEmpty() ? next : this;
  }

  LockQueue without(Claim.Id id) {
    return granting(Each.filter(claims, it -> !it.id().equals(id)));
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
