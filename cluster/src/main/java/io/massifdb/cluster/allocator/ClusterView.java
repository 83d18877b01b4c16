package io.massifdb.cluster.allocator;

import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.Locality;
import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.RangeId;
import io.massifdb.kvapi.placement.Placement;
import io.massifdb.kvapi.seam.Disk;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// The cluster as the allocator sees it in one round. The view may be stale, so each change is
/// validated again where it is applied.
///
/// @param oracleTarget the node that the oracle should move to
/// @param overloaded nodes that have been overloaded long enough to act on
/// @param homes home nodes by range id
/// @param resting the ranges that short transactions use, and those not watched long enough to tell
/// @param scanned the ranges that large scans read, whose rows their leaseholders have cached
/// @param isCalm whether the allocator has seen the load undisturbed for long enough to know the
///   homes
record ClusterView(
    Map<NodeId, Health> nodes,
    Map<NodeId, Site> sites,
    List<Range> ranges,
    @Nullable NodeId oracleTarget,
    Set<NodeId> overloaded,
    Thresholds thresholds,
    Map<Long, Homes.Home> homes,
    Set<Long> resting,
    Set<Long> scanned,
    GroupView groups,
    boolean isCalm) {
  /// A calm cluster without tenant groups.
  ClusterView(
      Map<NodeId, Health> nodes,
      Map<NodeId, Site> sites,
      List<Range> ranges,
      @Nullable NodeId oracleTarget,
      Set<NodeId> overloaded,
      Thresholds thresholds,
      Map<Long, Homes.Home> homes,
      Set<Long> resting,
      Set<Long> scanned) {
    this(
        nodes,
        sites,
        ranges,
        oracleTarget,
        overloaded,
        thresholds,
        homes,
        resting,
        scanned,
        GroupView.NONE,
        true);
  }

  /// @param disk null if unknown
  /// @param isCold whether the node has just restarted, and would serve more slowly than the others
  record Site(Locality locality, Disk.@Nullable Space disk, boolean isCold) {}

  enum Health {
    /// Answers, and may get replicas and leases.
    LIVE,
    /// Answers and keeps its replicas, but cannot serve: it gets nothing new.
    STALLED,
    /// Answers and keeps its replicas, but is to lose its leases: it stops soon, or is damaged.
    DRAINING,
    /// Answers, gets nothing new, and is to lose the replicas that another node can take.
    FULL,
    /// Answers, and is to lose what it has.
    LEAVING,
    /// Has stopped answering, but is not yet considered dead.
    SILENT,
    /// Will not answer any more.
    DEAD;

    boolean answers() {
      return this != SILENT && this != DEAD;
    }

    /// Whether the node has a problem that is expected to be temporary.
    boolean isInTrouble() {
      return this == SILENT || this == STALLED;
    }

    boolean mustLoseReplicas() {
      return this == LEAVING || this == DEAD;
    }
  }

  /// @param leaseholder null if unknown, in which case the range cannot be changed
  /// @param wantedBy the gateway that sends nearly all requests of a busy range
  /// @param boundaries placement boundaries inside the range; `placement` applies at its start
  /// @param load requests per second, weighted by their cost
  /// @param splitKey divides the load; null if no key does, or the range is not hot
  record Range(
      long id,
      Key start,
      Set<NodeId> voters,
      Set<NodeId> learners,
      @Nullable NodeId leaseholder,
      @Nullable NodeId wantedBy,
      long bytes,
      Placement placement,
      List<Key> boundaries,
      double load,
      @Nullable Key splitKey) {
    Range {
      voters = Set.copyOf(voters);
      learners = Set.copyOf(learners);
    }

    Set<NodeId> members() {
      Set<NodeId> members = new TreeSet<>(voters);
      members.addAll(learners);
      return members;
    }

    boolean isOn(NodeId node) {
      return voters.contains(node) || learners.contains(node);
    }
  }

  Health health(NodeId node) {
    return nodes.getOrDefault(node, Health.SILENT);
  }

  Locality locality(NodeId node) {
    Site site = sites.get(node);
    return site == null ? Locality.NONE : site.locality();
  }

  boolean isCold(NodeId node) {
    Site site = sites.get(node);
    return site != null && site.isCold();
  }

  /// Whether the node may get a lease that could as well stay where it is.
  boolean takesLeases(NodeId node) {
    return health(node) == Health.LIVE && !isCold(node);
  }

  ClusterView withOverloaded(Set<NodeId> lasting) {
    return new ClusterView(
        nodes,
        sites,
        ranges,
        oracleTarget,
        lasting,
        thresholds,
        homes,
        resting,
        scanned,
        groups,
        isCalm);
  }

  ClusterView withAims(Map<Long, Homes.Home> decided, @Nullable NodeId oracle, Set<Long> inUse) {
    return new ClusterView(
        nodes,
        sites,
        ranges,
        oracle,
        overloaded,
        thresholds,
        decided,
        inUse,
        scanned,
        groups,
        isCalm);
  }

  ClusterView withGroups(GroupView inUse) {
    return new ClusterView(
        nodes,
        sites,
        ranges,
        oracleTarget,
        overloaded,
        thresholds,
        homes,
        resting,
        scanned,
        inUse,
        isCalm);
  }

  ClusterView withCalm(boolean calm) {
    return new ClusterView(
        nodes,
        sites,
        ranges,
        oracleTarget,
        overloaded,
        thresholds,
        homes,
        resting,
        scanned,
        groups,
        calm);
  }

  /// Returns the node where the range's requests cost the fewest messages; null if any will do. A
  /// range has only one, and neither load nor counts move its lease or that node's replica.
  @Nullable NodeId nearest(Range range) {
    Homes.Home home = homes.get(range.id);
    if (home != null) {
      return home.node();
    }
    return range.id == RangeId.SYSTEM.value() ? oracleTarget : followedGateway(range);
  }

  /// The range's main gateway if that can hold the lease. [Homes] gives such a range no other home.
  @Nullable NodeId followedGateway(Range range) {
    NodeId gateway = range.wantedBy;
    return gateway != null
            && range.voters.contains(gateway)
            && health(gateway) == Health.LIVE
            && suits(gateway, range)
        ? gateway
        : null;
  }

  /// Whether the node may need its replica of the range for the lease. The oracle may follow any
  /// home.
  boolean isNeededOn(NodeId node, Range range) {
    return node.equals(nearest(range))
        || (range.id == RangeId.SYSTEM.value()
            && homes.values().stream().anyMatch(home -> home.node().equals(node)));
  }

  /// Whether the lease may move just to even out counts.
  boolean isLoose(Range range) {
    return range.id != RangeId.SYSTEM.value()
        && nearest(range) == null
        && !resting.contains(range.id)
        && !groups.ranges().contains(range.id);
  }

  /// Whether the range's zone configuration ranks the node at least as high as the leaseholder.
  boolean suits(NodeId node, Range range) {
    Placement placement = range.placement;
    NodeId holder = range.leaseholder;
    return placement.admits(locality(node))
        && (holder == null
            || placement.leaseRank(locality(node)) <= placement.leaseRank(locality(holder)));
  }

  /// Sorted by node id.
  List<NodeId> live() {
    return nodes.keySet().stream().filter(node -> health(node) == Health.LIVE).sorted().toList();
  }

  boolean hasQuorum(Range range) {
    long answering = range.voters.stream().filter(node -> health(node).answers()).count();
    return range.leaseholder != null && answering > range.voters.size() / 2;
  }

  /// Counts replicas per node, as they will be after the moves in flight.
  Map<NodeId, Integer> replicas(Map<Long, Move> underWay) {
    Map<NodeId, Integer> counts = new TreeMap<>();
    nodes.keySet().forEach(node -> counts.put(node, 0));
    for (Range range : ranges) {
      Set<NodeId> members =
          underWay.get(range.id) instanceof Move.Change change ? change.wanted() : range.members();
      members.forEach(node -> counts.merge(node, 1, Integer::sum));
    }
    return counts;
  }

  Map<NodeId, Integer> leases() {
    Map<NodeId, Integer> counts = new TreeMap<>();
    nodes.keySet().forEach(node -> counts.put(node, 0));
    for (Range range : ranges) {
      if (range.leaseholder != null) {
        counts.merge(range.leaseholder, 1, Integer::sum);
      }
    }
    return counts;
  }
}
