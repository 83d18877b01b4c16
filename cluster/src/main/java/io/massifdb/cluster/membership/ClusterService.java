package io.massifdb.cluster.membership;

import io.massifdb.kvapi.NodeDescriptor;
import io.massifdb.kvapi.NodeId;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** What a running member does on behalf of {@link Membership}. */
public interface ClusterService {
  /**
   * Registers a new member and gives it a number; empty when it turned out to be one already.
   * Blocks.
   *
   * @param isFresh whether who listens at an address has no identity
   */
  Optional<NodeDescriptor> admit(NodeDescriptor candidate, Predicate<String> isFresh);

  /**
   * Writes the first catalog, with this password of the superuser, unless there is one. Blocks
   * until SQL is served.
   *
   * @param defaultIsolation of a new cluster; empty for the usual one
   */
  void completeInitialisation(String password, String defaultIsolation);

  /** The cluster's default isolation level, as SQL spells it. */
  String defaultIsolation();

  /** Whether this node has seen the first catalog. */
  boolean isInitialised();

  boolean isSuperuserPassword(String password);

  /** What this node has read of the registry, now or in an earlier life. */
  KnownCluster known();

  /** Decommissions or recommissions a node. Blocks. */
  ClusterReply setStanding(NodeId node, NodeStanding standing);

  /** Blocks until the replica has moved, or not. */
  ClusterReply moveReplica(long range, NodeId from, NodeId to);

  /** Blocks shortly. */
  ClusterReply moveLease(long range, NodeId to);

  /** Blocks. Answers with the versions, or with why not. */
  ClusterReply finalizeUpgrade();

  /** The format versions as this node read them last. */
  ClusterReply.Versions versions();

  /** Members and ranges as this node sees them. Blocks shortly. */
  ClusterReply.StatusReport status();

  /** Blocks until the replicas are compared, and those that differ are replaced. */
  ClusterReply checkRange(long range, @Nullable NodeId trusted) throws InterruptedException;
}
