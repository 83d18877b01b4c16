package io.massifdb.sqltests.systemtables;

import static io.massifdb.sqltests.TestCluster.rows;
import static io.massifdb.sqltests.TestCluster.run;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.massifdb.sqltests.TestCluster;
import java.sql.Connection;
import java.sql.SQLException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/// The size functions count uncompressed bytes, on whichever node the ranges are.
class RelationSizesTest {
  @RegisterExtension static final TestCluster CLUSTER = new TestCluster(2);

  @Test
  void rowsAndIndexesAreCountedAcrossRanges() throws Exception {
    try (Connection one = CLUSTER.connect(0);
        Connection other = CLUSTER.connect(1)) {
      run(one, "CREATE TABLE t (id int PRIMARY KEY, n int, v text)", "CREATE INDEX t_n ON t (n)");
      assertThat(number(one, "pg_total_relation_size('t')")).isZero();
      run(one, "INSERT INTO t SELECT g, g, repeat('x', 1000) FROM generate_series(1, 300) g");
      for (Connection connection : new Connection[] {one, other}) {
        assertThat(number(connection, "pg_relation_size('t')")).isBetween(300_000L, 340_000L);
      }
      run(one, "ALTER TABLE t SPLIT AT VALUES (100), (200)");
      // Ranges, not exact sums: an intent that is being resolved is larger than its version.
      for (Connection connection : new Connection[] {one, other}) {
        assertThat(number(connection, "pg_table_size('t')")).isBetween(300_000L, 340_000L);
        assertThat(number(connection, "pg_relation_size('t_n')")).isBetween(3_000L, 40_000L);
        assertThat(number(connection, "pg_indexes_size('t')")).isBetween(3_000L, 40_000L);
        assertThat(number(connection, "pg_total_relation_size('t')")).isBetween(303_000L, 380_000L);
        assertThat(number(connection, "pg_database_size('massif')")).isGreaterThan(303_000L);
        assertThat(number(connection, "pg_relation_size('t_pkey')")).isZero();
      }
      run(one, "BEGIN", "TRUNCATE t");
      assertThat(number(one, "pg_total_relation_size('t')")).isZero();
      run(one, "ROLLBACK");
      assertThat(number(one, "pg_table_size('t')")).isGreaterThan(300_000L);
    }
  }

  @Test
  void whatStoresNothingIsZeroAndWhatIsAbsentIsNull() throws Exception {
    try (Connection connection = CLUSTER.connect(0)) {
      run(connection, "CREATE VIEW v AS SELECT 1 AS a");
      assertThat(number(connection, "pg_total_relation_size('v')")).isZero();
      assertThat(number(connection, "pg_relation_size('v', 'fsm')")).isZero();
      assertThat(number(connection, "count(pg_relation_size(999999::oid::regclass))")).isZero();
      assertRefused(connection, "pg_relation_size('v', 'nonsense')", "22023");
      assertRefused(connection, "pg_database_size('absent')", "3D000");
    }
  }

  @Test
  void theSizeOfADatabaseTakesConnect() throws Exception {
    try (Connection connection = CLUSTER.connect(0)) {
      run(connection, "CREATE DATABASE closed", "CREATE ROLE visitor");
      run(connection, "REVOKE CONNECT ON DATABASE closed FROM PUBLIC");
      assertThat(number(connection, "pg_database_size('closed')")).isZero();
      run(connection, "SET ROLE visitor");
      assertRefused(connection, "pg_database_size('closed')", "42501");
    }
  }

  private static void assertRefused(Connection connection, String expression, String state) {
    assertThatThrownBy(() -> number(connection, expression))
        .isInstanceOfSatisfying(
            SQLException.class, e -> assertThat(e.getSQLState()).isEqualTo(state));
  }

  private static long number(Connection connection, String expression) throws SQLException {
    return Long.parseLong(rows(connection, "SELECT " + expression).getFirst());
  }
}
