package io.massifdb.ddl.lock;

import io.massifdb.cluster.meta.MetaEntries;
import io.massifdb.ddl.lease.NodeLeases;
import io.massifdb.ddl.lease.Waits;
import io.massifdb.expression.collect.Each;
import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.Timestamp;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/// Calls the nodes that hold a catalog lease, this one included. Thread-safe.
final class Gateways {

  private static final long LIVENESS_NANOS = Duration.ofMillis(250).toNanos();

  private final LockServices services;
  private final NodeLeases leases;
  private final Function<LockCall, LockAnswer> local;
  private volatile Sighting lastSeen;
  private volatile long allAnsweredNanos;

  private record Sighting(Set<NodeId> live, long nanos) {}

  Gateways(LockServices services, Function<LockCall, LockAnswer> local) {
    this.services = services;
    this.leases = new NodeLeases(new MetaEntries(services.sender()));
    this.local = local;
    this.lastSeen = new Sighting(Set.of(), services.nanos());
    this.allAnsweredNanos = services.nanos() - LIVENESS_NANOS;
  }

  /// Whether a roll call ended a moment ago. It spares a migration one for each statement.
  boolean haveJustAnswered() {
    return services.nanos() - allAnsweredNanos < LIVENESS_NANOS;
  }

  void noteAllAnswered() {
    allAnsweredNanos = services.nanos();
  }

  /// Returns the nodes that hold a lease. Any other node can no longer commit under locks that it
  /// held before this call, and reads the queues before it grants new ones. That requires
  /// allocating the timestamp before reading the leases.
  Set<NodeId> live() {
    Timestamp now = services.now().get();
    Set<NodeId> live = new TreeSet<>();
    leases
        .all()
        .forEach((node, entry) -> {
          if (entry.isAlive(now) && entry.knowsLockQueues()) {
            live.add(node);
          }
        });
    lastSeen = new Sighting(Set.copyOf(live), services.nanos());
    return live;
  }

  /// Returns the claims whose node has lost its lease. It may miss a recent loss.
  List<Claim> dead(List<Claim> claims) {
    Sighting seen = lastSeen;
    if (claims.isEmpty()
        || (services.nanos() - seen.nanos() < LIVENESS_NANOS
            && Each.all(claims, it -> seen.live().contains(it.node())))) {
      return List.of();
    }
    Set<NodeId> live = live();
    return Each.filter(claims, it -> !live.contains(it.node()));
  }

  /// Calls the nodes and returns the answers that arrive in time.
  Map<NodeId, LockAnswer> ask(
      Set<NodeId> nodes, Function<NodeId, LockCall> call, Runnable cancelled) {
    Map<NodeId, CompletableFuture<byte[]>> sent = new TreeMap<>();
    Map<NodeId, LockAnswer> answers = new TreeMap<>();
    nodes.stream()
        .filter(it -> !it.equals(services.self()))
        .forEach(it -> sent.put(it, send(it, call.apply(it))));
    if (nodes.contains(services.self())) {
      answers.put(services.self(), local.apply(call.apply(services.self())));
    }
    sent.forEach((node, reply) -> {
      if (services.waits().await(reply, Waits.CALL, cancelled)
          && !reply.isCompletedExceptionally()) {
        answers.put(node, LockCodec.answer(reply.join()));
      }
    });
    return answers;
  }

  /// Lifts the claims' barriers. A node that misses the call takes its weak locks through the queue
  /// until its next sweep.
  void lift(List<LocalClaim> localClaims) {
    Map<NodeId, List<LockCall.Named>> lifts = new TreeMap<>();
    for (LocalClaim localClaim : localClaims) {
      localClaim.barred.forEach(node ->
          lifts
              .computeIfAbsent(node, _ -> new ArrayList<>())
              .add(new LockCall.Named(localClaim.name(), localClaim.claim)));
    }
    lifts.forEach((node, lift) -> {
      LockCall call = new LockCall.Lift(lift, services.catalog().version());
      var _ = node.equals(services.self()) ? local.apply(call) : send(node, call);
    });
  }

  /// Notifies a node of a grant. If the call is lost, the node finds the grant when it next reads
  /// the queue.
  void tellGranted(NodeId node, LockName name, byte[] queue) {
    var _ = send(node, new LockCall.Granted(name, queue));
  }

  private CompletableFuture<byte[]> send(NodeId node, LockCall call) {

    return services.peers().ask(node, LockCodec.encode(call), Waits.CALL);
  }
}
