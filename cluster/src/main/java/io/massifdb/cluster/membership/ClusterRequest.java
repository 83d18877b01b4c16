package io.massifdb.cluster.membership;

import io.massifdb.kvapi.NodeDescriptor;
import io.massifdb.kvapi.NodeId;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Requests that nodes and the command line send to a node on the CLUSTER channel.
public sealed interface ClusterRequest {
  /// @param address the caller's address; empty if it does not want to join
  record Identify(String address) implements ClusterRequest {}

  /// Tells the caller's addresses and asks for the receiver's.
  record Exchange(AddressList list) implements ClusterRequest {}

  /// Makes a fresh node a member; idempotent for the same cluster id.
  record Bootstrap(String clusterId, List<NodeDescriptor> founders) implements ClusterRequest {}

  /// Forms the cluster out of the nodes of the join list. Each of the three texts may be empty.
  ///
  /// @param password that of the superuser
  record Initialise(String password, String defaultIsolation, String postgresVersion)
      implements ClusterRequest {}

  /// Asks what [Initialise] would have to wait for; changes nothing.
  record CheckInit() implements ClusterRequest {}

  /// A node that was not a founder asks for a number; its descriptor carries number 0.
  record Join(NodeDescriptor candidate) implements ClusterRequest {}

  record Status() implements ClusterRequest {}

  /// Asks for the format versions of the cluster and its members.
  record Versions() implements ClusterRequest {}

  /// Asks for a member's part of a debug bundle. The receiver forwards the request.
  record Diagnostics(NodeId node) implements ClusterRequest {
    /// Means the receiving node, which need not be a member yet.
    public static final NodeId ASKED_NODE = new NodeId(0);
  }

  /// Decommissions or recommissions a node.
  record SetStanding(NodeId node, NodeStanding standing) implements ClusterRequest {}

  record MoveReplica(long range, NodeId from, NodeId to) implements ClusterRequest {}

  record MoveLease(long range, NodeId to) implements ClusterRequest {}

  /// Drains a node, or undoes that. The receiver forwards the request.
  record Drain(NodeId node, boolean undo) implements ClusterRequest {
    /// Longer than any drain.
    public static final Duration TIME_MAX = Duration.ofMinutes(65);
  }

  /// Moves a node to the first key of its key file or command. The receiver forwards the request.
  record RotateKey(NodeId node) implements ClusterRequest {
    /// Longer than two runs of a key command may take.
    public static final Duration TIME_MAX = Duration.ofSeconds(90);
  }

  record Finalize() implements ClusterRequest {}

  /// Compares the replicas of a range. Without a `trusted` node the majority is right.
  record CheckRange(long range, @Nullable NodeId trusted) implements ClusterRequest {}
}
