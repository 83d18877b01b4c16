package io.massifdb.cluster.relay;

import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.seam.Transport.Channel;
import io.massifdb.kvapi.seam.Transport.Handler;
import io.massifdb.kvapi.seam.Transport.Reply;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/// The target's part: it gives a message to its handler under the name of its origin, whichever
/// route it took. A relayed probe does for a detour what the greeting does for a connection.
/// Thread-safe.
final class Reception {
  private static final String OVERTAKEN = "the message came on a route that its sender has left";

  private final RelayParts node;
  private final Consumer<NodeId> doubted;
  private final Map<Channel, Handler> handlers = new ConcurrentHashMap<>();
  private final Map<NodeId, Arrivals> origins = new ConcurrentHashMap<>();

  /// @param doubted hears of each member that doubts its link to this node
  Reception(RelayParts node, Consumer<NodeId> doubted) {
    this.node = node;
    this.doubted = doubted;
  }

  void register(Channel channel, Handler handler) {
    node.direct()
        .register(
            channel,
            (from, payload, reply) -> {
              Arrivals arrivals = origins.get(from);
              if (arrivals == null || arrivals.takesDirect(channel.lane())) {
                handler.handle(from, payload, reply);
              } else {
                reply.error(OVERTAKEN);
              }
            });
    handlers.put(channel, handler);
  }

  void receive(NodeId from, Envelope envelope, byte[] message, Reply reply) {
    boolean isDirect = from.equals(envelope.origin());
    switch (envelope.kind()) {
      case CALL, SEND -> deliver(from, envelope, message, reply);
      case PROBE, DOUBT -> {
        if (isDirect) {
          reply.ok(new byte[0]);
        } else {
          admit(from, envelope, Envelope.content(message), reply);
        }
      }
      case RETURN -> {
        Arrivals arrivals = origins.get(from);
        if (isDirect && arrivals != null) {
          arrivals.returned(envelope);
        }
        reply.ok(new byte[0]);
      }
    }
  }

  private void admit(NodeId via, Envelope probe, byte[] credentials, Reply reply) {
    NodeId origin = probe.origin();
    String refusal =
        origin.equals(node.self()) ? origin + " is this node" : node.refusal(origin, credentials);
    if (refusal != null) {
      reply.error(refusal);
      return;
    }
    origins.computeIfAbsent(origin, _ -> new Arrivals(node.clock())).admit(via, probe);
    reply.ok(new byte[0]);
    if (probe.kind() == Envelope.Kind.DOUBT) {
      doubted.accept(origin);
    }
  }

  private void deliver(NodeId via, Envelope envelope, byte[] message, Reply reply) {
    Arrivals arrivals = origins.get(envelope.origin());
    Handler handler = handlers.get(envelope.channel());
    if (arrivals == null || !arrivals.isAdmitted(via, envelope)) {
      reply.error(envelope.origin() + " is not admitted through " + via);
    } else if (!arrivals.takesRelayed(envelope)) {
      reply.error(OVERTAKEN);
    } else if (handler == null) {
      reply.error("the node is starting and does not serve " + envelope.channel() + " yet");
    } else {
      handler.handle(envelope.origin(), Envelope.content(message), reply);
    }
  }
}
