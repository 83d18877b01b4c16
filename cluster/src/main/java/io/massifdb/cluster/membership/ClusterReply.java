package io.massifdb.cluster.membership;

import io.massifdb.cluster.version.VersionRange;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.Keys;
import io.massifdb.kvapi.NodeDescriptor;
import io.massifdb.kvapi.NodeId;
import io.massifdb.rangestore.load.RangeLoad;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Answers to {@link ClusterRequest}. */
public sealed interface ClusterReply {
  /**
   * {@code clusterId} empty and number 0 before initialisation; {@code founders} empty likewise.
   *
   * @param awaited the one who asks is a founder that nobody has seen since
   */
  record Identified(
      String clusterId, NodeDescriptor node, List<NodeDescriptor> founders, boolean awaited)
      implements ClusterReply {}

  record Bootstrapped() implements ClusterReply {}

  /** {@code already}: an earlier request did it, and this one's password is not in effect. */
  record Initialised(String clusterId, boolean already, String defaultIsolation)
      implements ClusterReply {}

  /** {@code missing} says of each node that the cluster cannot be founded without what is wrong. */
  record InitState(boolean initialised, List<String> missing) implements ClusterReply {}

  record Joined(
      String clusterId, NodeDescriptor node, List<NodeDescriptor> founders, KnownCluster known)
      implements ClusterReply {}

  record StatusReport(
      List<NodeDescriptor> members,
      List<RangeReport> ranges,
      List<NodeId> unreachable,
      Map<NodeId, NodeStanding> standings,
      List<NodeId> stalled,
      Map<NodeId, NodeReport> nodes)
      implements ClusterReply {
    /** Of nodes that say nothing of themselves. */
    public StatusReport(
        List<NodeDescriptor> members,
        List<RangeReport> ranges,
        List<NodeId> unreachable,
        Map<NodeId, NodeStanding> standings,
        List<NodeId> stalled) {
      this(members, ranges, unreachable, standings, stalled, Map.of());
    }

    /** Replicas of a node, as the ranges name them. */
    public long replicasOn(NodeId node) {
      return ranges.stream().filter(range -> range.replicas().contains(node)).count();
    }

    public long leasesOf(NodeId node) {
      return ranges.stream().filter(range -> node.equals(range.leaseholder())).count();
    }
  }

  /** The active format version, and what each node has published that it speaks. */
  record Versions(int active, Map<NodeId, VersionRange> spoken) implements ClusterReply {}

  /** Texts by the names of their files. */
  record Diagnostics(Map<String, String> files) implements ClusterReply {}

  record RangeChecked(String outcome, String detail) implements ClusterReply {}

  record Done() implements ClusterReply {}

  record Refused(String message) implements ClusterReply {}

  /**
   * A range as the console, the command line and the allocator see it; leaseholder null when
   * unknown.
   *
   * @param learners those of the replicas that have no vote
   * @param wantedBy the node that nearly all of many requests come from
   * @param load null without a leaseholder, or with one of an older release
   */
  record RangeReport(
      long id,
      Key start,
      Key end,
      List<NodeId> replicas,
      List<NodeId> learners,
      @Nullable NodeId leaseholder,
      long sizeBytes,
      long appliedIndex,
      @Nullable NodeId wantedBy,
      @Nullable RangeLoad load) {
    /** Null for the system range and the directory, whose unversioned entries nobody counts. */
    public @Nullable Long knownBytes() {
      return end.compareTo(Keys.CATALOG_START) <= 0 ? null : sizeBytes;
    }
  }
}
