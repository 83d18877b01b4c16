package io.massifdb.server.security;

import static io.massifdb.testkit.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.cluster.rpc.HostAndPort;
import io.massifdb.server.TestNodes;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import javax.net.ssl.HostnameVerifier;
import javax.net.ssl.SSLSession;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Discovered nodes pass the TLS checks of the URL, or are not used.
@Timeout(120)
@Tag("slow")
public class SecureDiscoveryTest {
  private static final String PASSWORD = "se:cret";
  private static final AtomicInteger REFUSED = new AtomicInteger();

  /// As if the certificates named the URL's host, and not the advertised one.
  public static final class OnlyLocalhost implements HostnameVerifier {
    @Override
    public boolean verify(String host, SSLSession session) {
      if (!host.equals("localhost")) {
        REFUSED.incrementAndGet();
      }
      return host.equals("localhost");
    }
  }

  @Test
  void theUrlsChecksApplyToEveryNode(@TempDir Path directory) throws Exception {
    try (TestNodes nodes =
        new TestAuthority(directory)
            .certifyNodes(TestAuthority.NODE, TestAuthority.NODE)
            .found(PASSWORD)) {
      String rest =
          ":%d/massif?massif.connectionsTogether=1&sslmode=verify-full&sslrootcert=%s"
              .formatted(
                  HostAndPort.parse(nodes.process(1).sqlAddress()).port(),
                  directory.resolve("ca.crt"));
      try (Connection a = connect("127.0.0.1" + rest);
          Connection b = connect("127.0.0.1" + rest)) {
        await("the connections have spread").until(() -> nodeOf(a) != nodeOf(b));
        meetAtTheNodeOfTheirTenant(a, b);
      }
      String strict = "localhost" + rest + "&sslhostnameverifier=" + OnlyLocalhost.class.getName();
      try (Connection a = connect(strict);
          Connection b = connect(strict)) {
        await("the driver has tried the other node")
            .until(() -> nodeOf(a) != 1 || REFUSED.get() >= 2);
        assertThat(nodeOf(a)).isEqualTo(nodeOf(b)).isEqualTo(1);
      }
    }
    try (Stream<Path> files = Files.list(directory.resolve("node2/audit"))) {
      StringBuilder audit = new StringBuilder();
      for (Path file : files.toList()) {
        audit.append(Files.readString(file));
      }
      assertThat(audit).contains("login").doesNotContain("massif-probe");
    }
  }

  private static void meetAtTheNodeOfTheirTenant(Connection a, Connection b) throws Exception {
    try (Statement statement = a.createStatement()) {
      statement.execute(
          "CREATE TABLE t (k int) PARTITION BY LIST (k) WITH (tenant_group = 'shop');"
              + " CREATE TABLE t1 PARTITION OF t DEFAULT");
    }
    a.setClientInfo("massif.tenant", "1");
    b.setClientInfo("massif.tenant", "1");
    await("the connections have met").until(() -> nodeOf(a) == nodeOf(b));
  }

  private static Connection connect(String address) throws SQLException {
    return DriverManager.getConnection("jdbc:massif://" + address, "massif", PASSWORD);
  }

  /// After the check with which a pool lets a connection move.
  private static int nodeOf(Connection connection) throws SQLException {
    assertThat(connection.isValid(10)).isTrue();
    try (Statement statement = connection.createStatement();
        ResultSet row =
            statement.executeQuery(
                "SELECT node_id FROM massif_internal.massif_nodes WHERE is_current")) {
      assertThat(row.next()).isTrue();
      return row.getInt(1);
    }
  }
}
