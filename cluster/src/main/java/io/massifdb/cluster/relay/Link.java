package io.massifdb.cluster.relay;

import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.seam.Transport;
import io.massifdb.kvapi.seam.Transport.Channel;
import io.massifdb.kvapi.seam.Transport.Lane;
import io.massifdb.kvapi.seam.TransportException;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicLong;

/// Sends this node's messages to one peer, directly or through a third node. To its callers a
/// change of route looks like a lost connection. Thread-safe, but only one thread at a time may
/// change the route.
final class Link {
  /// @param number counts the changes, so that the peer can tell the newer of two routes
  /// @param hop the first node on the way, which is the peer itself on the direct route
  record Route(int number, NodeId hop) {}

  private record Pending(int route, CompletableFuture<byte[]> answer) {}

  final NodeId peer;
  private final RelayParts node;
  private final AtomicLong lastCall = new AtomicLong();

  /// The relayed calls that wait for an answer. The transport below keeps the direct ones.
  private final Map<Long, Pending> pending = new ConcurrentSkipListMap<>();

  private volatile Route route;

  Link(NodeId peer, RelayParts node) {
    this.peer = peer;
    this.node = node;
    this.route = new Route(0, peer);
  }

  Route route() {
    return route;
  }

  boolean isDirect() {
    return route.hop.equals(peer);
  }

  CompletableFuture<byte[]> call(Channel channel, byte[] payload, Duration timeout) {
    Route used = route;
    CompletableFuture<byte[]> answer =
        goesDirectly(used, payload)
            ? node.direct().call(peer, channel, payload, timeout)
            : callThrough(used, channel, payload, timeout);
    if (route.number != used.number) {
      // The calls of that route may have been failed before this one was among them.
      answer.completeExceptionally(changed());
    }
    return answer;
  }

  /// The transport below refuses a message that is too large, in the words that callers expect.
  private boolean goesDirectly(Route used, byte[] payload) {
    return used.hop.equals(peer) || payload.length > Transport.PAYLOAD_BYTES_MAX;
  }

  /// Every failure counts as possibly sent. Callers take an unsent call as a sign that the peer is
  /// down, but here the third node may be the one that failed.
  private CompletableFuture<byte[]> callThrough(
      Route used, Channel channel, byte[] payload, Duration timeout) {
    CompletableFuture<byte[]> answer = new CompletableFuture<>();
    long id = lastCall.incrementAndGet();
    pending.put(id, new Pending(used.number, answer));
    byte[] message = envelope(Envelope.Kind.CALL, channel, used.number, timeout).around(payload);
    CompletableFuture<byte[]> sent =
        node.direct().call(used.hop, Envelope.carrier(channel.lane()), message, timeout);
    var _ =
        sent.handle((bytes, failure) ->
            failure == null
                ? answer.complete(bytes)
                : answer.completeExceptionally(
                    new TransportException(
                        peer + " through " + used.hop + ": " + failure.getMessage(), true)));
    var _ =
        answer.whenComplete((_, _) -> {
          pending.remove(id);
          sent.cancel(false);
        });
    return answer;
  }

  void send(Channel channel, byte[] payload) {
    Route used = route;
    if (goesDirectly(used, payload)) {
      node.direct().send(peer, channel, payload);
    } else {
      Envelope envelope = envelope(Envelope.Kind.SEND, channel, used.number, Duration.ZERO);
      node.direct().send(used.hop, Envelope.carrier(channel.lane()), envelope.around(payload));
    }
  }

  Envelope envelope(Envelope.Kind kind, Channel channel, int routeNumber, Duration timeout) {
    return new Envelope(kind, channel, node.self(), peer, node.life(), routeNumber, timeout);
  }

  /// Leaves a route that has failed, and fails its calls so that their callers try again.
  void flee(NodeId hop) {
    boolean wasDirect = isDirect();
    take(hop);
    if (wasDirect) {
      Envelope.LANES.forEach(lane -> node.direct().connections().drop(peer, lane));
    }
    int present = route.number;
    for (Pending call : pending.values()) {
      if (call.route < present) {
        call.answer.completeExceptionally(changed());
      }
    }
  }

  /// Leaves a route that works, and lets its calls finish.
  void take(NodeId hop) {
    Route next = new Route(route.number + 1, hop);
    if (hop.equals(peer)) {
      for (Lane lane : Envelope.LANES) {
        Channel carrier = Envelope.carrier(lane);
        Envelope notice = envelope(Envelope.Kind.RETURN, carrier, next.number, Duration.ZERO);
        node.direct().send(peer, carrier, notice.around(new byte[0]));
      }
    }
    route = next;
  }

  private TransportException changed() {
    return new TransportException("the route to " + peer + " has changed", true);
  }
}
