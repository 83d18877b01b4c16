package io.massifdb.sqllocks.lock;

import static java.util.Objects.requireNonNull;

import io.massifdb.expression.collect.Each;
import io.massifdb.kvapi.NodeId;
import io.massifdb.sqllocks.lease.NodeLease;
import io.massifdb.sqllocks.lease.Waits;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

/// Acquires locks through their replicated queues. Confined to the owner's thread.
final class Acquisition {
  /// How long a claim may block the table's users while a gateway does not answer.
  private static final Duration SILENCE_MAX = Duration.ofMillis(500);

  private final LockServices services;
  private final LockManager manager;
  private final LocalClaims localClaims;
  private final OwnerLocks holder;

  /// Whether a claim goes ahead of the waiters that its owner blocks anyway. It always does if the
  /// owner has its mode already.

  private final NodeLease lease;

  private final long sinceNanos;
  private Retreat retreat;

  /// A keeper that appears after a recall proves that the lock was held meanwhile.
  private boolean hasRecalled;

  /// A claim that meets silence leaves the queue and returns to the roll call. It does so only
  /// once, since a gateway that always answers late would otherwise starve it.
  private enum Retreat {
    POSSIBLE,
    DUE,
    DONE,
    /// The claim does not wait, so it has no roll call.
    IMPOSSIBLE
  }

  Acquisition(LockManager manager, OwnerLocks holder, NodeLease lease, boolean waits) {
    this.retreat = waits ? Retreat.POSSIBLE : Retreat.IMPOSSIBLE;
    this.services = manager.services;
    this.manager = manager;
    this.localClaims = manager.localClaims;
    this.holder = holder;
    this.lease = lease;
    this.sinceNanos = services.nanos();
  }

  NodeLease lease() {
    return lease;
  }

  /// Whether the blocked claim must be withdrawn, because a gateway does not answer.
  boolean mustRetreat() {
    return retreat == Retreat.DUE;
  }

  void noteRetreat() {
    retreat = Retreat.DONE;
  }

  private boolean ask(Drain drain, Duration patience, Runnable check) {
    BooleanSupplier waitsOn =
        () -> retreat != Retreat.POSSIBLE || drain.waited().compareTo(SILENCE_MAX) < 0;
    boolean clear = drain.ask(patience, waitsOn, check);
    if (drain.metSilence() && !waitsOn.getAsBoolean()) {
      retreat = Retreat.DUE;
    }
    return clear;
  }

  /// Waits until each live gateway could grant a barrier. A claim that waited for a failed gateway
  /// inside the queue would block the table's users until that gateway's lease ends.
  void awaitGateways(LocalClaim localClaim) {
    if (manager.gateways.haveJustAnswered()) {
      return;
    }
    Drain rollCall = Drain.rollCall(manager.gateways, services);
    if (!rollCall.ask(Duration.ZERO, this::checkBeforeWait)) {
      try (LockWait wait = new LockWait(services, holder, localClaim.request, localClaim)) {
        do {
          checkBeforeWait();
        } while (!rollCall.ask(wait.nextRound(), this::checkBeforeWait));
      }
    }
    manager.gateways.noteAllAnswered();
  }

  /// Enqueues the claims in one command, and returns how many leading ones are granted at once.
  int enter(List<LocalClaim> batch, boolean waits) {
    List<QueueWriter.Change> entries = Each.map(batch, it -> entry(it, waits));
    await(localClaims.kept().enter(batch, entries));
    List<LocalClaim> strong = new ArrayList<>();
    for (int i = 0; i < batch.size(); i++) {
      LocalClaim localClaim = batch.get(i);
      LockQueue queue = entries.get(i).done().join();
      if (queue.find(localClaim.claim.id()) == null) {
        if (removeDead(localClaim.name(), queue.claims())) {
          return enter(batch, waits);
        }
        if (!hasRecalled && manager.recalls.recall(localClaim.name(), queue, this::check)) {
          hasRecalled = true;
          return enter(batch, waits);
        }
        break;
      }
      if (!localClaim.granted.isDone() && queue.blockers(localClaim.claim).findAny().isPresent()) {
        break;
      }
      if (localClaim.request.needsBarrier()) {
        strong.add(localClaim);
      }
    }
    if (!strong.isEmpty()) {
      Drain drain = Drain.of(strong, manager.gateways, services.waits());
      var _ = ask(drain, Duration.ZERO, this::checkBeforeWait);
      await(
          localClaims.change(
              strong.subList(0, Math.min(strong.size(), drain.clearEntries())),
              LockQueue::drained));
    }
    return (int) batch.stream().takeWhile(it -> it.granted.isDone()).count();
  }

  private QueueWriter.Change entry(LocalClaim localClaim, boolean waits) {
    Set<LockMode> held = holder.modes(localClaim.name());
    return new QueueWriter.Change(
        localClaim.name(),
        queue ->
            waits ? queue.with(localClaim.claim, held) : queue.withIfFree(localClaim.claim, held));
  }

  /// Waits for the grant. Returns false if this owner must give up to break a deadlock, or
  /// [#mustRetreat].
  boolean awaitGrant(LocalClaim localClaim, boolean givesWay) {
    if (mustRetreat()) {
      return false;
    }
    List<LocalClaim> one = List.of(localClaim);
    Drain drain =
        localClaim.request.needsBarrier()
            ? Drain.of(one, manager.gateways, services.waits())
            : null;
    if (drain != null) {
      // Barriers are raised first, so that once this wait is visible, later requests queue behind
      // it.
      var _ = ask(drain, Duration.ZERO, this::checkBeforeWait);
      if (mustRetreat()) {
        return false;
      }
    }
    try (LockWait wait = new LockWait(services, holder, localClaim.request, localClaim)) {
      Runnable check =
          () -> {
            // After a retreat, the earlier waits count toward `lock_timeout` too.
            if (retreat == Retreat.DONE) {
              checkBeforeWait();
            }
            check();
            wait.check();
          };
      while (true) {
        if (drain != null && ask(drain, wait.nextRound(), check)) {
          drain = null;
          await(localClaims.change(one, LockQueue::drained));
        }
        if (mustRetreat()) {
          return false;
        }
        if (drain == null && services.waits().await(localClaim.granted, wait.nextRound())) {
          return true;
        }
        check.run();
        await(localClaims.change(one, (queue, _) -> queue));
        if (localClaim.granted.isDone()) {
          return true;
        }
        if (removeDead(localClaim.name(), localClaim.blockers())) {
          continue;
        }
        switch (report(
            localClaim, wait, drain == null ? List.of() : drain.owners(), givesWay, check)) {
          case WAIT -> {}
          case PASS -> await(localClaims.change(one, LockQueue::withFirst));
          case GIVE_UP -> {
            return localClaim.granted.isDone();
          }
        }
      }
    }
  }

  private LockWait.Verdict report(
      LocalClaim localClaim,
      LockWait wait,
      List<LockAnswer.Owner> onFastPath,
      boolean givesWay,
      Runnable check) {
    Map<NodeId, List<Claim>> blockers = new TreeMap<>();
    for (Claim claim : localClaim.blockers()) {
      // A waiter in the same mode has the same blockers, and edges to all of a long queue would be
      // too many. A keeper is about to leave by itself.
      if (!claim.isKeeper()
          && !claim.isPrepared()
          && (claim.isGranted() || claim.mode() != localClaim.claim.mode())) {
        blockers.computeIfAbsent(claim.node(), _ -> new ArrayList<>()).add(claim);
      }
    }
    List<LockAnswer.Owner> holders = new ArrayList<>(onFastPath);
    List<LockAnswer.Owner> ahead = new ArrayList<>();
    Function<NodeId, LockCall> call =
        node -> identify(localClaim.name(), requireNonNull(blockers.get(node)));
    Map<NodeId, LockAnswer> answers =
        localClaim.name().isAdvisory()
            ? manager.gateways.askWithoutEvicting(blockers.keySet(), call, check)
            : manager.gateways.ask(blockers.keySet(), call, () -> true, check);
    answers.forEach((node, answer) -> {
      List<Claim> claims = requireNonNull(blockers.get(node));
      for (int i = 0; i < claims.size(); i++) {
        (claims.get(i).isGranted() ? holders : ahead).addAll(answer.entries().get(i));
      }
    });
    return wait.report(holders, ahead, givesWay);
  }

  private static LockCall identify(LockName name, List<Claim> claims) {
    return new LockCall.Identify(Each.map(claims, it -> new LockCall.Named(name, it)));
  }

  private boolean removeDead(LockName name, List<Claim> claims) {
    if (!name.isAdvisory()) {
      claims.stream()
          .filter(it -> !it.isPrepared())
          .forEach(it -> services.evictor().suspect(it.node()));
    }
    List<Claim> dead = manager.gateways.dead(name, claims);
    await(localClaims.remove(name, dead));
    return !dead.isEmpty();
  }

  private void await(CompletableFuture<Void> done) {
    while (!done.isDone() && !services.waits().await(done, Waits.SLICE)) {
      check();
    }
  }

  /// A gateway that does not answer may hold the lock, so waiting for it counts toward
  /// `lock_timeout`.
  private void checkBeforeWait() {
    check();
    LockWait.requireInTime(holder.client, services.nanos() - sinceNanos);
  }

  void check() {
    holder.client.checkCancelled();
    if (localClaims.writer().isClosed()) {
      throw Waits.stopping();
    }
    lease.requireUsable(services.nanos());
  }
}
