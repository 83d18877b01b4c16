package io.massifdb.txnlayer.peers;

import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.NodeDescriptor;
import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.port.ReclaimedLock;
import io.massifdb.kvapi.seam.Clock;
import io.massifdb.kvapi.seam.Transport;
import io.massifdb.kvapi.task.Deadline;
import io.massifdb.txnlayer.coordinator.TransactionRegistry;
import io.massifdb.txnlayer.leader.MessageCodec;
import io.massifdb.txnlayer.routing.PeerWatch;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import java.util.function.Supplier;

/// Asks all gateways for their row locks when a lease was acquired without a handover. The range
/// serves nothing meanwhile, so a node that answers late loses its locks. Thread-safe.
public record LockReclaim(
    TransactionRegistry own,
    Transport transport,
    Clock clock,
    Supplier<List<NodeDescriptor>> gateways) {
  private static final Duration WAIT = Duration.ofSeconds(1);
  private static final Duration STEP = Duration.ofMillis(250);

  List<ReclaimedLock> locksIn(KeySpan span, PeerWatch peers, Consumer<NodeId> late) {
    List<ReclaimedLock> locks = new ArrayList<>();
    Map<NodeId, CompletableFuture<byte[]>> replies = new LinkedHashMap<>();
    for (NodeDescriptor node : gateways.get()) {
      if (node.id().equals(transport.self())) {
        locks.addAll(own.locksIn(span));
      } else {
        replies.put(
            node.id(),
            transport.call(
                node.id(),
                Transport.Channel.TRANSACTION_STATUS,
                MessageCodec.locksRequest(span),
                WAIT));
      }
    }
    Deadline deadline = Deadline.in(clock, WAIT);
    try {
      for (Map.Entry<NodeId, CompletableFuture<byte[]>> reply : replies.entrySet()) {
        while (!reply.getValue().isDone()
            && !deadline.hasPassed()
            && !peers.isSilent(reply.getKey())) {
          var _ = clock.await(reply.getValue(), deadline.remainingUpTo(STEP));
        }
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
    replies.forEach((node, reply) -> {
      if (reply.state() == Future.State.SUCCESS) {
        locks.addAll(MessageCodec.locks(reply.resultNow(), node));
      } else {
        late.accept(node);
      }
    });
    locks.sort(Comparator.comparing(ReclaimedLock::since).reversed());
    return locks;
  }
}
