package io.massifdb.cluster.relay;

import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.seam.Connections;
import io.massifdb.kvapi.seam.Transport.Channel;
import io.massifdb.kvapi.seam.Transport.Reply;
import java.util.List;
import java.util.concurrent.atomic.LongAdder;

/// The third node's part: it passes envelopes to their target over its direct link, in the order of
/// their arrival. It has no queue of its own, so the limits of that connection bound what it holds.
/// Thread-safe.
final class Forwarding {
  final LongAdder messages = new LongAdder();
  final LongAdder bytes = new LongAdder();

  private final RelayParts node;

  Forwarding(RelayParts node) {
    this.node = node;
  }

  void pass(NodeId from, Channel carrier, Envelope envelope, byte[] message, Reply reply) {
    if (!from.equals(envelope.origin())) {
      reply.error("an envelope passes through one node only");
      return;
    }
    switch (envelope.kind()) {
      case SEND -> {
        count(message);
        node.direct().send(envelope.target(), carrier, message);
      }
      case CALL -> {
        count(message);
        var _ =
            node.direct()
                .call(envelope.target(), carrier, message, envelope.timeout())
                .whenComplete((answer, failure) -> {
                  if (failure == null) {
                    bytes.add(answer.length);
                    reply.ok(answer);
                  } else {
                    reply.error(String.valueOf(failure.getMessage()));
                  }
                });
      }
      case PROBE, DOUBT -> introduce(envelope, reply);
      case RETURN -> reply.error("the end of a detour is not relayed");
    }
  }

  private void count(byte[] message) {
    messages.increment();
    bytes.add(message.length);
  }

  /// Shows each end the credentials of the other, so that both judge as on a direct connection.
  private void introduce(Envelope probe, Reply reply) {
    Connections connections = node.direct().connections();
    byte[] ofOrigin = connections.credentials(probe.origin());
    byte[] ofTarget = connections.credentials(probe.target());
    if (ofOrigin == null
        || ofTarget == null
        || !node.members().get().containsAll(List.of(probe.origin(), probe.target()))) {
      reply.error(node.self() + " cannot vouch for " + probe.origin() + " and " + probe.target());
      return;
    }
    var _ =
        node.probes()
            .call(probe.target(), probe.around(ofOrigin))
            .whenComplete((_, failure) -> {
              if (failure == null) {
                reply.ok(ofTarget);
              } else {
                reply.error(String.valueOf(failure.getMessage()));
              }
            });
  }
}
