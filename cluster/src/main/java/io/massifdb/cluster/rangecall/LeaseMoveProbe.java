package io.massifdb.cluster.rangecall;

import io.massifdb.kvapi.Answer;
import io.massifdb.kvapi.BatchRequest;
import io.massifdb.kvapi.BatchResult;
import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.RangeDescriptor;
import io.massifdb.kvapi.ReplicaDescriptor;
import io.massifdb.kvapi.Request;
import io.massifdb.kvapi.admission.Work;
import io.massifdb.kvapi.port.RangeService;
import io.massifdb.kvapi.seam.Transport;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;

/// Finds out whether a node that has not answered a batch has lost the lease. Silence alone is no
/// reason to give up: the node may be busy, and the batch nearly done. Used for one call; confined
/// to its thread.
final class LeaseMoveProbe {
  private static final Duration TIMEOUT = Duration.ofSeconds(1);

  private final Transport transport;
  private final RangeService local;
  private final Supplier<CallId> ids;
  private final RangeDescriptor range;
  private final NodeId silent;
  private final AtomicBoolean found = new AtomicBoolean();

  LeaseMoveProbe(
      Transport transport,
      RangeService local,
      Supplier<CallId> ids,
      RangeDescriptor range,
      NodeId silent) {
    this.transport = transport;
    this.local = local;
    this.ids = ids;
    this.range = range;
    this.silent = silent;
  }

  /// Asks the other replicas, without waiting. Returns whether one has named another leader yet.
  boolean ask() {
    for (ReplicaDescriptor replica : range.replicas()) {
      NodeId node = replica.node();
      if (node.equals(silent) || found.get()) {
        continue;
      }
      // Asking a replica for a transfer to itself changes nothing: the leader agrees, others name
      // the leader.
      List<Request> question = List.of(new Request.TransferLease(range.span().start(), node));
      BatchRequest batch =
          new BatchRequest(range.id(), range.epoch(), null, question, TIMEOUT.toMillis());
      if (node.equals(transport.self())) {
        note(local.execute(batch));
      } else {
        var _ =
            transport
                .call(
                    node,
                    Transport.Channel.KV,
                    CallCodec.call(ids.get(), Work.priority(), null, batch),
                    TIMEOUT)
                .thenAccept(answer -> note(CallCodec.result(answer)));
      }
    }
    return found.get();
  }

  private void note(BatchResult result) {
    if (result instanceof BatchResult.Answers(var answers, var _, var _, var _)
        ? answers.getFirst() instanceof Answer.Done
        : result instanceof BatchResult.NotLeaseholder(NodeId leader, var _)
            && leader != null
            && !leader.equals(silent)) {
      found.set(true);
    }
  }
}
