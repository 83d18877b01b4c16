package io.massifdb.cluster.allocator;

import static io.massifdb.cluster.allocator.SteadyDatabase.poisson;

import io.massifdb.cluster.membership.ClusterReply.RangeReport;
import io.massifdb.cluster.membership.ClusterReply.StatusReport;
import io.massifdb.cluster.membership.NodeReport;
import io.massifdb.kvapi.GroupKeys;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.Keys;
import io.massifdb.kvapi.Locality;
import io.massifdb.kvapi.NodeDescriptor;
import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.placement.SpanPlacements;
import io.massifdb.kvapi.settings.ClusterSettings;
import io.massifdb.rangestore.load.RangeLoad;
import io.massifdb.testkit.SeededRandom;
import io.massifdb.txnlayer.oracle.IssuedTimestamps;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.OptionalDouble;
import java.util.Random;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// Tenants under a steady, noisy load, and a real [Decider]. All begin in one range on the first
/// three nodes. The ranges only measure requests and obey, and a replica takes up to two rounds.
final class TenantCluster {
  private static final long ROUND_SECONDS = 3;
  private static final double FRESH = 1 - Math.exp(-ROUND_SECONDS / 5.0);
  private static final int REQUESTS = 20;

  /// Where a tenant's clients connect.
  enum Clients {
    /// To the node that had the lease a round ago.
    FOLLOWING,
    /// To the node that had it half a minute ago.
    LATE,
    /// To [Tenant#gateway].
    TIED,
    /// To all nodes.
    SPREAD
  }

  /// The clients of one group, or of one part of it.
  static final class Tenant {
    final long group;
    final Key key;
    final List<NodeId> leaseholders = new ArrayList<>();
    double transactions;
    Clients clients = Clients.FOLLOWING;
    NodeId gateway = new NodeId(1);

    /// By which factor the rate grows while the lease is at the gateway.
    double gain = 1;

    /// The part of a node's processors that one transaction a second uses; 0 if nobody measures.
    double processorUse;

    Tenant(long group, int part, double transactions) {
      this.group = group;
      this.key = Keys.append(GroupKeys.span(group).start(), new byte[] {(byte) part});
      this.transactions = transactions;
    }
  }

  static final class Span {
    final long id;
    Set<NodeId> voters;
    NodeId leaseholder;
    private final SortedMap<NodeId, Float> gateways = new TreeMap<>();
    private final SortedMap<Long, Float> groups = new TreeMap<>();
    private double measured;

    Span(long id, Set<NodeId> voters, NodeId leaseholder) {
      this.id = id;
      this.voters = voters;
      this.leaseholder = leaseholder;
    }
  }

  final ClusterSettings settings = ClusterSettings.standalone();
  final List<Tenant> tenants = new ArrayList<>();
  final List<NodeDescriptor> members = new ArrayList<>();
  final List<NodeId> silent = new ArrayList<>();
  final List<Move> moves = new ArrayList<>();
  final Random random;

  private final NavigableMap<Key, Span> ranges = new TreeMap<>();
  private final Map<Long, Move> underWay = new TreeMap<>();
  private final Map<NodeId, Long> drawn = new HashMap<>();
  private final AllocatorInputs inputs =
      new AllocatorInputs(() -> SpanPlacements.DEFAULT, settings, () -> 1, 2, _ -> "db");
  private Decider decider = new Decider(AllocatorSettings.DEFAULT, inputs);
  private OracleDemand demand = new OracleDemand();
  private long nanos;

  TenantCluster(long seed, int nodes) {
    random = new Random(new SeededRandom(seed).nextLong());
    IntStream.range(0, nodes).forEach(_ -> addNode(Locality.NONE));
    Set<NodeId> founders = Set.of(new NodeId(1), new NodeId(2), new NodeId(3));
    ranges.put(Key.MIN, new Span(1, founders, new NodeId(2)));
    ranges.put(Keys.TABLES_START, new Span(2, founders, new NodeId(1)));
  }

  NodeId addNode(Locality place) {
    members.add(new NodeDescriptor(new NodeId(members.size() + 1), "", "", "", "").in(place));
    return members.getLast().id();
  }

  /// @param transactions of each, per second
  void addTenants(int count, double transactions) {
    for (int i = 0; i < count; i++) {
      tenants.add(new Tenant(1 + random.nextLong(GroupKeys.LAST_GROUP), 1, transactions));
    }
  }

  Span rangeOf(Tenant tenant) {
    return ranges.floorEntry(tenant.key).getValue();
  }

  NodeId oracle() {
    return ranges.firstEntry().getValue().leaseholder;
  }

  int ranges() {
    return ranges.size();
  }

  /// The tenants whose leases each node holds, in the order of the nodes.
  List<Long> leases() {
    return members.stream()
        .map(node -> tenants.stream().filter(it -> leads(node.id(), it)).count())
        .toList();
  }

  long followers(NodeId node) {
    return tenants.stream()
        .filter(it -> rangeOf(it).voters.contains(node) && !leads(node, it))
        .count();
  }

  private boolean leads(NodeId node, Tenant tenant) {
    return rangeOf(tenant).leaseholder.equals(node);
  }

  void split(Key key) {
    Span left = ranges.floorEntry(key).getValue();
    ranges.put(key, new Span(ranges.size() + 1L, left.voters, left.leaseholder));
    lead(left, left.leaseholder);
  }

  void lead(Span range, NodeId to) {
    if (range.id == 1 && !to.equals(range.leaseholder)) {
      decider = new Decider(AllocatorSettings.DEFAULT, inputs);
      demand = new OracleDemand();
      drawn.clear();
    }
    range.leaseholder = to;
    range.measured = 0;
  }

  /// Returns the moves of that time.
  List<Move> runFor(Duration time) {
    int before = moves.size();
    for (long round = 0; round < time.toSeconds() / ROUND_SECONDS; round++) {
      nanos += ROUND_SECONDS * 1_000_000_000;
      StatusReport report = report();
      Map<NodeId, Long> elsewhere = new HashMap<>(drawn);
      elsewhere.remove(oracle());
      var _ =
          demand.sample(new IssuedTimestamps(drawn.getOrDefault(oracle(), 0L), elsewhere), nanos);
      for (Move move :
          decider
              .round(report, SpanPlacements.DEFAULT, _ -> false, demand, underWay, nanos)
              .moves()) {
        moves.add(move);
        underWay.put(move.range(), move);
      }
      underWay.values().removeIf(this::carryOut);
    }
    return List.copyOf(moves.subList(before, moves.size()));
  }

  private boolean carryOut(Move move) {
    Span range = ranges.get(move.start());
    switch (move) {
      case Move.Split split -> split.keys().forEach(this::split);
      case Move.Transfer transfer -> lead(range, transfer.to());
      case Move.Change change -> {
        if (random.nextInt(3) == 0) {
          return false;
        }
        range.voters = change.wanted();
        NodeId leader = change.leader();
        if (leader != null || !range.voters.contains(range.leaseholder)) {
          lead(range, leader == null ? change.wanted().iterator().next() : leader);
        }
      }
    }
    return true;
  }

  private StatusReport report() {
    for (Span range : ranges.values()) {
      range.measured += (1 - range.measured) * FRESH;
      float kept = (float) (1 - FRESH / range.measured);
      range.gateways.replaceAll((_, rate) -> rate * kept);
      range.groups.replaceAll((_, rate) -> rate * kept);
    }
    Map<NodeId, Double> uses = new HashMap<>();
    tenants.forEach(tenant -> send(tenant, uses));
    List<RangeReport> reports = new ArrayList<>();
    ranges.forEach((start, range) -> reports.add(report(start, range)));
    Map<NodeId, NodeReport> nodes = new HashMap<>();
    uses.forEach((node, use) ->
        nodes.put(
            node,
            NodeReport.WELL.withProcessorUse(
                use > 0 ? OptionalDouble.of(use) : OptionalDouble.empty())));
    return new StatusReport(members, reports, silent, Map.of(), List.of(), nodes);
  }

  private void send(Tenant tenant, Map<NodeId, Double> uses) {
    Span range = rangeOf(tenant);
    tenant.leaseholders.add(range.leaseholder);
    List<NodeId> gateways = gateways(tenant);
    double gain = gateways.equals(List.of(range.leaseholder)) ? tenant.gain : 1;
    for (NodeId gateway : gateways) {
      double count = poisson(tenant.transactions * gain * ROUND_SECONDS / gateways.size(), random);
      float rate = (float) (count * REQUESTS / ROUND_SECONDS * FRESH / range.measured);
      range.gateways.merge(gateway, rate, Float::sum);
      range.groups.merge(tenant.group, rate, Float::sum);
      drawn.merge(range.leaseholder, (long) count, Long::sum);
      uses.merge(gateway, count / ROUND_SECONDS * tenant.processorUse, Double::sum);
    }
  }

  private List<NodeId> gateways(Tenant tenant) {
    List<NodeId> earlier = tenant.leaseholders;
    return switch (tenant.clients) {
      case FOLLOWING -> List.of(earlier.get(Math.max(0, earlier.size() - 2)));
      case LATE -> List.of(earlier.get(Math.max(0, earlier.size() - 11)));
      case TIED -> List.of(tenant.gateway);
      case SPREAD -> members.stream().map(NodeDescriptor::id).toList();
    };
  }

  private RangeReport report(Key start, Span range) {
    range.gateways.values().removeIf(rate -> rate < 0.05);
    range.groups.values().removeIf(rate -> rate < 0.05);
    float all = (float) range.groups.values().stream().mapToDouble(Float::doubleValue).sum();
    RangeLoad load =
        all == 0
            ? RangeLoad.NONE
            : new RangeLoad(
                all * (REQUESTS - 1) / REQUESTS,
                all / REQUESTS,
                GroupKeys.span(range.groups.firstKey()).start(),
                false,
                null,
                new TreeMap<>(range.gateways),
                0,
                0,
                new TreeMap<>(range.groups));
    Key end = ranges.higherKey(start);
    return new RangeReport(
        range.id,
        start,
        end == null ? Key.MAX : end,
        range.voters.stream().sorted().toList(),
        List.of(),
        range.leaseholder,
        1_000,
        0,
        mainGateway(range, all),
        load);
  }

  private static @Nullable NodeId mainGateway(Span range, float all) {
    return range.gateways.entrySet().stream()
        .filter(it -> all >= 100 && it.getValue() >= 0.9 * all)
        .map(Map.Entry::getKey)
        .findFirst()
        .orElse(null);
  }
}
