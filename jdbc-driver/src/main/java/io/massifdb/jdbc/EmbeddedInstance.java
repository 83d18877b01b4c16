package io.massifdb.jdbc;

import io.massifdb.jdbc.spi.ClusterControl;
import io.massifdb.jdbc.spi.EmbeddedServer;
import java.io.IOException;
import java.net.Socket;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Properties;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.postgresql.Driver;
import org.postgresql.PGProperty;

/// A running embedded server as the driver uses it: which node a session goes to. Thread safe.
final class EmbeddedInstance {
  private static final AtomicInteger LAST_ID = new AtomicInteger();

  final String id = String.valueOf(LAST_ID.incrementAndGet());
  final EmbeddedServer server;

  /// The properties of the connection that started the server.
  final Properties atStart;

  private final AtomicInteger turn = new AtomicInteger();
  private final Set<Connection> sessions = Collections.newSetFromMap(new WeakHashMap<>());

  record Connected(int node, Socket socket) {}

  EmbeddedInstance(EmbeddedServer server, Properties atStart) {
    this.server = server;
    this.atStart = atStart;
  }

  int nodes() {
    return server.control().map(ClusterControl::nodes).orElse(1);
  }

  ClusterControl control() throws SQLException {
    return server
        .control()
        .orElseThrow(() -> new SQLException("this embedded server cannot be controlled", "0A000"));
  }

  /// Tries `preferred` unless it is 0, then the serving nodes in turn, then all others.
  Connected connect(int preferred) throws IOException {
    ClusterControl control = server.control().orElse(null);
    if (control == null) {
      return new Connected(1, server.connect());
    }
    List<Integer> order = new ArrayList<>(control.servingNodes());
    if (!order.contains(preferred)) {
      Collections.rotate(order, -turn.getAndIncrement());
    }
    if (preferred != 0) {
      order.add(0, preferred);
    }
    for (int node = 1; node <= control.nodes(); node++) {
      order.add(node);
    }
    IOException last = null;
    for (int node : order) {
      try {
        return new Connected(node, control.connect(node));
      } catch (IOException e) {
        last = e;
      }
    }
    throw new IOException(
        "every node of the embedded database is killed, paused or starting", last);
  }

  void opened(Connection session) {
    synchronized (sessions) {
      sessions.add(session);
    }
  }

  /// Closes PgJDBC's side of all sessions. A connection then knows of its loss before it sends a
  /// statement, and so reconnects instead of reporting an unknown outcome.
  void abortSessions() throws SQLException {
    List<Connection> open;
    synchronized (sessions) {
      open = new ArrayList<>(sessions);
      sessions.clear();
    }
    for (Connection session : open) {
      session.abort(Runnable::run);
    }
  }

  /// Each script has a session of its own, so that its settings do not reach the next.
  void run(List<EmbeddedScript> scripts) throws SQLException {
    for (EmbeddedScript script : scripts) {
      try (Connection session = connectAsOwner("massif")) {
        script.run(session);
      }
    }
  }

  /// Runs a statement that creates or drops a database.
  void administer(String sql) throws SQLException {
    try (Connection session = connectAsOwner("postgres");
        Statement statement = session.createStatement()) {
      statement.execute(sql);
    }
  }

  private Connection connectAsOwner(String database) throws SQLException {
    Properties properties = new Properties();
    PGProperty.USER.set(properties, "massif");
    PGProperty.PREFER_QUERY_MODE.set(properties, "simple");
    PGProperty.SOCKET_FACTORY.set(properties, InProcessSocketFactory.class.getName());
    PGProperty.SOCKET_FACTORY_ARG.set(properties, InProcessSocketFactory.route(id, 0));
    return Objects.requireNonNull(
        new Driver().connect("jdbc:postgresql://embedded/" + database, properties));
  }
}
