package io.massifdb.sqllocks.lease;

import io.massifdb.kvapi.NodeId;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/// Sends a message about the catalog or its locks to another node, and returns the answer.
@FunctionalInterface
public interface CatalogPeers {
  CompletableFuture<byte[]> ask(NodeId node, byte[] message, Duration timeout);
}
