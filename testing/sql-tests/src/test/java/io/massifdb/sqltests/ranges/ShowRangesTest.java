package io.massifdb.sqltests.ranges;

import static io.massifdb.sqltests.TestCluster.rows;
import static io.massifdb.sqltests.TestCluster.run;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// SHOW RANGES and the view of hot ranges.
@Timeout(60)
class ShowRangesTest {
  private static Connection sql;

  @BeforeAll
  static void connect() throws SQLException {
    sql = DriverManager.getConnection("jdbc:massif:embedded:mem:show-ranges");
    run(sql, "CREATE ROLE stranger");
  }

  @AfterAll
  static void close() throws SQLException {
    sql.close();
  }

  private static List<String> splitPoints(String statement) throws SQLException {
    return rows(sql, statement).stream()
        .map(row -> row.split("\\|", -1))
        .map(columns -> columns[1] + " to " + columns[2])
        .toList();
  }

  private static void assertFails(String statement, String state) {
    assertThatThrownBy(() -> run(sql, statement))
        .isInstanceOfSatisfying(
            SQLException.class, error -> assertThat(error.getSQLState()).isEqualTo(state));
  }

  @Test
  void splitPointsAreSqlValues() throws SQLException {
    run(
        sql,
        "CREATE SCHEMA \"It's\"",
        "CREATE TABLE \"It's\".\"a.B\" (n int, t text, d date, PRIMARY KEY (n, t, d))",
        "ALTER TABLE \"It's\".\"a.B\" SPLIT AT VALUES (-5)",
        "ALTER TABLE \"It's\".\"a.B\" SPLIT AT VALUES (7, '42'), (7, 'o''clock')",
        "ALTER TABLE \"It's\".\"a.B\" SPLIT AT VALUES (9, '', '2024-02-29')");
    assertThat(splitPoints("SHOW RANGES FROM TABLE \"It's\".\"a.B\""))
        .containsExactly(
            "null to (-5)",
            "(-5) to (7, '42')",
            "(7, '42') to (7, 'o''clock')",
            "(7, 'o''clock') to (9, '', '2024-02-29')",
            "(9, '', '2024-02-29') to null");
  }

  @Test
  void anIndexHasTheRangesThatHoldItsEntries() throws SQLException {
    run(
        sql,
        "CREATE TABLE people (id int PRIMARY KEY, name text)",
        "CREATE INDEX by_name ON people (name)",
        "ALTER TABLE people SPLIT AT VALUES (10)");
    assertThat(splitPoints("SHOW RANGES FROM INDEX people_pkey"))
        .containsExactly("null to (10)", "(10) to null");
    assertThat(splitPoints("SHOW RANGES FROM INDEX by_name")).containsExactly("null to null");
    assertThatThrownBy(() -> run(sql, "ALTER INDEX by_name SPLIT AT VALUES ('m')"))
        .hasMessageContaining("an index cannot be split");
  }

  @Test
  void aPreparedStatementFollowsTheName() throws SQLException {
    try (PreparedStatement show = sql.prepareStatement("SHOW RANGES FROM TABLE again")) {
      for (int splitPoint = 1; splitPoint <= 2; splitPoint++) {
        run(
            sql,
            "DROP TABLE IF EXISTS again",
            "CREATE TABLE again (id int PRIMARY KEY)",
            "ALTER TABLE again SPLIT AT VALUES (" + splitPoint + ")");
        try (ResultSet ranges = show.executeQuery()) {
          assertThat(ranges.next()).isTrue();
          assertThat(ranges.getString("end_key")).isEqualTo("(" + splitPoint + ")");
          assertThat(ranges.getString("replicas")).isEqualTo("{1}");
          assertThat(ranges.getString("state")).isEqualTo("ok");
        }
      }
    }
  }

  @Test
  void mistakesAndStrangersAreRefused() throws SQLException {
    run(sql, "CREATE TABLE secret (id int PRIMARY KEY)", "CREATE VIEW a_view AS SELECT 1");
    assertFails("SHOW RANGES FROM TABLE missing", "42P01");
    assertFails("SHOW RANGES FROM TABLE a_view", "42809");
    assertFails("SHOW RANGES FROM TABLE pg_class", "42809");
    assertFails("SHOW RANGES FROM secret", "42601");
    run(sql, "SET ROLE stranger");
    try {
      assertFails("SHOW RANGES FROM TABLE secret", "42501");
      assertFails("SHOW RANGES FROM INDEX secret_pkey", "42501");
    } finally {
      run(sql, "RESET ROLE");
    }
  }

  @Test
  void aPartitionedTableHasTheRangesOfItsLeaves() throws SQLException {
    run(
        sql,
        "CREATE TABLE tree (id int PRIMARY KEY) PARTITION BY RANGE (id)",
        "CREATE TABLE tree_low PARTITION OF tree FOR VALUES FROM (0) TO (10)",
        "CREATE TABLE tree_rest PARTITION OF tree DEFAULT PARTITION BY RANGE (id)",
        "CREATE TABLE tree_high PARTITION OF tree_rest DEFAULT",
        "ALTER TABLE tree_low SPLIT AT VALUES (5)",
        "ALTER TABLE tree_high SPLIT AT VALUES (50)");
    for (String whole : List.of("TABLE tree", "INDEX tree_pkey")) {
      assertThat(splitPoints("SHOW RANGES FROM " + whole))
          .containsExactly("null to (5)", "(5) to (50)", "(50) to null");
    }
  }

  @Test
  void theHottestRangeComesFirstWithItsKey() throws SQLException {
    run(
        sql,
        "CREATE TABLE counters (id int PRIMARY KEY, n int)",
        "INSERT INTO counters VALUES (1, 0), (150, 0)",
        "ALTER TABLE counters SPLIT AT VALUES (100), (200)");
    String hottest =
        "SELECT table_name, index_name, start_key, end_key, hot_key, writes_per_second > 0"
            + " FROM massif_internal.massif_hot_ranges WHERE table_name IS NOT NULL LIMIT 1";
    String expected = "public.counters|counters_pkey|(100)|(200)|(150)|t";
    while (!rows(sql, hottest).equals(List.of(expected))) {
      for (int i = 0; i < 200; i++) {
        run(sql, "UPDATE counters SET n = n + 1 WHERE id = 150");
      }
    }
    run(sql, "SET ROLE stranger");
    try {
      assertThat(rows(sql, hottest))
          .containsExactly("public.counters|counters_pkey|null|null|null|t");
    } finally {
      run(sql, "RESET ROLE");
    }
  }
}
