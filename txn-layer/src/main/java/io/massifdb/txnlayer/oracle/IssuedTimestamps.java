package io.massifdb.txnlayer.oracle;

import io.massifdb.kvapi.NodeId;
import java.util.Map;

/// How many timestamps an oracle has issued since its node started, by requesting node.
///
/// @param here to its own node, which needs no messages
/// @param elsewhere to each other node
public record IssuedTimestamps(long here, Map<NodeId, Long> elsewhere) {
  public IssuedTimestamps {
    elsewhere = Map.copyOf(elsewhere);
  }
}
