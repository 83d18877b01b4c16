package io.massifdb.cluster.membership;

import io.massifdb.kvapi.NodeId;
import java.util.Map;

/**
 * What a node says of itself to the others, for their clients. It is never stored.
 *
 * @param zone empty for none
 * @param homes the home node of each database that has one, if this node has decided that lately
 */
public record Presence(State state, String zone, Map<String, NodeId> homes) {
  public Presence(State state, String zone) {
    this(state, zone, Map.of());
  }

  /** Whether the node takes SQL clients. */
  public enum State {
    /** It is of a release that does not say. */
    UNKNOWN,
    /** It is starting, or its store is stalled. */
    UNAVAILABLE,
    SERVING,
    /** It is shutting down, or was told to drain. */
    DRAINING
  }
}
