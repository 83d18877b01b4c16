package io.massifdb.jdbc;

import io.massifdb.jdbc.internal.SqlStates;
import io.massifdb.jdbc.internal.url.DriverOption;
import io.massifdb.jdbc.internal.url.EmbeddedProperties;
import io.massifdb.jdbc.internal.url.MassifUrl;
import io.massifdb.jdbc.spi.ClusterControl;
import io.massifdb.jdbc.spi.EmbeddedServerProvider;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.ServiceConfigurationError;
import java.util.ServiceLoader;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.ReentrantLock;

/// The servers that run inside this process, each as long as one connection to it is open, or until
/// it is shut down if a connection asked to keep it open.
final class EmbeddedServers {
  private static final int SERVER_JAVA = 25;
  private static final ReentrantLock LOCK = new ReentrantLock();
  private static final Map<MassifUrl.Embedded, Shared> OPEN = new HashMap<>();

  /// Not guarded by the lock, so that a cancel request does not wait while another server starts.
  private static final Map<String, EmbeddedInstance> BY_ID = new ConcurrentHashMap<>();

  private EmbeddedServers() {}

  /// A share in a server; the last one released stops it.
  ///
  /// @param route the argument of [InProcessSocketFactory]
  /// @param shutDown stops the server whoever else uses it
  record Lease(EmbeddedInstance instance, String route, Runnable release, Runnable shutDown) {
    Properties atStart() {
      return instance.atStart;
    }
  }

  private static final class Shared {
    final MassifUrl.Embedded which;
    final EmbeddedInstance instance;
    int leases;
    boolean keptOpen;

    Shared(MassifUrl.Embedded which, EmbeddedInstance instance) {
      this.which = which;
      this.instance = instance;
    }
  }

  static Lease acquire(MassifUrl.Embedded which, Properties properties) throws SQLException {
    boolean keepOpen = DriverOption.KEEP_OPEN.isTrue(properties);
    LOCK.lock();
    try {
      Shared found = OPEN.get(which);
      Shared shared = found == null ? start(which, properties) : found;
      shared.leases++;
      AtomicBoolean released = new AtomicBoolean();
      Runnable release =
          () -> {
            if (released.compareAndSet(false, true)) {
              release(shared);
            }
          };
      try {
        EmbeddedProperties.requireSameBehaviour(properties, shared.instance.atStart);
        int node = EmbeddedProperties.firstNode(properties, shared.instance.nodes());
        shared.keptOpen |= keepOpen;
        String route = InProcessSocketFactory.route(shared.instance.id, node);
        return new Lease(shared.instance, route, release, () -> stop(shared));
      } catch (SQLException e) {
        release.run();
        throw e;
      }
    } finally {
      LOCK.unlock();
    }
  }

  private static Shared start(MassifUrl.Embedded which, Properties properties) throws SQLException {
    List<EmbeddedScript> scripts =
        EmbeddedScript.readAll(properties.getProperty(DriverOption.INIT.key, ""));
    EmbeddedInstance instance =
        new EmbeddedInstance(
            provider().open(which.kind(), which.location(), properties), properties);
    Shared shared = new Shared(which, instance);
    BY_ID.put(instance.id, instance);
    OPEN.put(which, shared);
    try {
      if (!scripts.isEmpty() && instance.control().isEmpty()) {
        initialise(instance, scripts);
      }
      return shared;
    } catch (SQLException | RuntimeException e) {
      stop(shared);
      throw e;
    }
  }

  /// If a script fails, its changes are removed, so that the next attempt initialises the folder
  /// again.
  private static void initialise(EmbeddedInstance instance, List<EmbeddedScript> scripts)
      throws SQLException {
    ClusterControl control = instance.control();
    try {
      instance.run(scripts);
    } catch (SQLException e) {
      control.reset();
      throw e;
    }
  }

  static EmbeddedInstance running(String serverId) throws IOException {
    EmbeddedInstance instance = BY_ID.get(serverId);
    if (instance == null) {
      throw new IOException("the embedded database is closed");
    }
    return instance;
  }

  /// Notes a connection of PgJDBC that was made by this route.
  static void opened(String route, Connection session) {
    EmbeddedInstance instance = BY_ID.get(InProcessSocketFactory.serverId(route));
    if (instance != null) {
      instance.opened(session);
    }
  }

  private static void release(Shared shared) {
    LOCK.lock();
    try {
      if (--shared.leases == 0 && !shared.keptOpen) {
        stop(shared);
      }
    } finally {
      LOCK.unlock();
    }
  }

  private static void stop(Shared shared) {
    LOCK.lock();
    try {
      if (OPEN.remove(shared.which, shared)) {
        BY_ID.remove(shared.instance.id);
        shared.instance.server.close();
      }
    } finally {
      LOCK.unlock();
    }
  }

  private static EmbeddedServerProvider provider() throws SQLException {
    try {
      return findProvider();
    } catch (UnsupportedClassVersionError | ServiceConfigurationError e) {
      int java = Runtime.version().feature();
      if (java >= SERVER_JAVA) {
        throw e;
      }
      throw new SQLException(
          "an embedded MassifDB needs Java %d or later, and this program runs on Java %d (%s)"
              .formatted(SERVER_JAVA, java, System.getProperty("java.home")),
          SqlStates.CANNOT_CONNECT);
    }
  }

  private static EmbeddedServerProvider findProvider() throws SQLException {
    Iterator<EmbeddedServerProvider> providers =
        ServiceLoader.load(EmbeddedServerProvider.class).iterator();
    if (!providers.hasNext()) {
      providers =
          ServiceLoader.load(EmbeddedServerProvider.class, EmbeddedServers.class.getClassLoader())
              .iterator();
    }
    if (!providers.hasNext()) {
      throw new SQLException(
          "no embedded server on the class path: add the dependency io.massifdb:embedded",
          SqlStates.CANNOT_CONNECT);
    }
    return providers.next();
  }
}
