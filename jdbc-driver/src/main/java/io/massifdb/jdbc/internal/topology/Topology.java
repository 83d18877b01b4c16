package io.massifdb.jdbc.internal.topology;

import io.massifdb.jdbc.internal.url.HostAddress;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The nodes behind the hosts of a URL, and which of them its connections are at.
///
/// Servers send their list of nodes behind answers that a connection gets anyway, so there is no
/// control connection. An advertised address counts only after a [NodeProbe] has found the right
/// node there; until enough have been found, the URL's hosts come first. What is known outlives the
/// last connection, because a pool may lose all of them at once. Thread safe.
public final class Topology {
  private static final Logger LOG = Logger.getLogger("io.massifdb.jdbc");
  private static final Map<Preferences, Topology> ALL = new ConcurrentHashMap<>();
  private static final long FORGET_NANOS = TimeUnit.SECONDS.toNanos(30);
  private static final long AWAIT_PROBE_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

  /// One logical connection, and the node at which it is or is about to be.
  public static final class Seat {
    private @Nullable NodeName node;
    private boolean taken;

    /// Final, because closing can race with a connection that is moving.
    private boolean left;
  }

  private final Preferences preferences;
  private final Map<Integer, KnownNode> nodes = new TreeMap<>();
  private final Map<NodeName, Integer> seatsAt = new HashMap<>();
  private int seats;
  private String cluster = "";
  private long emptyNanos;
  private boolean warnedOfZone;
  private final ReportedHome home = new ReportedHome();
  private final TenantRoutes tenants = new TenantRoutes(System::nanoTime);
  private volatile String lastReport = "";
  private final SilenceWatch watch = new SilenceWatch(this::witnessesOf);

  private Topology(Preferences preferences) {
    this.preferences = preferences;
  }

  public static Topology of(Preferences preferences) {
    return ALL.computeIfAbsent(preferences, Topology::new);
  }

  // What connections learn

  /// A login has ended at `node`; null for a server that does not say who it is.
  public synchronized void arrived(
      Seat seat, @Nullable NodeName node, String report, Properties way) {
    seat(seat, node);
    if (node == null) {
      return;
    }
    boolean first = !node.cluster().equals(cluster);
    if (first) {
      // The URL may also lead to another cluster now. Its hosts are authoritative.
      cancelProbes();
      nodes.clear();
      cluster = node.cluster();
      lastReport = "";
    }
    heard(node, report, way);
    KnownNode known = nodes.get(node.id());
    if (first && known != null && preferences.hosts().size() > 1) {
      known.rank = Long.MIN_VALUE; // The selector already chose this host at random.
    }
    probe(way);
  }

  /// Called after every statement, so the usual case takes no lock.
  public void heard(NodeName from, String report, Properties way) {
    if (!report.equals(lastReport)) {
      learn(from, report, way);
    }
  }

  /// Called after every statement.
  public void heardOfHome(@Nullable String node) {
    if (preferences.homeOf() != null) {
      home.heard(node == null ? "" : node, System.nanoTime());
    }
  }

  private synchronized void learn(NodeName from, String report, Properties way) {
    if (!from.cluster().equals(cluster)) {
      return;
    }
    lastReport = report;
    long now = System.nanoTime();
    List<ReportedNode> listed = ReportedNode.parse(report);
    if (listed.stream().anyMatch(node -> node.id() == from.id() && node.up())) {
      nodes.values().stream()
          .filter(node -> node.missingNanos == null)
          .forEach(node -> node.missingNanos = now);
    }
    for (ReportedNode node : listed) {
      KnownNode known = nodes.get(node.id());
      if (known != null && known.address.equals(node.address())) {
        known.reported(node, now);
      } else {
        if (known != null && known.probe != null) {
          known.probe.cancel();
        }
        nodes.put(node.id(), new KnownNode(cluster, node, now));
      }
    }
    probe(way);
  }

  /// The node that advertises an address; the latest, when one has replaced another.
  public synchronized @Nullable KnownNode at(HostAddress address) {
    return nodes.values().stream()
        .filter(node -> node.address.equals(address))
        .max(
            Comparator.<KnownNode, Boolean>comparing(node -> node.reach == KnownNode.Reach.REACHED)
                .thenComparing(KnownNode::isWorthTrying)
                .thenComparingInt(node -> node.name.id()))
        .orElse(null);
  }

  /// Checks which node is at a discovered address, before a password is sent there.
  public void verify(KnownNode node, Properties way) throws SQLException {
    synchronized (this) {
      if (node.isTrusted(System.nanoTime())) {
        return;
      }
    }
    new NodeProbe(way, node.address, node.name).run();
    synchronized (this) {
      node.reached(System.nanoTime());
    }
  }

  public synchronized void refused(KnownNode node) {
    node.failed(System.nanoTime());
  }

  public synchronized void lost(HostAddress address) {
    KnownNode node = at(address);
    if (node != null) {
      node.distrust();
    }
  }

  public SilenceWatch watch() {
    return watch;
  }

  public TenantRoutes tenants() {
    return tenants;
  }

  /// Returns the addresses at which to ask about a node, the most promising first.
  private synchronized List<HostAddress> witnessesOf(NodeName suspect) {
    Stream<HostAddress> discovered =
        usable(System.nanoTime()).stream()
            .filter(node -> !node.name.equals(suspect))
            .map(node -> node.address);
    return Stream.concat(discovered, preferences.hosts().stream()).distinct().toList();
  }

  // Probes

  private void probe(Properties way) {
    long now = System.nanoTime();
    nodes
        .values()
        .removeIf(node ->
            node.missingNanos != null
                && now - node.missingNanos > FORGET_NANOS
                && node.probe == null);
    for (KnownNode node : nodes.values()) {
      if (seats > 0 && nodes.size() > 1 && node.needsProbe(now)) {
        NodeProbe probe = new NodeProbe(way, node.address, node.name);
        node.probing(probe, now);
        probe.start(() -> runProbe(node, probe));
      }
    }
  }

  private void runProbe(KnownNode node, NodeProbe probe) {
    boolean reached = false;
    try {
      probe.run();
      reached = true;
    } catch (SQLException | RuntimeException e) {
      LOG.log(Level.FINE, "a discovered address is not used", e);
    }
    synchronized (this) {
      node.probe = null;
      if (reached) {
        node.reached(System.nanoTime());
      } else if (!probe.isCancelled()) {
        node.failed(System.nanoTime());
      }
    }
  }

  private List<NodeProbe> cancelProbes() {
    List<NodeProbe> running = new ArrayList<>();
    for (KnownNode node : nodes.values()) {
      if (node.probe != null) {
        node.probe.cancel();
        running.add(node.probe);
      }
    }
    return running;
  }

  /// Lets a first connection that has landed in a worse zone see whether a better one answers.
  public void awaitBetterZone(Seat seat) {
    List<NodeProbe> running = new ArrayList<>();
    synchronized (this) {
      KnownNode own = nodeOf(seat);
      for (KnownNode node : nodes.values()) {
        if (own != null && zoneRank(node) < zoneRank(own) && node.probe != null && !node.awaited) {
          node.awaited = true;
          running.add(node.probe);
        }
      }
    }
    await(running);
  }

  private static void await(List<NodeProbe> probes) {
    long deadline = System.nanoTime() + AWAIT_PROBE_NANOS;
    probes.forEach(probe -> probe.await(deadline));
  }

  /// True once, when no node is in a zone that the URL names.
  public synchronized boolean shouldWarnOfZone() {
    boolean warn =
        !warnedOfZone
            && !preferences.zones().isEmpty()
            && nodes.values().stream().noneMatch(node -> preferences.zones().contains(node.zone));
    warnedOfZone |= warn;
    return warn;
  }

  // Where connections go

  /// The addresses to try for a new session. The seat is counted at the first at once, so that
  /// connections that are opened together do not all choose the same node.
  public synchronized List<HostAddress> order(Seat seat, List<HostAddress> urlHosts) {
    long now = System.nanoTime();
    boolean outdated = seats == 0 && now - emptyNanos > FORGET_NANOS;
    seat(seat, null);
    List<KnownNode> preferred = outdated ? List.of() : preferred(now);
    List<HostAddress> order = new ArrayList<>();
    if (!preferred.isEmpty()) {
      KnownNode first = next(preferred);
      seat(seat, first.name);
      order.add(first.address);
    }
    preferred.forEach(node -> order.add(node.address));
    order.addAll(urlHosts);
    usable(now).forEach(node -> order.add(node.address));
    nodes.values().stream().filter(KnownNode::isWorthTrying).forEach(n -> order.add(n.address));
    return order.stream().distinct().toList();
  }

  /// Returns the address of a node that takes connections, or null. The first caller waits for the
  /// node's probe, so that the first transactions of a process find their nodes too.
  public @Nullable HostAddress addressOf(int id, Properties way) {
    KnownNode node;
    NodeProbe running;
    synchronized (this) {
      node = nodes.get(id);
      if (node == null || node.isUsable(System.nanoTime())) {
        return node == null ? null : node.address;
      }
      probe(way);
      running = node.probe;
      if (running == null || node.awaited) {
        return null;
      }
      node.awaited = true;
    }
    await(List.of(running));
    synchronized (this) {
      return node.isUsable(System.nanoTime()) ? node.address : null;
    }
  }

  /// Whether the seat's node is shutting down, being decommissioned or cut off from the others.
  public synchronized boolean isLeaving(Seat seat) {
    KnownNode own = nodeOf(seat);
    return own != null && !own.up;
  }

  /// The node that an idle connection should move to, where its seat is counted from now on; null
  /// when it should stay, or when no discovered address will do.
  public synchronized @Nullable HostAddress betterPlace(
      Seat seat, boolean balance, Properties way) {
    probe(way);
    long now = System.nanoTime();
    KnownNode own = nodeOf(seat);
    KnownNode target = own == null ? null : target(own, balance, now);
    if (target == null) {
      return null;
    }
    seat(seat, target.name);
    return target.address;
  }

  private @Nullable KnownNode target(KnownNode own, boolean balance, long now) {
    List<KnownNode> preferred = preferred(now);
    if (!own.up) {
      List<KnownNode> any = preferred.isEmpty() ? usable(now) : preferred;
      return any.isEmpty() ? null : next(any);
    }
    if (preferred.isEmpty()) {
      return null;
    }
    if (zoneRank(preferred.get(0)) < zoneRank(own)) {
      return next(preferred);
    }
    int position = preferred.indexOf(own);
    int together = preferences.together();
    if (!balance || position < 0 || together == 0) {
      return null;
    }
    int[] counts = counts(preferred);
    int total = sum(counts);
    return counts[position] > Shares.of(position, counts.length, total, together)
        ? preferred.get(Shares.firstBelow(counts, total, together))
        : null;
  }

  /// The nodes among which connections are shared out; none while the URL's hosts come first.
  private List<KnownNode> preferred(long now) {
    List<KnownNode> usable = usable(now);
    int best = usable.stream().mapToInt(this::zoneRank).min().orElse(Integer.MAX_VALUE);
    if (best < preferences.zones().size()) {
      return usable.stream().filter(node -> zoneRank(node) == best).toList();
    }
    // A load balancer or mapped ports may reach more nodes than the advertised addresses do.
    long reached = nodes.values().stream().filter(node -> node.everReached).count();
    long living = nodes.values().stream().filter(node -> node.everReached || node.up).count();
    boolean enough = reached >= Math.max(2, Math.min(living, preferences.hosts().size()));
    return enough && preferences.together() > 0 ? usable : List.of();
  }

  private List<KnownNode> usable(long now) {
    String first = home.node();
    return nodes.values().stream()
        .filter(node -> node.isUsable(now))
        .sorted(
            Comparator.comparing((KnownNode node) ->
                    first.isEmpty() || !first.equals(Integer.toString(node.name.id())))
                .thenComparingLong(this::rank))
        .toList();
  }

  private long rank(KnownNode node) {
    if (preferences.together() > 0) {
      return node.rank;
    }
    int inUrl = preferences.hosts().indexOf(node.address);
    return inUrl >= 0 ? inUrl : (long) preferences.hosts().size() + node.name.id();
  }

  private int zoneRank(KnownNode node) {
    int rank = preferences.zones().indexOf(node.zone);
    return rank < 0 ? preferences.zones().size() : rank;
  }

  private KnownNode next(List<KnownNode> row) {
    int[] counts = counts(row);
    int together = preferences.together();
    return row.get(together == 0 ? 0 : Shares.firstBelow(counts, sum(counts) + 1, together));
  }

  private int[] counts(List<KnownNode> row) {
    return row.stream().mapToInt(node -> seatsAt.getOrDefault(node.name, 0)).toArray();
  }

  private static int sum(int[] counts) {
    return Arrays.stream(counts).sum();
  }

  // Seats

  private @Nullable KnownNode nodeOf(Seat seat) {
    NodeName node = seat.node;
    return node != null && node.cluster().equals(cluster) ? nodes.get(node.id()) : null;
  }

  /// Counts the seat at a node; null for none or an unknown one.
  public synchronized void seat(Seat seat, @Nullable NodeName node) {
    if (!seat.taken) {
      seat.taken = true;
      seats++;
    }
    if (seat.node != null) {
      seatsAt.merge(seat.node, -1, Integer::sum);
      seatsAt.remove(seat.node, 0);
    }
    seat.node = seat.left ? null : node;
    if (seat.node != null) {
      seatsAt.merge(seat.node, 1, Integer::sum);
    }
  }

  /// Removes a connection. Removing the last one cancels the probes.
  public void leave(Seat seat) {
    List<NodeProbe> cancelled = List.of();
    synchronized (this) {
      if (seat.left) {
        return;
      }
      seat.left = true;
      seat(seat, null);
      if (--seats == 0) {
        emptyNanos = System.nanoTime();
        cancelled = cancelProbes();
      }
    }
    await(cancelled);
  }
}
