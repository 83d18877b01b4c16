package io.massifdb.testkit;

import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.seam.Transport.Channel;
import io.massifdb.kvapi.seam.Transport.Lane;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// The network between simulated nodes. Each directed link has its delay, loss and duplication, and
/// may be cut in one direction alone. Within a link and lane messages keep their order, as on one
/// connection; a lost one is just missing.
public final class SimulatedNetwork {
  /// How a link behaves.
  ///
  /// @param loss probability that a message is lost
  /// @param duplication probability that a send arrives twice
  public record Link(Duration delayMin, Duration delayMax, double loss, double duplication) {
    public static final Link LAN =
        new Link(Duration.ofNanos(100_000), Duration.ofNanos(500_000), 0, 0);
  }

  /// The state of the link from one node to another.
  private static final class Direction {
    private final NodeId from;
    private final NodeId to;
    private final Map<Lane, Long> lastArrival = new EnumMap<>(Lane.class);
    private final Map<Channel, String> events = new EnumMap<>(Channel.class);
    private @Nullable Link link;
    private boolean cut;

    /// What is held back, or null unless the link is stalled.
    private @Nullable List<Runnable> waiting;

    Direction(NodeId from, NodeId to) {
      this.from = from;
      this.to = to;
    }

    /// Returns what the trace calls a message on this channel.
    String event(Channel channel) {
      String event = events.get(channel);
      if (event == null) {
        event = from.value() + "->" + to.value() + " " + channel.name();
        events.put(channel, event);
      }
      return event;
    }
  }

  private final Timeline timeline;
  private final SeededRandom random;
  private final Map<NodeId, SimulatedTransport> nodes = new TreeMap<>();
  private final Map<String, NodeId> listeners = new HashMap<>();
  private final Map<Long, Direction> directions = new HashMap<>();
  private final List<Direction> stalled = new ArrayList<>();
  private final Map<NodeId, Channel> silenced = new HashMap<>();
  private final Set<NodeId> held = new HashSet<>();
  private final List<Runnable> late = new ArrayList<>();
  private Link usual = Link.LAN;
  private Listener listener = (_, _, _) -> {};
  private Tap tap = (_, _, _) -> {};

  public SimulatedNetwork(Timeline timeline, SeededRandom random) {
    this.timeline = timeline;
    this.random = random;
  }

  /// The transport of a node; takes the place of the one of its earlier life.
  public SimulatedTransport join(NodeId node, SimulatedScheduler scheduler, VirtualClock clock) {
    SimulatedTransport transport = new SimulatedTransport(node, this, scheduler, clock);
    nodes.put(node, transport);
    return transport;
  }

  /// Makes an address lead to a node, in place of any other.
  public void listen(String address, NodeId node) {
    listeners.put(address, node);
  }

  /// Makes an address lead nowhere.
  public void release(String address) {
    listeners.remove(address);
  }

  @Nullable NodeId listenerAt(String address) {
    return listeners.get(address);
  }

  /// Is told of each message that a node receives.
  public void setListener(Listener receiver) {
    listener = receiver;
  }

  /// Is told of each message, call and answer that a node sends, also if it is then lost.
  public void setTap(Tap observer) {
    tap = observer;
  }

  /// How links behave that have no setting of their own.
  public void setUsual(Link link) {
    usual = link;
  }

  public void set(NodeId from, NodeId to, Link link) {
    direction(from, to).link = link;
  }

  /// Loses everything from one node to another.
  public void cut(NodeId from, NodeId to) {
    direction(from, to).cut = true;
  }

  /// Holds back everything from one node to another until [#resume]. TCP makes a short outage look
  /// like this.
  public void stall(NodeId from, NodeId to) {
    Direction direction = direction(from, to);
    if (direction.waiting == null) {
      direction.waiting = new ArrayList<>();
      stalled.add(direction);
    }
  }

  /// Delivers what [#stall] has held back, in its order.
  public void resume(NodeId from, NodeId to) {
    Direction direction = direction(from, to);
    List<Runnable> waiting = direction.waiting;
    direction.waiting = null;
    stalled.remove(direction);
    for (int i = 0; waiting != null && i < waiting.size(); i++) {
      var _ = timeline.schedule(timeline.nowNanos() + i, "network", waiting.get(i));
    }
  }

  /// Cuts a node off in both directions.
  public void isolate(NodeId node) {
    for (NodeId other : nodes.keySet()) {
      if (!other.equals(node)) {
        cut(node, other);
        cut(other, node);
      }
    }
  }

  /// Loses what a node sends and gets on one channel; all else goes through.
  public void silence(NodeId node, Channel channel) {
    silenced.put(node, channel);
  }

  /// Delays the node's messages, including those in flight, until [#heal].
  public void hold(NodeId node) {
    held.add(node);
  }

  /// Ends all cuts and all links' own settings; what was held arrives now.
  public void heal() {
    for (Direction direction : directions.values()) {
      direction.cut = false;
      direction.link = null;
    }
    silenced.clear();
    held.clear();
    List.copyOf(stalled).forEach(direction -> resume(direction.from, direction.to));
    List<Runnable> arriving = List.copyOf(late);
    late.clear();
    arriving.forEach(Runnable::run);
  }

  private Direction direction(NodeId from, NodeId to) {
    Long key = ((long) from.value() << Integer.SIZE) + to.value();
    Direction direction = directions.get(key);
    if (direction == null) {
      direction = new Direction(from, to);
      directions.put(key, direction);
    }
    return direction;
  }

  /// Delivers (or loses) a message: `arrival` runs at the receiver.
  void carry(NodeId from, NodeId to, Channel channel, boolean mayDuplicate, Arrival arrival) {
    tap.sent(from, to, channel);
    Direction direction = direction(from, to);
    Link link = direction.link == null ? usual : direction.link;
    boolean silent = silenced.get(from) == channel || silenced.get(to) == channel;
    if (silent || direction.cut || random.chance(link.loss)) {
      return;
    }
    int copies = mayDuplicate && random.chance(link.duplication) ? 2 : 1;
    for (int i = 0; i < copies; i++) {
      deliver(direction, channel.lane(), link, arrival);
    }
  }

  private void deliver(Direction direction, Lane lane, Link link, Arrival arrival) {
    long spread = link.delayMax.toNanos() - link.delayMin.toNanos();
    long delay = link.delayMin.toNanos() + (long) (random.nextDouble() * spread);
    long at =
        Math.max(timeline.nowNanos() + delay, direction.lastArrival.getOrDefault(lane, 0L) + 1);
    direction.lastArrival.put(lane, at);
    var _ =
        timeline.schedule(
            at,
            "network",
            () -> {
              List<Runnable> waiting = direction.waiting;
              if (waiting != null) {
                waiting.add(() -> arrive(direction, arrival));
              } else if (held.contains(direction.from)) {
                late.add(() -> arrive(direction, arrival));
              } else {
                arrive(direction, arrival);
              }
            });
  }

  private void arrive(Direction direction, Arrival arrival) {
    SimulatedTransport receiver = nodes.get(direction.to);
    if (receiver != null && !direction.cut) {
      arrival.at(receiver);
    }
  }

  /// A message is being received.
  void note(NodeId from, NodeId to, Channel channel, byte[] payload) {
    timeline.note("network", direction(from, to).event(channel), Arrays.hashCode(payload));
    listener.received(from, channel, payload);
  }

  /// Is told what nodes receive.
  public interface Listener {
    void received(NodeId from, Channel channel, byte[] payload);
  }

  /// Is told what nodes send.
  public interface Tap {
    void sent(NodeId from, NodeId to, Channel channel);
  }

  /// The delivery of a message to its receiver.
  interface Arrival {
    void at(SimulatedTransport receiver);
  }
}
