package io.massifdb.ddl.lock;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.ddl.lease.CatalogPeers;
import io.massifdb.ddl.lease.Waits;
import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.port.KvSender;
import io.massifdb.kvapi.port.WaitsForSink;
import io.massifdb.kvapi.seam.Scheduler;
import java.util.function.Supplier;

/// What the locks need of their node.
public record LockServices(
    NodeId self,
    KvSender sender,
    Supplier<Timestamp> now,
    Waits waits,
    Scheduler scheduler,
    CatalogPeers peers,
    WaitsForSink deadlocks,
    LockServices.Catalog catalog) {
  /// The node's copy of the catalog. Whoever gets a lock must see what its last holder committed.
  public interface Catalog {
    long version();

    CatalogSnapshot atLeast(long version);

    CatalogSnapshot loadNewest();
  }

  long nanos() {
    return waits.clock().monotonicNanos();
  }
}
