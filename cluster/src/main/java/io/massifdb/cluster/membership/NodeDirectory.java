package io.massifdb.cluster.membership;

import io.massifdb.kvapi.NodeDescriptor;
import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.seam.Clock;
import io.massifdb.kvapi.seam.Transport;
import io.massifdb.txnlayer.routing.PeerWatch;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The nodes as clients need them: SQL address, state and zone. The other nodes are asked only
/// while somebody reads the list, at most twice a second, and a reader gets the last answers
/// without waiting. Thread-safe.
public final class NodeDirectory {
  private static final Duration INTERVAL = Duration.ofMillis(500);
  private static final Duration TIMEOUT = Duration.ofSeconds(2);

  /// The age after which answers are stale.
  private static final Duration OUTDATED = Duration.ofSeconds(3);

  /// How long a silent node may delay the first reader after an idle period.
  private static final Duration PATIENCE = Duration.ofMillis(100);

  private static final long NEVER = Long.MIN_VALUE;

  private final String clusterId;
  private final Transport transport;
  private final Clock clock;
  private final NodeAddresses addresses;
  private final PeerWatch peers;
  private final Supplier<Map<NodeId, NodeStanding>> standings;
  private final BooleanSupplier isStalled;
  private final Map<NodeId, Presence> heard = new ConcurrentHashMap<>();
  private final Map<NodeId, Long> answeredNanos = new ConcurrentHashMap<>();
  private final Set<NodeId> silent = ConcurrentHashMap.newKeySet();
  private final AtomicLong askedNanos = new AtomicLong(NEVER);
  private final ReentrantLock rendering = new ReentrantLock();
  private volatile Presence own = new Presence(Presence.State.UNAVAILABLE, "");
  private volatile String text = "";
  private volatile boolean draining;
  private volatile boolean cold;
  private volatile Supplier<Map<String, NodeId>> decidedHomes = Map::of;
  private volatile Map<String, NodeId> homes = Map.of();

  public NodeDirectory(
      String clusterId,
      Transport transport,
      Clock clock,
      NodeAddresses addresses,
      PeerWatch peers,
      Supplier<Map<NodeId, NodeStanding>> standings,
      BooleanSupplier isStalled) {
    this.clusterId = clusterId;
    this.transport = transport;
    this.clock = clock;
    this.addresses = addresses;
    this.peers = peers;
    this.standings = standings;
    this.isStalled = isStalled;
  }

  /// This node takes SQL clients from now on.
  public void serve(String zone) {
    own = new Presence(Presence.State.SERVING, zone);
    render();
  }

  /// Whether this node asks its clients to go.
  public void drain(boolean now) {
    draining = now;
    render();
  }

  /// Whether this node has just restarted.
  public void setCold(boolean now) {
    cold = now;
  }

  /// The answer to a call on channel STATUS that has a payload.
  public byte[] answer() {
    return PresenceCodec.encode(own());
  }

  private Presence own() {
    if (draining) {
      return new Presence(Presence.State.DRAINING, own.zone());
    }
    return isStalled.getAsBoolean()
        ? new Presence(Presence.State.UNAVAILABLE, own.zone())
        : new Presence(own.state(), own.zone(), decidedHomes.get(), cold);
  }

  /// `CLUSTER/NODE`: the ids of the cluster and of this node.
  public String identity() {
    return clusterId + "/" + transport.self().value();
  }

  /// `ID,ADDRESS,STATE,ZONE` of each node, separated by semicolons.
  public String text() {
    refresh();
    return text;
  }

  /// Tells all nodes of the homes that this node's allocator decides, by database name.
  public void publishHomes(Supplier<Map<String, NodeId>> decided) {
    decidedHomes = decided;
  }

  /// The node that serves most of a database's requests; null if there is none, or it is not up.
  public @Nullable NodeId home(String database) {
    refresh();
    return homes.get(database);
  }

  /// Whether clients of this node have somewhere else to go.
  public boolean othersServe() {
    refresh();
    return heard.entrySet().stream()
        .anyMatch(
            it -> it.getValue().state() == Presence.State.SERVING && !silent.contains(it.getKey()));
  }

  /// Polls the other nodes now and waits at most half a second for their answers.
  public void refreshAndWait() throws InterruptedException {
    askedNanos.set(clock.monotonicNanos());
    var _ = clock.await(askAll(), INTERVAL);
  }

  /// False for a node that is known to be silent, starting or draining.
  public boolean takesLeases(NodeId node) {
    Presence presence = presence(node);
    return !silent.contains(node)
        && (presence == null
            || presence.state() == Presence.State.SERVING
            || presence.state() == Presence.State.UNKNOWN);
  }

  /// As [#takesLeases], but only for a node that has said lately that it has not just restarted.
  public boolean takesLeasesWarm(NodeId node) {
    Presence presence = presence(node);
    Long answered = answeredNanos.get(node);
    return takesLeases(node)
        && presence != null
        && !presence.isCold()
        && answered != null
        && clock.monotonicNanos() - answered <= OUTDATED.toNanos();
  }

  /// Whether another member has not answered this node's pings for a second. The question itself
  /// sends the pings, so the caller must repeat it a few times a second.
  public boolean hasLost(NodeId node) {
    return !node.equals(transport.self())
        && addresses.all().stream().anyMatch(member -> member.id().equals(node))
        && peers.isSilent(node)
        && peers.isLost(node);
  }

  /// Whether most nodes are silent.
  public boolean isCutOff() {
    refresh();
    Map<NodeId, NodeStanding> known = standings.get();
    return isCutOff(members(known), known);
  }

  /// Returns the node's last answer, or null if it has not answered yet.
  public @Nullable Presence presence(NodeId node) {
    refresh();
    return node.equals(transport.self()) ? own() : heard.get(node);
  }

  private void refresh() {
    long last = askedNanos.get();
    long now = clock.monotonicNanos();
    long age = last == NEVER ? Long.MAX_VALUE : now - last;
    if (age < INTERVAL.toNanos() || !askedNanos.compareAndSet(last, now)) {
      return;
    }
    CompletableFuture<?> all = askAll();
    if (age > OUTDATED.toNanos()) {
      try {
        var _ = clock.await(all, PATIENCE);
      } catch (InterruptedException _) {
        Thread.currentThread().interrupt();
      }
    }
    render();
  }

  private CompletableFuture<?> askAll() {
    List<CompletableFuture<?>> calls = new ArrayList<>();
    for (NodeDescriptor member : members(standings.get())) {
      NodeId node = member.id();
      if (!node.equals(transport.self())) {
        calls.add(
            transport
                .call(node, Transport.Channel.STATUS, new byte[1], TIMEOUT)
                .thenApply(PresenceCodec::decode)
                .whenComplete((presence, _) -> answered(node, presence)));
      }
    }
    return CompletableFuture.allOf(calls.toArray(CompletableFuture<?>[]::new));
  }

  private void answered(NodeId node, @Nullable Presence presence) {
    if (presence != null) {
      answeredNanos.put(node, clock.monotonicNanos());
    }
    boolean isNews =
        presence == null
            ? silent.add(node)
            : !presence.equals(heard.put(node, presence)) || silent.contains(node);
    if (isNews) { // otherwise each round would rebuild the list once per node
      if (presence != null) {
        silent.remove(node);
      }
      render();
    }
  }

  private List<NodeDescriptor> members(Map<NodeId, NodeStanding> known) {
    return addresses.all().stream()
        .filter(member -> known.get(member.id()) != NodeStanding.RETIRED)
        .toList();
  }

  private void render() {
    rendering.lock();
    try {
      Map<NodeId, NodeStanding> known = standings.get();
      List<NodeDescriptor> members = members(known);
      boolean cutOff = isCutOff(members, known);
      StringJoiner all = new StringJoiner(";");
      Set<NodeId> up = new HashSet<>();
      Map<String, NodeId> told = new HashMap<>();
      for (NodeDescriptor member : members) {
        NodeId node = member.id();
        boolean self = node.equals(transport.self());
        Presence presence = self ? own() : heard.get(node);
        if (presence == null && silent.contains(node)) {
          presence = new Presence(Presence.State.UNAVAILABLE, "");
        }
        // Omit nodes that cannot identify themselves to a client or have not answered yet. A
        // partitioned node would report the others as dead, so it lists only itself.
        if (presence == null || presence.state() == Presence.State.UNKNOWN || (cutOff && !self)) {
          continue;
        }
        String state = cutOff || silent.contains(node) ? "down" : state(presence, known.get(node));
        all.add(node.value() + "," + member.sqlAddress() + "," + state + "," + presence.zone());
        if (state.equals("up")) {
          up.add(node);
          told.putAll(presence.homes());
        }
      }
      told.values().retainAll(up);
      homes = told;
      // Keep the same instance: every reply to a client compares it with the list last sent.
      String rendered = all.toString();
      if (!rendered.equals(text)) {
        text = rendered;
      }
    } finally {
      rendering.unlock();
    }
  }

  private boolean isCutOff(List<NodeDescriptor> members, Map<NodeId, NodeStanding> known) {
    List<NodeId> staying =
        members.stream()
            .map(NodeDescriptor::id)
            .filter(node -> known.get(node) != NodeStanding.DECOMMISSIONING)
            .toList();
    return 2 * staying.stream().filter(silent::contains).count() > staying.size();
  }

  private static String state(Presence presence, @Nullable NodeStanding standing) {
    return switch (presence.state()) {
      case UNKNOWN, UNAVAILABLE -> "down";
      case DRAINING -> "draining";
      case SERVING -> standing == NodeStanding.DECOMMISSIONING ? "decommissioning" : "up";
    };
  }
}
