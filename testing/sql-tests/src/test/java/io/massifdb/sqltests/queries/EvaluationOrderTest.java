package io.massifdb.sqltests.queries;

import static io.massifdb.sqltests.TestCluster.rows;
import static io.massifdb.sqltests.TestCluster.run;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.massifdb.sqltests.TestCluster;
import java.io.IOException;
import java.io.StringReader;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.postgresql.PGConnection;

/// The order of side effects where recorded scripts do not reach: COPY, batches and large inputs.
class EvaluationOrderTest {
  @RegisterExtension static final TestCluster CLUSTER = new TestCluster(1);

  private Connection connection;

  @BeforeEach
  void connect() throws SQLException {
    connection = CLUSTER.connect(0);
    run(
        connection,
        "DROP TABLE IF EXISTS t",
        "CREATE OR REPLACE FUNCTION size() RETURNS int LANGUAGE plpgsql AS 'BEGIN RETURN (SELECT"
            + " count(*) FROM t); END'");
  }

  @AfterEach
  void disconnect() throws SQLException {
    connection.close();
  }

  /// The table is new, so without the function its rows would be ingested.
  @Test
  void aDefaultOfCopySeesEarlierLines() throws SQLException, IOException {
    run(connection, "BEGIN", "CREATE TABLE t (k int, n int DEFAULT size())");
    copy("1\n2\n3\n");
    assertThat(rows(connection, "SELECT n FROM t ORDER BY k")).containsExactly("0", "1", "2");
  }

  @Test
  void copyGivesEachLineItsOwnCurrval() throws SQLException, IOException {
    run(connection, "CREATE TABLE t (id serial, k int, n int DEFAULT lastval())");
    copy("1\n".repeat(3000));
    assertThat(rows(connection, "SELECT count(*) FROM t WHERE n = id")).containsExactly("3000");
  }

  @Test
  void copyNamesTheLineThatExceedsAQuota() throws SQLException {
    run(connection, "CREATE TABLE t (k int CHECK (size() < 2))");
    assertThatThrownBy(() -> copy("1\n2\n3\n4\n"))
        .hasMessageContaining("t_check")
        .hasMessageContaining("line 3");
  }

  @Test
  void aDomainSeesEarlierStatementsOfABatch() throws SQLException {
    run(connection, "CREATE DOMAIN seat AS int CHECK (size() < 2)", "CREATE TABLE t (k seat)");
    try (PreparedStatement insert = connection.prepareStatement("INSERT INTO t VALUES (?)")) {
      for (int i = 0; i < 3; i++) {
        insert.setInt(1, i);
        insert.addBatch();
      }
      assertThatThrownBy(insert::executeBatch).hasMessageContaining("seat_check");
    }
  }

  @Test
  void aStepStaysRowByRowOnDisk() throws SQLException {
    run(connection, "SET work_mem = '64kB'", "CREATE TABLE t (id serial, pad text)");
    assertThat(
            rows(
                connection,
                """
                WITH i AS (INSERT INTO t (pad) SELECT repeat('x', 500) FROM generate_series(1, 600) RETURNING *)
                SELECT count(*) FROM i WHERE id = lastval() UNION ALL SELECT count(DISTINCT id) FROM i
                """))
        .containsExactly("600", "600");
  }

  @Test
  void twoReadersOfASpilledQueryGetAllItsRows() throws SQLException {
    run(connection, "SET work_mem = '64kB'");
    assertThat(
            rows(
                connection,
                """
                WITH w AS MATERIALIZED (SELECT g, repeat('x', 100) FROM generate_series(1, 5000) g)
                SELECT sum(g + CASE WHEN g = 2500 THEN (SELECT sum(v.g / (w.g - 2499)) FROM w v) ELSE 0 END) FROM w
                """))
        .containsExactly("25005000");
  }

  /// A batch draws all its numbers before the first row fails; a single row draws one.
  @ParameterizedTest
  @ValueSource(
      strings = {
        "serial",
        "int GENERATED ALWAYS AS IDENTITY",
        "uuid DEFAULT gen_random_uuid()",
        "timestamptz DEFAULT now()",
        "int DEFAULT lastval()",
        "int DEFAULT die()"
      })
  void defaultsThatReadNoTableKeepWritesInBatches(String column) throws SQLException {
    run(
        connection,
        "CREATE OR REPLACE FUNCTION die() RETURNS int LANGUAGE plpgsql AS 'BEGIN RETURN"
            + " ceil(random() * 6); END'",
        "CREATE TABLE t (id serial, k int CHECK (k > 1), other " + column + ")");
    assertThatThrownBy(() -> run(connection, "INSERT INTO t (k) SELECT generate_series(1, 50)"))
        .hasMessageContaining("t_k_check");
    assertThat(rows(connection, "SELECT currval('t_id_seq')")).containsExactly("50");
  }

  /// Only a batch draws the numbers of all rows before it computes the next column.
  @Test
  void separateSequencesAreDrawnInBatches() throws SQLException {
    run(
        connection,
        "CREATE TABLE t (id serial, other serial, u uuid DEFAULT gen_random_uuid(), k int)");
    assertThatThrownBy(
            () -> run(connection, "INSERT INTO t (k) SELECT 1 / g FROM generate_series(0, 49) g"))
        .hasMessageContaining("division by zero");
    assertThat(rows(connection, "SELECT lastval()")).containsExactly("50");
  }

  private void copy(String lines) throws SQLException, IOException {
    var _ =
        connection
            .unwrap(PGConnection.class)
            .getCopyAPI()
            .copyIn("COPY t (k) FROM STDIN", new StringReader(lines));
  }

  @Test
  void aConditionThatTellsEqualTextsApartStaysAboveAWindow() throws SQLException {
    try (Connection one = CLUSTER.connect(0)) {
      run(
          one,
          "CREATE COLLATION no_case (provider = icu, locale = 'und-u-ks-level2', deterministic ="
              + " false)",
          "CREATE TABLE letters (x text COLLATE no_case)",
          "INSERT INTO letters VALUES ('a'), ('A'), ('b')");
      String counts = "SELECT n FROM (SELECT x, count(*) OVER (PARTITION BY x) n FROM letters) s";
      assertThat(rows(one, counts + " WHERE ascii(x) = 97")).containsExactly("2");
      assertThat(rows(one, counts + " WHERE x COLLATE \"C\" = 'A'")).containsExactly("2");
    }
  }
}
