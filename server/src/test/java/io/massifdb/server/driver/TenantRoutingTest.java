package io.massifdb.server.driver;

import static io.massifdb.server.Sql.ask;
import static io.massifdb.server.Sql.nodeOf;
import static io.massifdb.server.Sql.run;
import static io.massifdb.testkit.Await.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import io.massifdb.kvapi.NodeId;
import io.massifdb.server.TestNodes;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Path;
import java.sql.CallableStatement;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.sql.Types;
import java.util.HashSet;
import java.util.List;
import java.util.Properties;
import java.util.Set;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/// The group of tenant `n` has its lease on node `n` of three.
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("slow")
class TenantRoutingTest {
  private static final String TENANT = "massif.tenant";
  private static final String GROUPS = " FROM massif_internal.massif_tenant_groups";
  private static TestNodes nodes;
  private static Connection admin;

  @BeforeAll
  static void start(@TempDir Path directory) throws Throwable {
    nodes = new TestNodes(directory, 3).behindRelays().found();
    admin = DriverManager.getConnection(nodes.pinned(1));
    run(
        admin,
        """
        CREATE TABLE t (tenant int, a text) PARTITION BY LIST (tenant) WITH (tenant_group = 'shop');
        CREATE TABLE t1 PARTITION OF t FOR VALUES IN (1);
        CREATE TABLE t2 PARTITION OF t FOR VALUES IN (2);
        CREATE TABLE t3 PARTITION OF t FOR VALUES IN (3);
        CREATE ROLE ann LOGIN; CREATE ROLE bob LOGIN; GRANT INSERT ON t TO ann
        """);
    run(admin, "CREATE DATABASE other");
    for (int tenant = 1; tenant <= 3; tenant++) {
      prefer(tenant, tenant);
    }
    eventually(
        () -> assertThat(ask(admin, "SELECT count(DISTINCT ranges)" + GROUPS)).isEqualTo("3"));
    for (int tenant = 1; tenant <= 3; tenant++) {
      awaitLease(tenant, tenant);
    }
    // A split that is still to come would leave a group without a leaseholder for a moment.
    String violations = "SELECT count(*) FROM massif_internal.massif_placement_violations";
    eventually(() -> assertThat(ask(admin, violations)).isEqualTo("0"));
    for (int node = 1; node <= 3; node++) {
      var members = nodes.node(node).directory();
      eventually(() -> assertThat(members.text().split(",up,", -1)).hasSize(4));
    }
  }

  private static void prefer(int tenant, int node) throws SQLException {
    run(
        admin,
        "ALTER TABLE t%d CONFIGURE ZONE USING lease_preferences = '[[+zone=z%d]]'"
            .formatted(tenant, node));
  }

  /// Moves the lease by hand, which saves waiting for the allocator.
  private static void awaitLease(int tenant, int node) throws Throwable {
    String own = GROUPS + " WHERE tables = '{public.t" + tenant + "}'";
    eventually(() -> {
      long range = Long.parseLong(ask(admin, "SELECT ranges[1]" + own));
      var _ = nodes.node(1).moveLease(range, new NodeId(node));
      assertThat(ask(admin, "SELECT leaseholder" + own)).isEqualTo(Integer.toString(node));
    });
  }

  @AfterAll
  static void stop() throws IOException, SQLException {
    admin.close();
    nodes.close();
  }

  private static String url(String properties) throws IOException {
    return "jdbc:massif://" + nodes.relayTo(1).address() + "/massif?" + properties;
  }

  /// Returns a connection at node 1 that has a spare session at node 2.
  private static Connection connect(String properties) throws Throwable {
    Connection c = DriverManager.getConnection(url(properties));
    awaitVisit(c, 2);
    return c;
  }

  /// The driver stays where it is if its first lookup, probe or login takes a second or two.
  private static void awaitVisit(Connection c, int tenant) throws Throwable {
    eventually(() -> assertThat(List.of(visit(c, tenant), visit(c, 1))).containsExactly(tenant, 1));
  }

  private static int visit(Connection c, int tenant) throws SQLException {
    c.setClientInfo(TENANT, Integer.toString(tenant));
    return nodeOf(c);
  }

  private static String sessionsOf(String application) throws SQLException {
    return ask(
        admin,
        "SELECT count(*) FROM pg_stat_activity WHERE application_name = '" + application + "'");
  }

  @Test
  @Order(1)
  void theFunctionAndTheViewAgreeOnEveryNode() throws SQLException {
    for (int node = 1; node <= 3; node++) {
      try (Connection c = DriverManager.getConnection(nodes.pinned(node))) {
        assertThat(
                ask(
                    c,
                    "SELECT concat_ws(' ', tenant_group, bound, tables, node_id, leaseholder,"
                        + " sql_address)"
                        + GROUPS
                        + " JOIN massif_tenant_node('shop', '2') USING (group_id)"))
            .isEqualTo("shop FOR VALUES IN (2) {public.t2} 2 2 " + nodes.advertised(2).address());
      }
    }
    assertThat(ask(admin, "SELECT count(*) FROM massif_tenant_node(NULL, '9')")).isEqualTo("0");
    assertFails(admin, "SELECT massif_tenant_node('nope', '1')", "42704");
    assertFails(admin, "SELECT massif_tenant_node('shop', 'x')", "22P02");
  }

  /// The query is that of the manual.
  @Test
  @Order(1)
  void aRoleCanCheckThatItsSessionIsAtTheTenantsNode() throws Throwable {
    String check =
        """
        SELECT here.node_id AS session_node, tenant.node_id AS tenant_node
        FROM massif_internal.massif_nodes AS here, massif_tenant_node('shop', 2) AS tenant
        WHERE here.is_current
        """;
    String both = "SELECT session_node || ' ' || tenant_node FROM (" + check + ") AS q";
    try (Connection c = connect("user=ann")) {
      assertThat(ask(c, both)).isEqualTo("1 2");
      c.setClientInfo(TENANT, "2");
      assertThat(ask(c, both)).isEqualTo("2 2");
      assertThat(ask(c, "SELECT host(inet_server_addr()) || ':' || inet_server_port()"))
          .isEqualTo(nodes.sql(2));
    }
  }

  private static void assertFails(Connection c, String sql, String state) {
    assertThatThrownBy(() -> run(c, sql))
        .isInstanceOfSatisfying(
            SQLException.class, e -> assertThat(e.getSQLState()).isEqualTo(state));
  }

  @Test
  @Order(1)
  void aRoleSeesTheGroupsWhoseTablesItMayUse() throws SQLException {
    try (Connection ann = DriverManager.getConnection(nodes.pinned(1), "ann", "");
        Connection bob = DriverManager.getConnection(nodes.pinned(1), "bob", "")) {
      assertThat(ask(ann, "SELECT node_id FROM massif_tenant_node(NULL, '3')")).isEqualTo("3");
      assertThat(ask(ann, "SELECT count(*)" + GROUPS)).isEqualTo("3");
      assertFails(bob, "SELECT massif_tenant_node('shop', '1')", "42501");
      assertThat(ask(bob, "SELECT count(*)" + GROUPS)).isEqualTo("0");
      run(admin, "GRANT SELECT ON t2 TO bob");
      assertThat(ask(bob, "SELECT string_agg(bound, '')" + GROUPS)).isEqualTo("FOR VALUES IN (2)");
    }
  }

  @Test
  @Order(1)
  void keysOfAnyTextAndOfSeveralColumnsFindThePartitionOfTheirRows() throws SQLException {
    String url = nodes.pinned(1).replace("/massif?", "/other?");
    try (Connection c = DriverManager.getConnection(url)) {
      run(
          c,
          """
          CREATE TABLE h (k varchar(40)) PARTITION BY HASH (k) WITH (tenant_group = 'it''s');
          CREATE TABLE h0 PARTITION OF h FOR VALUES WITH (MODULUS 2, REMAINDER 0);
          CREATE TABLE h1 PARTITION OF h FOR VALUES WITH (MODULUS 2, REMAINDER 1);
          INSERT INTO h VALUES (''), (' a '), ($$');--$$), ('\\'), ('ü'), ('(1,2)'), ('NULL'), (NULL);
          CREATE TABLE r (a int, b text) PARTITION BY RANGE (a, b) WITH (tenant_group = 'pair');
          CREATE TABLE r0 PARTITION OF r FOR VALUES FROM (1, 'a') TO (1, 'm')
          """);
      assertThat(
              ask(
                  c,
                  "SELECT count(*) FROM h, massif_tenant_node('it''s', k)"
                      + " JOIN massif_internal.massif_tenant_groups USING (group_id)"
                      + " WHERE tables[1] = 'public.' || h.tableoid::regclass"))
          .isEqualTo("8");
      assertThat(ask(c, "SELECT count(*) FROM massif_tenant_node('pair', '(1,c)')")).isEqualTo("1");
      assertThat(ask(c, "SELECT count(*) FROM massif_tenant_node('pair', '(1,x)')")).isEqualTo("0");
      assertFails(c, "SELECT massif_tenant_node(NULL, '1')", "42P08");
    }
  }

  @Test
  @Order(1)
  void aPoolSendsEachTransactionToItsTenantsNodeAndLogsInOnceThere() throws Throwable {
    HikariConfig config = new HikariConfig();
    config.setJdbcUrl(url("ApplicationName=pool&massif.replay=true"));
    config.setMaximumPoolSize(1);
    config.setAutoCommit(false);
    try (HikariDataSource pool = new HikariDataSource(config)) {
      for (int tenant : List.of(1, 2, 3)) {
        eventually(() -> {
          try (Connection c = pool.getConnection()) {
            assertThat(visit(c, tenant)).isEqualTo(tenant);
          }
        });
      }
      Set<String> sessions = new HashSet<>();
      for (int i = 0; i < 12; i++) {
        try (Connection c = pool.getConnection()) {
          // Some borrowers have no tenant, which must not send the connection back and forth.
          c.setClientInfo(TENANT, i % 4 == 0 ? null : Integer.toString(i % 4));
          assertThat(nodeOf(c)).isEqualTo(i % 4 == 0 ? 3 : i % 4);
          sessions.add(ask(c, "SELECT pg_backend_pid()"));
          c.commit();
        }
      }
      assertThat(sessions).hasSize(3);
    }
    eventually(() -> assertThat(sessionsOf("pool")).isEqualTo("0"));
  }

  @Test
  @Order(1)
  void statementsTheirBatchesAndTheirResultsOutliveAMove() throws Throwable {
    try (Connection c = connect("prepareThreshold=1");
        Statement list = c.createStatement();
        ResultSet tenants = list.executeQuery("SELECT 1 + i % 3 FROM generate_series(1, 6) i");
        PreparedStatement insert = c.prepareStatement("INSERT INTO t VALUES (?, 'batch')");
        PreparedStatement where =
            c.prepareStatement(
                "SELECT ? + node_id FROM massif_internal.massif_nodes WHERE is_current")) {
      awaitVisit(c, 3);
      where.setInt(1, 100);
      while (tenants.next()) {
        insert.setInt(1, tenants.getInt(1));
        insert.addBatch();
        c.setClientInfo(TENANT, tenants.getString(1));
        assertThat(list.getFetchSize()).isZero();
        assertThat(insert.executeBatch()).containsExactly(1);
        ResultSet row = where.executeQuery();
        assertThat(row.next()).isTrue();
        assertThat(row.getInt(1)).isEqualTo(100 + tenants.getInt(1));
      }
      assertThat(ask(c, "SELECT count(*) FROM t WHERE a = 'batch'")).isEqualTo("6");
      // A statement that comes back to a session takes up what it had prepared there.
      String prepared =
          "SELECT count(*) FROM pg_prepared_statements WHERE statement LIKE 'INSERT%'";
      assertThat(ask(c, prepared)).isEqualTo("1");
    }
  }

  @Test
  @Order(1)
  void aSessionThatIsUsedAgainGetsTheSettingsAndTheRoleOfTheConnection() throws Throwable {
    String state =
        "SELECT concat_ws(' ', current_user, current_setting('app.tenant'),"
            + " current_setting('transaction_isolation'),"
            + " current_setting('transaction_read_only'))";
    try (Connection c = connect("")) {
      run(c, "SET app.tenant = 'one'; SET ROLE ann");
      c.setTransactionIsolation(Connection.TRANSACTION_READ_COMMITTED);
      c.setAutoCommit(false);
      c.setReadOnly(true);
      assertThat(visit(c, 2)).isEqualTo(2);
      assertThat(ask(c, state)).isEqualTo("ann one read committed on");
      run(c, "RESET ROLE; SET app.tenant = 'two'");
      c.commit();
      c.setReadOnly(false);
      assertThat(visit(c, 1)).isEqualTo(1);
      assertThat(ask(c, state)).isEqualTo("massif two read committed off");
    }
  }

  @Test
  @Order(1)
  void aTenantThatIsNamedInATransactionCountsForTheNext() throws Throwable {
    try (Connection c = connect("")) {
      c.setAutoCommit(false);
      run(c, "INSERT INTO t VALUES (1, 'undone')");
      assertThat(visit(c, 2)).isEqualTo(1);
      c.rollback();
      assertThat(nodeOf(c)).isEqualTo(2);
      assertThat(ask(c, "SELECT count(*) FROM t WHERE a = 'undone'")).isEqualTo("0");
    }
  }

  @Test
  @Order(1)
  void aSessionStaysWhileAMoveWouldLoseSomething() throws Throwable {
    try (Connection c = connect("")) {
      try (CallableStatement call = c.prepareCall("{? = call abs(-4)}")) {
        call.registerOutParameter(1, Types.INTEGER);
        assertThat(visit(c, 2)).isEqualTo(1);
        call.execute();
        assertThat(call.getInt(1)).isEqualTo(4);
      }
      assertThat((Throwable) c.getWarnings()).hasMessageContaining("cannot move");
      try (PreparedStatement insert = c.prepareStatement("INSERT INTO t VALUES (2, ?)")) {
        insert.setCharacterStream(1, new StringReader("stream"), 6);
        assertThat(visit(c, 2)).isEqualTo(1);
        assertThat(insert.executeUpdate()).isOne();
      }
      assertThat(visit(c, 2)).isEqualTo(2);
      run(c, "CREATE TEMP TABLE mine (a int)");
      assertThat(visit(c, 1)).isEqualTo(2);
      run(c, "TABLE mine");
    }
  }

  @Test
  @Order(1)
  void aKeyThatNamesNoTenantGivesAWarningAndHarmsNoTransaction() throws Throwable {
    try (Connection c = connect("")) {
      c.setAutoCommit(false);
      for (String key : List.of("9", "2'); DROP TABLE t; --", "2\0", "2".repeat(100_000))) {
        c.clearWarnings();
        c.setClientInfo(TENANT, key);
        assertThat((Throwable) c.getWarnings()).hasMessageContaining("its tenant's node");
        assertThat(c.getClientInfo(TENANT)).isEqualTo(key);
        run(c, "TABLE t");
        assertThat(nodeOf(c)).isEqualTo(1);
        c.commit();
      }
      Properties info = new Properties();
      info.setProperty(TENANT, "2");
      info.setProperty("massif.tenantGroup", "nope");
      c.setClientInfo(info);
      assertThat(nodeOf(c)).isEqualTo(1);
      c.commit();
      c.setClientInfo("massif.tenantGroup", "shop");
      assertThat(nodeOf(c)).isEqualTo(2);
    }
    try (Connection c = DriverManager.getConnection(nodes.pinned(1) + "&massif.tenant=2")) {
      assertThat((Throwable) c.getWarnings()).hasMessageContaining("massif.discover=true");
    }
  }

  @Test
  @Order(1)
  void aConnectionKeepsNoMoreSessionsThanItMay() throws Throwable {
    try (Connection c = connect("massif.nodeConnections=2")) {
      assertThat(List.of(visit(c, 3), visit(c, 2))).containsExactly(1, 2);
    }
    assertThatThrownBy(() -> DriverManager.getConnection(url("massif.nodeConnections=1")))
        .hasMessageContaining("at least 2");
  }

  @Test
  @Order(1)
  void aSpareSessionThatTheServerHasEndedFailsNoTransaction() throws Throwable {
    try (Connection c = connect("")) {
      c.setAutoCommit(false);
      assertThat(visit(c, 2)).isEqualTo(2);
      String spare = ask(c, "SELECT pg_backend_pid()");
      c.commit();
      c.setClientInfo(TENANT, "1");
      run(admin, "SELECT pg_terminate_backend(" + spare + ", 30000)");
      c.setClientInfo(TENANT, "2");
      run(c, "INSERT INTO t VALUES (2, 'once')");
      c.commit();
      assertThat(ask(admin, "SELECT count(*) FROM t WHERE a = 'once'")).isEqualTo("1");
    }
  }

  @Test
  @Order(2)
  void aConnectionFollowsItsGroupToAnotherNodeAndOffADeadOne() throws Throwable {
    String url = url("massif.tenant=2&massif.tenantCacheMillis=50&ApplicationName=fixed");
    try (Connection c = DriverManager.getConnection(url)) {
      c.setAutoCommit(false);
      eventually(() -> assertThat(nodeOfTransaction(c)).isEqualTo(2));
      prefer(2, 3);
      awaitLease(2, 3);
      eventually(() -> assertThat(nodeOfTransaction(c)).isEqualTo(3));
      eventually(() -> assertThat(sessionsOf("fixed")).isEqualTo("1"));
      nodes.kill(3);
      eventually(() -> {
        String home = ask(admin, "SELECT node_id FROM massif_tenant_node('shop', '2')");
        assertThat(Integer.toString(nodeOfTransaction(c))).isEqualTo(home);
      });
      run(c, "INSERT INTO t VALUES (2, 'after')");
      c.commit();
    }
  }

  private static int nodeOfTransaction(Connection c) throws SQLException {
    int node = nodeOf(c);
    c.commit();
    return node;
  }
}
