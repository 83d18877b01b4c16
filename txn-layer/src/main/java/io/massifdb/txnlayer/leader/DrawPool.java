package io.massifdb.txnlayer.leader;

import io.massifdb.kvapi.NodeId;
import java.time.Duration;
import java.util.List;

/// Neighbouring nodes that share their calls to a busy oracle. They take turns as the combiner.
///
/// @param pace the least time between two calls of the combiner
public record DrawPool(List<NodeId> members, Duration pace) {
  public DrawPool {
    members = List.copyOf(members);
  }
}
