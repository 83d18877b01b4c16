package io.massifdb.cluster.relay;

import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.seam.Clock;
import io.massifdb.kvapi.seam.Connections;
import io.massifdb.kvapi.seam.RandomSource;
import io.massifdb.kvapi.seam.Transport;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/// A transport that reaches a member through a third node while the direct link is cut or slow. It
/// notices such a link by the pings that the node sends anyway. On a sound link a message costs one
/// more lookup at each end. Thread-safe.
public final class RelayingTransport implements Transport {
  private final Transport direct;

  private final RelayParts node;
  private final Forwarding forwarding;
  private final Reception reception;
  private final Map<NodeId, LinkWatch> watches = new ConcurrentHashMap<>();
  private volatile boolean stopped;

  /// @param members returns the nodes that are not retired, in a fixed order
  public RelayingTransport(
      Transport direct, Clock clock, RandomSource random, Supplier<List<NodeId>> members) {
    this.direct = direct;

    this.node =
        new RelayParts(
            direct,
            new ProbeCalls(direct, clock),
            clock,
            random.nextLong(),
            members,
            () -> !stopped);
    this.forwarding = new Forwarding(node);
    this.reception = new Reception(node, origin -> watch(origin).doubt(false));
  }

  /// Answers probes and passes messages on from now on.
  public void serve() {
    for (Lane lane : Lane.values()) {
      Channel carrier = Envelope.carrier(lane);
      direct.register(carrier, (from, message, reply) -> open(from, carrier, message, reply));
    }
  }

  private void open(NodeId from, Channel carrier, byte[] message, Reply reply) {
    Envelope envelope;
    try {
      envelope = Envelope.read(carrier, message);
    } catch (IllegalArgumentException e) {
      reply.error(String.valueOf(e.getMessage()));
      return;
    }
    if (envelope.target().equals(self())) {
      reception.receive(from, envelope, message, reply);
    } else {
      forwarding.pass(from, carrier, envelope, message, reply);
    }
  }

  @Override
  public NodeId self() {
    return direct.self();
  }

  @Override
  public void register(Channel channel, Handler handler) {
    if (Envelope.mayHold(channel)) {
      reception.register(channel, handler);
    } else {
      direct.register(channel, handler);
    }
  }

  @Override
  public CompletableFuture<byte[]> call(
      NodeId to, Channel channel, byte[] payload, Duration timeout) {
    if (!Envelope.mayHold(channel)) {
      return direct.call(to, channel, payload, timeout);
    }
    LinkWatch watch = watch(to);
    CompletableFuture<byte[]> answer = watch.link.call(channel, payload, timeout);
    if (channel == Channel.WALL_CLOCK && !to.equals(self())) {
      watch.pinged(answer);
    }
    return answer;
  }

  @Override
  public void send(NodeId to, Channel channel, byte[] payload) {
    if (Envelope.mayHold(channel)) {
      watch(to).link.send(channel, payload);
    } else {
      direct.send(to, channel, payload);
    }
  }

  private LinkWatch watch(NodeId peer) {
    LinkWatch known = watches.get(peer);
    return known != null ? known : watches.computeIfAbsent(peer, _ -> new LinkWatch(peer, node));
  }

  @Override
  public Connections connections() {
    return direct.connections();
  }

  /// The detours of this node's own messages, by target.
  public List<Detour> detours() {
    return watches.values().stream()
        .map(LinkWatch::detour)
        .filter(Objects::nonNull)
        .sorted(Comparator.comparing(Detour::to))
        .toList();
  }

  /// How often a detour has begun, ended, or moved to another third node.
  public long routeChanges() {
    return watches.values().stream().mapToLong(it -> it.link.route().number()).sum();
  }

  /// How many messages this node has passed on for others.
  public long relayedMessages() {
    return forwarding.messages.sum();
  }

  /// The size of those messages and their answers.
  public long relayedBytes() {
    return forwarding.bytes.sum();
  }

  /// Ends the probes, and leaves the transport below open.
  public void stop() {
    stopped = true;
  }

  @Override
  public void close() {
    stop();
    direct.close();
  }
}
