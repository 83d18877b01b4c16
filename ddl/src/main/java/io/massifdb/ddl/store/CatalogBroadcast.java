package io.massifdb.ddl.store;

import io.massifdb.cluster.meta.MetaEntries;
import io.massifdb.ddl.lease.CatalogLease;
import io.massifdb.ddl.lease.CatalogLeaseRegistry;
import io.massifdb.ddl.lease.CatalogLeaseRegistry.Fence;
import io.massifdb.ddl.lease.CatalogPeers;
import io.massifdb.ddl.lease.Evictor;
import io.massifdb.ddl.lease.NodeLeases;
import io.massifdb.ddl.lease.Waits;
import io.massifdb.kvapi.Evictions;
import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.seam.Clock;
import io.massifdb.txnlayer.coordinator.TransactionCoordinator;
import java.time.Duration;
import java.util.Arrays;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/// Announces catalog commits and fences to the nodes that hold a lease, and handles their
/// announcements. Thread-safe.
final class CatalogBroadcast {
  private final NodeId self;
  private final TransactionCoordinator transactions;
  private final NodeLeases leases;
  private final CatalogPeers peers;
  private final Waits waits;
  private final CatalogLeaseRegistry book;
  private final CatalogCache cache;
  private final LeaseRenewal renewal;
  private final Evictor evictor;

  CatalogBroadcast(
      NodeId self,
      TransactionCoordinator transactions,
      MetaEntries entries,
      CatalogPeers peers,
      Clock clock,
      CatalogLeaseRegistry book,
      CatalogCache cache,
      LeaseRenewal renewal,
      Evictor evictor) {
    this.evictor = evictor;
    this.self = self;
    this.transactions = transactions;
    this.leases = new NodeLeases(entries);
    this.peers = peers;
    this.waits = new Waits(clock);
    this.book = book;
    this.cache = cache;
    this.renewal = renewal;
  }

  /// Sends the message to the other nodes without waiting for answers.
  void tellAll(CatalogMessage message) {
    byte[] bytes = message.encode();
    for (NodeId node : leases.all().keySet()) {
      if (!node.equals(self)) {
        var _ = peers.ask(node, bytes, Waits.CALL);
      }
    }
  }

  /// Repeats the message to this node and all others that may use an older version, until each has
  /// confirmed it or has lost its lease.
  void askAll(CatalogMessage asked, @Nullable CatalogLease owner, Runnable cancelled) {
    Set<NodeId> done = new TreeSet<>();
    long version = asked.version();
    // A stale timestamp is enough for the first round: it only makes more leases count as alive.
    for (Timestamp now = renewal.lastPresent(); ; now = transactions.now()) {
      CatalogMessage message = asked.at(now);
      Map<NodeId, Call> calls = new TreeMap<>();
      Evictions evictions = evictor.known();
      leases
          .all()
          .forEach((node, entry) -> {
            boolean matters =
                entry.isAlive(message.now())
                    && !evictions.endLease(node, entry.expiry())
                    && entry.version() < version;
            if (matters && !node.equals(self) && !done.contains(node)) {
              calls.put(node, new Call(peers.ask(node, message.encode(), Waits.CALL), entry));
            }
          });
      boolean late = !isIdle(message, version, owner, Waits.SLICE);
      boolean unreachable = false;
      for (Map.Entry<NodeId, Call> sent : calls.entrySet()) {
        byte[] answer = awaitAnswer(sent.getKey(), sent.getValue(), cancelled);
        unreachable |= answer == null;
        if (answer != null && Arrays.equals(answer, CatalogMessage.DONE)) {
          done.add(sent.getKey());
        } else {
          late = true;
        }
      }
      if (!late) {
        return;
      }
      cancelled.run();
      if (unreachable) {
        waits.pause();
      }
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

  private boolean isIdle(
      CatalogMessage message, long olderThan, @Nullable CatalogLease owner, Duration patience) {
    try {
      return book.awaitIdle(
          message.tables(),
          olderThan,
          owner,
          message.now(),
          renewal.later(message.now()),
          patience);
    } catch (InterruptedException e) {
      throw Waits.stopping();
    }
  }

  byte[] serve(byte[] bytes) {
    CatalogMessage message = CatalogMessage.decode(bytes);
    boolean done =
        switch (message.kind()) {
          case MOVE -> {
            cache.install(message.base(), message.version(), message.changes());
            book.lift(message.nonce());
            yield isIdle(message, message.version(), null, Waits.PATIENCE);
          }
          case FENCE -> {
            Fence foreign = new Fence(message.nonce(), null);
            message.tables().forEach(table -> book.fence(table, foreign));
            yield isIdle(message, Long.MAX_VALUE, null, Waits.PATIENCE);
          }
          case LIFT -> {
            book.lift(message.nonce());
            yield true;
          }
        };
    return done ? CatalogMessage.DONE : CatalogMessage.NOT_YET;
  }
}
