package io.massifdb.cluster.allocator;

import io.massifdb.cluster.allocator.ClusterView.Range;
import io.massifdb.cluster.allocator.GroupView.Bundle;
import io.massifdb.cluster.allocator.GroupView.Member;
import io.massifdb.kvapi.NodeId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/// Splits between tenant groups, and places their leases (ADR 0138):
///
/// - a group goes to its gateway, if that has room beside the other groups of its clients;
/// - else groups leave nodes with much work for nodes with little;
/// - the ranges of a large group follow the heaviest;
/// - once the leases lie well, [GroupFollowers] moves the other replicas.
///
/// A node's work here is what no follower's move can change: its leases and the oracle. Each move
/// for load lowers the higher of two loads. A group that has left its gateway that way returns only
/// if the gateway then has no more than the mean, so this comes to rest.
final class GroupLeases {
  /// A group with less than 1/N of a node's mean work is not worth moving.
  private static final int WORTHWHILE_PART = 100;

  private final AllocationDraft draft;
  private final ClusterView view;
  private final GroupView groups;
  private final Map<NodeId, Double> work = new TreeMap<>();
  private final Map<NodeId, List<Bundle>> byHome = new HashMap<>();
  private final double mean;
  private final double tolerance;

  private GroupLeases(AllocationDraft draft) {
    this.draft = draft;
    view = draft.view();
    groups = view.groups();
    view.nodes().keySet().forEach(node -> work.put(node, fixedWork(node)));
    for (Bundle bundle : groups.bundles()) {
      work.merge(home(bundle), bundle.weight(), Double::sum);
      byHome.computeIfAbsent(home(bundle), _ -> new ArrayList<>()).add(bundle);
    }
    mean = draft.live().stream().mapToDouble(this::work).average().orElse(0);
    tolerance = view.thresholds().loadTolerance() / 2 * groups.strictness();
  }

  static void decide(AllocationDraft draft) {
    GroupView groups = draft.view().groups();
    if (!groups.cuts().isEmpty()) {
      split(draft, groups);
    }
    if (groups.bundles().isEmpty()) {
      return;
    }
    GroupLeases leases = new GroupLeases(draft);
    if (!leases.followGateways()) {
      leases.balance();
    }
    leases.gather();
    if (!leases.isMoving() && draft.mayMoveReplicasOfGroups()) {
      GroupFollowers.decide(draft, leases.excess());
    }
  }

  private static void split(AllocationDraft draft, GroupView groups) {
    for (Range range : draft.free()) {
      Optional.ofNullable(groups.cuts().get(range.id()))
          .map(keys -> new Move.Split(range.id(), range.start(), keys, "tenant groups are in use"))
          .ifPresent(draft::add);
    }
  }

  private double fixedWork(NodeId node) {
    return groups.otherLeases().getOrDefault(node, 0.0) + groups.oracle().getOrDefault(node, 0.0);
  }

  private double work(NodeId node) {
    return work.getOrDefault(node, 0.0);
  }

  private NodeId home(Bundle bundle) {
    return leaseholder(bundle.members().getFirst());
  }

  private NodeId leaseholder(Member member) {
    return draft.nextLeaseholder(member.range()).orElse(member.leaseholder());
  }

  /// Counts only the groups of a gateway's own clients against its room, because the others can
  /// leave. So groups that each lie at another's gateway can trade places.
  private boolean followGateways() {
    Map<NodeId, Double> claimed = new HashMap<>();
    for (Bundle bundle : groups.bundles()) {
      if (home(bundle).equals(bundle.gateway())) {
        claimed.merge(home(bundle), bundle.weight(), Double::sum);
      }
    }
    boolean moved = false;
    for (Bundle bundle : groups.bundles()) {
      NodeId gateway = bundle.gateway();
      if (gateway != null
          && !gateway.equals(home(bundle))
          && hasRoom(gateway, claimed.getOrDefault(gateway, 0.0), bundle)
          && move(bundle, gateway, "nearly all requests of its groups come from " + gateway)) {
        claimed.merge(gateway, bundle.weight(), Double::sum);
        moved = true;
      }
    }
    return moved;
  }

  /// A group in another region than its clients always comes, and may then move on within theirs.
  private boolean hasRoom(NodeId gateway, double claimed, Bundle bundle) {
    if (!areInOneRegion(gateway, home(bundle))) {
      return true;
    }
    if (bundle.pushedWeight() > 0) {
      return work(gateway) + Math.max(bundle.weight(), bundle.pushedWeight()) <= mean;
    }
    double limit = mean * (1 + view.thresholds().loadTolerance() / 2);
    return claimed == 0 || fixedWork(gateway) + claimed + bundle.weight() <= limit;
  }

  private boolean areInOneRegion(NodeId one, NodeId other) {
    return view.locality(one).region().equals(view.locality(other).region());
  }

  private void balance() {
    List<NodeId> givers = new ArrayList<>(draft.live());
    while (!givers.isEmpty() && draft.mayTransfer()) {
      NodeId giver = Collections.max(givers, Comparator.comparingDouble(this::work));
      if (work(giver) <= mean || !relieve(giver)) {
        givers.remove(giver);
      }
    }
  }

  /// An idle node gets groups even if no other is overloaded, as when a seventh joins six.
  private boolean relieve(NodeId giver) {
    boolean isOverloaded = work(giver) > mean * (1 + tolerance);
    List<NodeId> takers =
        draft.live().stream()
            .filter(node -> work(node) < (isOverloaded ? mean : mean * (1 - tolerance)))
            .sorted(Comparator.comparingDouble(this::work))
            .toList();
    for (NodeId taker : takers) {
      for (Bundle bundle : candidates(giver, taker)) {
        if (move(bundle, taker, giver + " has more work than " + taker)) {
          return true;
        }
      }
    }
    return false;
  }

  /// Measured processor time is shared out over a node's groups, so the one that has just come may
  /// be the cause of its load. It goes last, or it would go round and round.
  private List<Bundle> candidates(NodeId giver, NodeId taker) {
    return byHome.getOrDefault(giver, List.of()).stream()
        .filter(it -> it.isFirm() && relieves(giver, taker, it.weight()))
        .filter(it -> !it.staysInRegion() || areInOneRegion(giver, taker))
        .sorted(
            Comparator.comparing((Bundle it) -> giver.equals(it.gateway()))
                .thenComparing(Bundle::hasMovedLately)
                .thenComparing(it -> !it.members().getFirst().range().voters().contains(taker))
                .thenComparingDouble(it -> -it.weight()))
        .toList();
  }

  private boolean relieves(NodeId giver, NodeId taker, double weight) {
    double margin = Math.min(weight / 4 * groups.strictness(), work(giver) * tolerance / 2);
    return weight * WORTHWHILE_PART >= mean && work(taker) + weight <= work(giver) - margin;
  }

  /// Moves the heaviest range, which [#gather] then lets the others follow.
  private boolean move(Bundle bundle, NodeId to, String why) {
    NodeId from = home(bundle);
    if (!draft.mayTransfer() || !move(bundle.members().getFirst().range(), to, why)) {
      return false;
    }
    work.merge(from, -bundle.weight(), Double::sum);
    work.merge(to, bundle.weight(), Double::sum);
    byHome.computeIfAbsent(from, _ -> new ArrayList<>()).remove(bundle);
    return true;
  }

  private boolean move(Range range, NodeId to, String why) {
    if (!draft.isFree(range)
        || !view.hasQuorum(range)
        || !view.takesLeases(to)
        || !view.suits(to, range)) {
      return false;
    }
    if (range.voters().contains(to)) {
      draft.add(new Move.Transfer(range.id(), range.start(), to, why));
      return true;
    }
    Optional<Set<NodeId>> wanted =
        draft.mayMoveReplicasOfGroups() ? withVoter(range, to) : Optional.empty();
    wanted.ifPresent(voters ->
        draft.add(new Move.Change(range.id(), range.start(), range.voters(), voters, to, why)));
    return wanted.isPresent();
  }

  /// The leaseholder leaves only if the zones demand it, since the lease would then move twice.
  private Optional<Set<NodeId>> withVoter(Range range, NodeId newcomer) {
    if (!draft.disks().hasRoom(newcomer, range)) {
      return Optional.empty();
    }
    return range.voters().stream()
        .sorted(
            Comparator.comparing((NodeId node) -> node.equals(range.leaseholder()))
                .thenComparingInt(node -> -draft.replicasOn(node))
                .thenComparing(Comparator.naturalOrder()))
        .flatMap(leaver -> draft.exchanged(range, leaver, newcomer).stream())
        .findFirst();
  }

  /// A group's leases move in one round, because moving only some of them gains little.
  private void gather() {
    for (Bundle bundle : groups.bundles()) {
      NodeId home = home(bundle);
      for (Member member : bundle.members()) {
        if (bundle.isFirm() && !home.equals(leaseholder(member)) && draft.mayTransferUrgently()) {
          var _ = move(member.range(), home, home + " has the rest of its tenant group");
        }
      }
    }
  }

  private boolean isMoving() {
    return groups.bundles().stream()
        .flatMap(bundle -> bundle.members().stream())
        .anyMatch(member -> draft.nextLeaseholder(member.range()).isPresent());
  }

  /// The work that each node should make up for by having fewer followers: the oracle's, and what
  /// its leases have beyond the tolerance.
  private Map<NodeId, Double> excess() {
    double limit = mean * (1 + view.thresholds().loadTolerance());
    Map<NodeId, Double> excess = new TreeMap<>();
    work.forEach((node, all) ->
        excess.put(node, Math.max(groups.oracle().getOrDefault(node, 0.0), all - limit)));
    return excess;
  }
}
