package io.massifdb.sqltests.limits;

import static io.massifdb.sqltests.TestCluster.rows;
import static io.massifdb.sqltests.TestCluster.run;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.massifdb.sqltests.TestCluster;
import java.sql.Connection;
import java.sql.SQLException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.extension.RegisterExtension;

/// Statements whose requests, answers or commands would exceed a message if they were not cut.
@EnabledIfSystemProperty(named = "massif.large", matches = "true")
class LargeMessagesTest {
  @RegisterExtension static final TestCluster CLUSTER = new TestCluster(3);

  private static void assertFails(Connection connection, String sql, String state) {
    assertThatThrownBy(() -> run(connection, sql))
        .isInstanceOfSatisfying(
            SQLException.class,
            e -> assertThat(e.getSQLState()).as(e.getMessage()).isEqualTo(state));
  }

  @Test
  void manyWideRows() throws SQLException {
    try (Connection first = CLUSTER.connect(1);
        Connection second = CLUSTER.connect(2)) {
      run(
          first,
          "CREATE TABLE wide (id int PRIMARY KEY, v text)",
          "BEGIN",
          "INSERT INTO wide SELECT g, repeat('x', 500000) FROM generate_series(1, 140) g",
          "SAVEPOINT s",
          "UPDATE wide SET v = 'small'",
          "INSERT INTO wide SELECT -g, repeat('y', 3000000) FROM generate_series(1, 3) g");
      assertThat(rows(first, "SELECT count(*) FROM wide WHERE v = 'small'")).containsExactly("140");
      run(first, "ROLLBACK TO s", "COMMIT");
      for (Connection each : new Connection[] {first, second}) {
        assertThat(rows(each, "SELECT count(*) FROM wide WHERE v LIKE 'x%'"))
            .containsExactly("140");
        assertThat(rows(each, "SELECT v FROM wide")).hasSize(140);
        assertFails(each, "INSERT INTO wide SELECT g, '' FROM generate_series(1, 140) g", "23505");
      }
    }
  }

  @Test
  void aWideRowRewrittenOften() throws SQLException {
    try (Connection connection = CLUSTER.connect(1)) {
      run(
          connection,
          "CREATE TABLE often (id int PRIMARY KEY, n int, v text)",
          "BEGIN",
          "INSERT INTO often VALUES (1, 0, repeat('x', 3000000))",
          "SAVEPOINT s");
      for (int i = 0; i < 24; i++) {
        run(connection, "UPDATE often SET n = n + 1");
      }
      assertThat(rows(connection, "SELECT n FROM often")).containsExactly("24");
      run(connection, "ROLLBACK TO s", "COMMIT");
      assertThat(rows(connection, "SELECT n, length(v) FROM often")).containsExactly("0|3000000");
    }
  }

  @Test
  void narrowRowsThatAStatementWidens() throws SQLException {
    try (Connection first = CLUSTER.connect(1);
        Connection second = CLUSTER.connect(2)) {
      run(
          first,
          "CREATE TABLE narrow (id int PRIMARY KEY, v text)",
          "INSERT INTO narrow SELECT g, repeat('x', 100) FROM generate_series(1, 70) g");
      for (Connection each : new Connection[] {first, second}) {
        assertThat(rows(each, "SELECT repeat(v, 10000) FROM narrow")).hasSize(70);
      }
      assertFails(first, "UPDATE narrow SET v = repeat(v, 40000) WHERE id = 1", "54000");
    }
  }

  @Test
  void aRowWithTooManyVersionsToKeep() throws SQLException {
    try (Connection connection = CLUSTER.connect(1)) {
      run(
          connection,
          "CREATE TABLE kept (id int PRIMARY KEY, n int, v text)",
          "INSERT INTO kept VALUES (1, 0, repeat('x', 3000000))");
      String updates = "SAVEPOINT s; UPDATE kept SET n = n + 1;".repeat(24);
      assertFails(connection, "BEGIN;" + updates + "COMMIT", "54000");
      run(connection, "ROLLBACK");
      assertThat(rows(connection, "SELECT n FROM kept")).containsExactly("0");
    }
  }
}
