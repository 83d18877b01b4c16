package io.massifdb.ddl.lease;

import io.massifdb.kvapi.NodeId;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/** Carries a message about the catalog or its locks to another node, and its answer back. */
@FunctionalInterface
public interface CatalogPeers {
  CompletableFuture<byte[]> ask(NodeId node, byte[] message, Duration timeout);
}
