package io.massifdb.server.embedded.storage;

import io.massifdb.cluster.membership.IdentityFile;
import io.massifdb.cluster.repair.Ballast;
import io.massifdb.cluster.version.StoreFormat;
import io.massifdb.kvapi.seam.Clock;
import io.massifdb.kvapi.seam.Disk;
import io.massifdb.kvapi.seam.Engine;
import io.massifdb.rangestore.engine.EngineFailure;
import io.massifdb.rangestore.engine.RocksEngine;
import io.massifdb.rangestore.engine.RocksSettings;
import io.massifdb.rangestore.log.FileDisk;
import io.massifdb.server.node.StartRoom;
import io.massifdb.server.security.PrivateDirectory;
import io.massifdb.sqlengine.state.audit.AuditLog;
import io.massifdb.sqlengine.state.audit.AuditSettings;
import io.massifdb.sqlengine.state.audit.RotatingAuditLog;
import java.io.IOException;
import java.nio.file.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// A data directory as `massif start` has it.
public final class FolderStorage implements NodeStorage {
  private static final Logger LOG = LoggerFactory.getLogger(FolderStorage.class);

  private final Path data;
  private final Disk disk;
  private final Engine engine;
  private final long cacheBytes;

  /// Opens or creates the directory; RocksDB's lock keeps a second user out.
  public FolderStorage(Path data, RocksSettings settings) throws IOException {
    this.data = data;
    this.cacheBytes = settings.cacheBytes();
    PrivateDirectory.prepare(data);
    this.disk = new FileDisk(data.toAbsolutePath());
    StoreFormat format = new StoreFormat(disk, data.toString());
    if (format.protection() != StoreFormat.Protection.PLAIN) {
      throw new IOException(data + " is encrypted, and an embedded database takes no store key");
    }
    Ballast.releaseIfNeeded(disk);
    StartRoom.make(data, disk);
    // All nodes of the folder are in this process, so none waits for the others to migrate.
    new IdentityFile(disk).upgrade();
    format.mark(StoreFormat.CURRENT);
    this.engine = RocksEngine.open(data.resolve("engine"), settings);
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
    return cacheBytes;
  }

  @Override
  public AuditLog openAuditLog(Clock clock) throws IOException {
    Path directory = AuditSettings.DEFAULT.directoryFor(data).toAbsolutePath();
    PrivateDirectory.prepare(directory);
    return new RotatingAuditLog(new FileDisk(directory), clock, AuditSettings.DEFAULT.bytesMax());
  }

  @Override
  public void close() {
    try {
      engine.close();
    } catch (EngineFailure e) {
      // For example a full disk. Unflushed writes are in the Raft log.
      LOG.warn("{}", e.getMessage());
    }
  }
}
