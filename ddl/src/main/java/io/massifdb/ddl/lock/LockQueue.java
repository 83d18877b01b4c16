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
/// Every change grants what can be granted, and may be applied twice: its first answer can be lost.
record LockQueue(List<Claim> claims) {
  static final LockQueue EMPTY = new LockQueue(List.of());

  @Nullable Claim find(Claim.Id id) {
    return claims.stream().filter(it -> it.id().equals(id)).findFirst().orElse(null);
  }

  /// Adds a claim at the end, but ahead of those that wait for a mode which its owner has `held`.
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

  /// Adds a claim only if no other is in its way. It passes waiters only in a mode that its owner
  /// has.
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

  /// Lets a claim pass all that wait.
  LockQueue withFirst(Claim.Id id) {
    return granting(
        claims.stream().sorted(Comparator.comparing(it -> !it.id().equals(id))).toList());
  }

  /// The conflicting claims that are granted or stand ahead.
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
