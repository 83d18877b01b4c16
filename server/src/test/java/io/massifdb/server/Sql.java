package io.massifdb.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import org.junit.jupiter.api.function.Executable;

/// Short forms of the JDBC calls that the tests of this module make most.
public final class Sql {
  private Sql() {}

  /// Returns the first column of the first row.
  public static String ask(Connection connection, String sql) throws SQLException {
    try (Statement statement = connection.createStatement();
        ResultSet rows = statement.executeQuery(sql)) {
      assertThat(rows.next()).isTrue();
      return rows.getString(1);
    }
  }

  public static void run(Connection connection, String sql) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      statement.execute(sql);
    }
  }

  /// Returns the number of the node that answers.
  public static int nodeOf(Connection connection) throws SQLException {
    return Integer.parseInt(
        ask(connection, "SELECT node_id FROM massif_internal.massif_nodes WHERE is_current"));
  }

  public static void assertFails(String state, Executable call) {
    assertThatThrownBy(call::execute)
        .isInstanceOfSatisfying(
            SQLException.class,
            e -> assertThat(e.getSQLState()).as(e.getMessage()).isEqualTo(state));
  }
}
