package io.massifdb.cluster.allocator;

import io.massifdb.cluster.allocator.ClusterView.Health;
import io.massifdb.cluster.allocator.ClusterView.Range;
import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.placement.Placement;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/// The working state of one allocation round: the moves in flight and those decided so far.
final class AllocationDraft {
  /// The factor by which urgent lease transfers may exceed the normal limit per round.
  private static final int HASTE = 8;

  private final ClusterView view;
  private final AllocatorSettings settings;
  private final Map<Long, Move> moves;
  private final List<Move> decided = new ArrayList<>();
  private final List<NodeId> live;
  private final Map<Long, Range> ranges = new HashMap<>();

  /// Ranges with a leaseholder and a quorum.
  private final List<Range> workable;

  private final Map<NodeId, List<Range>> workableByVoter = new HashMap<>();

  // Updated with each move; recounting for each range would make a round quadratic.
  private final Map<NodeId, Integer> leases;
  private final Map<NodeId, Integer> replicas;
  private final Map<NodeId, Integer> coming = new HashMap<>();
  private final Loads loads;
  private final Disks disks;
  private final boolean isAnyNodeAway;
  private int transfers;

  AllocationDraft(ClusterView view, AllocatorSettings settings, Map<Long, Move> underWay) {
    this.view = view;
    this.settings = settings;
    this.moves = new TreeMap<>(underWay);
    this.leases = view.leases();
    this.replicas = view.replicas(moves);
    this.live = view.live();
    this.loads = new Loads(view);
    this.disks = new Disks(view);
    this.isAnyNodeAway =
        live.stream().anyMatch(view::isCold)
            || view.nodes().values().stream()
                .anyMatch(it -> it.isInTrouble() || it == Health.DRAINING);
    this.workable = view.ranges().stream().filter(view::hasQuorum).toList();
    view.ranges().forEach(range -> ranges.put(range.id(), range));
    for (Range range : workable) {
      range
          .voters()
          .forEach(
              node -> workableByVoter.computeIfAbsent(node, _ -> new ArrayList<>()).add(range));
    }
    moves.values().forEach(this::countComing);
  }

  ClusterView view() {
    return view;
  }

  AllocatorSettings settings() {
    return settings;
  }

  /// Returns the ranges that can be changed and have no move in flight.
  List<Range> free() {
    return workable.stream().filter(this::isFree).toList();
  }

  List<Range> freeOn(NodeId voter) {
    return workableByVoter.getOrDefault(voter, List.of()).stream().filter(this::isFree).toList();
  }

  boolean isFree(Range range) {
    return !moves.containsKey(range.id());
  }

  /// The node to which a move in flight or of this round gives the lease.
  Optional<NodeId> nextLeaseholder(Range range) {
    return Optional.ofNullable(moves.get(range.id())).map(Move::leader);
  }

  /// The voters after the moves in flight and those of this round.
  Set<NodeId> nextVoters(Range range) {
    return moves.get(range.id()) instanceof Move.Change change ? change.wanted() : range.voters();
  }

  /// While a node is away for a short time, the others only share its leases.
  boolean mayMoveReplicasOfGroups() {
    return !isAnyNodeAway;
  }

  Map<NodeId, Integer> replicas() {
    return replicas;
  }

  int replicasOn(NodeId node) {
    return replicas.getOrDefault(node, 0);
  }

  Map<NodeId, Integer> leases() {
    return leases;
  }

  Loads loads() {
    return loads;
  }

  Disks disks() {
    return disks;
  }

  void add(Move move) {
    moves.put(move.range(), move);
    decided.add(move);
    Range range = Objects.requireNonNull(ranges.get(move.range()));
    switch (move) {
      case Move.Transfer transfer -> moveLease(range, transfer.to());
      case Move.Split _ -> {}
      case Move.Change change -> {
        range.members().forEach(node -> count(node, range, -1));
        change.wanted().forEach(node -> count(node, range, 1));
        countComing(change);
        if (change.leader() != null) {
          moveLease(range, change.leader());
        }
      }
    }
  }

  private void count(NodeId node, Range range, int sign) {
    replicas.merge(node, sign, Integer::sum);
    disks.add(node, sign * range.bytes());
  }

  private void moveLease(Range range, NodeId to) {
    NodeId from = Objects.requireNonNull(range.leaseholder());
    transfers++;
    leases.merge(to, 1, Integer::sum);
    leases.merge(from, -1, Integer::sum);
    loads.move(from, to, range.load());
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

  boolean movesWarmRange() {
    return moves.keySet().stream()
        .map(ranges::get)
        .anyMatch(range -> range != null && loads.isWarm(range));
  }

  boolean mayTransfer() {
    return transfers < transfersMax();
  }

  boolean mayTransferUrgently() {
    return transfers < HASTE * transfersMax();
  }

  private int transfersMax() {
    return Math.max(1, live.size() / 3) * settings.transfersPerRound();
  }

  boolean mayGetMore(NodeId node) {
    return coming.getOrDefault(node, 0) < settings.movesPerNode();
  }

  int leaseRank(NodeId node, Range range) {
    return range.placement().leaseRank(view.locality(node));
  }

  /// Whether the lease preferences rank the node at least as high as the leaseholder.
  boolean mayLead(NodeId node, Range range) {
    return leaseRank(node, range) <= leaseRank(Objects.requireNonNull(range.leaseholder()), range);
  }

  /// The voters with one exchanged for the sake of balance; empty if they would fit worse. It waits
  /// for cold nodes, because a leaseholder that leaves may hand its lease to any voter.
  Optional<Set<NodeId>> exchanged(Range range, NodeId leaver, NodeId newcomer) {
    Placement placement = range.placement();
    if (range.isOn(newcomer)
        || range.voters().size() == 1
        || !mayGetMore(newcomer)
        || view.isCold(newcomer)
        || range.voters().stream().anyMatch(view::isCold)
        || !placement.admits(view.locality(newcomer))
        || range.voters().stream()
            .map(view::health)
            .anyMatch(it -> it.isInTrouble() || it == Health.DRAINING)) {
      return Optional.empty();
    }
    Set<NodeId> wanted = VoterSearch.with(VoterSearch.without(range.voters(), leaver), newcomer);
    boolean worse =
        VoterScore.of(view, placement, range.voters())
            .isBetterThan(VoterScore.of(view, placement, wanted));
    return worse ? Optional.empty() : Optional.of(wanted);
  }

  /// The voters with the newcomer in place of the fullest one that can go; empty if none can.
  Optional<Set<NodeId>> withVoter(Range range, NodeId newcomer) {
    if (!disks.hasRoom(newcomer, range)) {
      return Optional.empty();
    }
    return range.voters().stream()
        .sorted(
            Comparator.comparingInt((NodeId node) -> -replicasOn(node))
                .thenComparing(Comparator.naturalOrder()))
        .flatMap(leaver -> exchanged(range, leaver, newcomer).stream())
        .findFirst();
  }
}
