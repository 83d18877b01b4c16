package io.massifdb.cluster.allocator;

import io.massifdb.cluster.allocator.ClusterView.Range;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.RangeId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Relieves nodes that have been overloaded for a while, by the cheapest means that helps: a lease
/// goes to another voter; else a replica moves and takes the lease along; else a range is split, so
/// that a part can move. Each move lowers the higher of two loads, so this comes to rest.
final class LoadBalance {
  /// A range with less than 1/N of its node's requests is not worth moving.
  private static final int WORTHWHILE_PART = 100;

  /// A range is split if 1/N of its load could move.
  private static final int MOVABLE_PART = 4;

  /// A range that stays with its only gateway gains less from a split, so it needs N times the
  /// load.
  private static final int TIMES_WHEN_WANTED = 10;

  private final AllocationDraft draft;
  private final Loads loads;
  private final NodeId giver;
  private final List<Range> ranges;

  private LoadBalance(AllocationDraft draft, NodeId giver, List<Range> ranges) {
    this.draft = draft;
    this.loads = draft.loads();
    this.giver = giver;
    this.ranges = ranges;
  }

  static void decide(AllocationDraft draft) {
    if (draft.movesWarmRange()) {
      return; // the loads that were measured say little about those after the move
    }
    Map<NodeId, List<Range>> byHolder = new HashMap<>();
    for (Range range : draft.free()) {
      if (draft.loads().isWarm(range)
          && range.id() != RangeId.SYSTEM.value()
          && !draft.view().homes().containsKey(range.id())
          && !draft.view().groups().ranges().contains(range.id())) {
        byHolder
            .computeIfAbsent(Objects.requireNonNull(range.leaseholder()), _ -> new ArrayList<>())
            .add(range);
      }
    }
    for (NodeId node : draft.loads().overloaded()) {
      if (draft.view().overloaded().contains(node)) {
        new LoadBalance(draft, node, byHolder.getOrDefault(node, List.of())).relieve();
      }
    }
  }

  private void relieve() {
    boolean moved = false;
    while (loads.isOverloaded(giver) && draft.mayTransfer() && (move(true) || move(false))) {
      moved = true;
    }
    if (!moved && loads.isOverloaded(giver) && draft.mayTransfer()) {
      split();
    }
  }

  /// The hottest first.
  private List<Range> free() {
    return ranges.stream()
        .filter(range -> draft.isFree(range) && range.load() * WORTHWHILE_PART >= loads.of(giver))
        .sorted(Comparator.comparingDouble(Range::load).reversed())
        .toList();
  }

  private boolean move(boolean toVoter) {
    for (Range range : free()) {
      Move move = draft.view().nearest(range) != null ? null : moveOf(range, range.load(), toVoter);
      if (move != null) {
        draft.add(move);
        return true;
      }
    }
    return false;
  }

  /// Finds a move to the least loaded node that can take `load`.
  private @Nullable Move moveOf(Range range, double load, boolean toVoter) {
    List<NodeId> takers =
        draft.live().stream()
            .filter(node -> range.voters().contains(node) == toVoter)
            .filter(draft.view()::takesLeases)
            .filter(node -> loads.relieves(giver, node, load) && draft.mayLead(node, range))
            .sorted(Comparator.comparingDouble(loads::of))
            .toList();
    for (NodeId taker : takers) {
      String why = giver + " has more load than " + taker;
      if (toVoter) {
        return new Move.Transfer(range.id(), range.start(), taker, why);
      }
      Optional<Set<NodeId>> wanted = draft.withVoter(range, taker);
      if (wanted.isPresent()) {
        return new Move.Change(range.id(), range.start(), range.voters(), wanted.get(), taker, why);
      }
    }
    return null;
  }

  private void split() {
    for (Range range : free()) {
      Key key = range.splitKey();
      if (key != null && gainsBySplit(range)) {
        draft.add(
            new Move.Split(range.id(), range.start(), List.of(key), giver + " has too much load"));
        return;
      }
    }
  }

  private boolean gainsBySplit(Range range) {
    double threshold = draft.view().thresholds().splitLoad();
    if (giver.equals(range.wantedBy())) {
      return range.load() >= threshold * TIMES_WHEN_WANTED;
    }
    double part = range.load() / MOVABLE_PART;
    return range.load() >= threshold
        && (moveOf(range, part, true) != null || moveOf(range, part, false) != null);
  }
}
