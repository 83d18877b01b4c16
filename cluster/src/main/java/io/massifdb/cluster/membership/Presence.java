package io.massifdb.cluster.membership;

import io.massifdb.kvapi.NodeId;
import java.util.Map;

/// The status that a node reports to its peers, which pass it on to clients. Never stored.
///
/// @param zone empty for none
/// @param homes the home node of each database, if this node's allocator recently chose them
/// @param isCold whether the node has just restarted ([NodeReport.Start])
public record Presence(State state, String zone, Map<String, NodeId> homes, boolean isCold) {
  public Presence(State state, String zone) {
    this(state, zone, Map.of(), false);
  }

  /// Whether the node takes SQL clients.
  public enum State {
    /// The node's release does not report its state.
    UNKNOWN,
    /// It is starting, or its store is stalled.
    UNAVAILABLE,
    SERVING,
    /// It is shutting down, or was told to drain.
    DRAINING
  }
}
