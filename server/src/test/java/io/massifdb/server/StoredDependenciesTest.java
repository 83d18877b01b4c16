package io.massifdb.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Bodies of routines and their dependencies, from format 6 through the upgrade to a restore.
@Timeout(120)
class StoredDependenciesTest {
  @Test
  void bodiesStayWithTheirObjects(@TempDir Path directory) throws Exception {
    FixtureCluster.unpack(Path.of("src/test/resources/fixtures/version-6.zip"), directory);
    try (FixtureCluster cluster = FixtureCluster.start(directory);
        Connection admin = cluster.connect(0, "massif")) {
      run(admin, "CREATE DATABASE office", "CREATE DATABASE annex");
      try (Connection office = cluster.connect(0, "office");
          Connection annex = cluster.connect(0, "annex")) {
        defineAtFormat6(office);
        run(admin, "SET CLUSTER SETTING version = '7'");
        renameAtFormat7(office);
        restore(office, annex, directory.resolve("backup"));
      }
    }
  }

  private static void defineAtFormat6(Connection office) throws SQLException {
    run(
        office,
        "CREATE EXTENSION pgcrypto",
        "CREATE EXTENSION hstore",
        "CREATE TABLE inbox (n int PRIMARY KEY, note text DEFAULT '/*hstore*/')",
        "CREATE TABLE trash (n int)",
        "CREATE TABLE kept AS SELECT 1 AS n",
        """
        CREATE FUNCTION put(k int) RETURNS int BEGIN ATOMIC
          INSERT INTO inbox VALUES (k) ON CONFLICT ON CONSTRAINT inbox_pkey
          DO UPDATE SET note = length(digest('x', 'md5')) RETURNING n;
        END
        """,
        "CREATE PROCEDURE purge() BEGIN ATOMIC DELETE FROM trash; END",
        "SELECT put(1)",
        "CALL purge()",
        "ALTER TABLE trash RENAME TO old_trash",
        "ALTER TABLE kept RENAME TO trash");
    assertThat(value(office, "SELECT prosqlbody FROM pg_proc WHERE proname = 'put'"))
        .as("the text that the last release can run")
        .startsWith("INSERT INTO inbox VALUES (k)");
    assertFails(office, "CALL purge()", "55000");
    assertFails(office, "DROP EXTENSION pgcrypto", "2BP01");
  }

  private static void renameAtFormat7(Connection office) throws SQLException {
    run(office, "ALTER TABLE inbox RENAME TO mail", "CREATE TABLE inbox (n int)", "SELECT put(2)");
    assertThat(value(office, "SELECT sum(n) FROM mail")).isEqualTo("3");
    assertFails(office, "ALTER TABLE mail DROP note", "2BP01");
    assertFails(office, "CALL purge()", "55000");
    assertThat(value(office, "SELECT count(*) FROM trash")).isEqualTo("1");
    run(
        office,
        "CREATE TYPE parcel AS (cents int, labels hstore)",
        "ALTER TABLE inbox ADD p parcel");
    assertFails(office, "DROP EXTENSION hstore CASCADE", "0A000");
  }

  private static void restore(Connection office, Connection annex, Path backup)
      throws SQLException {
    run(
        office,
        "CREATE TABLE desk (n int DEFAULT put(1))",
        "ALTER TABLE mail ADD origin regclass DEFAULT 'desk'",
        "BACKUP DATABASE office INTO '" + backup.toUri() + "'",
        "RESTORE TABLE office.public.desk, office.public.mail FROM LATEST IN '"
            + backup.toUri()
            + "' WITH into_db = 'annex'");
    run(annex, "INSERT INTO desk DEFAULT VALUES");
    String note = "SELECT note || ' ' || origin::text FROM mail WHERE n = 1";
    assertThat(value(annex, note)).isEqualTo("16 desk");
    assertThat(value(office, note)).isEqualTo("/*hstore*/ desk");
    assertThat(
            value(
                annex,
                "SELECT array_agg(extname) FROM pg_extension WHERE extname IN ('pgcrypto',"
                    + " 'hstore')"))
        .isEqualTo("{pgcrypto}");
  }

  private static void run(Connection session, String... statements) throws SQLException {
    try (Statement statement = session.createStatement()) {
      for (String sql : statements) {
        statement.execute(sql);
      }
    }
  }

  private static String value(Connection session, String query) throws SQLException {
    try (Statement statement = session.createStatement();
        ResultSet rows = statement.executeQuery(query)) {
      assertThat(rows.next()).isTrue();
      return rows.getString(1);
    }
  }

  private static void assertFails(Connection session, String sql, String state) {
    assertThatThrownBy(() -> run(session, sql), sql)
        .isInstanceOfSatisfying(
            SQLException.class, e -> assertThat(e.getSQLState()).isEqualTo(state));
  }
}
