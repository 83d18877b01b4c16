package io.massifdb.server.driver;

import static io.massifdb.server.Sql.ask;
import static io.massifdb.server.Sql.nodeOf;
import static io.massifdb.server.Sql.run;
import static io.massifdb.testkit.Await.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import io.massifdb.cluster.membership.NodeStanding;
import io.massifdb.kvapi.NodeId;
import io.massifdb.server.Relay;
import io.massifdb.server.TestNodes;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import org.postgresql.PGConnection;

/// The driver is given one address of a cluster of three.
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("slow")
class DiscoveryTest {
  private static final String SPREAD = "massif.connectionsTogether=1";
  private static TestNodes nodes;

  @BeforeAll
  static void start(@TempDir Path directory) throws Throwable {
    nodes = new TestNodes(directory, 3).behindRelays().found();
    try (Connection c = DriverManager.getConnection(nodes.pinned(1))) {
      run(c, "CREATE TABLE t (a int PRIMARY KEY); CREATE ROLE ann LOGIN");
    }
    awaitAllUp();
  }

  private static void awaitAllUp() throws Throwable {
    for (int node = 1; node <= 3; node++) {
      var directory = nodes.node(node).directory();
      eventually(() -> assertThat(directory.text().split(",up,", -1)).hasSize(4));
    }
  }

  @AfterEach
  void advertisedAddressesLeadToTheirNodes() throws IOException {
    for (int node = 1; node <= 3; node++) {
      nodes.advertised(node).leadTo(nodes.sql(node));
    }
  }

  @AfterAll
  static void stop() throws IOException {
    nodes.close();
  }

  private static String url(Relay host, String properties) {
    return "jdbc:massif://" + host.address() + "/massif?massif.hostDownSeconds=0&" + properties;
  }

  private static HikariDataSource pool(String url, int size) {
    HikariConfig config = new HikariConfig();
    config.setJdbcUrl(url);
    config.setMaximumPoolSize(size);
    return new HikariDataSource(config);
  }

  /// Borrows every connection, and counts them by node.
  private static Map<Integer, Integer> spread(HikariDataSource pool) throws SQLException {
    List<Connection> all = new ArrayList<>();
    Map<Integer, Integer> counts = new TreeMap<>();
    try {
      while (all.size() < pool.getMaximumPoolSize()) {
        all.add(pool.getConnection());
        counts.merge(nodeOf(all.getLast()), 1, Integer::sum);
      }
    } finally {
      for (Connection connection : all) {
        connection.close();
      }
    }
    return counts;
  }

  private static List<String> probes() {
    return Thread.getAllStackTraces().keySet().stream()
        .map(Thread::getName)
        .filter(name -> name.startsWith("massif-probe"))
        .toList();
  }

  @Test
  void aPoolGivenOneAddressSurvivesThatNodesDeathAndSpreadsAgain() throws Throwable {
    Relay first = nodes.relayTo(1);
    try (HikariDataSource spread = pool(url(first, SPREAD + "&user=ann"), 6);
        HikariDataSource plain = pool(url(first, ""), 3);
        HikariDataSource zoned = pool(url(first, "massif.zone=z1,z3"), 2)) {
      eventually(() -> assertThat(spread(spread)).isEqualTo(Map.of(1, 2, 2, 2, 3, 2)));
      eventually(() -> assertThat(spread(plain)).hasSize(1));
      eventually(() -> assertThat(spread(zoned)).isEqualTo(Map.of(1, 2)));

      nodes.kill(1, first);
      try {
        assertThat(spread(plain)).doesNotContainKey(1);
        try (Connection c = plain.getConnection()) {
          run(c, "INSERT INTO t VALUES (1)");
        }
        eventually(() -> assertThat(spread(spread)).isEqualTo(Map.of(2, 3, 3, 3)));
        eventually(() -> assertThat(spread(zoned)).isEqualTo(Map.of(3, 2)));
      } finally {
        nodes.start(1);
      }
      eventually(() -> assertThat(spread(spread)).isEqualTo(Map.of(1, 2, 2, 2, 3, 2)));
      eventually(() -> assertThat(spread(zoned)).isEqualTo(Map.of(1, 2)));
    }
    awaitAllUp();
  }

  @Test
  void aBusyPoolLeavesANodeThatShutsDownWithoutAnError() throws Throwable {
    AtomicBoolean stopping = new AtomicBoolean();
    AtomicInteger written = new AtomicInteger();
    try (HikariDataSource pool = pool(url(nodes.relayTo(2), "massif.zone=z2,z1"), 1);
        ExecutorService thread = Executors.newSingleThreadExecutor()) {
      eventually(() -> assertThat(spread(pool)).containsOnlyKeys(2));
      Future<?> writer =
          thread.submit(() -> {
            while (!stopping.get()) {
              try (Connection c = pool.getConnection()) {
                run(c, "INSERT INTO t VALUES (" + (1000 + written.incrementAndGet()) + ")");
              }
            }
            return null;
          });
      try {
        eventually(() -> assertThat(written).hasValueGreaterThan(10));
        nodes.process(2).close();
      } finally {
        stopping.set(true);
        nodes.start(2);
      }
      writer.get();
      try (Connection c = pool.getConnection()) {
        assertThat(ask(c, "SELECT count(*) FROM t WHERE a > 1000")).isEqualTo(written.toString());
      }
    }
    awaitAllUp();
  }

  @Test
  void aConnectionGoesToItsZone() throws Throwable {
    try (Connection c = DriverManager.getConnection(url(nodes.relayTo(1), "massif.zone=z2"))) {
      eventually(() -> {
        assertThat(c.isValid(5)).isTrue();
        assertThat(nodeOf(c)).isEqualTo(2);
      });
      assertThat(ask(c, "SELECT locality FROM massif_internal.massif_nodes WHERE node_id = 3"))
          .isEqualTo("z3");
    }
    try (Connection c = DriverManager.getConnection(url(nodes.relayTo(1), "massif.zone=z9"))) {
      assertThat((Throwable) c.getWarnings()).hasMessage("no node is known in zone z9");
    }
    assertThatThrownBy(() -> DriverManager.getConnection(nodes.pinned(1) + "&massif.zone=z1"))
        .hasMessage("property massif.zone needs massif.discover=true");
  }

  @Test
  void withoutDiscoveryAPoolStaysAtItsHost() throws Exception {
    Relay second = nodes.relayTo(2);
    try (HikariDataSource pool = pool(url(second, SPREAD + "&massif.discover=false"), 3)) {
      assertThat(spread(pool)).isEqualTo(Map.of(2, 3));
    }
    assertThat(second.received()).contains("massif_nodes").doesNotContain("report_nodes");
    assertThat(nodes.advertised(1).received()).isEmpty();
  }

  @Test
  void silentAddressesAreNotWaitedForAndLeaveNoThread() throws Throwable {
    for (int node = 1; node <= 3; node++) {
      nodes.advertised(node).leadTo(Relay.SILENCE);
    }
    // Whoever waited for one of them would wait for ten minutes.
    String patient = "&connectTimeout=600&sslmode=disable&massif.connectStaggerMillis=0";
    try (HikariDataSource pool = pool(url(nodes.relayTo(2), SPREAD + patient), 3)) {
      assertThat(spread(pool)).isEqualTo(Map.of(2, 3));
      assertThat(probes()).hasSize(3);
    }
    eventually(() -> assertThat(probes()).isEmpty());
  }

  @Test
  void anotherClusterAtAnAdvertisedAddressGetsNoLogin(@TempDir Path other) throws Throwable {
    try (TestNodes strangers = new TestNodes(other, 1).behindRelays().found()) {
      Relay taken = nodes.advertised(1);
      taken.leadTo(strangers.sql(1));
      Relay second = nodes.relayTo(2);
      String url = url(second, SPREAD + "&user=ann&password=secret");
      try (HikariDataSource pool = pool(url, 4)) {
        eventually(() -> assertThat(spread(pool)).isEqualTo(Map.of(2, 2, 3, 2)));
        eventually(() -> assertThat(taken.received()).contains("massif.identify"));
        for (Relay relay : List.of(second, nodes.advertised(2), nodes.advertised(3))) {
          relay.leadTo(Relay.NOWHERE);
        }
        assertThatThrownBy(() -> DriverManager.getConnection(url)).hasMessageContaining("no host");
      }
      assertThat(taken.received()).doesNotContain("\0ann\0").doesNotContain("secret");
    }
  }

  @Test
  void aConnectionLeavesADecommissioningNodeWhenNothingIsLost() throws Throwable {
    String url = url(nodes.relayTo(3), "massif.loadBalance=false");
    try (Connection idle = DriverManager.getConnection(url);
        Connection inTransaction = DriverManager.getConnection(url);
        Connection withStatement = DriverManager.getConnection(url);
        Statement open = withStatement.createStatement();
        Connection withTable = DriverManager.getConnection(url);
        Connection unwrapped = DriverManager.getConnection(url)) {
      run(idle, "SET work_mem = '7MB'");
      inTransaction.setAutoCommit(false);
      run(inTransaction, "INSERT INTO t VALUES (2)");
      run(withTable, "CREATE TEMP TABLE own (a int)");
      assertThat(unwrapped.unwrap(PGConnection.class)).isNotNull();
      assertThat(nodeOf(idle)).isEqualTo(3);

      setStanding(3, NodeStanding.DECOMMISSIONING);
      try {
        eventually(() -> assertThat(nodeOf(idle)).isNotEqualTo(3));
        assertThat(ask(idle, "SHOW work_mem")).isEqualTo("7MB");
        for (Connection held : List.of(inTransaction, withStatement, withTable, unwrapped)) {
          assertThat(held.isValid(5)).isTrue();
          assertThat(nodeOf(held)).isEqualTo(3);
        }
        inTransaction.commit();
        open.close();
        eventually(() -> assertThat(nodeOf(withStatement)).isNotEqualTo(3));
        assertThat(ask(idle, "SELECT count(*) FROM t WHERE a = 2")).isEqualTo("1");
      } finally {
        setStanding(3, NodeStanding.ACTIVE);
      }
    }
    awaitAllUp();
  }

  /// At every node, or the others would learn of it only seconds later.
  private static void setStanding(int node, NodeStanding standing) {
    for (int each = 1; each <= 3; each++) {
      var _ = nodes.node(each).setStanding(new NodeId(node), standing);
    }
  }

  @Test
  @Order(Integer.MAX_VALUE)
  void aNodeThatJoinsGetsItsShare() throws Throwable {
    try (HikariDataSource pool = pool(url(nodes.relayTo(1), SPREAD), 4)) {
      eventually(() -> assertThat(spread(pool)).hasSize(3));
      nodes.start(4);
      eventually(() -> assertThat(spread(pool)).isEqualTo(Map.of(1, 1, 2, 1, 3, 1, 4, 1)));
    }
  }
}
