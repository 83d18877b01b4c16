package io.massifdb.server.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.massifdb.server.TestNodes;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Savepoint;
import java.sql.Statement;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.postgresql.PGConnection;
import org.postgresql.jdbc.PgConnection;

/// The driver's new session has the role and settings of the lost one, or there is none.
@Timeout(120)
@Tag("slow")
class ReconnectTest {
  private static final String PASSWORD = "se:cret";
  private static final String STATE =
      "SELECT session_user || ' ' || current_user || ' ' || coalesce(nullif(current_setting('my.x',"
          + " true), ''), '-')";

  @TempDir static Path directory;
  private static TestNodes nodes;

  @BeforeAll
  static void start() throws Exception {
    nodes = new TestAuthority(directory).certifyNodes(TestAuthority.NODE).found(PASSWORD);
    try (Connection connection = connect()) {
      execute(connection, "CREATE ROLE a; CREATE ROLE b; GRANT b TO a; CREATE ROLE gone");
    }
  }

  private static Connection connect() throws SQLException {
    return DriverManager.getConnection(nodes.pinned(1), "massif", PASSWORD);
  }

  @AfterAll
  static void stop() throws Exception {
    if (nodes != null) {
      nodes.close();
    }
  }

  /// A slash separates calls; a call that divides by zero fails.
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          SET ROLE a / SET my.x = 1 / RESET ALL                                  | massif a -
          SET ROLE a / SET my.x = 1 / DISCARD PLANS                              | massif a 1
          SET ROLE a / SET my.x = 1 / DISCARD ALL                                | massif massif -
          SET SESSION AUTHORIZATION a / SET ROLE b / RESET ALL                   | a b -
          SET ROLE b / SET session_authorization = a                             | a a -
          SET SESSION AUTHORIZATION a / RESET SESSION AUTHORIZATION              | massif massif -
          /* first */ SET /* then */ ROLE a                                      | massif a -
          SELECT 1; SET ROLE a; SET my.x = 'it''s'                               | massif a it's
          SELECT set_config('role', 'a', false), set_config('my.x', '2', false)  | massif a 2
          SET ROLE a / BEGIN / RESET ROLE / RESET ALL / ROLLBACK                 | massif a -
          SET ROLE a / BEGIN / RESET ROLE / SELECT 1/0 / COMMIT                  | massif a -
          BEGIN / SET ROLE a / SAVEPOINT s / RESET ROLE / ROLLBACK TO s / COMMIT | massif a -
          BEGIN / SET ROLE a / SET LOCAL ROLE b / COMMIT AND CHAIN / ROLLBACK    | massif a -
          SELECT set_config(lower('ROLE'), 'a', false)                           | massif a -
          BEGIN; SET ROLE a; COMMIT; SET my.x = 1; SELECT 1/0                    | massif a -
          """)
  void theSessionIsTheSame(String calls, String expected) throws SQLException {
    try (Connection connection = connect()) {
      for (String sql : calls.split(" / ", -1)) {
        if (sql.contains("1/0")) {
          assertThatThrownBy(() -> execute(connection, sql)).hasMessageContaining("by zero");
        } else {
          execute(connection, sql);
        }
      }
      assertSurvives(connection, expected);
    }
  }

  @Test
  void batchesAndJdbcTransactionsCount() throws SQLException {
    try (Connection connection = connect();
        Statement batch = connection.createStatement();
        PreparedStatement prepared = connection.prepareStatement("SET my.x = 3")) {
      connection.setTransactionIsolation(Connection.TRANSACTION_READ_COMMITTED);
      connection.setAutoCommit(false);
      batch.addBatch("SET ROLE a");
      batch.executeBatch();
      prepared.addBatch();
      prepared.executeBatch();
      Savepoint savepoint = connection.setSavepoint();
      execute(connection, "RESET ROLE");
      connection.rollback(savepoint);
      connection.setAutoCommit(true);
      assertSurvives(connection, "massif a 3");
      assertThat(connection.getTransactionIsolation())
          .isEqualTo(Connection.TRANSACTION_READ_COMMITTED);

      connection.setAutoCommit(false);
      execute(connection, "RESET ROLE");
      lose(connection);
      assertThatThrownBy(() -> value(connection)).hasMessageContaining("rolled back");
      connection.rollback();
      assertThat(value(connection)).isEqualTo("massif a 3");
    }
  }

  @Test
  void aRoleThatCannotBeRestoredEndsTheConnection() throws SQLException {
    try (Connection connection = connect();
        Connection other = connect()) {
      execute(connection, "SET ROLE gone");
      lose(connection);
      execute(other, "DROP ROLE gone");
      assertStaysDead(connection);
    }
  }

  @Test
  void aRoleThatWasCommittedSurvivesTheLossOfTheChainedTransaction() throws SQLException {
    try (Connection connection = connect()) {
      execute(connection, "BEGIN; SET ROLE a; COMMIT AND CHAIN");
      lose(connection);
      assertThatThrownBy(() -> value(connection)).hasMessageContaining("rolled back");
      connection.rollback();
      assertThat(value(connection)).isEqualTo("massif a -");
    }
  }

  private static void assertSurvives(Connection connection, String expected) throws SQLException {
    assertThat(value(connection)).isEqualTo(expected);
    int before = connection.unwrap(PGConnection.class).getBackendPID();
    lose(connection);
    assertThat(value(connection)).isEqualTo(expected);
    assertThat(connection.unwrap(PGConnection.class).getBackendPID()).isNotEqualTo(before);
  }

  private static void assertStaysDead(Connection connection) throws SQLException {
    for (int i = 0; i < 2; i++) {
      assertThatThrownBy(() -> value(connection))
          .isInstanceOfSatisfying(
              SQLException.class, e -> assertThat(e.getSQLState()).isEqualTo("08006"));
    }
    assertThat(connection.isValid(5)).isFalse();
  }

  private static void lose(Connection connection) throws SQLException {
    connection.unwrap(PgConnection.class).abort(Runnable::run);
  }

  private static void execute(Connection connection, String sql) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      statement.execute(sql);
    }
  }

  private static String value(Connection connection) throws SQLException {
    try (Statement statement = connection.createStatement();
        ResultSet row = statement.executeQuery(STATE)) {
      assertThat(row.next()).isTrue();
      return row.getString(1);
    }
  }
}
