package io.massifdb.sqltests.ttl;

import static io.massifdb.sqltests.TestCluster.rows;
import static io.massifdb.sqltests.TestCluster.run;
import static io.massifdb.testkit.Await.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLWarning;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;

/// What the tests of row-level TTL share.
final class Ttls {
  static final String PAST = "timestamptz '2000-01-01 00:00+00'";
  static final String FUTURE = "timestamptz '2999-01-01 00:00+00'";
  static final String OFTEN = "ttl_job_cron = '@every 1s'";

  /// A TTL by the column `e`.
  static final String BY_E = "ttl_expiration_expression = 'e', " + OFTEN;

  private Ttls() {}

  static void hurry(Connection sql) throws SQLException {
    run(sql, "SET CLUSTER SETTING backup.schedule_interval = '50ms'");
  }

  /// Returns columns of the table's row in `massif_row_ttl`.
  static String status(Connection sql, String table, String columns) throws SQLException {
    return String.join(
        "",
        rows(
            sql,
            "SELECT %s FROM massif_internal.massif_row_ttl WHERE table_id = '%s'::regclass"
                .formatted(columns, table)));
  }

  static void awaitStatus(Connection sql, String table, String columns, String expected) {
    eventually(() -> assertThat(status(sql, table, columns)).isEqualTo(expected));
  }

  static void awaitRows(Connection sql, String query, String... expected) {
    eventually(() -> assertThat(rows(sql, query)).containsExactly(expected));
  }

  /// Waits until a new table's row has expired, which takes as long as any job would need to start.
  static void awaitRound(Connection sql) throws SQLException {
    run(sql, "CREATE TABLE witness WITH (" + BY_E + ") AS SELECT " + PAST + " AS e");
    awaitRows(sql, "TABLE witness");
    run(sql, "INSERT INTO witness VALUES (" + PAST + ")");
    awaitRows(sql, "TABLE witness");
    run(sql, "DROP TABLE witness");
  }

  /// Returns the SQLSTATE and the message with which the statement fails.
  static String error(Connection sql, String statement) {
    SQLException error = catchThrowableOfType(SQLException.class, () -> run(sql, statement));
    assertThat((Throwable) error).as(statement).isNotNull();
    return error.getSQLState() + " " + error.getMessage();
  }

  static List<String> notices(Connection sql, String text) throws SQLException {
    try (Statement statement = sql.createStatement()) {
      statement.execute(text);
      List<String> notices = new ArrayList<>();
      for (SQLWarning it = statement.getWarnings(); it != null; it = it.getNextWarning()) {
        notices.add(it.getMessage());
      }
      return notices;
    }
  }
}
