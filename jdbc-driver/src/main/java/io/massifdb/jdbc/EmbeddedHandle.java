package io.massifdb.jdbc;

import io.massifdb.jdbc.internal.SqlStates;
import io.massifdb.jdbc.internal.url.DriverOption;
import io.massifdb.jdbc.internal.url.MassifUrl;
import io.massifdb.jdbc.spi.ClusterControl;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Properties;
import org.postgresql.PGConnection;

/// Keeps an embedded database open, as a connection does, and gives access to its nodes.
/// Applications use `io.massifdb.embedded.EmbeddedDatabase`, which is built on it. Thread safe.
public final class EmbeddedHandle implements AutoCloseable {
  private static final String TEMPLATE = "massif_template";

  private final EmbeddedServers.Lease lease;

  private EmbeddedHandle(EmbeddedServers.Lease lease) {
    this.lease = lease;
  }

  /// Starts the database of a `jdbc:massif:embedded:` URL unless it is open.
  public static EmbeddedHandle open(String url) throws SQLException {
    MassifUrl parsed = MassifUrl.parse(url, new Properties());
    MassifUrl.Embedded embedded = parsed.embedded();
    if (embedded == null) {
      throw new SQLException(
          parsed.text() + " is not the URL of an embedded database", SqlStates.INVALID_URL);
    }
    return new EmbeddedHandle(EmbeddedServers.acquire(embedded, parsed.properties()));
  }

  /// The nodes and their faults.
  public ClusterControl control() throws SQLException {
    return lease.instance().control();
  }

  /// The node that serves a connection now.
  public int nodeOf(Connection connection) throws SQLException {
    // The query moves the connection off a dead node. It must not ask for the process id, because
    // `massif.replay` gives up a transaction whose answers differ on another node.
    try (Statement statement = connection.createStatement()) {
      statement.execute("SELECT 1");
    }
    Connection session =
        connection.isWrapperFor(MassifConnection.class)
            ? connection.unwrap(MassifConnection.class).physical()
            : connection;
    return control().nodeOfSession(session.unwrap(PGConnection.class).getBackendPID());
  }

  /// Ends all faults and sessions, empties the database and runs its init scripts again.
  public void reset() throws SQLException {
    List<EmbeddedScript> scripts =
        EmbeddedScript.readAll(lease.atStart().getProperty(DriverOption.INIT.key, ""));
    lease.instance().abortSessions();
    control().reset();
    lease.instance().run(scripts);
  }

  /// Saves the database `massif` and the roles for [#resetToTemplate].
  public void saveTemplate() throws SQLException {
    lease.instance().administer("DROP DATABASE IF EXISTS " + TEMPLATE);
    lease
        .instance()
        .administer("CREATE DATABASE " + TEMPLATE + " TEMPLATE massif ALLOW_CONNECTIONS false");
    control().keep(TEMPLATE);
  }

  /// Ends all faults and sessions, and leaves only a clone of the template and the saved roles.
  /// Returns false if there is no template.
  public boolean resetToTemplate() throws SQLException {
    lease.instance().abortSessions();
    if (!control().resetToKept()) {
      return false;
    }
    lease.instance().administer("CREATE DATABASE massif TEMPLATE " + TEMPLATE);
    return true;
  }

  /// Runs a file, or `classpath:NAME`, as the superuser `massif`.
  public void runScript(String location) throws SQLException {
    lease.instance().run(List.of(EmbeddedScript.read(location)));
  }

  /// Stops the database now, even if it has connections or was to be kept open.
  public void shutDown() {
    lease.shutDown().run();
  }

  /// Stops the database unless it has connections or other handles, or is to be kept open.
  @Override
  public void close() {
    lease.release().run();
  }
}
