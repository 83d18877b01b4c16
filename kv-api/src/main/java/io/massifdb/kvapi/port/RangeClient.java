package io.massifdb.kvapi.port;

import io.massifdb.kvapi.BatchRequest;
import io.massifdb.kvapi.BatchResult;
import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.RangeDescriptor;
import java.time.Duration;
import java.util.List;

/**
 * Reaches the {@link RangeService} of any node, the own one by a plain call. Implemented in server.
 */
public interface RangeClient {
  /**
   * A lost connection or timeout is {@link BatchResult.Ambiguous}; refused connections are
   * Unavailable.
   */
  BatchResult send(NodeId node, BatchRequest request, Duration timeout);

  /** Starts the tries of one batch. */
  default Tries tries() {
    return this::send;
  }

  /** Sends one batch again and again; a node never runs two of the tries at once. */
  interface Tries {
    /** As {@link RangeClient#send}; may outlast the timeout while the batch makes progress. */
    BatchResult send(NodeId node, BatchRequest request, Duration timeout);

    /** The same for a batch that another replica can take over if the node has lost the lease. */
    default BatchResult send(
        NodeId node, BatchRequest request, Duration timeout, RangeDescriptor range) {
      return send(node, request, timeout);
    }

    /** The nodes that did not answer when they were last tried, as far as the client knows. */
    default List<NodeId> silentNodes() {
      return List.of();
    }
  }
}
