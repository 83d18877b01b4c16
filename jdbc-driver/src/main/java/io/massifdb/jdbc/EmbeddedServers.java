package io.massifdb.jdbc;

import io.massifdb.jdbc.spi.EmbeddedServer;
import io.massifdb.jdbc.spi.EmbeddedServerProvider;
import java.io.IOException;
import java.net.Socket;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.Iterator;
import java.util.Map;
import java.util.Properties;
import java.util.ServiceLoader;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.ReentrantLock;

/** The servers that run inside this process, each as long as one connection to it is open. */
final class EmbeddedServers {
  private static final ReentrantLock LOCK = new ReentrantLock();
  private static final Map<MassifUrl.Embedded, Shared> OPEN = new HashMap<>();

  /** Apart from the lock, so that a cancel request does not wait while another server starts. */
  private static final Map<String, EmbeddedServer> BY_ID = new ConcurrentHashMap<>();

  private EmbeddedServers() {}

  /**
   * A share in a server; the last one released stops it.
   *
   * @param serverId for {@link #connect}
   * @param atStart the properties with which the server was started
   */
  record Lease(String serverId, Properties atStart, Runnable release) {}

  private static final class Shared {
    final String id = UUID.randomUUID().toString();
    final EmbeddedServer server;
    final Properties atStart;
    int leases;

    Shared(EmbeddedServer server, Properties atStart) {
      this.server = server;
      this.atStart = atStart;
    }
  }

  static Lease acquire(MassifUrl.Embedded which, Properties properties) throws SQLException {
    LOCK.lock();
    try {
      Shared shared = OPEN.get(which);
      if (shared == null) {
        shared =
            new Shared(provider().open(which.kind(), which.location(), properties), properties);
        BY_ID.put(shared.id, shared.server);
        OPEN.put(which, shared);
      }
      shared.leases++;
      AtomicBoolean released = new AtomicBoolean();
      return new Lease(
          shared.id,
          shared.atStart,
          () -> {
            if (released.compareAndSet(false, true)) {
              release(which);
            }
          });
    } finally {
      LOCK.unlock();
    }
  }

  static Socket connect(String serverId) throws IOException {
    EmbeddedServer server = BY_ID.get(serverId);
    if (server == null) {
      throw new IOException("the embedded database is closed");
    }
    return server.connect();
  }

  private static void release(MassifUrl.Embedded which) {
    LOCK.lock();
    try {
      Shared shared = OPEN.get(which);
      if (shared != null && --shared.leases == 0) {
        OPEN.remove(which);
        BY_ID.remove(shared.id);
        shared.server.close();
      }
    } finally {
      LOCK.unlock();
    }
  }

  private static EmbeddedServerProvider provider() throws SQLException {
    Iterator<EmbeddedServerProvider> providers =
        ServiceLoader.load(EmbeddedServerProvider.class).iterator();
    if (!providers.hasNext()) {
      providers =
          ServiceLoader.load(EmbeddedServerProvider.class, EmbeddedServers.class.getClassLoader())
              .iterator();
    }
    if (!providers.hasNext()) {
      throw new SQLException(
          "no embedded server on the class path: add the module io.massifdb:server",
          SqlStates.CANNOT_CONNECT);
    }
    return providers.next();
  }
}
