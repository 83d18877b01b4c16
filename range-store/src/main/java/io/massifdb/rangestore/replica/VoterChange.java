package io.massifdb.rangestore.replica;

import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.RangeDescriptor;
import io.massifdb.kvapi.RangeEpoch;
import io.massifdb.kvapi.ReplicaDescriptor;
import io.massifdb.kvapi.Request;
import io.massifdb.rangestore.replication.ReplicaChange;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/// The next step in changing a range's voters. It follows from the descriptor alone, so any
/// leaseholder can continue where another stopped:
///
/// - If the leaseholder is to be removed, it transfers the lease first.
/// - New nodes are added as learners, and catch up by snapshot.
/// - When they have, one joint change promotes them and removes all unwanted replicas.
/// - The change is done when the voters are as wanted and no learner is left.
///
/// Replica ids are assigned in order and never reused. A node gets a new replica only after its old
/// one has left the descriptor.
sealed interface VoterChange {
  record Done() implements VoterChange {}

  /// The request does not match the range.
  record Refused(String reason) implements VoterChange {}

  /// One of these voters should lead.
  record HandOver(List<ReplicaDescriptor> candidates) implements VoterChange {}

  record AddLearners(RangeDescriptor next) implements VoterChange {}

  /// The final descriptor, to be proposed once these learners have caught up.
  record Settle(RangeDescriptor next, List<ReplicaDescriptor> learners) implements VoterChange {}

  /// @param self the leaseholder's node
  static VoterChange next(RangeDescriptor range, Request.Upkeep.ChangeVoters request, NodeId self) {
    Set<NodeId> wanted = new TreeSet<>(request.wanted());
    Set<NodeId> voters = new TreeSet<>();
    List<ReplicaDescriptor> learners = new ArrayList<>();
    for (ReplicaDescriptor replica : range.replicas()) {
      if (replica.learner()) {
        learners.add(replica);
      } else {
        voters.add(replica.node());
      }
    }
    if (voters.equals(wanted) && learners.isEmpty()) {
      return new Done();
    }
    if (!voters.equals(new TreeSet<>(request.present()))) {
      return new Refused("the voters of " + range.id() + " are " + voters);
    }
    if (wanted.size() != request.wanted().size() || wanted.stream().noneMatch(voters::contains)) {
      return new Refused("at least one voter must stay, and no node may be listed twice");
    }
    if (!wanted.contains(self)) {
      return new HandOver(
          range.replicas().stream()
              .filter(replica -> !replica.learner() && wanted.contains(replica.node()))
              .toList());
    }
    List<NodeId> missing = wanted.stream().filter(node -> range.replicaOn(node).isEmpty()).toList();
    if (!missing.isEmpty()) {
      return new AddLearners(withLearners(range, missing));
    }
    return new Settle(
        settled(range, wanted),
        learners.stream().filter(learner -> wanted.contains(learner.node())).toList());
  }

  private static RangeDescriptor withLearners(RangeDescriptor range, List<NodeId> nodes) {
    List<ReplicaDescriptor> replicas = new ArrayList<>(range.replicas());
    long id = range.nextReplicaId();
    for (NodeId node : nodes) {
      replicas.add(new ReplicaDescriptor(node, id++, true));
    }
    return withReplicas(range, replicas, id);
  }

  private static RangeDescriptor settled(RangeDescriptor range, Set<NodeId> wanted) {
    List<ReplicaDescriptor> replicas =
        range.replicas().stream()
            .filter(replica -> wanted.contains(replica.node()))
            .map(replica -> new ReplicaDescriptor(replica.node(), replica.replicaId(), false))
            .toList();
    return withReplicas(range, replicas, range.nextReplicaId());
  }

  private static RangeDescriptor withReplicas(
      RangeDescriptor range, List<ReplicaDescriptor> replicas, long nextReplicaId) {
    RangeEpoch epoch = new RangeEpoch(range.epoch().configuration() + 1, range.epoch().span());
    return new RangeDescriptor(range.id(), range.span(), replicas, nextReplicaId, epoch);
  }

  /// Returns the replica changes that turn one descriptor into the next.
  static List<ReplicaChange> between(RangeDescriptor present, RangeDescriptor next) {
    List<ReplicaChange> changes = new ArrayList<>();
    for (ReplicaDescriptor wanted : next.replicas()) {
      if (!present.replicas().contains(wanted)) {
        ReplicaChange.Kind kind =
            wanted.learner() ? ReplicaChange.Kind.ADD_LEARNER : ReplicaChange.Kind.ADD_VOTER;
        changes.add(new ReplicaChange(kind, wanted.replicaId()));
      }
    }
    for (ReplicaDescriptor had : present.replicas()) {
      if (next.replica(had.replicaId()).isEmpty()) {
        changes.add(new ReplicaChange(ReplicaChange.Kind.REMOVE, had.replicaId()));
      }
    }
    return changes;
  }
}
