package io.massifdb.sqllocks.lock;

import io.massifdb.cluster.meta.MetaEntries;
import io.massifdb.expression.collect.Each;
import io.massifdb.kvapi.Evictions;
import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.sqllocks.lease.NodeLeases;
import io.massifdb.sqllocks.lease.Waits;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Calls the nodes that hold a catalog lease, this one included. Thread-safe.
final class Gateways {

  private static final long LIVENESS_NANOS = Duration.ofMillis(250).toNanos();

  private final LockServices services;
  private final NodeLeases leases;
  final PreparedHolders prepared;
  private final Function<LockCall, LockAnswer> local;
  private volatile Sighting lastSeen;
  private volatile long allAnsweredNanos;

  /// @param expiries of the leases that had not expired
  /// @param evictions those that were known before the leases were read
  private record Sighting(Map<NodeId, Timestamp> expiries, Evictions evictions, long nanos) {
    boolean isLive(NodeId node) {
      return expiries.containsKey(node) && !isEvicted(node, evictions);
    }

    boolean isEvicted(NodeId node, Evictions known) {
      Timestamp expiry = expiries.get(node);
      return expiry != null && known.endLease(node, expiry);
    }

    /// An eviction leaves a node its advisory locks.
    boolean mayHold(NodeId node, LockName name) {
      return name.isAdvisory() ? expiries.containsKey(node) : isLive(node);
    }
  }

  Gateways(LockServices services, Function<LockCall, LockAnswer> local, PreparedHolders prepared) {
    this.prepared = prepared;
    this.services = services;
    this.leases = new NodeLeases(new MetaEntries(services.sender()));
    this.local = local;
    this.lastSeen = new Sighting(Map.of(), Evictions.NONE, services.nanos());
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
  /// held before this call, and reads the queues before it grants new ones.
  Set<NodeId> live() {
    Sighting seen = look();
    return new TreeSet<>(Each.filter(seen.expiries().keySet(), seen::isLive));
  }

  /// The timestamp and the evictions must be taken before the leases are read. A node that writes
  /// its lease later then learns that its previous one has ended.
  private Sighting look() {
    Timestamp now = services.now().get();
    Evictions evictions = services.evictor().known();
    Map<NodeId, Timestamp> expiries = new TreeMap<>();
    leases
        .all()
        .forEach((node, entry) -> {
          if (entry.isAlive(now)) {
            expiries.put(node, entry.expiry());
          }
        });
    Sighting seen = new Sighting(expiries, evictions, services.nanos());
    lastSeen = seen;
    return seen;
  }

  /// Whether [#live] would probably leave the node out because of an eviction. Sends nothing.
  boolean seemsEvicted(NodeId node) {
    return lastSeen.isEvicted(node, services.evictor().known());
  }

  /// Returns the claims whose node has lost its lease, or whose prepared transaction has ended. It
  /// may miss a recent loss.
  List<Claim> dead(LockName name, List<Claim> claims) {
    return Stream.concat(
            prepared.dead(claims).stream(),
            withoutLease(name, Each.filter(claims, it -> !it.isPrepared())).stream())
        .toList();
  }

  private List<Claim> withoutLease(LockName name, List<Claim> claims) {
    Sighting seen = lastSeen;
    if (claims.isEmpty()
        || (services.nanos() - seen.nanos() < LIVENESS_NANOS
            && Each.all(
                claims,
                it ->
                    seen.mayHold(it.node(), name)
                        && (name.isAdvisory() || !seemsEvicted(it.node()))))) {
      return List.of();
    }
    Sighting present = look();
    return Each.filter(claims, it -> !present.mayHold(it.node(), name));
  }

  /// Calls the nodes and returns the answers that arrive in time. A node that stays silent is
  /// evicted, which ends the wait for it.
  ///
  /// @param patient is polled, and returns false to stop waiting
  Map<NodeId, LockAnswer> ask(
      Set<NodeId> nodes,
      Function<NodeId, LockCall> call,
      BooleanSupplier patient,
      Runnable cancelled) {
    return ask(
        nodes,
        call,
        (node, reply) ->
            services
                .evictor()
                .awaitAnswer(
                    node, reply, () -> patient.getAsBoolean() && !seemsEvicted(node), cancelled));
  }

  /// Like [#ask], for a wait that no eviction would end.
  Map<NodeId, LockAnswer> askWithoutEvicting(
      Set<NodeId> nodes, Function<NodeId, LockCall> call, Runnable cancelled) {
    return ask(
        nodes,
        call,
        (_, reply) ->
            services.waits().await(reply, Waits.CALL, cancelled)
                    && !reply.isCompletedExceptionally()
                ? reply.join()
                : null);
  }

  private interface ReplyWait {
    /// Returns null if no answer came.
    byte @Nullable [] await(NodeId node, CompletableFuture<byte[]> reply);
  }

  private Map<NodeId, LockAnswer> ask(
      Set<NodeId> nodes, Function<NodeId, LockCall> call, ReplyWait wait) {
    Map<NodeId, CompletableFuture<byte[]>> sent = new TreeMap<>();
    Map<NodeId, LockAnswer> answers = new TreeMap<>();
    nodes.stream()
        .filter(it -> !it.equals(services.self()))
        .forEach(it -> sent.put(it, send(it, call.apply(it))));
    if (nodes.contains(services.self())) {
      answers.put(services.self(), local.apply(call.apply(services.self())));
    }
    sent.forEach((node, reply) -> {
      byte[] answer = wait.await(node, reply);
      if (answer != null) {
        answers.put(node, LockCodec.answer(answer));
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
    lifts.forEach(this::liftAt);
  }

  void liftEverywhere(List<LockCall.Named> claims) {
    live().forEach(node -> liftAt(node, claims));
  }

  private void liftAt(NodeId node, List<LockCall.Named> claims) {
    LockCall call = new LockCall.Lift(claims, services.catalog().version());
    var _ = node.equals(services.self()) ? local.apply(call) : send(node, call);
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
