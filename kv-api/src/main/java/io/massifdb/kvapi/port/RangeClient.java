package io.massifdb.kvapi.port;

import io.massifdb.kvapi.BatchRequest;
import io.massifdb.kvapi.BatchResult;
import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.RangeDescriptor;
import java.time.Duration;
import java.util.List;

/// Calls the [RangeService] of any node, and the local one directly. Implemented in `server`.
public interface RangeClient {
  /// A lost connection or timeout is [BatchResult.Ambiguous]; refused connections are Unavailable.
  BatchResult send(NodeId node, BatchRequest request, Duration timeout);

  /// Returns a sender for one batch and its retries.
  default Tries tries() {
    return this::send;
  }

  /// Sends one batch and its retries. A node never executes two of them at once.
  interface Tries {
    /// As [RangeClient#send]; may outlast the timeout while the batch makes progress.
    BatchResult send(NodeId node, BatchRequest request, Duration timeout);

    /// Sends a batch that another replica of `range` can take over if the node has lost the lease.
    default BatchResult send(
        NodeId node, BatchRequest request, Duration timeout, RangeDescriptor range) {
      return send(node, request, timeout);
    }

    /// The nodes that did not answer when they were last tried, as far as the client knows.
    default List<NodeId> silentNodes() {
      return List.of();
    }
  }
}
