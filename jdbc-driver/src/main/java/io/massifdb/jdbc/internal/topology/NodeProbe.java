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
/// cluster. If another node answers, it also says whether it has lost the expected one.
public final class NodeProbe {
  private static final String NOBODY = "massif-probe";
  private static final String IDENTITY = "this is node ";

  /// PgJDBC loads the factory by name. It is a released class, so it lives in the public package.
  private static final String SOCKET_FACTORY = "io.massifdb.jdbc.ProbeSocketFactory";

  private static final ThreadLocal<NodeProbe> RUNNING = new ThreadLocal<>();

  /// What came back from the address.
  ///
  /// @param node null unless a node has said who it is
  /// @param hasLostExpected whether that node gets no answer from the expected one
  /// @param failure the error that ended the probe, which is also how a node answers
  record Answer(@Nullable NodeName node, boolean hasLostExpected, @Nullable SQLException failure) {}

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
    Answer answer = ask();
    if (!expected.equals(answer.node())) {
      SQLException failure = answer.failure();
      throw new SQLException(
          address
              + " does not lead to node "
              + expected.id()
              + " of the cluster"
              + (failure == null ? "" : ": " + failure.getMessage()),
          SqlStates.CANNOT_CONNECT,
          failure);
    }
  }

  Answer ask() {
    RUNNING.set(this);
    try (Connection unexpected =
        new Driver().connect("jdbc:postgresql://" + address + "/" + NOBODY, properties())) {
      // A server that accepts the probe's login is not a MassifDB node.
      return new Answer(null, false, null);
    } catch (SQLException e) {
      return answerIn(e);
    } finally {
      RUNNING.remove();
    }
  }

  private Answer answerIn(SQLException failure) {
    ServerErrorMessage said = failure instanceof PSQLException e ? e.getServerErrorMessage() : null;
    String message = said == null ? null : said.getMessage();
    if (said == null || message == null || !message.startsWith(IDENTITY)) {
      return new Answer(null, false, failure);
    }
    return new Answer(
        NodeName.parse(message.substring(IDENTITY.length())),
        ("Node " + expected.id() + " does not answer.").equals(said.getDetail()),
        failure);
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
    PGProperty.OPTIONS.set(properties, "-c massif.identify=on -c massif.expect=" + expected.id());
    PGProperty.SOCKET_FACTORY.set(properties, SOCKET_FACTORY);
    return properties;
  }

  /// Runs `task`, which calls [#run], in a thread that ends with it.
  void start(Runnable task) {
    thread = SilenceWatch.startDaemon("massif-probe-" + address, task);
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
