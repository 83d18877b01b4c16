package io.massifdb.server.embedded;

import io.massifdb.jdbc.spi.EmbeddedServer;
import io.massifdb.jdbc.spi.EmbeddedServerProvider;
import java.net.Socket;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.OptionalInt;
import java.util.Properties;

/**
 * Found by the driver through the service loader: a cluster of one node per location. It listens on
 * no port unless the properties ask for one.
 */
public final class EmbeddedNodes implements EmbeddedServerProvider {
  @Override
  public EmbeddedServer open(String kind, String location, Properties properties)
      throws SQLException {
    Path data =
        switch (kind) {
          case "mem" -> null;
          case "file" -> Path.of(location);
          default -> throw new SQLException("unknown kind of embedded server: " + kind, "08001");
        };
    try {
      EmbeddedCluster cluster =
          EmbeddedCluster.startAlone(
              port(properties, "massif.sqlPort"), port(properties, "massif.httpPort"), data);
      return new Running(cluster);
    } catch (RuntimeException e) {
      throw new SQLException("cannot start an embedded server: " + e.getMessage(), "08001", e);
    }
  }

  private static OptionalInt port(Properties properties, String name) {
    String port = properties.getProperty(name);
    return port == null ? OptionalInt.empty() : OptionalInt.of(Integer.parseInt(port));
  }

  private record Running(EmbeddedCluster cluster) implements EmbeddedServer {
    @Override
    public int port() {
      return cluster.nodes().getFirst().sqlAddress().isEmpty() ? -1 : cluster.sqlPort(0);
    }

    @Override
    public Socket connect() {
      InProcessChannel channel = new InProcessChannel();
      cluster.nodes().getFirst().accept(channel);
      return new InProcessSocket(channel);
    }

    @Override
    public void close() {
      cluster.close();
    }
  }
}
