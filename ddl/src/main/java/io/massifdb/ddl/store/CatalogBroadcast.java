package io.massifdb.ddl.store;

import io.massifdb.cluster.meta.MetaEntries;
import io.massifdb.kvapi.Evictions;
import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.seam.Clock;
import io.massifdb.sqllocks.lease.CatalogPeers;
import io.massifdb.sqllocks.lease.Evictor;
import io.massifdb.sqllocks.lease.NodeLeases;
import io.massifdb.sqllocks.lease.Waits;
import io.massifdb.txnlayer.coordinator.TransactionCoordinator;
import java.util.Arrays;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/// Announces catalog commits to the nodes that hold a lease, and handles their announcements.
/// Thread-safe.
final class CatalogBroadcast {
  private final NodeId self;
  private final TransactionCoordinator transactions;
  private final NodeLeases leases;
  private final CatalogPeers peers;
  private final Waits waits;
  private final CatalogCache cache;
  private final LeaseRenewal renewal;
  private final Evictor evictor;

  CatalogBroadcast(
      NodeId self,
      TransactionCoordinator transactions,
      MetaEntries entries,
      CatalogPeers peers,
      Clock clock,
      CatalogCache cache,
      LeaseRenewal renewal,
      Evictor evictor) {
    this.evictor = evictor;
    this.self = self;
    this.transactions = transactions;
    this.leases = new NodeLeases(entries);
    this.peers = peers;
    this.waits = new Waits(clock);
    this.cache = cache;
    this.renewal = renewal;
  }

  /// Repeats the message to all other nodes that may use an older version, until each has confirmed
  /// it or has lost its lease.
  void announce(CatalogMessage message, Runnable cancelled) {
    Set<NodeId> done = new TreeSet<>(Set.of(self));
    byte[] bytes = message.encode();
    // A stale timestamp is enough for the first round: it only makes more leases count as alive.
    for (Timestamp now = renewal.lastPresent(); ; now = transactions.now()) {
      Map<NodeId, Call> calls = new TreeMap<>();
      Evictions evictions = evictor.known();
      for (Map.Entry<NodeId, NodeLeases.Entry> held : leases.all().entrySet()) {
        NodeId node = held.getKey();
        NodeLeases.Entry lease = held.getValue();
        if (lease.isAlive(now)
            && !evictions.endLease(node, lease.expiry())
            && lease.version() < message.version()
            && !done.contains(node)) {
          calls.put(node, new Call(peers.ask(node, bytes, Waits.CALL), lease));
        }
      }
      calls.forEach((node, call) -> {
        if (Arrays.equals(awaitAnswer(node, call, cancelled), CatalogMessage.DONE)) {
          done.add(node);
        }
      });
      if (done.containsAll(calls.keySet())) {
        return;
      }
      cancelled.run();
      waits.pause();
    }
  }

  private record Call(CompletableFuture<byte[]> answer, NodeLeases.Entry lease) {}

  /// Returns null if the node does not answer. The caller's locks block the tables meanwhile, so
  /// the wait stops when the node's lease seems to have ended. The next round asks the oracle.
  private byte @Nullable [] awaitAnswer(NodeId node, Call call, Runnable cancelled) {
    BooleanSupplier holdsLease =
        () ->
            call.lease().isAlive(renewal.estimatedPresent())
                && !evictor.known().endLease(node, call.lease().expiry());
    return evictor.awaitAnswer(node, call.answer(), holdsLease, cancelled);
  }

  byte[] serve(byte[] bytes) {
    CatalogMessage message = CatalogMessage.decode(bytes);
    cache.install(message.base(), message.version(), message.changes());
    return CatalogMessage.DONE;
  }
}
