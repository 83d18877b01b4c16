package io.massifdb.sqllocks.lock;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.port.KvSender;
import io.massifdb.kvapi.port.WaitsForSink;
import io.massifdb.kvapi.seam.Scheduler;
import io.massifdb.sqllocks.lease.CatalogPeers;
import io.massifdb.sqllocks.lease.Evictor;
import io.massifdb.sqllocks.lease.Waits;
import java.util.function.Supplier;

/// The node's services that the lock manager uses.
public record LockServices(
    NodeId self,
    KvSender sender,
    Supplier<Timestamp> now,
    Waits waits,
    Scheduler scheduler,
    CatalogPeers peers,
    WaitsForSink deadlocks,
    LockServices.Catalog catalog,
    Evictor evictor) {
  /// The node's copy of the catalog. An owner that gets a lock must see what the previous holder
  /// committed.
  public interface Catalog {
    long version();

    CatalogSnapshot atLeast(long version);

    CatalogSnapshot loadNewest();
  }

  long nanos() {
    return waits.clock().monotonicNanos();
  }
}
