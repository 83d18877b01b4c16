package io.massifdb.cluster.allocator;

import static io.massifdb.cluster.allocator.SteadyDatabase.pick;
import static io.massifdb.cluster.allocator.SteadyDatabase.poisson;

import io.massifdb.cluster.membership.ClusterReply.RangeReport;
import io.massifdb.cluster.membership.ClusterReply.StatusReport;
import io.massifdb.cluster.membership.NodeReport;
import io.massifdb.kvapi.Answer;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.Locality;
import io.massifdb.kvapi.NodeDescriptor;
import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.Request;
import io.massifdb.kvapi.placement.Placement;
import io.massifdb.kvapi.placement.PlacementText;
import io.massifdb.kvapi.placement.SpanPlacements;
import io.massifdb.kvapi.settings.ClusterSettings;
import io.massifdb.testkit.SeededRandom;
import io.massifdb.testkit.SimulatedScheduler;
import io.massifdb.testkit.Timeline;
import io.massifdb.testkit.VirtualClock;
import io.massifdb.txnlayer.oracle.IssuedTimestamps;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.OptionalLong;
import java.util.Random;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// A cluster under a steady load, drawn from a seed. Each node has a real [Allocator], which works
/// while that node leads the system range. The ranges only measure requests and obey.
final class SteadyCluster implements AutoCloseable {
  private static final long RANGE_WIDTH = 1L << 30;

  final List<SteadyDatabase> databases = new ArrayList<>();

  /// What the allocators have done, with the second at which they did it.
  final List<String> moves = new ArrayList<>();

  /// Those of the moves that gave a lease to a node that had just restarted.
  final List<String> movesToCold = new ArrayList<>();

  private final Random random;
  private final Timeline timeline;
  private final SimulatedScheduler scheduler;
  private final VirtualClock clock;
  private final List<NodeDescriptor> members = new ArrayList<>();
  private final NavigableMap<Long, MeteredRange> ranges = new TreeMap<>();
  private final Map<Key, Placement> placements = new HashMap<>();
  private final List<Allocator> allocators = new ArrayList<>();
  private final int hosts;

  /// The timestamps that each node's oracle has issued to each node.
  private final double[][] issued;

  private long term;
  private boolean pausesPolls;
  private long reportedNanos;
  private @Nullable NodeId restarting;
  private boolean isDown;
  private NodeReport.Start start = NodeReport.Start.DONE;

  SteadyCluster(long seed) {
    random = new Random(new SeededRandom(seed).nextLong());
    timeline = new Timeline(new SeededRandom(seed));
    scheduler = new SimulatedScheduler(timeline, "cluster");
    clock = new VirtualClock(timeline, scheduler);
    int nodes = 3 + random.nextInt(7);
    boolean hasZones = random.nextInt(3) == 0;
    for (int i = 0; i < nodes; i++) {
      Locality zone = hasZones ? new Locality("r", "z" + i % 3) : Locality.NONE;
      members.add(new NodeDescriptor(new NodeId(i + 1), "", "", "", "").in(zone));
    }
    hosts = random.nextInt(3) == 0 ? 1 : nodes;
    issued = new double[nodes][nodes];
    for (int idle = 3 + random.nextInt(12); idle > 0; idle--) {
      addRange();
    }
    for (int left = pick(List.of(1, 1, 2, 3), random); left > 0; left--) {
      addDatabase(hasZones);
    }
    members.forEach(this::startAllocator);
  }

  private MeteredRange addRange() {
    List<NodeId> all = new ArrayList<>(members.stream().map(NodeDescriptor::id).toList());
    Collections.shuffle(all, random);
    long from = ranges.size() * RANGE_WIDTH;
    return add(from, from + RANGE_WIDTH, List.copyOf(all.subList(0, 3)));
  }

  private MeteredRange add(long from, long to, List<NodeId> voters) {
    MeteredRange range = new MeteredRange(ranges.size() + 1L, from, to, voters, members.size());
    ranges.put(from, range);
    return range;
  }

  /// A database may share its first range with the one before, and some of its ranges may prefer a
  /// zone.
  private void addDatabase(boolean hasZones) {
    int index = databases.size();
    databases.add(SteadyDatabase.draw("db" + index, members.size(), random));
    double[] parts = random.doubles(1 + random.nextInt(9), 1, 3).toArray();
    double sum = Arrays.stream(parts).sum();
    for (int i = 0; i < parts.length; i++) {
      boolean shares = i == 0 && index > 0 && random.nextInt(4) == 0;
      MeteredRange range = shares ? ranges.lastEntry().getValue() : addRange();
      range.parts.put(index, parts[i] / sum);
      if (hasZones && random.nextInt(5) == 0) {
        String preference = pick(List.of("[]", "[[+zone=z0]]", "[[+zone=z1]]"), random);
        placements.put(
            MeteredRange.key(range.start),
            new Placement(3, List.of(), PlacementText.readLeasePreferences(preference), null));
      }
    }
  }

  private void startAllocator(NodeDescriptor member) {
    SpanPlacements zones = SpanPlacements.of(Placement.DEFAULT, placements);
    Allocator allocator =
        new Allocator(
            AllocatorSettings.DEFAULT,
            this::status,
            Map::of,
            () -> issued(member.id()),
            new AllocatorInputs(
                () -> zones,
                ClusterSettings.standalone(),
                () -> hosts,
                2,
                key -> "db" + MeteredRange.position(key)),
            (_, requests, _) -> List.of(carryOut(requests.getFirst())),
            _ -> oracle().equals(member.id()) ? OptionalLong.of(term) : OptionalLong.empty(),
            clock,
            scheduler);
    allocators.add(allocator);
    var _ = clock.schedule(Duration.ofMillis(random.nextInt(3_000)), allocator::start);
  }

  void runFor(Duration time) {
    timeline.runFor(time);
    scheduler.rethrowFailure();
  }

  /// Stops a node in order, and starts it again. Its clients use the next node meanwhile.
  void restartOneNode() {
    NodeId node = random.nextBoolean() ? oracle() : pick(members, random).id();
    restarting = node;
    isDown = true;
    for (MeteredRange range : ranges.values()) {
      if (range.leaseholder.equals(node)) {
        moveLease(
            range, pick(range.voters.stream().filter(it -> !it.equals(node)).toList(), random));
      }
    }
    runFor(Duration.ofSeconds(20));
    isDown = false;
    start = NodeReport.Start.CATCHING_UP;
    runFor(Duration.ofSeconds(5));
    start = NodeReport.Start.WARMING_UP;
    runFor(Duration.ofSeconds(20));
    restarting = null;
  }

  /// From now on each node loses the system range to another while it polls, as in a long pause.
  void pauseEveryPoll() {
    pausesPolls = true;
  }

  private NodeId oracle() {
    return ranges.firstEntry().getValue().leaseholder;
  }

  private void moveLease(MeteredRange range, NodeId to) {
    range.moveLease(to);
    term += range.id == 1 ? 1 : 0;
  }

  private IssuedTimestamps issued(NodeId oracle) {
    double[] counts = issued[oracle.value() - 1];
    Map<NodeId, Long> byNode = new HashMap<>();
    members.forEach(it -> byNode.put(it.id(), (long) counts[it.id().value() - 1]));
    return new IssuedTimestamps(byNode.remove(oracle), byNode);
  }

  private StatusReport status() {
    double seconds = Math.max(0.001, (timeline.nowNanos() - reportedNanos) / 1e9);
    reportedNanos = timeline.nowNanos();
    double[] rates = new double[databases.size()];
    for (int i = 0; i < rates.length; i++) {
      rates[i] = databases.get(i).rate() * (1 + databases.get(i).gain() * gathered(i));
      send(i, rates[i] * seconds);
      scan(i, seconds);
    }
    List<RangeReport> reports =
        ranges.values().stream().map(it -> it.report(seconds, rates, random)).toList();
    if (pausesPolls) {
      MeteredRange system = ranges.firstEntry().getValue();
      moveLease(
          system,
          system.voters.stream().filter(it -> !it.equals(oracle())).findFirst().orElseThrow());
    }
    NodeId node = restarting;
    return new StatusReport(
        members,
        reports,
        node != null && isDown ? List.of(node) : List.of(),
        Map.of(),
        List.of(),
        node == null || isDown ? Map.of() : Map.of(node, NodeReport.WELL.withStart(start)));
  }

  /// 1 if one node serves the whole database, and 0 if none serves more than half.
  private double gathered(int database) {
    Map<NodeId, Double> served = new HashMap<>();
    ranges
        .values()
        .forEach(
            it -> served.merge(it.leaseholder, it.parts.getOrDefault(database, 0.0), Double::sum));
    return Math.max(0, 2 * Collections.max(served.values()) - 1);
  }

  /// A transaction draws one timestamp at a leaseholder, and a third of them another at the
  /// gateway.
  private void send(int index, double requests) {
    SteadyDatabase database = databases.get(index);
    double[] drawn = issued[oracle().value() - 1];
    for (int i = 0; i < members.size(); i++) {
      int gateway = isDown && members.get(i).id().equals(restarting) ? (i + 1) % members.size() : i;
      double transactions =
          poisson(requests * database.gateways().get(i) / database.perTransaction(), random);
      drawn[gateway] += transactions / 3;
      for (MeteredRange range : ranges.values()) {
        double share = transactions * range.parts.getOrDefault(index, 0.0);
        if (share > 0) {
          range.count(
              gateway, poisson(share * database.perTransaction(), random), database.weight());
          drawn[range.leaseholder.value() - 1] += share;
        }
      }
    }
  }

  /// A pass over all ranges takes 36 s, and each gets its part of that time.
  private void scan(int database, double seconds) {
    int steps = (int) Math.ceil(seconds * 4);
    for (int step = 0; step < steps; step++) {
      double phase = (reportedNanos / 1e9 + seconds * step / steps) % 36 / 36;
      for (MeteredRange range : ranges.values()) {
        double part = range.parts.getOrDefault(database, 0.0);
        if (phase >= 0 && phase < part) {
          range.scan(databases.get(database).scans() * seconds / steps);
        }
        phase -= part;
      }
    }
  }

  private Answer carryOut(Request request) {
    long position = MeteredRange.position(request.span().start());
    MeteredRange range = ranges.floorEntry(position).getValue();
    String move = timeline.nowNanos() / 1_000_000_000 + " s: r" + range.id;
    switch (request) {
      case Request.TransferLease transfer -> {
        NodeId to = transfer.target();
        if (!range.voters.contains(to) || (isDown && to.equals(restarting))) {
          return new Answer.Refused(Answer.Reason.INVALID, "the node cannot lead");
        }
        if (to.equals(restarting)) {
          movesToCold.add(move);
        }
        moves.add(move + " from " + range.leaseholder + " to " + to);
        moveLease(range, to);
      }
      case Request.Upkeep.ChangeVoters change -> {
        moves.add(move + " from " + range.voters + " to " + change.wanted());
        sleep(Duration.ofMillis(random.nextInt(8_000)));
        range.voters = change.wanted();
        if (!range.voters.contains(range.leaseholder)) {
          moveLease(
              range,
              pick(range.voters.stream().filter(it -> !it.equals(restarting)).toList(), random));
        }
      }
      case Request.Split _ -> {
        moves.add(move + " is split");
        MeteredRange right = add(position, range.end, range.voters);
        range.end = position;
        range.parts.replaceAll((_, part) -> part / 2);
        right.parts.putAll(range.parts);
        range.moveLease(range.leaseholder);
        right.moveLease(range.leaseholder);
      }
      default -> throw new AssertionError(request);
    }
    return new Answer.Done();
  }

  private void sleep(Duration time) {
    try {
      clock.sleep(time);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  @Override
  public String toString() {
    return members.size() + " nodes on " + hosts + " hosts, " + databases;
  }

  @Override
  public void close() {
    allocators.forEach(Allocator::close);
    timeline.runFor(Duration.ofMinutes(1));
  }
}
