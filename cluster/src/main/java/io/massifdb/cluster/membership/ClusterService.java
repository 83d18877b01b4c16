package io.massifdb.cluster.membership;

import io.massifdb.kvapi.NodeDescriptor;
import io.massifdb.kvapi.NodeId;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// The operations that a running member performs for [Membership].
public interface ClusterService {
  /// Registers a new member and assigns its id. Returns empty if it is a member already. Blocks.
  ///
  /// @param isFresh whether the node at an address has no identity yet
  Optional<NodeDescriptor> admit(NodeDescriptor candidate, Predicate<String> isFresh);

  /// Writes the first catalog, with this password of the superuser, unless there is one. Blocks
  /// until SQL is served.
  ///
  /// @param defaultIsolation of a new cluster; empty for the usual one
  /// @param postgresVersion likewise
  void completeInitialisation(String password, String defaultIsolation, String postgresVersion);

  /// The major version of PostgreSQL that the cluster reports.
  String postgresVersion();

  /// The cluster's default isolation level, as SQL spells it.
  String defaultIsolation();

  /// Whether this node has seen the first catalog.
  boolean isInitialised();

  boolean isSuperuserPassword(String password);

  /// Returns what this node has read from the registry, possibly before a restart.
  KnownCluster known();

  /// Decommissions or recommissions a node. Blocks.
  ClusterReply setStanding(NodeId node, NodeStanding standing);

  /// Blocks until the move succeeds or fails.
  ClusterReply moveReplica(long range, NodeId from, NodeId to);

  /// Blocks shortly.
  ClusterReply moveLease(long range, NodeId to);

  /// Blocks. Returns the versions, or a refusal with the reason.
  ClusterReply finalizeUpgrade();

  /// The format versions as this node read them last.
  ClusterReply.Versions versions();

  /// Members and ranges as this node sees them. Blocks shortly.
  ClusterReply.StatusReport status();

  /// Blocks until the replicas are compared, and those that differ are replaced.
  ClusterReply checkRange(long range, @Nullable NodeId trusted) throws InterruptedException;
}
