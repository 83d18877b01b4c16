package io.massifdb.sqltests.writes;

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
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.postgresql.PGConnection;

/// Triggers on the ways of writing that recorded scripts do not reach.
class TriggerLoadTest {
  @RegisterExtension static final TestCluster CLUSTER = new TestCluster(1);

  private static final int ROWS = Boolean.getBoolean("massif.long") ? 200_000 : 3_000;

  @BeforeAll
  static void defineFunctions() throws SQLException {
    try (Connection connection = CLUSTER.connect(0)) {
      run(
          connection,
          "CREATE TABLE seen (what text, total int8)",
          """
          CREATE FUNCTION odd_only() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
            NEW.v := 1; RETURN CASE WHEN NEW.id % 2 = 1 THEN NEW END;
          END $$\
          """,
          """
          CREATE FUNCTION summed() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
            INSERT INTO seen SELECT TG_TABLE_NAME, coalesce(sum(v), 0) FROM added; RETURN NULL;
          END $$\
          """,
          """
          CREATE FUNCTION counted() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
            PERFORM set_config('my.calls', (current_setting('my.calls')::int + NEW.v)::text, false);
            RETURN NULL;
          END $$\
          """);
    }
  }

  /// The table is new, so without triggers its rows would be ingested.
  @Test
  void copyIsOneStatementWhateverItsBatches() throws SQLException, IOException {
    try (Connection connection = CLUSTER.connect(0)) {
      run(
          connection,
          "SET my.calls = 0",
          "SET work_mem = '64kB'",
          "BEGIN",
          "CREATE TABLE copied (id int PRIMARY KEY, v int)",
          "CREATE TRIGGER a BEFORE INSERT ON copied FOR EACH ROW EXECUTE FUNCTION odd_only()",
          "CREATE TRIGGER b AFTER INSERT ON copied REFERENCING NEW TABLE added EXECUTE FUNCTION"
              + " summed()",
          "CREATE CONSTRAINT TRIGGER c AFTER INSERT ON copied INITIALLY DEFERRED FOR EACH ROW"
              + " EXECUTE FUNCTION counted()");
      String lines = IntStream.range(0, ROWS).mapToObj(i -> i + "\n").collect(Collectors.joining());
      assertThat(copy(connection, "copied (id)", lines)).isEqualTo(ROWS / 2);
      assertThat(copy(connection, "copied (id)", "")).isZero();
      assertThat(rows(connection, "SHOW my.calls")).containsExactly("0");
      run(connection, "COMMIT");
      assertThat(rows(connection, "SHOW my.calls")).containsExactly(String.valueOf(ROWS / 2));
      assertThat(rows(connection, "SELECT total FROM seen WHERE what = 'copied' ORDER BY 1"))
          .containsExactly("0", String.valueOf(ROWS / 2));
    }
  }

  private static long copy(Connection connection, String target, String lines)
      throws SQLException, IOException {
    return connection
        .unwrap(PGConnection.class)
        .getCopyAPI()
        .copyIn("COPY " + target + " FROM STDIN", new StringReader(lines));
  }

  @Test
  void eachStatementOfABatchFires() throws SQLException {
    try (Connection connection = CLUSTER.connect(0)) {
      run(
          connection,
          "CREATE TABLE batched (id int PRIMARY KEY, v int)",
          "CREATE TRIGGER a BEFORE INSERT ON batched FOR EACH ROW EXECUTE FUNCTION odd_only()");
      try (PreparedStatement insert =
          connection.prepareStatement("INSERT INTO batched VALUES (?)")) {
        for (int id = 0; id < 4; id++) {
          insert.setInt(1, id);
          insert.addBatch();
        }
        assertThat(insert.executeBatch()).containsExactly(0, 1, 0, 1);
      }
      assertThat(rows(connection, "SELECT sum(v) FROM batched")).containsExactly("2");
    }
  }

  @Test
  void explainAnalyzeListsTheCalls() throws SQLException {
    try (Connection connection = CLUSTER.connect(0)) {
      run(
          connection,
          "CREATE TABLE timed (id int PRIMARY KEY, v int)",
          "CREATE TRIGGER odd BEFORE INSERT ON timed FOR EACH ROW EXECUTE FUNCTION odd_only()");
      assertThat(rows(connection, "EXPLAIN ANALYZE INSERT INTO timed VALUES (1), (2)"))
          .anyMatch(it -> it.matches("Trigger odd: time=[0-9.]+ calls=2"));
      assertThat(
              rows(connection, "EXPLAIN (ANALYZE, FORMAT JSON) INSERT INTO timed VALUES (3)")
                  .getFirst())
          .containsIgnoringWhitespaces(
              "\"Triggers\": [{\"Trigger Name\": \"odd\", \"Relation\": \"timed\"");
    }
  }

  @Test
  void theSecondWriterOfADeferrableKeyWaitsForTheFirst() throws SQLException {
    try (Connection first = CLUSTER.connect(0);
        Connection second = CLUSTER.connect(0)) {
      run(
          first,
          "CREATE TABLE place (n int UNIQUE DEFERRABLE)",
          "BEGIN",
          "INSERT INTO place VALUES (7)");
      run(second, "SET lock_timeout = '50ms'", "INSERT INTO place VALUES (8)");
      assertThatThrownBy(() -> run(second, "INSERT INTO place VALUES (7)"))
          .isInstanceOfSatisfying(
              SQLException.class, e -> assertThat(e.getSQLState()).isEqualTo("55P03"));
      run(first, "ROLLBACK");
      run(second, "INSERT INTO place VALUES (7)");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"READ COMMITTED", "REPEATABLE READ", "SERIALIZABLE"})
  void onlyOneOfTwoWritersOfADeferrableKeyCommits(String level) throws SQLException {
    try (Connection first = CLUSTER.connect(0);
        Connection second = CLUSTER.connect(0)) {
      run(
          first,
          "DROP TABLE IF EXISTS seat",
          "CREATE TABLE seat (id int PRIMARY KEY, n int UNIQUE INITIALLY DEFERRED)");
      run(first, "BEGIN ISOLATION LEVEL " + level, "INSERT INTO seat VALUES (1, 7)");
      run(second, "BEGIN ISOLATION LEVEL " + level, "INSERT INTO seat VALUES (2, 7)");
      assertThatThrownBy(
              () -> {
                run(first, "COMMIT");
                run(second, "COMMIT");
              })
          .isInstanceOfSatisfying(
              SQLException.class, e -> assertThat(e.getSQLState()).isIn("23505", "40001"));
      run(second, "COMMIT");
      assertThat(rows(first, "SELECT count(*) FROM seat")).containsExactly("1");
    }
  }
}
