package io.massifdb.sqllocks.lock;

import io.massifdb.cluster.meta.MetaEntries;
import io.massifdb.expression.collect.Each;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.Timestamp;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiConsumer;

/// Removes the claims and barriers that lost messages and restarts leave behind, and keeps the
/// locks of transactions that may still commit. Thread-safe.
final class LockSweeper {
  /// A late write can bring back a withdrawn claim, so sweeps continue for a while after the last
  /// write.
  private static final int SWEEPS_AFTER_WRITE = 20;

  private final LockManager manager;
  private final MetaEntries entries;
  private final Queue<Kept> kept = new ConcurrentLinkedQueue<>();
  private final AtomicInteger sweepsLeft = new AtomicInteger();
  private volatile Timestamp present = Timestamp.ZERO;

  /// Until this time, the node's previous process may have a commit in flight.
  private volatile Timestamp earlierLeaseEnd = Timestamp.ZERO;

  /// Whether such a commit could reach a node that has outlived that process.
  private volatile boolean earlierMayArrive = true;

  private long seenActivity;

  private record Kept(OwnerLocks holder, List<LocalClaim> localClaims, Timestamp until) {}

  LockSweeper(LockManager manager) {
    this.manager = manager;
    this.entries = new MetaEntries(manager.services.sender());
  }

  void start(Timestamp end) {
    earlierLeaseEnd = end;
  }

  Timestamp earlierLeaseEnd() {
    return earlierLeaseEnd;
  }

  void ruleOutEarlierCommits() {
    earlierMayArrive = false;
  }

  /// The previous process's weak locks are unknown, so while this is true strong claims wait as
  /// they do for a dead node. That happens only while the format version allows no eviction.
  boolean earlierMayCommit() {
    return earlierMayArrive
        && !hasPassed(earlierLeaseEnd)
        && manager.services.now().get().isBefore(earlierLeaseEnd);
  }

  /// Raises the barriers of all strong claims. The node had no lease, so they did not ask it.
  void rejoin() {
    forEachQueue(
        LockName.WITH_FAST_PATH,
        (name, queue) ->
            queue.claims().stream()
                .filter(it -> it.mode().isStrong())
                .forEach(it -> manager.local.raise(name, foreignIfEarlier(it))));
    sweepLater();
  }

  /// A restarted node reuses owner numbers, so an old claim must not appear to belong to a new
  /// owner.
  private Claim foreignIfEarlier(Claim claim) {
    return claim.id().incarnation() == manager.localClaims.incarnation()
        ? claim
        : new Claim(claim.id(), claim.node(), Claim.EARLIER, claim.mode(), claim.state());
  }

  void sweepLater() {
    sweepsLeft.accumulateAndGet(1, Math::max);
  }

  /// Records that the node's catalog includes everything committed before this time.
  void reached(Timestamp now) {
    present = now;
  }

  boolean hasPassed(Timestamp time) {
    return !present.isBefore(time);
  }

  void keepUntil(List<GrantedLock> holds, Timestamp until) {
    OwnerLocks holder = new OwnerLocks(manager.newOwnerNumber(), () -> {});
    holds.forEach(it -> manager.local.add(holder, it, false));
    kept.add(new Kept(holder, GrantedLock.localClaims(holds), until));
  }

  /// Only one thread may call this at a time. A node that takes no strong or advisory locks sends
  /// nothing.
  void sweep() {
    for (Kept each : List.copyOf(kept)) {
      if (hasPassed(each.until())) {
        kept.remove(each);
        manager.local.deregister(each.holder());
        var _ = manager.localClaims.withdraw(each.localClaims());
      }
    }
    manager.reservations.endExpired();
    if (seenActivity != manager.localClaims.activity()) {
      seenActivity = manager.localClaims.activity();
      sweepsLeft.set(SWEEPS_AFTER_WRITE);
    }
    // A claim is stored before its barrier is raised, so a barrier whose claim the scan misses is
    // stale. Only this node's own claims may be missing, under a reservation.
    Map<Claim.Id, LockName> stale = manager.local.barriers();
    stale.keySet().removeIf(manager.localClaims::isLive);
    if (sweepsLeft.get() == 0 && stale.isEmpty()) {
      return;
    }
    boolean earlierHasEnded = hasPassed(earlierLeaseEnd);
    forEachQueue(
        KeySpan.prefix(LockName.LOCKS),
        (name, queue) -> {
          queue.claims().forEach(it -> stale.remove(it.id()));
          var _ =
              manager.localClaims.remove(
                  name, Each.filter(queue.claims(), it -> isOrphan(name, it, earlierHasEnded)));
          var _ = manager.localClaims.remove(name, manager.gateways.dead(name, queue.claims()));
        });
    if (!stale.isEmpty()) {
      var _ = manager.services.catalog().loadNewest();
      stale.forEach((id, name) -> manager.local.lift(name, id));
    }
    if (earlierHasEnded) {
      sweepsLeft.updateAndGet(left -> Math.max(0, left - 1));
    }
  }

  private boolean isOrphan(LockName name, Claim claim, boolean earlierHasEnded) {
    return claim.node().equals(manager.services.self())
        && (claim.id().incarnation() == manager.localClaims.incarnation()
            ? !manager.localClaims.isLive(claim)
            : earlierHasEnded || (!earlierMayArrive && !name.isAdvisory()));
  }

  private void forEachQueue(KeySpan span, BiConsumer<LockName, LockQueue> action) {
    entries.forEach(
        span, pair -> action.accept(LockName.of(pair.key()), LockCodec.queue(pair.value())));
  }
}
