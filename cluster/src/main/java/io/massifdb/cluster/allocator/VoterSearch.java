package io.massifdb.cluster.allocator;

import io.massifdb.cluster.allocator.ClusterView.Health;
import io.massifdb.cluster.allocator.ClusterView.Range;
import io.massifdb.kvapi.Locality;
import io.massifdb.kvapi.NodeId;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Finds the voters that a range should have. It resizes the current set to the wanted number, then
/// exchanges one voter at a time while that improves the [VoterScore]. The range reaches the result
/// in one joint change and skips the intermediate steps.
final class VoterSearch {
  private final AllocationDraft draft;
  private final ClusterView view;
  private final Range range;
  private final List<NodeId> candidates;

  /// While a voter is in trouble, only what cannot wait is done.
  private final boolean urgentOnly;

  VoterSearch(AllocationDraft draft, Range range, Collection<NodeId> nodes) {
    this.draft = draft;
    this.view = draft.view();
    this.range = range;
    candidates =
        nodes.stream()
            .filter(node -> range.placement().admits(view.locality(node)))
            .sorted(
                Comparator.comparing((NodeId node) -> !range.isOn(node))
                    .thenComparing(node -> !draft.disks().hasRoom(node, range))
                    .thenComparing(node -> !draft.mayGetMore(node))
                    .thenComparingInt(draft::replicasOn)
                    .thenComparing(Comparator.naturalOrder()))
            .toList();
    urgentOnly = range.voters().stream().map(view::health).anyMatch(Health::isInTrouble);
  }

  Set<NodeId> best() {
    Set<NodeId> voters = resized();
    if (voters.size() == 1 && range.placement().replicas() > 1) {
      return voters; // add more voters first
    }
    Set<NodeId> next = bestOf(exchanges(voters));
    while (next != null && fit(next).isBetterThan(fit(voters))) {
      voters = next;
      next = bestOf(exchanges(voters));
    }
    return Collections.disjoint(voters, range.voters()) ? firstStepTo(voters) : voters;
  }

  private Set<NodeId> resized() {
    int wanted = range.placement().replicas();
    Set<NodeId> voters = new TreeSet<>(range.voters());
    while (voters.size() > wanted && !urgentOnly) {
      Set<NodeId> present = voters;
      voters = Objects.requireNonNull(bestOf(leavers(present).map(node -> without(present, node))));
    }
    int possible =
        voters.size() + (int) candidates.stream().filter(node -> !range.isOn(node)).count();
    // Below the wanted count, use an odd number: one more voter would tolerate no more failures.
    int size = possible >= wanted ? wanted : possible - (1 - possible % 2);
    while (voters.size() < size) {
      Set<NodeId> present = voters;
      voters = Objects.requireNonNull(bestOf(newcomers(present).map(node -> with(present, node))));
    }
    return voters;
  }

  private Stream<Set<NodeId>> exchanges(Set<NodeId> voters) {
    List<NodeId> leavers =
        leavers(voters)
            .filter(node -> !urgentOnly || view.health(node).mustLoseReplicas())
            .toList();
    return newcomers(voters)
        .flatMap(in -> leavers.stream().map(out -> with(without(voters, out), in)));
  }

  /// One voter must stay in a change. A sole voter is joined by the new one and leaves next round.
  private Set<NodeId> firstStepTo(Set<NodeId> goal) {
    List<NodeId> stayers =
        range.voters().stream().filter(node -> view.health(node).answers()).sorted().toList();
    if (goal.size() == 1) {
      return with(goal, stayers.getFirst());
    }
    return Objects.requireNonNull(
        bestOf(
            stayers.stream()
                .flatMap(stays -> goal.stream().map(waits -> with(without(goal, waits), stays)))));
  }

  /// The best candidate of each locality: the others would fit no better.
  private Stream<NodeId> newcomers(Set<NodeId> voters) {
    Map<Locality, NodeId> first = new LinkedHashMap<>();
    for (NodeId node : candidates) {
      if (!voters.contains(node)) {
        first.putIfAbsent(view.locality(node), node);
      }
    }
    return first.values().stream();
  }

  /// The leaseholder last, else the node with the most replicas first.
  private Stream<NodeId> leavers(Set<NodeId> voters) {
    return voters.stream()
        .sorted(
            Comparator.comparing((NodeId node) -> node.equals(range.leaseholder()))
                .thenComparingInt(node -> -draft.replicasOn(node)));
  }

  /// On a tie, returns the first.
  private @Nullable Set<NodeId> bestOf(Stream<Set<NodeId>> choices) {
    return choices.min(Comparator.comparing(this::fit)).orElse(null);
  }

  private VoterScore fit(Set<NodeId> voters) {
    return VoterScore.of(view, range.placement(), voters);
  }

  static Set<NodeId> with(Set<NodeId> nodes, NodeId node) {
    Set<NodeId> changed = new TreeSet<>(nodes);
    changed.add(node);
    return changed;
  }

  static Set<NodeId> without(Set<NodeId> nodes, NodeId node) {
    Set<NodeId> changed = new TreeSet<>(nodes);
    changed.remove(node);
    return changed;
  }
}
