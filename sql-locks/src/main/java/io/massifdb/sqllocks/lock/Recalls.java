package io.massifdb.sqllocks.lock;

import io.massifdb.kvapi.NodeId;
import io.massifdb.sqllocks.lease.Waits;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/// Makes other nodes give back a queue that they keep ([KeptQueues]), for a request that does not
/// wait. The stored queue does not show it whether the lock is free. Thread-safe.
final class Recalls {
  /// After a node has not answered, nobody waits for it this long. A client that tries many of a
  /// failed node's locks would otherwise wait at each.
  private static final long SILENT_NANOS = Duration.ofSeconds(3).toNanos();

  private final LockServices services;
  private final Map<NodeId, Long> unansweredNanos = new ConcurrentHashMap<>();

  Recalls(LockServices services) {
    this.services = services;
  }

  /// Returns whether a node has given the queue back, so that it is worth reading again.
  boolean recall(LockName name, LockQueue stored, Runnable cancelled) {
    Map<NodeId, CompletableFuture<Void>> answers = new TreeMap<>();
    for (Claim claim : stored.claims()) {
      if (claim.isKeeper() && !claim.node().equals(services.self())) {
        answers.put(claim.node(), ask(name, claim));
      }
    }
    boolean answered = false;
    for (Map.Entry<NodeId, CompletableFuture<Void>> answer : answers.entrySet()) {
      answered |= await(answer.getKey(), answer.getValue(), cancelled);
    }
    return answered;
  }

  private CompletableFuture<Void> ask(LockName name, Claim keeper) {
    LockCall call = new LockCall.Identify(List.of(new LockCall.Named(name, keeper)));
    return services
        .peers()
        .ask(keeper.node(), LockCodec.encode(call), Waits.CALL)
        .thenRun(() -> unansweredNanos.remove(keeper.node()));
  }

  private boolean await(NodeId node, CompletableFuture<Void> answer, Runnable cancelled) {
    Long since = unansweredNanos.get(node);
    if (since != null && services.nanos() - since < SILENT_NANOS) {
      return false;
    }
    if (!services.waits().await(answer, Waits.PATIENCE, cancelled)) {
      unansweredNanos.put(node, services.nanos());
      return false;
    }
    return !answer.isCompletedExceptionally();
  }
}
