package io.massifdb.sqltests.queries;

import static io.massifdb.sqltests.TestCluster.rows;
import static io.massifdb.sqltests.TestCluster.run;
import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.sqltests.TestCluster;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/// Aggregation in two phases over ranges on several nodes, beside what one phase answers.
class AggregatesBesideDataTest {
  private static final List<String> QUERIES =
      List.of(
          "SELECT count(*), sum(n), avg(n), min(s), max(s) FROM parts",
          "SELECT g, count(*), sum(n), avg(n) FROM parts GROUP BY g",
          "SELECT g, sum(n) FILTER (WHERE s > 'x4') FROM parts WHERE id % 3 = 0 GROUP BY g",
          "SELECT DISTINCT g FROM parts WHERE id BETWEEN 300 AND 700");

  @RegisterExtension static final TestCluster CLUSTER = TestCluster.shared();

  private static void check(Connection connection) throws SQLException {
    for (String query : QUERIES) {
      assertThat(rows(connection, "EXPLAIN " + query)).anyMatch(line -> line.contains("Partial"));
      List<String> found = rows(connection, query);
      run(connection, "SET enable_partialaggregate = off");
      assertThat(rows(connection, "EXPLAIN " + query)).noneMatch(line -> line.contains("Partial"));
      assertThat(found).as(query).isEqualTo(rows(connection, query));
      run(connection, "RESET enable_partialaggregate");
    }
  }

  @Test
  void rangesAnswerWithTheirGroups() throws SQLException {
    try (Connection one = CLUSTER.connect(0);
        Connection two = CLUSTER.connect(1)) {
      run(one, "CREATE TABLE parts (id int PRIMARY KEY, g int, n numeric, s text)");
      check(one);
      // The background job may analyze the table at any time. With this many rows, two phases pay
      // by the estimates with statistics as well as by those without.
      run(
          one,
          "INSERT INTO parts SELECT i, CASE WHEN i % 7 > 0 THEN i % 5 END, i * 0.25, 'x' || i % 9"
              + " FROM generate_series(1, 3000) i");
      check(one);
      run(one, "ALTER TABLE parts SPLIT AT VALUES (200), (400), (600), (800)");
      check(one);
      check(two);
      run(two, "ANALYZE parts");
      check(two);
      assertThat(rows(two, "EXPLAIN ANALYZE SELECT count(*) FROM parts"))
          .as("one row from each range")
          .anyMatch(line -> line.contains("Partial Aggregate") && line.contains("rows=5 loops=1)"))
          .anyMatch(line -> line.contains("Table Scan") && line.contains("rows=3000 loops=1)"));
    }
  }

  @Test
  void ownWritesCount() throws SQLException {
    try (Connection one = CLUSTER.connect(0)) {
      run(one, "CREATE TABLE own (id int PRIMARY KEY, g int)");
      run(one, "INSERT INTO own SELECT i, i % 2 FROM generate_series(1, 100) i");
      run(one, "ALTER TABLE own SPLIT AT VALUES (50)");
      one.setAutoCommit(false);
      run(one, "INSERT INTO own VALUES (1000, 7), (1001, NULL)");
      run(one, "DELETE FROM own WHERE id <= 10");
      run(one, "UPDATE own SET g = 7 WHERE id = 60");
      String query = "SELECT g, count(*) FROM own GROUP BY g ORDER BY g";
      assertThat(rows(one, "EXPLAIN " + query)).anyMatch(line -> line.contains("Partial"));
      assertThat(rows(one, query)).containsExactly("0|44", "1|45", "7|2", "null|1");
      one.rollback();
      assertThat(rows(one, query)).containsExactly("0|50", "1|50");
      one.rollback();
    }
  }
}
