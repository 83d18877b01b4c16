package io.massifdb.rangestore.loop;

import io.massifdb.kvapi.NodeId;
import io.massifdb.raft.PeerProgress;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Transfers a stalled store's leases to voters that can serve. It runs on the loop, since other
/// threads may be stuck. So it takes no latches, and locks are lost as after a crash. A lease stays
/// if no other voter can take it.
final class LeaseShedding {
  private LeaseShedding() {}

  static void shed(RaftLoop loop, Group group) {
    GroupHandle handle = group.handle();
    NodeId successor = handle.isLeader() ? successor(loop, group) : null;
    if (successor != null) {
      var _ = handle.transferLeadership(successor);
    }
  }

  /// Returns the responsive, unstalled voter with the highest match index, or null.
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
