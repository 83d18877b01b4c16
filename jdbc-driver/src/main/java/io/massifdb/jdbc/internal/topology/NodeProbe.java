package io.massifdb.jdbc.internal.topology;

import io.massifdb.jdbc.internal.SqlStates;
import io.massifdb.jdbc.internal.url.HostAddress;
import java.io.IOException;
import java.net.Socket;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Properties;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;
import org.postgresql.Driver;
import org.postgresql.PGProperty;
import org.postgresql.core.SocketFactoryFactory;
import org.postgresql.util.PSQLException;
import org.postgresql.util.ServerErrorMessage;

/// Checks which node listens at an advertised address. It uses the URL's TLS settings but not its
/// user, password or database, because from this client the address may lead nowhere, or to another
/// cluster.
public final class NodeProbe {
  private static final String NOBODY = "massif-probe";

  /// PgJDBC loads the factory by name. It is a released class, so it lives in the public package.
  private static final String SOCKET_FACTORY = "io.massifdb.jdbc.ProbeSocketFactory";

  private static final ThreadLocal<NodeProbe> RUNNING = new ThreadLocal<>();

  private final Properties given;
  private final HostAddress address;
  private final NodeName expected;
  private final List<Socket> sockets = new CopyOnWriteArrayList<>();
  private volatile boolean cancelled;
  private volatile @Nullable Thread thread;

  NodeProbe(Properties given, HostAddress address, NodeName expected) {
    this.given = given;
    this.address = address;
    this.expected = expected;
  }

  /// Whether a property affects how, or whether, an address is reached.
  static boolean shapesTheWay(String property) {
    return property.startsWith("ssl")
        || property.startsWith("socketFactory")
        || List.of("pemKeyAlgorithm", "localSocketAddress", "service").contains(property);
  }

  /// Returns when the expected node has answered and is ready for logins.
  void run() throws SQLException {
    RUNNING.set(this);
    SQLException answer = null;
    try (Connection unexpected =
        new Driver().connect("jdbc:postgresql://" + address + "/" + NOBODY, properties())) {
      // A server that accepts the probe's login is not a MassifDB node.
    } catch (SQLException e) {
      answer = e;
    } finally {
      RUNNING.remove();
    }
    ServerErrorMessage said = answer instanceof PSQLException e ? e.getServerErrorMessage() : null;
    if (said == null || !("this is node " + expected).equals(said.getMessage())) {
      throw new SQLException(
          address
              + " does not lead to node "
              + expected.id()
              + " of the cluster"
              + (answer == null ? "" : ": " + answer.getMessage()),
          SqlStates.CANNOT_CONNECT,
          answer);
    }
  }

  private Properties properties() {
    Properties properties = new Properties();
    for (String name : given.stringPropertyNames()) {
      if (shapesTheWay(name)) {
        properties.setProperty(name, given.getProperty(name));
      }
    }
    String timeout = given.getProperty("connectTimeout", "5");
    PGProperty.CONNECT_TIMEOUT.set(properties, timeout);
    PGProperty.SOCKET_TIMEOUT.set(properties, timeout);
    PGProperty.LOGIN_TIMEOUT.set(properties, 0); // else PgJDBC connects in another thread
    PGProperty.USER.set(properties, NOBODY);
    PGProperty.PASSWORD.set(properties, NOBODY); // else PgJDBC looks into .pgpass
    PGProperty.GSS_ENC_MODE.set(properties, "disable");
    PGProperty.OPTIONS.set(properties, "-c massif.identify=on");
    PGProperty.SOCKET_FACTORY.set(properties, SOCKET_FACTORY);
    return properties;
  }

  /// Runs `task`, which calls [#run], in a thread that ends with it.
  void start(Runnable task) {
    Thread started = new Thread(task, "massif-probe-" + address);
    started.setDaemon(true);
    thread = started;
    started.start();
  }

  /// The socket for the probe of this thread.
  public static Socket newSocket() throws IOException {
    NodeProbe probe = RUNNING.get();
    if (probe == null) {
      throw new IOException("this socket factory is for the driver's own use");
    }
    try {
      Socket socket = SocketFactoryFactory.getSocketFactory(probe.given).createSocket();
      probe.sockets.add(socket);
      if (probe.cancelled) {
        socket.close();
      }
      return socket;
    } catch (PSQLException e) {
      throw new IOException(e.getMessage(), e);
    }
  }

  /// Closing its socket is the only way to wake a thread that waits for a silent address.
  void cancel() {
    cancelled = true;
    for (Socket socket : sockets) {
      try {
        socket.close();
      } catch (IOException e) {
        // The probe ends with its timeout.
      }
    }
  }

  boolean isCancelled() {
    return cancelled;
  }

  /// Waits for the thread of [#start], until `deadlineNanos` at most.
  void await(long deadlineNanos) {
    Thread running = thread;
    long millis = (deadlineNanos - System.nanoTime()) / 1_000_000;
    if (running != null && millis > 0) {
      try {
        running.join(millis);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      }
    }
  }
}
