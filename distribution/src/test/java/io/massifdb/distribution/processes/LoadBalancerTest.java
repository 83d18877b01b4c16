package io.massifdb.distribution.processes;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.massifdb.distribution.harness.Cluster;
import io.massifdb.distribution.harness.LoadBalancer;
import io.massifdb.distribution.harness.Ports;
import io.massifdb.distribution.harness.Program;
import io.massifdb.server.Main;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/// `deploy/haproxy.cfg` in front of three secure processes, while one drains and one is killed.
@Tag("long")
@Tag("nodes")
@Timeout(300)
class LoadBalancerTest {
  private static final String PASSWORD = "secret";
  private static final Duration PATIENCE = Duration.ofSeconds(60);

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  private Path directory;

  private String address;
  private Path certs;
  private Cluster nodes;
  private int inserted;

  @Test
  void connectionsGoToTheNodesThatServe() throws Exception {
    assumeTrue(Program.isInstalled("haproxy"), "SKIPPED: haproxy is not installed");
    certs = directory.resolve("certs");
    massif("cert", "create-ca", "--certs", certs.toString());
    massif("cert", "create-node", Cluster.HOST, "--certs", certs.toString());
    massif("cert", "create-client", "--certs", certs.toString());
    try (Cluster cluster = Cluster.secure(directory, certs, PASSWORD)) {
      nodes = cluster;
      nodes.found("--certs", certs.toString());
      int port = Ports.reserve(1);
      address = Cluster.HOST + ":" + port;
      try (Program haproxy = LoadBalancer.start(nodes, port, certs.resolve("ca.crt"))) {
        nodes.await("haproxy listens", PATIENCE, () -> accepts(haproxy));
        run("CREATE TABLE t (id int PRIMARY KEY)");
        nodes.await("all nodes serve", PATIENCE, () -> serving().size() == 3);

        aCancelRequestFindsItsSessionThroughAnotherNode();
        aDrainLetsATransactionFinish(haproxy);
        nodes.kill(3);
        assertThat(serving()).containsExactly(1, 2);

        try (Connection connection = connect()) {
          assertThat(value(connection, "SELECT count(*) FROM t")).isEqualTo("" + inserted);
        }
      }
    }
  }

  private void aCancelRequestFindsItsSessionThroughAnotherNode() throws Exception {
    try (Connection connection = connect();
        Statement statement = connection.createStatement()) {
      statement.setQueryTimeout(1);
      assertThatThrownBy(() -> statement.execute("SELECT pg_sleep(60)"))
          .isInstanceOfSatisfying(
              SQLException.class, e -> assertThat(e.getSQLState()).isEqualTo("57014"));
    }
  }

  private void aDrainLetsATransactionFinish(Program haproxy) throws Exception {
    run("SET CLUSTER SETTING drain.timeout = '60s'");
    try (Connection open = connectTo(2)) {
      open.setAutoCommit(false);
      insert(open);
      long downs = downs(haproxy);
      FutureTask<Program.Result> drain = new FutureTask<>(() -> drain(2));
      Thread.startVirtualThread(drain);
      nodes.await("haproxy notices the drain", PATIENCE, () -> downs(haproxy) > downs);
      assertThat(serving()).containsExactly(1, 3);
      open.commit();
      assertThat(drain.get(PATIENCE.toSeconds(), SECONDS).succeeded()).contains("is drained");
    }
    var _ = drain(2, "--undo").succeeded();
    nodes.await("node 2 serves again", PATIENCE, () -> serving().size() == 3);
  }

  private static long downs(Program haproxy) throws IOException {
    return haproxy.log().lines().filter(line -> line.contains("massif/db2 is DOWN")).count();
  }

  private Program.Result drain(int node, String... options) throws Exception {
    List<String> arguments = new ArrayList<>(List.of("drain", "" + node));
    arguments.addAll(List.of(options));
    arguments.addAll(List.of("--certs", certs.toString()));
    return nodes.admin(1, arguments.toArray(String[]::new));
  }

  /// Writes through each of six new connections, none of which may fail, and returns their nodes.
  private Set<Integer> serving() throws SQLException {
    Set<Integer> reached = new TreeSet<>();
    List<Connection> held = new ArrayList<>();
    try {
      for (int i = 0; i < 6; i++) {
        held.add(connect());
        insert(held.getLast());
        reached.add(node(held.getLast()));
      }
    } finally {
      for (Connection connection : held) {
        connection.close();
      }
    }
    return reached;
  }

  /// The connection counts on its node, so the next one goes to another.
  private Connection connectTo(int node) throws SQLException {
    Connection connection = connect();
    if (node(connection) == node) {
      return connection;
    }
    try (connection) {
      return connectTo(node);
    }
  }

  private boolean accepts(Program haproxy) throws IOException {
    assertThat(haproxy.isAlive()).as("haproxy runs: %s", haproxy.log()).isTrue();
    try (Connection _ = connect()) {
      return true;
    } catch (SQLException _) {
      return false;
    }
  }

  private Connection connect() throws SQLException {
    return DriverManager.getConnection(
        "jdbc:postgresql://%s/massif?sslmode=verify-full&sslrootcert=%s"
            .formatted(address, certs.resolve("ca.crt")),
        "massif",
        PASSWORD);
  }

  private void run(String sql) throws SQLException {
    try (Connection connection = connect();
        Statement statement = connection.createStatement()) {
      statement.execute(sql);
    }
  }

  private void insert(Connection connection) throws SQLException {
    var _ = value(connection, "INSERT INTO t VALUES (%d) RETURNING id".formatted(++inserted));
  }

  private static int node(Connection connection) throws SQLException {
    return Integer.parseInt(value(connection, "SELECT pg_backend_pid() >> 20"));
  }

  private static String value(Connection connection, String query) throws SQLException {
    try (Statement statement = connection.createStatement();
        ResultSet rows = statement.executeQuery(query)) {
      assertThat(rows.next()).isTrue();
      return rows.getString(1);
    }
  }

  private static void massif(String... arguments) {
    assertThat(Main.commandLine(Map.of()).execute(arguments)).isZero();
  }
}
