package io.massifdb.cluster.allocator;

import io.massifdb.cluster.allocator.ClusterView.Range;
import io.massifdb.kvapi.NodeId;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Moves replicas from disks that fill up to clearly emptier ones. A disk sheds one range in a
/// round, since it shows the room that it gained only later.
final class DiskBalance {
  private DiskBalance() {}

  static void decide(AllocationDraft draft) {
    if (draft.hasChanges()) {
      return;
    }
    Disks disks = draft.disks();
    List<NodeId> emptiestFirst =
        draft.live().stream().sorted(Comparator.comparingDouble(disks::used)).toList();
    for (NodeId giver : emptiestFirst.reversed()) {
      List<NodeId> takers =
          emptiestFirst.stream().filter(taker -> disks.areUneven(giver, taker)).toList();
      if (!takers.isEmpty()) {
        relieve(draft, giver, takers);
      }
    }
  }

  private static void relieve(AllocationDraft draft, NodeId giver, List<NodeId> takers) {
    List<Range> largestFirst =
        draft.freeOn(giver).stream()
            .filter(range -> range.bytes() >= Disks.LARGE_BYTES)
            .sorted(Comparator.comparingLong(Range::bytes).reversed())
            .toList();
    for (NodeId taker : takers) {
      for (Range range : largestFirst) {
        Optional<Set<NodeId>> wanted =
            draft.disks().relieves(giver, taker, range)
                ? draft.exchanged(range, giver, taker)
                : Optional.empty();
        if (wanted.isPresent()) {
          draft.add(
              new Move.Change(
                  range.id(),
                  range.start(),
                  range.voters(),
                  wanted.get(),
                  "the disk of " + giver + " is fuller than that of " + taker));
          return;
        }
      }
    }
  }
}
