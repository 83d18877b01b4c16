package io.massifdb.cluster.relay;

import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.seam.Clock;
import io.massifdb.kvapi.seam.Transport;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// What the classes of this package share within one node.
///
/// @param direct reaches each node over its own link
/// @param life see [Envelope#life]
/// @param members the nodes that are not retired, in a fixed order
/// @param mayProbe false while some member may not know the relay's channels, and after the stop
record RelayParts(
    Transport direct,
    ProbeCalls probes,
    Clock clock,
    long life,
    Supplier<List<NodeId>> members,
    BooleanSupplier mayProbe) {
  NodeId self() {
    return direct.self();
  }

  /// Returns why this node does not talk to a member that a third node vouches for, or null.
  @Nullable String refusal(NodeId member, byte[] credentials) {
    return members.get().contains(member)
        ? direct.connections().refusal(member, credentials)
        : member + " is not a member";
  }

  void schedule(Duration delay, Runnable action) {
    try {
      var _ = clock.schedule(delay, action);
    } catch (RejectedExecutionException _) {
      // The node has closed its clock, and needs no routes any more.
    }
  }
}
