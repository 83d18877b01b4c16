package io.massifdb.cluster.allocator;

import io.massifdb.cluster.allocator.ClusterView.Range;
import io.massifdb.cluster.membership.ClusterReply.StatusReport;
import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.RangeId;
import io.massifdb.kvapi.placement.SpanPlacements;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Turns the reports of the nodes into moves, round after round:
///
/// ```
/// Survey -> GroupSurvey -> Homes -> OraclePlace -> Allocation
/// ```
///
/// It holds all that the allocator remembers of the load, and serves for one lease of the system
/// range. Whatever an earlier one knew may have been overruled by another node's allocator since.
/// Confined to the allocator's thread.
final class Decider {
  /// While some unit is in use, a range counts as unused only after it was watched for this long.
  private static final Duration WATCH = Duration.ofSeconds(30);

  /// @param homes by unit, for the clients
  /// @param isWatching whether the next round may decide otherwise although nothing changes
  record Outcome(List<Move> moves, Map<String, NodeId> homes, boolean isWatching) {}

  private final AllocatorSettings settings;
  private final AllocatorInputs inputs;
  private final Survey survey;
  private final GroupSurvey groupSurvey;
  private final Homes homes = new Homes();
  private final OraclePlace oracle = new OraclePlace();
  private @Nullable Long troubledNanos;

  Decider(AllocatorSettings settings, AllocatorInputs inputs) {
    this.settings = settings;
    this.inputs = inputs;
    this.survey = new Survey(inputs);
    this.groupSurvey = new GroupSurvey(inputs);
  }

  /// @param isDead whether a node has been silent for too long
  /// @param underWay moves in flight, by range
  Outcome round(
      StatusReport report,
      SpanPlacements placements,
      Predicate<NodeId> isDead,
      OracleDemand demand,
      Map<Long, Move> underWay,
      long nowNanos) {
    ClusterView view = survey.view(report, placements, isDead, nowNanos);
    GroupView groups =
        Thresholds.spreadsGroups(inputs.settings())
            ? groupSurvey.round(
                view, survey::memory, report.nodes(), demand.elsewherePerSecond(), nowNanos)
            : GroupView.NONE;
    Map<String, UnitLoad> units = survey.units(view);
    Homes.Decision decision = homes.round(view, units, limits(), nowNanos);
    boolean isInUse = !decision.together().isEmpty() || !groups.ranges().isEmpty();
    Set<Long> unwatched = survey.newerThan(isInUse ? WATCH : Verdict.NEXT_ROUND, nowNanos);
    Set<Long> resting = new HashSet<>(decision.together());
    resting.addAll(unwatched);

    OraclePlace.Target target =
        view.ranges().stream()
            .filter(range -> range.id() == RangeId.SYSTEM.value())
            .findFirst()
            .map(Range::leaseholder)
            .flatMap(
                holder -> oracle.round(holder, units.values(), decision, groups, demand, nowNanos))
            .orElse(null);
    Map<Long, Homes.Home> ofRanges = new TreeMap<>(decision.ofRanges());
    if (target != null && target.home() != null) {
      ofRanges.put(RangeId.SYSTEM.value(), target.home());
    }
    ClusterView aimed = view.withAims(ofRanges, target == null ? null : target.node(), resting);
    // The system range is as old to this allocator as the allocator itself.
    boolean isCalm =
        isLongAfterTrouble(view, nowNanos) && !unwatched.contains(RangeId.SYSTEM.value());
    List<Move> moves =
        Allocation.decide(aimed.withGroups(groups).withCalm(isCalm), settings, underWay);
    groupSurvey.decided(moves, view);
    return new Outcome(
        moves,
        decision.ofUnits(),
        !resting.isEmpty() || survey.isWatching(view) || groupSurvey.isWatching());
  }

  /// A fault stalls the load and unseats homes, which mostly return soon after it. A node that has
  /// just joined disturbs nothing.
  private boolean isLongAfterTrouble(ClusterView view, long nowNanos) {
    if (view.ranges().stream()
        .flatMap(range -> range.voters().stream())
        .anyMatch(node -> view.health(node).isInTrouble())) {
      troubledNanos = nowNanos;
    }
    return troubledNanos == null || nowNanos - troubledNanos >= WATCH.toNanos();
  }

  private HomeChoice.Limits limits() {
    return new HomeChoice.Limits(
        Thresholds.homeLoad(inputs.settings(), inputs.hosts().getAsInt(), inputs.processors()),
        inputs.settings().get(Thresholds.LOAD_PATIENCE));
  }
}
