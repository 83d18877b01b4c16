package io.massifdb.server.embedded.network;

import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.seam.Clock;
import io.massifdb.kvapi.seam.Transport;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Carries messages between the nodes of one process, in the order in which they were sent. It
/// drops those that cross a partition, and holds back those from and to a paused node. Thread-safe.
public final class InProcessNetwork {
  /// Beyond this many held messages, one-way messages are dropped, as by a full socket.
  private static final int HELD_MAX = 4096;

  private final Map<NodeId, InProcessTransport> attached = new HashMap<>();
  private final Set<NodeId> paused = new HashSet<>();
  private List<Message> held = new ArrayList<>();
  private Set<NodeId> side = Set.of();

  /// @param arrival runs on the thread of `to`
  record Message(InProcessTransport from, InProcessTransport to, Runnable arrival) {}

  /// The transport for one run of a node; closing it takes the node off the network.
  public synchronized Transport attach(NodeId node, Clock clock) {
    InProcessTransport transport = new InProcessTransport(this, node, clock);
    attached.put(node, transport);
    return transport;
  }

  void detach(InProcessTransport gone) {
    List<InProcessTransport> others;
    synchronized (this) {
      if (!attached.remove(gone.self(), gone)) {
        return;
      }
      resume(gone.self());
      others = List.copyOf(attached.values());
    }
    others.forEach(other -> other.connectionLost(gone.self()::equals));
  }

  synchronized @Nullable InProcessTransport find(NodeId node) {
    return attached.get(node);
  }

  synchronized void carry(Message message, boolean mayDrop) {
    NodeId from = message.from().self();
    NodeId to = message.to().self();
    if (!message.from().equals(attached.get(from))
        || !message.to().equals(attached.get(to))
        || side.contains(from) != side.contains(to)) {
      return;
    }
    if (!paused.contains(from) && !paused.contains(to)) {
      message.to().receive(message.arrival());
    } else if (!mayDrop || held.size() < HELD_MAX) {
      held.add(message);
    }
  }

  public synchronized void pause(NodeId node) {
    paused.add(node);
  }

  public synchronized void resume(NodeId node) {
    paused.remove(node);
    List<Message> waiting = held;
    held = new ArrayList<>();
    waiting.forEach(message -> carry(message, false));
  }

  /// The nodes that are cut off from all others; empty without a partition.
  public synchronized Set<NodeId> side() {
    return side;
  }

  /// An empty set ends the partition.
  public void partition(Set<NodeId> nodes) {
    Set<NodeId> before;
    List<InProcessTransport> all;
    synchronized (this) {
      before = side;
      side = Set.copyOf(nodes);
      all = List.copyOf(attached.values());
    }
    // Calls that the last partition swallowed need not wait for their timeouts.
    for (InProcessTransport transport : all) {
      boolean inside = before.contains(transport.self());
      transport.connectionLost(peer -> before.contains(peer) != inside);
    }
  }
}
