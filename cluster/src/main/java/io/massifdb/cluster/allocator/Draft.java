package io.massifdb.cluster.allocator;

import io.massifdb.kvapi.NodeId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;

/** A round's decision while it is made: what is under way, and what was decided already. */
final class Draft {
  private final ClusterView view;
  private final AllocatorSettings settings;
  private final Map<Long, Move> moves;
  private final List<Move> decided = new ArrayList<>();
  private final List<NodeId> live;
  private final Map<Long, ClusterView.Range> ranges = new HashMap<>();

  // Kept up to date by each move: counted anew for each range, a round would be quadratic.
  private final Map<NodeId, Integer> leases;
  private final Map<NodeId, Integer> replicas;
  private final Map<NodeId, Integer> coming = new HashMap<>();
  private int transfers;

  Draft(ClusterView view, AllocatorSettings settings, Map<Long, Move> underWay) {
    this.view = view;
    this.settings = settings;
    this.moves = new TreeMap<>(underWay);
    this.leases = view.leases();
    this.replicas = view.replicas(moves);
    this.live = view.live();
    view.ranges().forEach(range -> ranges.put(range.id(), range));
    moves.values().forEach(this::countComing);
  }

  ClusterView view() {
    return view;
  }

  AllocatorSettings settings() {
    return settings;
  }

  /** Ranges with which nothing is under way and something could be done. */
  List<ClusterView.Range> free() {
    return view.ranges().stream().filter(this::isFree).toList();
  }

  boolean isFree(ClusterView.Range range) {
    return !moves.containsKey(range.id()) && view.hasQuorum(range);
  }

  Map<NodeId, Integer> replicas() {
    return replicas;
  }

  Map<NodeId, Integer> leases() {
    return leases;
  }

  void add(Move move) {
    moves.put(move.range(), move);
    decided.add(move);
    ClusterView.Range range = Objects.requireNonNull(ranges.get(move.range()));
    switch (move) {
      case Move.Transfer transfer -> {
        transfers++;
        leases.merge(transfer.to(), 1, Integer::sum);
        leases.merge(Objects.requireNonNull(range.leaseholder()), -1, Integer::sum);
      }
      case Move.Change change -> {
        range.members().forEach(node -> replicas.merge(node, -1, Integer::sum));
        change.wanted().forEach(node -> replicas.merge(node, 1, Integer::sum));
        countComing(change);
      }
    }
  }

  private void countComing(Move move) {
    if (move instanceof Move.Change change) {
      change.wanted().stream()
          .filter(change::brings)
          .forEach(node -> coming.merge(node, 1, Integer::sum));
    }
  }

  List<NodeId> live() {
    return live;
  }

  List<Move> decided() {
    return decided;
  }

  boolean hasChanges() {
    return moves.values().stream().anyMatch(Move.Change.class::isInstance);
  }

  long transfers() {
    return transfers;
  }

  /** The live node with the fewest replicas that may get one more. */
  Optional<NodeId> roomiest(Predicate<NodeId> fits) {
    return live.stream()
        .filter(this::mayGetMore)
        .filter(fits)
        .min(
            Comparator.comparingInt((NodeId node) -> replicas.getOrDefault(node, 0))
                .thenComparing(Comparator.naturalOrder()));
  }

  boolean mayGetMore(NodeId node) {
    return coming.getOrDefault(node, 0) < settings.movesPerNode();
  }
}
