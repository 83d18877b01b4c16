package io.massifdb.sqllocks.lock;

import io.massifdb.expression.collect.Each;
import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.sqllocks.lease.NodeLease;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiFunction;

/// Tracks this node's claims in the lock queues until they are removed. Thread-safe.
final class LocalClaims {
  private final NodeId self;
  private final LockServices services;
  private final Gateways gateways;
  private final QueueWriter writer;
  private final KeptQueues kept;
  private final AtomicLong numbers = new AtomicLong();
  private final Map<Claim.Id, LocalClaim> live = new ConcurrentHashMap<>();
  private volatile long incarnation;

  LocalClaims(LockServices services, Gateways gateways) {
    this.self = services.self();
    this.services = services;
    this.gateways = gateways;
    this.writer =
        new QueueWriter(
            services.sender(), services.scheduler(), services.waits(), this::newId, this::applied);
    this.kept = new KeptQueues(services, writer, this::newId, this::isLive, it -> see(it, true));
  }

  void start(Timestamp allocated) {
    incarnation = allocated.value();
  }

  long incarnation() {
    return incarnation;
  }

  /// Returns a counter that increases whenever the node writes to a queue.
  long activity() {
    return numbers.get();
  }

  int size() {
    return live.size();
  }

  QueueWriter writer() {
    return writer;
  }

  KeptQueues kept() {
    return kept;
  }

  private Claim.Id newId() {
    return new Claim.Id(incarnation, numbers.incrementAndGet());
  }

  /// Creates a claim. The caller must [#withdraw] it, whether or not it is granted.
  LocalClaim issue(LockRequest request, int owner, NodeLease lease) {
    Claim claim =
        new Claim(
            newId(),
            self,
            owner,
            request.mode(),
            request.needsBarrier() ? Claim.State.DRAINING : Claim.State.WAITING);
    LocalClaim localClaim = new LocalClaim(request, claim, lease);
    live.put(claim.id(), localClaim);
    return localClaim;
  }

  boolean isLive(Claim claim) {
    if (claim.isKeeper()) {
      return kept.isLive(claim);
    }
    return isLive(claim.id());
  }

  boolean isLive(Claim.Id id) {
    LocalClaim localClaim = live.get(id);
    return localClaim != null && !localClaim.lease.hasEnded();
  }

  CompletableFuture<Void> change(
      List<LocalClaim> localClaims, BiFunction<LockQueue, Claim.Id, LockQueue> function) {
    return kept.change(
        Each.map(
            localClaims,
            it ->
                new QueueWriter.Change(it.name(), queue -> function.apply(queue, it.claim.id()))));
  }

  /// Removes claims that nobody relies on from the stored queue.
  CompletableFuture<Void> remove(LockName name, List<Claim> claims) {
    return writer.submit(
        Each.map(claims, it -> new QueueWriter.Change(name, queue -> queue.withoutDead(it))));
  }

  CompletableFuture<Void> withdraw(List<LocalClaim> localClaims) {
    List<LocalClaim> stored = Each.filter(localClaims, it -> !it.dropIfDeferred());
    localClaims.forEach(it -> live.remove(it.claim.id()));
    gateways.lift(localClaims);
    return kept.withdraw(stored);
  }

  /// Stores claims in the given state, whatever their queues hold.
  CompletableFuture<Void> store(List<LocalClaim> localClaims, Claim.State state) {
    return kept.change(
        Each.map(
            localClaims,
            it ->
                new QueueWriter.Change(
                    it.name(), queue -> queue.with(it.claim.in(state), Set.of()))));
  }

  /// Stops tracking claims that stay in their queues for a prepared transaction.
  void forget(List<LocalClaim> localClaims) {
    localClaims.forEach(it -> live.remove(it.claim.id()));
  }

  private void applied(QueueWriter.Step step) {
    see(step.after(), false);
    byte[] stored = step.stored();
    if (stored != null) {
      tellKeepers(step.name(), step.after().claims(), stored);
    }
    if (stored != null && step.writes()) {
      Set<Claim> before = Set.copyOf(step.before().claims());
      step.after().claims().stream()
          .filter(it ->
              it.isGranted() && !it.isPrepared() && !it.node().equals(self) && !before.contains(it))
          .map(Claim::node)
          .distinct()
          .forEach(node -> gateways.tellGranted(node, step.name(), stored));
    }
  }

  /// A waiter reads its queue in each round, so a lost call is repeated.
  private void tellKeepers(LockName name, List<Claim> claims, byte[] stored) {
    for (Claim claim : claims) {
      if (claim.isKeeper()
          && !claim.node().equals(self)
          && Each.any(claims, it -> !it.isGranted() && isLive(it))) {
        gateways.tellGranted(claim.node(), name, stored);
      }
    }
  }

  /// Processes a queue that another node has written.
  void granted(LockName name, byte[] stored) {
    writer.guess(name, stored);
    LockQueue queue = LockCodec.queue(stored);
    see(queue, false);
    for (Claim claim : queue.claims()) {
      if (claim.isKeeper() && queue.hasWaitersBehind(claim)) {
        kept.waitedFor(claim);
      }
    }
  }

  /// A stale queue is harmless, since a grant is never revoked from a live node.
  private void see(LockQueue queue, boolean isKept) {
    for (Claim claim : queue.claims()) {
      LocalClaim localClaim = live.get(claim.id());
      if (localClaim != null) {
        localClaim.queue = queue;
        if (claim.isGranted() && isKept) {
          localClaim.wasKept = true;
        }
        if (claim.isGranted() && !localClaim.granted.isDone()) {
          localClaim.grantedNanos = services.nanos();
          localClaim.granted.complete(null);
        }
      }
    }
  }
}
