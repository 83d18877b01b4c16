package io.massifdb.server.console.api;

import static io.massifdb.server.console.api.Numbers.rounded;
import static io.massifdb.server.console.api.Numbers.whole;

import io.massifdb.cluster.health.RangeHealth.State;
import io.massifdb.cluster.membership.NodeStates;
import io.massifdb.kvapi.NodeDescriptor;
import io.massifdb.kvapi.NodeId;
import io.massifdb.server.console.history.ChartHistory;
import io.massifdb.server.console.history.ClusterWatch.Observation;
import io.massifdb.server.console.history.Detour;
import io.massifdb.server.console.history.MappedRange;
import io.massifdb.server.console.history.NodeFigures;
import io.massifdb.server.console.history.NodeSetup;
import io.massifdb.server.console.history.RangeMap;
import io.massifdb.server.node.Node;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.ToDoubleFunction;
import org.jspecify.annotations.Nullable;

/// Health at a glance.
///
/// @param status `ok`, or the severity of the worst problem
public record Overview(
    long time,
    String cluster,
    int node,
    String status,
    List<Problem> problems,
    Ranges ranges,
    BackupSummary backups,
    List<Member> nodes,
    List<Detour> detours) {
  static final String WARNING = "warning";
  static final String CRITICAL = "critical";
  private static final double DISK_WARNING_PERCENT = 85;
  private static final Duration PREPARED_WARNING = Duration.ofMinutes(5);
  private static final double DISK_CRITICAL_PERCENT = 95;

  public record Problem(String severity, String kind, @Nullable Integer node, String text) {}

  /// Counts of ranges, and the size of one replica of each.
  public record Ranges(int total, int unavailable, int underReplicated, long bytes) {}

  /// A node. The figures from `started` on are null for a dead or older one.
  public record Member(
      int id,
      String state,
      boolean current,
      String sqlAddress,
      String rpcAddress,
      String httpAddress,
      String version,
      String region,
      String zone,
      int replicas,
      long leases,
      long bytes,
      @Nullable Long started,
      @Nullable Long connections,
      @Nullable Double statementsPerSecond,
      @Nullable Long diskTotalBytes,
      @Nullable Long diskFreeBytes,
      @Nullable Long heapUsedBytes,
      @Nullable Long heapMaxBytes,
      @Nullable Boolean encrypted,
      @Nullable NodeResources resources) {}

  public static Overview of(Node node, Observation sight, ChartHistory charts) {
    RangeMap map = sight.map();
    Ranges ranges =
        new Ranges(
            map.ranges().size(),
            map.count(State.UNAVAILABLE),
            map.count(State.UNDER_REPLICATED),
            bytes(map.ranges()));
    BackupSummary backups = BackupSummary.of(node, map.time(), oldestStart(sight));
    List<Problem> problems = problems(node, sight, charts, ranges, backups);
    return new Overview(
        map.time(),
        node.identity().clusterId(),
        node.id().value(),
        problems.isEmpty() ? "ok" : problems.getFirst().severity(),
        problems,
        ranges,
        backups,
        sight.members().stream().map(it -> member(it, node.id(), sight, charts)).toList(),
        sight.detours());
  }

  private static long oldestStart(Observation sight) {
    return sight.figures().values().stream()
        .mapToDouble(NodeFigures::startedSeconds)
        .filter(Double::isFinite)
        .mapToLong(seconds -> (long) (seconds * 1000))
        .min()
        .orElse(sight.map().time());
  }

  private static long bytes(List<MappedRange> ranges) {
    return ranges.stream().mapToLong(MappedRange::countedBytes).sum();
  }

  /// The worst first.
  private static List<Problem> problems(
      Node node, Observation sight, ChartHistory charts, Ranges ranges, BackupSummary backups) {
    List<Problem> problems = new ArrayList<>();
    int self = node.id().value();
    node.health()
        .trouble()
        .map(reason -> "Node " + self + " cannot serve SQL: " + reason)
        .ifPresent(text -> problems.add(new Problem(CRITICAL, "no_sql", self, text)));
    if (ranges.unavailable() > 0) {
      String text = counted(ranges.unavailable()) + " no quorum";
      problems.add(new Problem(CRITICAL, "unavailable_ranges", null, text));
    } else if (sight.map().hasGaps() && !sight.map().health().unreachable().isEmpty()) {
      String text = "Some ranges have no replica on a node that answers";
      problems.add(new Problem(CRITICAL, "unavailable_ranges", null, text));
    }
    sight.map().nodes().forEach((member, state) -> problems(member, state, sight, problems));
    problems.addAll(detours(sight.detours()));
    problems.addAll(OverloadProblems.of(sight.map().nodes().keySet(), sight.figures(), charts));
    if (ranges.underReplicated() > 0) {
      String text = counted(ranges.underReplicated()) + " too few live replicas";
      problems.add(new Problem(WARNING, "under_replicated_ranges", null, text));
    }
    if (node.version().awaitsFinalizing()) {
      String text = "The upgrade is not finalized: run massif node finalize";
      problems.add(new Problem(WARNING, "upgrade_pending", null, text));
    }
    problems.addAll(SetupProblems.of(sight.setups(), sight.map().time()));
    Duration prepared = node.oldestPreparedAge();
    if (prepared.compareTo(PREPARED_WARNING) > 0) {
      String text =
          "A transaction has been prepared for "
              + prepared.toMinutes()
              + " minutes, and keeps its locks: see pg_prepared_xacts";
      problems.add(new Problem(WARNING, "old_prepared_transaction", null, text));
    }
    problems.addAll(backups.problems());
    node.ttlStatuses().watched().ifPresent(it -> problems.addAll(TtlProblems.of(it)));
    problems.sort(Comparator.comparing(problem -> problem.severity().equals(WARNING)));
    return problems;
  }

  private static void problems(
      NodeId member, String state, Observation sight, List<Problem> problems) {
    int id = member.value();
    if (state.equals(NodeStates.UNREACHABLE)) {
      problems.add(new Problem(WARNING, "node_down", id, "Node " + id + " does not answer"));
    } else if (state.equals(RangeMap.STALLED)) {
      problems.add(new Problem(WARNING, "node_stalled", id, "Node " + id + " is stalled"));
    }
    double used = figure(sight.figures().get(member), NodeFigures::diskUsedPercent);
    if (used > DISK_WARNING_PERCENT) {
      problems.add(
          new Problem(
              used > DISK_CRITICAL_PERCENT ? CRITICAL : WARNING,
              "disk",
              id,
              String.format(Locale.ROOT, "The disk of node %d is %.0f %% full", id, used)));
    }
  }

  /// One problem for each link, though both of its ends may take a detour.
  static List<Problem> detours(List<Detour> detours) {
    Set<Set<Integer>> links = new HashSet<>();
    List<Problem> problems = new ArrayList<>();
    for (Detour it : detours) {
      if (links.add(Set.of(it.from(), it.to()))) {
        String text =
            String.format(
                Locale.ROOT,
                "The link between nodes %d and %d is %s, so their messages pass through node %d."
                    + " Check the network and the firewalls between them",
                it.from(),
                it.to(),
                it.cause().equals("slow") ? "slow" : "down",
                it.via());
        problems.add(new Problem(WARNING, "detour", it.from(), text));
      }
    }
    return problems;
  }

  private static String counted(int ranges) {
    return ranges == 1 ? "1 range has" : ranges + " ranges have";
  }

  private static Member member(
      NodeDescriptor member, NodeId self, Observation sight, ChartHistory charts) {
    NodeId id = member.id();
    List<MappedRange> held =
        sight.map().ranges().stream().filter(range -> range.replicas().contains(id)).toList();
    NodeFigures figures = sight.figures().get(id);
    NodeSetup setup = sight.setups().get(id);
    return new Member(
        id.value(),
        sight.map().nodes().getOrDefault(id, NodeStates.UNREACHABLE),
        id.equals(self),
        member.sqlAddress(),
        member.rpcAddress(),
        member.httpAddress(),
        member.version(),
        member.locality().region(),
        member.locality().zone(),
        held.size(),
        held.stream().filter(range -> id.equals(range.leaseholder())).count(),
        bytes(held),
        whole(figure(figures, NodeFigures::startedSeconds) * 1000),
        whole(figure(figures, NodeFigures::connections)),
        rounded(charts.statementsPerSecond(id)),
        whole(figure(figures, NodeFigures::diskBytes)),
        whole(figure(figures, NodeFigures::diskFreeBytes)),
        whole(figure(figures, NodeFigures::heapBytes)),
        whole(figure(figures, NodeFigures::heapMaxBytes)),
        setup == null ? null : setup.encrypted(),
        NodeResources.of(id, sight.figures(), charts));
  }

  private static double figure(@Nullable NodeFigures figures, ToDoubleFunction<NodeFigures> which) {
    return figures == null ? Double.NaN : which.applyAsDouble(figures);
  }
}
