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

/// Answers to [ClusterRequest].
public sealed interface ClusterReply {
  /// Before initialisation, `clusterId` and `founders` are empty and the node id is 0.
  ///
  /// @param awaited whether the caller is a founder that has not been seen since initialisation
  record Identified(
      String clusterId, NodeDescriptor node, List<NodeDescriptor> founders, boolean awaited)
      implements ClusterReply {}

  record Exchanged(AddressList list) implements ClusterReply {}

  record Bootstrapped() implements ClusterReply {}

  /// @param already an earlier request initialised the cluster, so this one's password was ignored
  record Initialised(
      String clusterId, boolean already, String defaultIsolation, String postgresVersion)
      implements ClusterReply {}

  /// @param missing one problem for each node that prevents initialisation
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
    /// Creates a report without per-node details.
    public StatusReport(
        List<NodeDescriptor> members,
        List<RangeReport> ranges,
        List<NodeId> unreachable,
        Map<NodeId, NodeStanding> standings,
        List<NodeId> stalled) {
      this(members, ranges, unreachable, standings, stalled, Map.of());
    }

    public long replicasOn(NodeId node) {
      return ranges.stream().filter(range -> range.replicas().contains(node)).count();
    }

    public long leasesOf(NodeId node) {
      return ranges.stream().filter(range -> node.equals(range.leaseholder())).count();
    }
  }

  /// The active format version, and the versions that each node supports.
  ///
  /// @param leftovers after finalizing, the stored objects that the operator must look at
  record Versions(int active, Map<NodeId, VersionRange> spoken, List<String> leftovers)
      implements ClusterReply {
    public Versions(int active, Map<NodeId, VersionRange> spoken) {
      this(active, spoken, List.of());
    }
  }

  /// File contents by file name.
  record Diagnostics(Map<String, String> files) implements ClusterReply {}

  record RangeChecked(String outcome, String detail) implements ClusterReply {}

  record Done() implements ClusterReply {}

  record Refused(String message) implements ClusterReply {}

  /// A range as the console, the command line and the allocator see it; leaseholder null when
  /// unknown.
  ///
  /// @param learners those of the replicas that have no vote
  /// @param wantedBy the node that nearly all of many requests come from
  /// @param load null without a leaseholder, or with one of an older release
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
    /// Null for the system range and the directory, whose unversioned entries nobody counts.
    public @Nullable Long knownBytes() {
      return end.compareTo(Keys.CATALOG_START) <= 0 ? null : sizeBytes;
    }
  }
}
