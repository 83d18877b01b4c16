package io.massifdb.cluster.allocator;

import io.massifdb.cluster.allocator.ClusterView.Health;
import io.massifdb.cluster.allocator.ClusterView.Range;
import io.massifdb.kvapi.Locality;
import io.massifdb.kvapi.NodeId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Evens out replica counts while the cluster is [calm][ClusterView#isCalm]. A replica moves from a
/// fuller node to an emptier one as long as they differ by more than the slack. A move never
/// reverses the difference, so balancing converges. It never undoes a move made for another reason.
final class Balance {
  /// How many nodes to try per locality; the others could only take the same ranges.
  private static final int TAKERS_PER_LOCALITY = 3;

  private Balance() {}

  static void decide(AllocationDraft draft) {
    // An allocator that does not know the homes would take replicas that they soon fetch back.
    if (draft.hasChanges()
        || !draft.view().isCalm()
        || draft.view().nodes().values().stream().anyMatch(Health::isInTrouble)) {
      return;
    }
    Map<NodeId, Integer> counts = draft.replicas();
    int sum = counts.values().stream().mapToInt(Integer::intValue).sum();
    int slack = Math.max(draft.settings().replicaSlack(), sum / Math.max(1, counts.size()) / 20);
    List<NodeId> givers = new ArrayList<>(draft.live());
    while (!givers.isEmpty() && draft.decided().size() < draft.live().size()) {
      NodeId fullest = Collections.max(givers, Comparator.comparingInt(draft::replicasOn));
      Move move = from(draft, fullest, draft.replicasOn(fullest) - slack);
      if (move == null) {
        givers.remove(fullest);
      } else {
        draft.add(move);
      }
    }
  }

  /// Finds a move from `giver` to a node with fewer than `below` replicas.
  private static @Nullable Move from(AllocationDraft draft, NodeId giver, int below) {
    List<NodeId> takers = takers(draft, below);
    if (takers.isEmpty()) {
      return null;
    }
    // Prefer ranges whose lease can stay, and high ids: every request needs the first ranges.
    List<Range> ranges =
        draft.freeOn(giver).stream()
            .filter(range -> !draft.view().isNeededOn(giver, range))
            .filter(range -> !draft.view().groups().ranges().contains(range.id()))
            .filter(range ->
                !giver.equals(range.leaseholder())
                    || (draft.view().isLoose(range)
                        && !draft.view().scanned().contains(range.id())
                        && !draft.loads().isWarm(range)))
            .sorted(
                Comparator.comparing((Range range) -> giver.equals(range.leaseholder()))
                    .thenComparingLong(range -> -range.id()))
            .toList();
    for (NodeId taker : takers) {
      for (Range range : ranges) {
        Optional<Set<NodeId>> wanted =
            draft.disks().hasRoom(taker, range)
                ? draft.exchanged(range, giver, taker)
                : Optional.empty();
        if (wanted.isPresent()) {
          String why = giver + " has " + draft.replicasOn(giver) + " replicas, " + taker + " fewer";
          return new Move.Change(range.id(), range.start(), range.voters(), wanted.get(), why);
        }
      }
    }
    return null;
  }

  private static List<NodeId> takers(AllocationDraft draft, int below) {
    List<NodeId> emptiestFirst =
        draft.live().stream()
            .filter(node -> draft.replicasOn(node) < below && draft.mayGetMore(node))
            .sorted(Comparator.comparingInt(draft::replicasOn))
            .toList();
    Map<Locality, Integer> taken = new HashMap<>();
    List<NodeId> takers = new ArrayList<>();
    for (NodeId node : emptiestFirst) {
      if (taken.merge(draft.view().locality(node), 1, Integer::sum) <= TAKERS_PER_LOCALITY) {
        takers.add(node);
      }
    }
    return takers;
  }
}
