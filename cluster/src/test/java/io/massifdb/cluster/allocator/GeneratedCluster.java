package io.massifdb.cluster.allocator;

import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.cluster.allocator.ClusterView.Health;
import io.massifdb.cluster.allocator.ClusterView.Range;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.Locality;
import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.placement.Placement;
import io.massifdb.kvapi.placement.PlacementText;
import io.massifdb.kvapi.seam.Disk;
import io.massifdb.kvapi.settings.ClusterSettings;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A cluster drawn from a seed, in which each move of the allocator takes effect at once.
final class GeneratedCluster {
  static final Thresholds THRESHOLDS = Thresholds.of(ClusterSettings.standalone(), 2);
  private static final long CAPACITY = 4L << 30;
  private static final List<Locality> ZONES =
      Locality.parseRoundRobin(
          "region=x,zone=a:region=y,zone=b:region=x,zone=c:region=z,zone=d:region=y,zone=e", 5);
  private static final List<String> CONSTRAINTS =
      List.of(
          "[]",
          "[]",
          "[]",
          "[+region=x]",
          "[-zone=a]",
          "{+region=x: 1}",
          "{+zone=b: 1, +region=y: 1}");
  private static final List<String> PREFERENCES =
      List.of("[]", "[]", "[[+zone=a]]", "[[+zone=d], [+region=y]]");

  final Random random;
  final Map<NodeId, Health> nodes = new TreeMap<>();
  final Map<NodeId, Locality> localities = new TreeMap<>();
  final Map<NodeId, Long> foreignBytes = new TreeMap<>();
  final Map<Long, Range> ranges = new TreeMap<>();

  /// Each measured load is off by up to this part.
  double noise;

  /// Only live nodes, spread over the zones in turn, and no ranges.
  GeneratedCluster(long seed, int count, int zones) {
    random = new Random(seed * 7_919);
    for (int i = 0; i < count; i++) {
      nodes.put(new NodeId(i + 1), Health.LIVE);
      localities.put(new NodeId(i + 1), ZONES.get(i % zones));
    }
  }

  /// Uneven zones, disks and loads, some nodes in a bad state, and ranges that lie anywhere.
  static GeneratedCluster any(long seed) {
    Random sizes = new Random(seed * 31);
    GeneratedCluster cluster = new GeneratedCluster(seed, 4 + sizes.nextInt(8), 1);
    Random random = cluster.random;
    int zones = 1 + random.nextInt(ZONES.size());
    for (NodeId node : cluster.nodes.keySet()) {
      cluster.localities.put(node, ZONES.get(random.nextInt(zones)));
      cluster.foreignBytes.put(
          node, random.nextInt(3) == 0 ? random.nextLong(CAPACITY * 3 / 4) : 0);
    }
    List<Placement> placements = Stream.generate(cluster::placement).limit(3).toList();
    for (int left = 3 + random.nextInt(30); left > 0; left--) {
      List<NodeId> all = new ArrayList<>(cluster.nodes.keySet());
      Collections.shuffle(all, random);
      double load = random.nextBoolean() ? 0 : random.nextInt(20 << random.nextInt(10));
      cluster.add(
          all.subList(0, 3),
          placements.get(random.nextInt(3)),
          random.nextLong(64 << 20),
          load,
          random.nextInt(8) == 0 ? all.get(random.nextInt(4)) : null);
    }
    List<Health> states = List.of(Health.values());
    cluster.nodes.put(new NodeId(1), states.get(random.nextInt(states.size())));
    return cluster;
  }

  private Placement placement() {
    int replicas = List.of(1, 3, 3, 3, 4, 5).get(random.nextInt(6));
    return new Placement(
        replicas,
        PlacementText.readConstraints(
            CONSTRAINTS.get(random.nextInt(CONSTRAINTS.size() - (replicas == 1 ? 1 : 0)))),
        PlacementText.readLeasePreferences(PREFERENCES.get(random.nextInt(PREFERENCES.size()))),
        null);
  }

  /// The first voter has the lease.
  void add(
      List<NodeId> voters,
      Placement placement,
      long bytes,
      double load,
      @Nullable NodeId wantedBy) {
    long id = ranges.size() + 2L;
    Key start = Key.of(4, (int) (id >> 8), (int) (id & 0xFF));
    ranges.put(
        id,
        new Range(
            id,
            start,
            Set.copyOf(voters),
            Set.of(),
            voters.getFirst(),
            wantedBy,
            bytes,
            placement,
            List.of(),
            load,
            start.next()));
  }

  double used(NodeId node) {
    long bytes =
        ranges.values().stream().filter(range -> range.isOn(node)).mapToLong(Range::bytes).sum();
    return (double) (bytes + foreignBytes.getOrDefault(node, 0L)) / CAPACITY;
  }

  ClusterView view() {
    Map<NodeId, ClusterView.Site> sites = new TreeMap<>();
    localities.forEach((node, place) ->
        sites.put(
            node,
            new ClusterView.Site(
                place, new Disk.Space(CAPACITY, (long) (CAPACITY * (1 - used(node)))), false)));
    List<Range> seen =
        ranges.values().stream()
            .map(it ->
                changed(
                    it,
                    it.voters(),
                    elected(it.voters(), it.leaseholder()),
                    it.bytes(),
                    it.load() * (1 + noise * (2 * random.nextDouble() - 1))))
            .toList();
    return new ClusterView(
        nodes, sites, seen, null, nodes.keySet(), THRESHOLDS, Map.of(), Set.of(), Set.of());
  }

  private NodeId elected(Set<NodeId> voters, NodeId before) {
    return voters.contains(before) && nodes.get(before).answers()
        ? before
        : voters.stream()
            .sorted()
            .filter(node -> nodes.get(node).answers())
            .findFirst()
            .orElse(before);
  }

  private static Range changed(
      Range range, Set<NodeId> voters, NodeId leader, long bytes, double load) {
    return new Range(
        range.id(),
        range.start(),
        voters,
        Set.of(),
        leader,
        range.wantedBy(),
        bytes,
        range.placement(),
        List.of(),
        load,
        range.splitKey());
  }

  List<Move> decide() {
    return Allocation.decide(view(), AllocatorSettings.DEFAULT, Map.of());
  }

  void carryOut(Move move) {
    Range range = ranges.get(move.range());
    NodeId leader = elected(range.voters(), range.leaseholder());
    ranges.put(
        range.id(),
        switch (move) {
          case Move.Transfer transfer ->
              changed(range, range.voters(), transfer.to(), range.bytes(), range.load());
          case Move.Change change ->
              changed(
                  range,
                  change.wanted(),
                  elected(change.wanted(), Objects.requireNonNullElse(change.leader(), leader)),
                  range.bytes(),
                  range.load());
          case Move.Split _ -> {
            List<NodeId> voters =
                Stream.concat(Stream.of(leader), range.voters().stream()).distinct().toList();
            add(voters, range.placement(), range.bytes() / 2, range.load() / 2, range.wantedBy());
            yield changed(range, range.voters(), leader, range.bytes() / 2, range.load() / 2);
          }
        });
  }

  /// Runs rounds until one decides nothing, and shows each move to the witness before it is made.
  void settle(Consumer<Move> witness) {
    int rounds = 0;
    for (List<Move> moves = decide(); !moves.isEmpty(); moves = decide()) {
      assertThat(++rounds).as("no rest: %s", moves).isLessThan(300);
      assertThat(moves.stream().map(Move::range)).doesNotHaveDuplicates();
      moves.forEach(witness.andThen(this::carryOut));
    }
  }
}
