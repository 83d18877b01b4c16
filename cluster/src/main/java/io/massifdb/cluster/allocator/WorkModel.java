package io.massifdb.cluster.allocator;

import io.massifdb.cluster.allocator.ClusterView.Range;
import io.massifdb.cluster.membership.NodeReport;
import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.settings.ClusterSettings;
import io.massifdb.txnlayer.oracle.OracleSettings;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongFunction;

/// Estimates the processor time that ranges and the oracle cost each node, as a multiple of that of
/// a small request. ADR 0138 derives the ratios.
final class WorkModel {
  /// What a Raft command costs its leaseholder beyond the request, and each follower.
  private static final double COMMAND_LEAD = 1.3;

  private static final double COMMAND_FOLLOW = 1;

  /// A follower has this part of the cost of a large write's rows.
  private static final double ROWS_FOLLOW = 1.0 / 3;

  /// A follower of a range that is only read has next to no work. This part of the lease's still
  /// spreads such replicas.
  private static final double FOLLOW_MIN = 0.02;

  /// What a timestamp for another node costs the oracle's.
  private static final double TIMESTAMP = 1.0 / 3;

  /// This part of a node's processors passes for background work and noise.
  private static final double BACKGROUND_USE = 0.1;

  private static final double CORRECTION_MAX = 4;

  private WorkModel() {}

  static double ofLease(RangeMemory range) {
    return range.work() + COMMAND_LEAD * range.load().writes();
  }

  static double ofFollower(RangeMemory range) {
    return Math.max(
        COMMAND_FOLLOW * range.load().writes() + ROWS_FOLLOW * range.load().largeWrites(),
        FOLLOW_MIN * range.work());
  }

  /// Beyond the oracle's limit of calls, further timestamps share them.
  ///
  /// @param timestamps those that other nodes draw in a second
  static double ofOracle(double timestamps, ClusterSettings settings) {
    return TIMESTAMP * Math.min(timestamps, settings.get(OracleSettings.CALLS_MAX).doubleValue());
  }

  /// Returns by which factor the measured processor time of each node exceeds the estimate, if it
  /// does. The cause may be costly SQL or a slower machine. The median node sets the standard.
  ///
  /// @param oracle the oracle's work, on its node
  static Map<NodeId, Double> corrections(
      ClusterView view,
      LongFunction<RangeMemory> memories,
      Map<NodeId, Double> oracle,
      Map<NodeId, NodeReport> reports) {
    Map<NodeId, Double> estimates = new HashMap<>(oracle);
    for (Range range : view.ranges()) {
      RangeMemory memory = memories.apply(range.id());
      for (NodeId voter : range.voters()) {
        double work = voter.equals(range.leaseholder()) ? ofLease(memory) : ofFollower(memory);
        estimates.merge(voter, work, Double::sum);
      }
    }
    Map<NodeId, Double> costs = new HashMap<>();
    Map<NodeId, Double> certainCosts = new HashMap<>();
    reports.forEach((node, report) -> {
      double estimate = estimates.getOrDefault(node, 0.0);
      if (estimate > 0 && report.processorUse().isPresent()) {
        double use = report.processorUse().getAsDouble();
        costs.put(node, use / estimate);
        certainCosts.put(node, (use - BACKGROUND_USE) / estimate);
      }
    });
    List<Double> sorted = costs.values().stream().sorted().toList();
    certainCosts.replaceAll(
        (_, cost) -> Math.clamp(cost / sorted.get((sorted.size() - 1) / 2), 1, CORRECTION_MAX));
    return certainCosts;
  }
}
