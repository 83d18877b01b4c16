package io.massifdb.rangestore.loop;

import io.massifdb.kvapi.NodeId;
import io.massifdb.raft.PeerProgress;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A stalled store hands its leases to voters that can serve. This runs on the loop, since no other
 * thread can be counted on, and so takes no latches: the locks stay behind, as after a crash. A
 * lease that no other voter can use stays where it is.
 */
final class LeaseShedding {
  private LeaseShedding() {}

  static void shed(RaftLoop loop, Group group) {
    GroupHandle handle = group.handle();
    NodeId successor = handle.isLeader() ? successor(loop, group) : null;
    if (successor != null) {
      var _ = handle.transferLeadership(successor);
    }
  }

  /** Of the voters that answer and are not stalled, the one with most of the log. */
  private static @Nullable NodeId successor(RaftLoop loop, Group group) {
    NodeId best = null;
    long bestMatch = 0;
    for (Map.Entry<Long, PeerProgress> member : group.handle().progress().entrySet()) {
      PeerProgress progress = member.getValue();
      NodeId node = group.addresses().of(member.getKey());
      if (node == null
          || member.getKey() == group.replicaId()
          || progress.learner()
          || progress.state() != PeerProgress.State.REPLICATE) {
        continue;
      }
      NodeLink link = loop.links().to(node);
      if (!link.isSilent() && !link.isStalled() && progress.match() > bestMatch) {
        best = node;
        bestMatch = progress.match();
      }
    }
    return best;
  }
}
