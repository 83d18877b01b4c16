package io.massifdb.cluster.relay;

import io.massifdb.kvapi.NodeId;
import java.util.Locale;

/// This node's messages for `to` go through `via`.
///
/// @param sinceMillis when they left the direct link, by this node's wall clock
public record Detour(NodeId to, NodeId via, long sinceMillis, Cause cause) {
  /// How the direct link has last failed.
  public enum Cause {
    /// Nothing comes back.
    SILENT,
    /// Answers come far later than through the third node.
    SLOW,
    /// No connection can be opened.
    UNREACHABLE;

    @Override
    public String toString() {
      return name().toLowerCase(Locale.ROOT);
    }
  }
}
