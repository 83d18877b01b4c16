package io.massifdb.sqltests.security;

import static io.massifdb.sqltests.TestCluster.rows;
import static io.massifdb.sqltests.TestCluster.run;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.massifdb.sqltests.TestCluster;
import java.io.StringReader;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.postgresql.PGConnection;

/// Errors and system views show no values that the role may not read.
class HiddenValuesTest {
  @RegisterExtension static final TestCluster CLUSTER = new TestCluster(1);

  @BeforeAll
  static void createTables() throws SQLException {
    try (Connection owner = CLUSTER.connect(0)) {
      run(
          owner,
          "CREATE ROLE editor LOGIN",
          "CREATE TABLE item (id int PRIMARY KEY, hidden text DEFAULT 'secret',"
              + " n int NOT NULL CHECK (n > 0), UNIQUE (hidden, n))",
          "CREATE TABLE part (id int PRIMARY KEY, hidden text, n int,"
              + " FOREIGN KEY (hidden, n) REFERENCES item (hidden, n) DEFERRABLE)",
          "CREATE VIEW small AS SELECT id, n FROM item WHERE n < 9 WITH CHECK OPTION",
          "INSERT INTO item VALUES (1, 'secret', 1), (2, 'secret', 2)",
          "INSERT INTO part VALUES (1, 'secret', 1)",
          "GRANT SELECT (id, n), INSERT (id, n), UPDATE (n), DELETE ON item, part TO editor",
          "GRANT ALL ON small TO editor");
    }
  }

  private static String error(Connection connection, String sql) {
    return catchThrowableOfType(SQLException.class, () -> run(connection, sql)).getMessage();
  }

  @Test
  void constraintErrorsShowHiddenColumnsOnlyToThoseWhoMayReadThem() throws SQLException {
    try (Connection owner = CLUSTER.connect(0);
        Connection editor = CLUSTER.connect(0, "editor", "massif")) {
      for (String sql :
          List.of(
              "UPDATE item SET n = -1 WHERE id = 2",
              "UPDATE item SET n = NULL WHERE id = 2",
              "UPDATE item SET n = 1 WHERE id = 2",
              "INSERT INTO item (id, n) VALUES (3, 1)",
              "INSERT INTO item (id, n) VALUES (2, 5) ON CONFLICT (id) DO UPDATE SET n = -1",
              "UPDATE small SET n = 10 WHERE id = 2",
              "UPDATE part SET n = 7",
              "DELETE FROM item WHERE id = 1")) {
        assertThat(error(owner, sql)).as(sql).contains("secret");
        assertThat(error(editor, sql)).as(sql).contains("violates").doesNotContain("secret");
      }
      assertThat(error(editor, "INSERT INTO item (id, n) VALUES (1, 5)"))
          .contains("Key (id)=(1) already exists.");
      assertThat(error(editor, "UPDATE part SET n = 7"))
          .contains("Key is not present in table \"item\".");
      assertThatThrownBy(() ->
              editor
                  .unwrap(PGConnection.class)
                  .getCopyAPI()
                  .copyIn("COPY item (id, n) FROM STDIN", new StringReader("3\t-1\n")))
          .hasMessageContaining("violates")
          .hasMessageNotContaining("secret");
    }
  }

  @Test
  void aFailedCommitIsFilteredForTheRoleOfTheTransaction() throws SQLException {
    try (Connection owner = CLUSTER.connect(0)) {
      run(owner, "BEGIN", "SET LOCAL ROLE editor", "SET CONSTRAINTS ALL DEFERRED");
      run(owner, "UPDATE part SET n = 7");
      assertThat(error(owner, "COMMIT")).contains("violates").doesNotContain("secret");
    }
  }

  @Test
  void splitKeysAndJobsAreHiddenFromOtherRoles() throws SQLException {
    try (Connection owner = CLUSTER.connect(0);
        Connection editor = CLUSTER.connect(0, "editor", "massif")) {
      run(owner, "CREATE TABLE cut (k text PRIMARY KEY)", "INSERT INTO cut VALUES ('a')");
      run(owner, "ALTER TABLE cut SPLIT AT VALUES ('secret')", "CREATE INDEX ON cut (k)");
      String keys =
          "SELECT count(*) FROM massif_internal.massif_ranges"
              + " WHERE concat(start_key, end_key) LIKE '%' || encode('secret', 'hex') || '%'";
      assertThat(rows(owner, keys)).containsExactly("2");
      assertThat(rows(editor, keys)).containsExactly("0");
      run(owner, "GRANT SELECT ON cut TO editor");
      assertThat(rows(editor, keys)).containsExactly("2");
      assertThat(rows(owner, "SHOW JOBS")).isNotEmpty();
      assertThat(rows(editor, "SHOW JOBS")).isEmpty();
    }
  }

  @Test
  void aRoleCannotUseTheTemporaryTablesOfItsOtherSession() throws SQLException {
    try (Connection first = CLUSTER.connect(0, "editor", "massif");
        Connection second = CLUSTER.connect(0, "editor", "massif");
        Connection superuser = CLUSTER.connect(0)) {
      run(first, "CREATE TEMP TABLE mine (a int)");
      String schema = rows(first, "SELECT pg_my_temp_schema()::regnamespace::text").getFirst();
      String read = "SELECT * FROM " + schema + ".mine";
      assertThat(rows(first, read)).isEmpty();
      assertThat(error(second, read)).contains("permission denied for schema");
      assertThat(error(superuser, read)).contains("temporary tables of other sessions");
      assertThat(error(second, "DROP SCHEMA " + schema + " CASCADE")).contains("must be owner");
    }
  }
}
