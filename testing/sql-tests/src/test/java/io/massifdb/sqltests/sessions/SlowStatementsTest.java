package io.massifdb.sqltests.sessions;

import static io.massifdb.sqltests.TestCluster.rows;
import static io.massifdb.sqltests.TestCluster.run;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.massifdb.sqlengine.statement.telemetry.SlowStatements;
import io.massifdb.sqltests.TestCluster;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.logging.Logger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.parallel.Isolated;

/// `log_min_duration_statement`, under a binding of SLF4J that escapes nothing.
@Isolated("it listens to the log of all nodes of the JVM")
class SlowStatementsTest {
  @RegisterExtension static final TestCluster CLUSTER = new TestCluster(1);

  private static final String SETTING = "log_min_duration_statement";

  private final Logger logger = Logger.getLogger(SlowStatements.class.getName());
  private final List<String> log = new CopyOnWriteArrayList<>();

  @BeforeEach
  void listen() {
    logger.setFilter(record -> !log.add(record.getMessage()));
  }

  @AfterEach
  void stopListening() {
    logger.setFilter(null);
  }

  private static void assertFails(Connection connection, String sql, String state) {
    assertThatThrownBy(() -> run(connection, sql))
        .isInstanceOfSatisfying(
            SQLException.class, e -> assertThat(e.getSQLState()).as(sql).isEqualTo(state));
  }

  @Test
  void statementsFromTheLimitUpAreLoggedOnOneLine() throws SQLException {
    try (Connection connection = CLUSTER.connect(0)) {
      run(connection, "SELECT pg_sleep(0.06)", "SET " + SETTING + " = '1h'", "SELECT 1");
      assertThat(log).isEmpty();

      run(connection, "SET " + SETTING + " = 50", "SELECT pg_sleep(0.06), 'a\n\"b'");
      assertThat(log.getLast())
          .matches("slow statement: duration_ms=\\d{2,}\\.\\d{3} .* rows=1 .*")
          .contains("sqlstate=00000", "user=\"massif\" database=\"massif\"")
          .endsWith("statement=\"SELECT pg_sleep(0.06), 'a\\n\\\"b'\"");

      run(connection, "SET statement_timeout = 200");
      assertFails(connection, "SELECT pg_sleep(60), 'my password'", "57014");
      assertThat(log.getLast()).contains("sqlstate=57014", "SELECT pg_sleep(60), '***'");
    }
  }

  @Test
  void theLineSaysWhereTheTimeWent() throws SQLException {
    try (Connection holder = CLUSTER.connect(0);
        Connection waiter = CLUSTER.connect(0)) {
      run(holder, "CREATE TABLE t (k int PRIMARY KEY)", "INSERT INTO t VALUES (1)");
      run(holder, "BEGIN", "SELECT * FROM t FOR UPDATE");
      run(waiter, "SET " + SETTING + " = 0", "SET lock_timeout = 200");
      assertFails(waiter, "DELETE FROM t WHERE k = 1", "55P03");
      assertThat(log.getLast()).containsPattern("lock_ms=[1-9].* sqlstate=55P03 ");

      run(waiter, "INSERT INTO t VALUES (2)");
      assertThat(log.getLast()).contains("lock_ms=0.000").doesNotContain("consensus_ms=0.000");
    }
  }

  @Test
  void passwordsAreNeverLogged() throws SQLException {
    try (Connection connection = CLUSTER.connect(0)) {
      run(
          connection,
          "SET " + SETTING + " = 0",
          "CREATE ROLE a PASSWORD 'hunter1' -- hunter1",
          "ALTER ROLE a PaSsWoRd $x$hunter2$x$",
          "ALTER ROLE a PASSWORD E'hunter\\'3'",
          "ALTER ROLE a PASSWORD '" + "hunter4".repeat(2000) + "'");
      assertFails(connection, "ALTER ROLE a PASSWORD hunter5", "42601");
      assertFails(connection, "ALTER ROLE a PASSWORD \"hunter6\"", "42601");
      assertFails(connection, "ALTER ROLE a PASWORD 'hunter7'", "42601");
      assertFails(connection, "ALTER ROLE nobody PASSWORD 'hunter8'", "42704");
    }
    assertThat(log).hasSizeGreaterThan(8).noneMatch(line -> line.contains("hunter"));
    assertThat(log).anyMatch(line -> line.contains("CREATE ROLE a PASSWORD '***'"));
  }

  @Test
  void onlyASuperuserSetsIt() throws SQLException {
    try (Connection owner = CLUSTER.connect(0)) {
      run(owner, "CREATE ROLE app LOGIN", "ALTER ROLE app SET " + SETTING + " = '2h'");
    }
    try (Connection app = CLUSTER.connect(0, "app", "massif")) {
      assertFails(app, "SET " + SETTING + " = -1", "42501");
      assertFails(app, "SELECT set_config('" + SETTING + "', '0', false)", "42501");
      assertFails(app, "ALTER ROLE app SET " + SETTING + " = 0", "42501");
      assertFails(app, "ALTER ROLE app RESET " + SETTING, "42501");
      assertThat(rows(app, "SHOW " + SETTING)).containsExactly("2h");
      run(app, "RESET ALL", "ALTER ROLE app RESET ALL");
    }
    assertThatThrownBy(() -> CLUSTER.connect(0, "app", "massif?options=-c%20" + SETTING + "=0"))
        .hasMessageContaining("permission denied to set parameter");
    try (Connection app = CLUSTER.connect(0, "app", "massif")) {
      assertThat(rows(app, "SHOW " + SETTING)).containsExactly("2h");
    }
  }
}
