package io.massifdb.server.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.massifdb.server.TestNodes;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// What a role that logged in with its password cannot reach on a cluster with certificates.
@Timeout(120)
@Tag("slow")
class SecurePrivilegesTest {
  private static final String PASSWORD = "se:cret";
  @TempDir static Path directory;
  private static TestNodes nodes;
  private static Connection admin;

  @BeforeAll
  static void start() throws Exception {
    nodes = new TestAuthority(directory).certifyNodes(TestAuthority.NODE).found(PASSWORD);
    admin = connect();
  }

  private static Connection connect() throws SQLException {
    return DriverManager.getConnection(nodes.pinned(1), "massif", PASSWORD);
  }

  @AfterAll
  static void stop() throws Exception {
    if (nodes != null) {
      try (var _ = nodes) {
        admin.close();
      }
    }
  }

  @Test
  void aViewCannotBeReassignedToTheOwnerOfItsTable() throws SQLException {
    run(admin, "CREATE ROLE payroll; CREATE TABLE salary AS SELECT 7 AS amount");
    run(admin, "ALTER TABLE salary OWNER TO payroll");
    try (Connection clerk = newUser("clerk")) {
      run(clerk, "CREATE TEMP VIEW v AS SELECT * FROM salary; GRANT ALL ON v TO PUBLIC");
      denied(clerk, "REASSIGN OWNED BY clerk TO payroll");
      denied(clerk, "ALTER VIEW v OWNER TO payroll");
      denied(clerk, "SELECT * FROM v");
      denied(clerk, "UPDATE v SET amount = 0");
      run(admin, "GRANT payroll TO clerk");
      run(clerk, "REASSIGN OWNED BY clerk TO payroll");
      assertThat(value(clerk, "SELECT * FROM v")).isEqualTo("7");
    }
  }

  @Test
  void pgStatSslShowsTheSessionsThatTheRoleMaySee() throws SQLException {
    try (Connection auditor = newUser("auditor")) {
      assertThat(
              value(
                  auditor,
                  "SELECT string_agg(concat_ws(' ', pid = pg_backend_pid(), ssl, version, cipher,"
                      + " bits), ',') FROM pg_stat_ssl"))
          .matches("t t TLSv1.3 TLS_(AES_(128|256)_GCM_SHA\\d+ \\2|CHACHA20\\w+ 256)");
      assertThat(
              value(
                  admin,
                  "SELECT count(*) FROM pg_stat_ssl JOIN pg_stat_activity USING (pid) WHERE ssl AND"
                      + " usename = 'auditor'"))
          .isEqualTo("1");
    }
  }

  @Test
  void theTemporarySchemaOfAnotherSessionIsClosed() throws SQLException {
    try (Connection host = newUser("host");
        Connection guest = newUser("guest")) {
      run(host, "CREATE TEMP TABLE mine (a int)");
      String schema =
          value(host, "SELECT relnamespace::regnamespace FROM pg_class WHERE relname = 'mine'");
      denied(guest, "CREATE TABLE " + schema + ".orders (v text)");
      denied(guest, "SELECT * FROM " + schema + ".mine");
      denied(guest, "GRANT ALL ON SCHEMA " + schema + " TO guest");
      denied(host, "GRANT ALL ON SCHEMA " + schema + " TO guest");
      assertThat(value(host, "SELECT to_regclass('orders')")).isNull();
    }
  }

  @Test
  void errorsAndSplitKeysHideWhatTheRoleMayNotRead() throws SQLException {
    try (Connection editor = newUser("editor")) {
      run(admin, "CREATE TABLE item (id text PRIMARY KEY, hidden text, n int CHECK (n > 0))");
      run(admin, "INSERT INTO item VALUES ('a', 'not-for-editors', 1)");
      run(admin, "GRANT UPDATE (n) ON item TO editor");
      run(admin, "ALTER TABLE item SPLIT AT VALUES ('secret')");
      String update = "UPDATE item SET n = -1";
      assertThat(failure(admin, update, "23514")).contains("not-for-editors");
      assertThat(failure(editor, update, "23514")).doesNotContain("not-for-editors");
      String keys =
          "SELECT count(*) FROM massif_internal.massif_ranges"
              + " WHERE concat(start_key, end_key) LIKE '%' || encode('secret', 'hex') || '%'";
      assertThat(value(admin, keys)).isEqualTo("2");
      assertThat(value(editor, keys)).isEqualTo("0");
    }
  }

  @Test
  void createRoleDoesNotReachSuperusers() throws SQLException {
    try (Connection keeper = newUser("keeper")) {
      run(admin, "ALTER ROLE keeper CREATEROLE; CREATE ROLE root SUPERUSER");
      run(keeper, "CREATE ROLE plain; ALTER ROLE plain LOGIN; GRANT plain TO keeper");
      denied(keeper, "CREATE ROLE n SUPERUSER");
      denied(keeper, "CREATE ROLE n IN ROLE root");
      denied(keeper, "ALTER ROLE plain SUPERUSER");
      denied(keeper, "ALTER ROLE CURRENT_USER SUPERUSER");
      denied(keeper, "ALTER ROLE root PASSWORD 'x'");
      denied(keeper, "ALTER ROLE root SET work_mem = 4096");
      denied(keeper, "ALTER ROLE root RENAME TO n");
      denied(keeper, "GRANT root TO keeper");
      denied(keeper, "DROP ROLE root");
      run(keeper, "ALTER ROLE plain RENAME TO simple; DROP ROLE simple");
    }
  }

  @Test
  void theDataDirectoryIsPrivate() throws Exception {
    assertThat(Files.getPosixFilePermissions(nodes.options(1).data))
        .isEqualTo(PosixFilePermissions.fromString("rwx------"));
  }

  private static Connection newUser(String name) throws SQLException {
    run(admin, "CREATE USER " + name + " PASSWORD 'p'");
    return DriverManager.getConnection(nodes.pinned(1), name, "p");
  }

  private static void denied(Connection connection, String sql) {
    failure(connection, sql, "42501");
  }

  /// The message with its detail.
  private static String failure(Connection connection, String sql, String state) {
    SQLException error = catchThrowableOfType(SQLException.class, () -> run(connection, sql));
    assertThat(error == null ? "no error" : error.getSQLState()).as(sql).isEqualTo(state);
    return error.getMessage();
  }

  /// One by one, so that the node repeats DDL that meets the cleanup of a closed session.
  private static void run(Connection connection, String sql) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      for (String part : sql.split("; ", -1)) {
        statement.execute(part);
      }
    }
  }

  private static String value(Connection connection, String sql) throws SQLException {
    try (Statement statement = connection.createStatement();
        ResultSet rows = statement.executeQuery(sql)) {
      assertThat(rows.next()).isTrue();
      return rows.getString(1);
    }
  }
}
