package io.massifdb.server.embedded.storage;

import io.massifdb.kvapi.seam.Clock;
import io.massifdb.kvapi.seam.Disk;
import io.massifdb.kvapi.seam.Engine;
import io.massifdb.rangestore.engine.RocksSettings;
import io.massifdb.sqlengine.state.audit.AuditLog;
import java.util.function.Supplier;

/// The storage of a `mem:` database: nothing of it outlasts [#close].
public final class ScratchStorage implements NodeStorage {
  private final ScratchDisk disk = new ScratchDisk();
  private final SpillingEngine engine;

  /// @param heapBytes the heap limit, beyond which the engine moves to a temporary directory
  /// @param spilled supplies the RocksDB settings when it does
  public ScratchStorage(long heapBytes, Supplier<RocksSettings> spilled) {
    this.engine = new SpillingEngine(heapBytes, spilled);
  }

  @Override
  public Disk disk() {
    return disk;
  }

  @Override
  public Engine engine() {
    return engine;
  }

  @Override
  public long cacheBytes() {
    return 0;
  }

  @Override
  public AuditLog openAuditLog(Clock clock) {
    return AuditLog.OFF;
  }

  @Override
  public void close() {
    disk.close();
    engine.close();
  }
}
