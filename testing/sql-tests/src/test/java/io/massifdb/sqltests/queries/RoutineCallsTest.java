package io.massifdb.sqltests.queries;

import static io.massifdb.sqltests.TestCluster.rows;
import static io.massifdb.sqltests.TestCluster.run;
import static io.massifdb.testkit.Await.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.massifdb.sqltests.TestCluster;
import java.io.StringReader;
import java.math.BigDecimal;
import java.sql.CallableStatement;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.sql.Types;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.postgresql.copy.CopyManager;

/// What recorded scripts cannot show of routines: drivers, conflicts, and limits.
@Timeout(120)
class RoutineCallsTest {
  @RegisterExtension static final TestCluster CLUSTER = new TestCluster(1);

  private static final int CLIENTS = 4;
  private static final int TRANSFERS = 10;

  @BeforeAll
  static void define() throws SQLException {
    try (Connection connection = CLUSTER.connect(0)) {
      run(
          connection,
          """
          CREATE TABLE account (id int PRIMARY KEY, balance int);
          INSERT INTO account VALUES (0, 0), (1, 0);
          CREATE TABLE journal (amount int);
          CREATE SEQUENCE attempts;
          CREATE PROCEDURE transfer(source int) LANGUAGE plpgsql AS $$
          DECLARE
            have int;
          BEGIN
            PERFORM nextval('attempts');
            INSERT INTO journal VALUES (1);
            SELECT balance INTO have FROM account WHERE id = source;
            PERFORM pg_sleep(0.005);
            UPDATE account SET balance = have - 1 WHERE id = source;
            UPDATE account SET balance = balance + 1 WHERE id = 1 - source;
          EXCEPTION WHEN OTHERS THEN
            RAISE 'a conflict was caught: %', SQLERRM;
          END $$;
          CREATE FUNCTION halves(n numeric, OUT half numeric, OUT said text) LANGUAGE plpgsql
            AS $$ BEGIN half := n / 2; said := 'half of ' || n; END $$;
          CREATE FUNCTION opened(high int) RETURNS refcursor LANGUAGE plpgsql
            AS $$ DECLARE c refcursor; BEGIN OPEN c FOR SELECT generate_series(7, high); RETURN c; END $$;
          CREATE PROCEDURE bump(INOUT n int, step int, OUT said text) LANGUAGE plpgsql
            AS $$ BEGIN n := n + step; COMMIT; said := 'done'; RAISE NOTICE 'at %', n; END $$;
          CREATE FUNCTION spin() RETURNS int LANGUAGE plpgsql AS $$
          BEGIN
            LOOP BEGIN LOOP END LOOP; EXCEPTION WHEN OTHERS THEN NULL; END; END LOOP;
          END $$;
          CREATE FUNCTION fan(n int) RETURNS int LANGUAGE sql
            AS 'SELECT 1; SELECT CASE WHEN n = 0 THEN 1 ELSE fan(n - 1) + fan(n - 1) END';
          CREATE FUNCTION deep(n int) RETURNS int LANGUAGE plpgsql AS $$
          BEGIN
            IF n > 0 THEN EXECUTE 'SELECT deep($1) FROM account LIMIT 1' INTO n USING n - 1; END IF;
            RETURN n;
          END $$;
          CREATE FUNCTION many(n int) RETURNS SETOF text LANGUAGE plpgsql
            AS $$ BEGIN FOR i IN 1..n LOOP RETURN NEXT repeat('x', 1000); END LOOP; END $$
          """);
    }
  }

  private static Connection connect(String driver, String parameters) throws SQLException {
    int port = CLUSTER.running().sqlPort(0);
    return DriverManager.getConnection(
        "jdbc:%s://127.0.0.1:%d/massif?user=massif%s".formatted(driver, port, parameters));
  }

  private static void assertFails(Connection connection, String sql, String state) {
    assertThatThrownBy(() -> run(connection, sql))
        .isInstanceOfSatisfying(
            SQLException.class,
            e -> assertThat(e.getSQLState()).as(e.getMessage()).isEqualTo(state));
  }

  @ParameterizedTest
  @ValueSource(strings = {"postgresql", "massif"})
  void callableStatementsCallFunctions(String driver) throws SQLException {
    try (Connection connection = connect(driver, "");
        CallableStatement halves = connection.prepareCall("{call halves(?, ?, ?)}");
        CallableStatement opened = connection.prepareCall("{? = call opened(?)}")) {
      halves.setBigDecimal(1, BigDecimal.TEN);
      halves.registerOutParameter(2, Types.NUMERIC);
      halves.registerOutParameter(3, Types.VARCHAR);
      halves.execute();
      assertThat(halves.getBigDecimal(2)).isEqualByComparingTo("5");
      assertThat(halves.getString(3)).isEqualTo("half of 10");

      connection.setAutoCommit(false);
      opened.registerOutParameter(1, Types.REF_CURSOR);
      opened.setInt(2, 7);
      opened.execute();
      try (ResultSet rows = (ResultSet) opened.getObject(1)) {
        assertThat(rows.next()).isTrue();
        assertThat(rows.getInt(1)).isEqualTo(7);
        assertThat(rows.next()).isFalse();
      }
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"postgresql", "massif"})
  void callableStatementsCallProcedures(String driver) throws SQLException {
    try (Connection connection = connect(driver, "&escapeSyntaxCallMode=callIfNoReturn");
        CallableStatement bump = connection.prepareCall("{call bump(?, ?, ?)}")) {
      // From the fifth run on it is prepared at the server, with binary results.
      for (int n = 0; n < 7; n++) {
        bump.setInt(1, n);
        bump.setInt(2, 10);
        bump.registerOutParameter(1, Types.INTEGER);
        bump.registerOutParameter(3, Types.VARCHAR);
        bump.execute();
        assertThat(bump.getInt(1)).isEqualTo(n + 10);
        assertThat(bump.getString(3)).isEqualTo("done");
        assertThat((Throwable) bump.getWarnings()).hasMessage("at " + (n + 10));
      }
    }
  }

  /// Half of the clients go each way, so there are deadlocks as well as stale reads.
  @ParameterizedTest
  @ValueSource(strings = {"serializable", "repeatable read"})
  void theServerRetriesATransactionInOneCall(String isolation) throws Exception {
    try (Connection connection = CLUSTER.connect(0);
        ExecutorService threads = Executors.newFixedThreadPool(CLIENTS)) {
      run(connection, "DELETE FROM journal", "ALTER SEQUENCE attempts RESTART");
      List<Future<Void>> clients = new ArrayList<>();
      for (int i = 0; i < CLIENTS; i++) {
        int source = i % 2;
        clients.add(threads.submit(() -> transfers(isolation, source)));
      }
      for (Future<Void> client : clients) {
        client.get();
      }
      assertThat(rows(connection, "SELECT balance FROM account")).containsExactly("0", "0");
      assertThat(
              rows(connection, "SELECT count(*), nextval('attempts') > count(*) + 1 FROM journal"))
          .containsExactly(CLIENTS * TRANSFERS + "|t");
    }
  }

  private static Void transfers(String isolation, int source) throws SQLException {
    try (Connection connection = CLUSTER.connect(0)) {
      run(connection, "SET default_transaction_isolation = '" + isolation + "'");
      for (int i = 0; i < TRANSFERS; i++) {
        run(connection, "CALL transfer(" + source + ")");
      }
    }
    return null;
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "SELECT spin()",
        "SELECT fan(60)",
        "DO 'BEGIN LOOP COMMIT; END LOOP; END'",
        "DO 'BEGIN PERFORM pg_sleep(600); EXCEPTION WHEN OTHERS THEN NULL; END'"
      })
  void aTimeoutEndsABody(String sql) throws SQLException {
    try (Connection connection = CLUSTER.connect(0)) {
      run(connection, "SET statement_timeout = 50");
      assertFails(connection, sql, "57014");
      run(connection, "RESET statement_timeout");
    }
  }

  @Test
  void aHandlerCatchesACancellation() throws SQLException {
    try (Connection connection = CLUSTER.connect(0)) {
      run(
          connection,
          "CREATE TABLE step (n int)",
          """
          CREATE PROCEDURE patient() LANGUAGE plpgsql AS $$
          BEGIN
            INSERT INTO step VALUES (1);
            PERFORM pg_cancel_backend(pg_backend_pid()), pg_sleep(600);
          EXCEPTION WHEN query_canceled THEN
            INSERT INTO step VALUES (2);
          END $$
          """,
          "CALL patient()");

      assertThat(rows(connection, "SELECT n FROM step")).containsExactly("2");
    }
  }

  @Test
  void noticesOfABlockArriveWhileItRuns() throws Exception {
    try (Connection connection = CLUSTER.connect(0);
        Statement statement = connection.createStatement();
        ExecutorService thread = Executors.newSingleThreadExecutor()) {
      Future<Boolean> running =
          thread.submit(() ->
              statement.execute("DO $$ BEGIN RAISE NOTICE 'begun'; PERFORM pg_sleep(600); END $$"));
      await("the notice has arrived")
          .until(() -> running.isDone() || statement.getWarnings() != null);
      statement.cancel();

      assertThatThrownBy(running::get).hasMessageContaining("due to user request");
      assertThat((Throwable) statement.getWarnings()).hasMessage("begun");
      assertThat((Throwable) statement.getWarnings().getNextWarning()).isNull();
    }
  }

  @Test
  void aConditionReachesTheTableOfAFunctionInFrom() throws SQLException {
    try (Connection connection = CLUSTER.connect(0)) {
      run(
          connection,
          "CREATE FUNCTION accounts() RETURNS SETOF account LANGUAGE sql STABLE AS 'TABLE"
              + " account'");

      assertThat(
              String.join("\n", rows(connection, "EXPLAIN SELECT * FROM accounts() WHERE id = 1")))
          .contains("account_pkey");
    }
  }

  @Test
  void copyNamesTheLineThatATriggerRefuses() throws SQLException {
    try (Connection connection = connect("postgresql", "")) {
      run(
          connection,
          "CREATE TABLE load (n int)",
          "CREATE FUNCTION vet() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN ASSERT NEW.n < 2;"
              + " RETURN NEW; END'",
          "CREATE TRIGGER vet BEFORE INSERT ON load FOR EACH ROW EXECUTE FUNCTION vet()");
      CopyManager copy = connection.unwrap(org.postgresql.PGConnection.class).getCopyAPI();

      assertThatThrownBy(() -> copy.copyIn("COPY load FROM STDIN", new StringReader("1\n2\n3\n")))
          .hasMessageContaining("function vet() line 1")
          .hasMessageContaining("COPY load, line 2");
    }
  }

  @Test
  void aClientCancelsABody() throws Exception {
    try (Connection connection = CLUSTER.connect(0);
        Statement statement = connection.createStatement();
        ExecutorService thread = Executors.newSingleThreadExecutor()) {
      Future<Boolean> running = thread.submit(() -> statement.execute("SELECT spin()"));
      // A request to cancel has no effect before the statement has begun.
      await("the statement has ended")
          .until(() -> {
            if (running.isDone()) {
              return true;
            }
            connection.unwrap(org.postgresql.PGConnection.class).cancelQuery();
            return false;
          });
      assertThatThrownBy(running::get).hasMessageContaining("due to user request");
    }
  }

  @Test
  void recursionHasALimit() throws SQLException {
    try (Connection connection = CLUSTER.connect(0)) {
      assertFails(connection, "SELECT deep(100000)", "54001");
      assertThat(rows(connection, "SELECT deep(50)")).containsExactly("0");
    }
  }

  @Test
  void memoryHasLimits() throws SQLException {
    try (Connection connection = CLUSTER.connect(0)) {
      assertFails(
          connection, "DO 'DECLARE a int[] := ARRAY[1]; BEGIN a[20000000] := 1; END'", "54000");
      run(connection, "SET work_mem = '64kB'");
      assertThat(rows(connection, "SELECT count(*) FROM many(5000)")).containsExactly("5000");
      run(connection, "SET query_memory_limit = '1MB'");
      assertFails(connection, "DO 'BEGIN PERFORM array_agg(m) FROM many(5000) m; END'", "53200");
    }
  }

  @Test
  void aRoutineCannotRunABannedCommandThroughAPreparedStatement() throws SQLException {
    try (Connection one = CLUSTER.connect(0)) {
      run(one, "PREPARE ending AS COMMIT", "PREPARE cleaning AS VACUUM");
      assertThatThrownBy(() -> run(one, "DO $$ BEGIN EXECUTE 'EXECUTE ending'; END $$"))
          .hasMessageContaining("unsupported transaction command in a routine");
      assertThatThrownBy(() -> run(one, "DO $$ BEGIN EXECUTE 'EXECUTE cleaning'; END $$"))
          .hasMessageContaining("VACUUM cannot be executed from a function");
    }
  }
}
