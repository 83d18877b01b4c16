package io.massifdb.server.node;

import io.massifdb.backup.restore.RangeScatter;
import io.massifdb.cluster.membership.ClusterReply.RangeReport;
import io.massifdb.cluster.membership.ClusterReply.StatusReport;
import io.massifdb.cluster.membership.NodeCondition;
import io.massifdb.cluster.membership.NodeReport;
import io.massifdb.cluster.membership.NodeStanding;
import io.massifdb.kvapi.Answer;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.Locality;
import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.Request;
import io.massifdb.kvapi.seam.RandomSource;
import io.massifdb.txnlayer.routing.RangeSender;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Supplier;

/// Moves a new, empty range of a restore to this node. A replica moves only within one locality, so
/// the range stays as well spread as it was; the allocator does the rest. Failures are ignored,
/// since they only cost speed.
final class RangePull implements RangeScatter {
  private static final Duration BUDGET = Duration.ofSeconds(5);

  private final NodeId self;
  private final RangeSender sender;
  private final NodeCondition condition;
  private final Supplier<StatusReport> status;
  private final RandomSource random;

  RangePull(
      NodeId self,
      RangeSender sender,
      NodeCondition condition,
      Supplier<StatusReport> status,
      RandomSource random) {
    this.self = self;
    this.sender = sender;
    this.condition = condition;
    this.status = status;
    this.random = random;
  }

  @Override
  public boolean takesRanges() {
    return isWell(condition.report(null));
  }

  private static boolean isWell(NodeReport node) {
    return !node.draining() && !node.full() && !node.damaged();
  }

  @Override
  public void pull(Key start) {
    StatusReport report = status.get();
    RangeReport range =
        report.ranges().stream().filter(it -> it.start().equals(start)).findFirst().orElse(null);
    if (range == null || !takesRanges()) {
      return;
    }
    // If the restore split a range that was being moved, every piece has its learner. The voters of
    // such a piece cannot change now, but its lease can move.
    List<NodeId> voters =
        range.replicas().stream().filter(it -> !range.learners().contains(it)).toList();
    if (!voters.contains(self)) {
      List<NodeId> wanted = range.learners().isEmpty() ? withSelf(voters, report) : voters;
      if (!wanted.contains(self)
          || !(sender.send(new Request.Upkeep.ChangeVoters(start, voters, wanted), BUDGET)
              instanceof Answer.Done)) {
        return;
      }
    }
    var _ = sender.send(new Request.TransferLease(start, self), BUDGET);
  }

  /// Keeps one voter, as a change requires, and replaces the others at random, preferring this
  /// node.
  private List<NodeId> withSelf(List<NodeId> voters, StatusReport report) {
    Map<NodeId, Locality> places = new TreeMap<>();
    report.members().forEach(it -> places.put(it.id(), it.locality()));
    List<NodeId> spare = new ArrayList<>();
    report
        .nodes()
        .forEach((node, state) -> {
          if (isWell(state)
              && !voters.contains(node)
              && !report.stalled().contains(node)
              && report.standings().get(node) != NodeStanding.DECOMMISSIONING) {
            spare.add(node);
          }
        });
    List<NodeId> wanted = new ArrayList<>(voters);
    int replaced = 0;
    int offset = random.nextInt(voters.size());
    for (int i = 0; i < voters.size() && replaced < voters.size() - 1; i++) {
      int place = (offset + i) % voters.size();
      Locality locality = places.get(voters.get(place));
      List<NodeId> alike =
          spare.stream().filter(it -> Objects.equals(places.get(it), locality)).toList();
      if (!alike.isEmpty()) {
        NodeId target = alike.contains(self) ? self : alike.get(random.nextInt(alike.size()));
        wanted.set(place, target);
        spare.remove(target);
        replaced++;
      }
    }
    return wanted;
  }
}
