package io.massifdb.kvapi.seam;

import io.massifdb.kvapi.NodeId;
import org.jspecify.annotations.Nullable;

/// What the routing around failed links needs of the connections below a [Transport]. No method
/// blocks. The defaults fit a transport whose nodes do not authenticate each other.
public interface Connections {
  /// Gives up the connection to a member. Its pending calls fail as possibly sent, and the next
  /// message opens a new one.
  void drop(NodeId member, Transport.Lane lane);

  /// Returns what a member said and proved of itself when it last connected to this node, or null
  /// if it has no connection.
  default byte @Nullable [] credentials(NodeId member) {
    return new byte[0];
  }

  /// Returns why this node would refuse a connection on which the member presented these
  /// [#credentials], or null if it would accept it.
  default @Nullable String refusal(NodeId member, byte[] credentials) {
    return null;
  }
}
