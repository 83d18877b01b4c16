package io.massifdb.cluster.membership;

/**
 * What a node says of itself to the others, for their clients. It is never stored.
 *
 * @param zone empty for none
 */
public record Presence(State state, String zone) {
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
