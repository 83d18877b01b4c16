package io.massifdb.jdbc;

import io.massifdb.jdbc.internal.SqlStates;
import io.massifdb.jdbc.internal.session.ReportedSession;
import io.massifdb.jdbc.internal.topology.NodeName;
import io.massifdb.jdbc.internal.url.DriverOption;
import io.massifdb.jdbc.internal.url.HostAddress;
import io.massifdb.jdbc.internal.url.MassifUrl;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Properties;
import org.jspecify.annotations.Nullable;
import org.postgresql.Driver;
import org.postgresql.PGProperty;
import org.postgresql.core.BaseConnection;

/// Opens a PgJDBC session at one given host. Immutable.
final class Dialer {
  private static final Driver PGJDBC = new Driver();

  private final MassifUrl url;
  private final @Nullable String embeddedServerId;

  Dialer(MassifUrl url, @Nullable String embeddedServerId) {
    this.url = url;
    this.embeddedServerId = embeddedServerId;
  }

  Cluster.Physical connect(HostAddress host, boolean askForNodes) throws SQLException {
    try {
      return open(host, askForNodes, /* askForState= */ true);
    } catch (SQLException e) {
      // A connection pooler in between, such as PgBouncer, may refuse the start-up options.
      if (SqlStates.PROTOCOL_VIOLATION.equals(e.getSQLState())
          && String.valueOf(e.getMessage()).contains("startup parameter")) {
        return open(host, false, false);
      }
      throw e;
    }
  }

  private Cluster.Physical open(HostAddress host, boolean askForNodes, boolean askForState)
      throws SQLException {
    Properties properties = new Properties();
    for (String name : url.properties().stringPropertyNames()) {
      if (!name.startsWith(DriverOption.PREFIX)) {
        properties.setProperty(name, url.properties().getProperty(name));
      }
    }
    if (DriverOption.ASK_FATE.isTrue(url.properties())) {
      turnOn(properties, CommitOutcome.REPORT);
    }
    if (askForNodes) {
      turnOn(properties, "massif.report_nodes");
    }
    if (askForState) {
      turnOn(properties, ReportedSession.REPORT);
    }
    if (embeddedServerId != null) {
      PGProperty.SOCKET_FACTORY.set(properties, InProcessSocketFactory.class.getName());
      PGProperty.SOCKET_FACTORY_ARG.set(properties, embeddedServerId);
    }
    String target =
        "jdbc:postgresql://"
            + host
            + "/"
            + URLEncoder.encode(url.database(), StandardCharsets.UTF_8);
    Connection connection = PGJDBC.connect(target, properties);
    if (connection == null) {
      throw new SQLException("PgJDBC refused the URL", SqlStates.INVALID_URL);
    }
    if (embeddedServerId != null) {
      EmbeddedServers.opened(embeddedServerId, connection);
    }
    BaseConnection base = connection.unwrap(BaseConnection.class);
    return new Cluster.Physical(base, host, NodeName.parse(base.getParameterStatus("massif.node")));
  }

  private static void turnOn(Properties properties, String setting) {
    String given = properties.getProperty("options", "");
    properties.setProperty("options", (given + " -c " + setting + "=on").strip());
  }
}
