package io.massifdb.cluster.allocator;

import io.massifdb.cluster.allocator.ClusterView.Health;
import io.massifdb.cluster.allocator.ClusterView.Range;
import io.massifdb.kvapi.Locality;
import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.placement.Placement;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Repairs ranges that violate their placement: splits them at placement boundaries, removes
/// leftover learners, and changes the voters to those that [VoterSearch] finds. Ranges that lack a
/// voter come first. A range loses voters only if it has too many.
final class Repair {
  /// Ranges of one shape have the same choices, as long as all their voters are live.
  private record Shape(Placement placement, Map<Locality, Long> voters) {}

  private final AllocationDraft draft;
  private final ClusterView view;
  private final Set<Shape> settled = new HashSet<>();

  private Repair(AllocationDraft draft) {
    this.draft = draft;
    this.view = draft.view();
  }

  static void decide(AllocationDraft draft) {
    Repair repair = new Repair(draft);
    Map<Boolean, List<Range>> byUrgency =
        draft.free().stream().collect(Collectors.partitioningBy(repair::lacksVoter));
    byUrgency.getOrDefault(true, List.of()).forEach(repair::repair);
    byUrgency.getOrDefault(false, List.of()).stream()
        .sorted(
            Comparator.comparingLong(Range::bytes).reversed()) // a full disk gains most by these
        .forEach(repair::repair);
  }

  private boolean lacksVoter(Range range) {
    return range.voters().size() < range.placement().replicas() || has(range, Health.DEAD);
  }

  private boolean has(Range range, Health health) {
    return range.voters().stream().anyMatch(node -> view.health(node) == health);
  }

  private void repair(Range range) {
    if (!range.learners().isEmpty()) {
      draft.add(change(range, range.voters(), "a learner was left behind"));
      return;
    }
    if (!range.boundaries().isEmpty()) {
      draft.add(
          new Move.Split(
              range.id(), range.start(), range.boundaries(), "zone configurations differ"));
      return;
    }
    Shape shape = shape(range);
    if (shape != null && settled.contains(shape)) {
      return;
    }
    Set<NodeId> wanted = new VoterSearch(draft, range, draft.live()).best();
    if (wanted.equals(range.voters())) {
      if (shape != null) {
        settled.add(shape);
      }
    } else if (wanted.stream().allMatch(node -> range.isOn(node) || draft.mayGetMore(node))
        && !isWorthWaiting(range, wanted)) {
      draft.add(change(range, wanted, why(range, wanted)));
    }
  }

  private @Nullable Shape shape(Range range) {
    return range.voters().stream().allMatch(node -> view.health(node) == Health.LIVE)
        ? new Shape(
            range.placement(),
            range.voters().stream()
                .collect(Collectors.groupingBy(view::locality, Collectors.counting())))
        : null;
  }

  /// Whether waiting for a temporarily absent node would keep one zone from getting a majority. A
  /// range with a dead voter waits only for silent nodes, which will soon be back or dead.
  private boolean isWorthWaiting(Range range, Set<NodeId> wanted) {
    if (!isFragile(range, wanted) || isFragile(range, range.voters())) {
      return false;
    }
    Set<Health> awaited =
        has(range, Health.DEAD)
            ? Set.of(Health.LIVE, Health.SILENT)
            : Set.of(Health.LIVE, Health.SILENT, Health.STALLED, Health.DRAINING);
    List<NodeId> hoped =
        view.nodes().keySet().stream().filter(node -> awaited.contains(view.health(node))).toList();
    return !isFragile(range, new VoterSearch(draft, range, hoped).best());
  }

  private boolean isFragile(Range range, Set<NodeId> voters) {
    return VoterScore.of(view, range.placement(), voters).spread().fragile();
  }

  private String why(Range range, Set<NodeId> wanted) {
    for (NodeId node : new TreeSet<>(range.voters())) {
      Health health = view.health(node);
      if (!wanted.contains(node) && (health.mustLoseReplicas() || health == Health.FULL)) {
        return node + " is " + health.name().toLowerCase(Locale.ROOT);
      }
    }
    if (range.voters().size() != range.placement().replicas()) {
      return range.voters().size() < range.placement().replicas()
          ? "too few voters"
          : "too many voters";
    }
    return "the zone configuration and the spread over zones";
  }

  private static Move.Change change(Range range, Set<NodeId> wanted, String why) {
    return new Move.Change(range.id(), range.start(), range.voters(), wanted, why);
  }
}
