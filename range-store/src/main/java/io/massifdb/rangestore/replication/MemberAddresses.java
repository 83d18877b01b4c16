package io.massifdb.rangestore.replication;

import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.RangeDescriptor;
import io.massifdb.kvapi.ReplicaDescriptor;
import io.massifdb.raft.ConfigurationState;
import io.massifdb.raft.Message;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import org.jspecify.annotations.Nullable;

/// The nodes of a group's members, learned from its descriptor and from received messages.
public final class MemberAddresses {
  private final Map<Long, NodeId> addresses = new ConcurrentSkipListMap<>();
  private long nextReplicaId;

  public @Nullable NodeId of(long replica) {
    return addresses.get(replica);
  }

  public void learn(RangeDescriptor descriptor) {
    nextReplicaId = descriptor.nextReplicaId();
    for (ReplicaDescriptor replica : descriptor.replicas()) {
      addresses.put(replica.replicaId(), replica.node());
    }
  }

  public void learn(long replica, NodeId node) {
    addresses.put(replica, node);
  }

  public void learnIfUnknown(long replica, NodeId node) {
    addresses.putIfAbsent(replica, node);
  }

  /// Whether a vote request comes from a removed replica: its id was assigned but is not a member,
  /// and ids are never reused. The sender may not know, because it no longer receives the log.
  ///
  /// @param members the core's configuration, which gains a new member in the same turn as this
  ///   object
  public boolean isFromRemoved(Message message, ConfigurationState members) {
    boolean candidate =
        message instanceof Message.PreVoteRequest || message instanceof Message.VoteRequest;
    return candidate && message.from() < nextReplicaId && !members.contains(message.from());
  }
}
