package io.massifdb.server.embedded.storage;

import io.massifdb.kvapi.seam.Clock;
import io.massifdb.kvapi.seam.Disk;
import io.massifdb.kvapi.seam.Engine;
import io.massifdb.sqlengine.state.audit.AuditLog;
import java.io.IOException;

/// The files and the engine of one embedded node. They stay open while the node is killed.
public interface NodeStorage extends AutoCloseable {
  Disk disk();

  Engine engine();

  /// The size of the engine's block cache; 0 for an engine that begins on the heap.
  long cacheBytes();

  /// For one run of the node, which closes it.
  AuditLog openAuditLog(Clock clock) throws IOException;

  @Override
  void close();
}
