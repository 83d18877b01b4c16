package io.massifdb.sqltests.backup;

import static io.massifdb.sqltests.TestCluster.rows;
import static io.massifdb.sqltests.TestCluster.run;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.massifdb.sqltests.TestCluster;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.postgresql.PGConnection;

/// Casts by functions, event triggers and privileges on large objects, crossed with what PostgreSQL
/// has no answers for: copies of a database, the past, and jobs.
class CastsAndEventsInCopiesTest {
  @RegisterExtension static final TestCluster CLUSTER = new TestCluster(1);

  private static final String[] CAST = {
    "CREATE TYPE size AS ENUM ('small', 'large')",
    "CREATE FUNCTION label(s size) RETURNS text IMMUTABLE LANGUAGE plpgsql"
        + " AS $$ BEGIN RETURN upper(concat(s)); END $$",
    "CREATE CAST (size AS text) WITH FUNCTION label AS IMPLICIT"
  };

  private static Connection database(String name) throws SQLException {
    try (Connection first = CLUSTER.connect(0)) {
      run(first, "CREATE DATABASE " + name);
    }
    return CLUSTER.connect(0, "massif", name);
  }

  private static void assertFails(Connection session, String sql, String state) {
    assertThatThrownBy(() -> run(session, sql)).hasFieldOrPropertyWithValue("SQLState", state);
  }

  @Test
  void restoresAndClonesKeepThem(@TempDir Path folder) throws SQLException {
    try (Connection original = database("kept")) {
      run(original, CAST);
      run(
          original,
          "CREATE ROLE kept_reader",
          "CREATE ROLE kept_dropped",
          "CREATE TABLE cans AS SELECT 'large'::size AS s",
          "CREATE VIEW labels AS SELECT length(s), s::text FROM cans",
          "SELECT lo_from_bytea(7, 'shared')",
          "GRANT SELECT ON LARGE OBJECT 7 TO kept_reader, kept_dropped",
          "CREATE FUNCTION forbid() RETURNS event_trigger LANGUAGE plpgsql"
              + " AS $$ BEGIN RAISE 'no' USING ERRCODE = '55000'; END $$",
          "CREATE EVENT TRIGGER forbid ON sql_drop EXECUTE FUNCTION forbid()",
          "BACKUP DATABASE kept INTO '" + folder + "'",
          "DROP OWNED BY kept_dropped",
          "DROP ROLE kept_dropped",
          "RESTORE DATABASE kept FROM LATEST IN '" + folder + "' WITH new_db_name = 'restored'",
          "CREATE DATABASE cloned TEMPLATE kept");
    }
    for (String database : List.of("restored", "cloned")) {
      try (Connection copy = CLUSTER.connect(0, "massif", database)) {
        assertThat(rows(copy, "SELECT s || 'small'::size::text FROM labels"))
            .containsExactly("LARGESMALL");
        assertFails(copy, "DROP VIEW labels", "55000");
        assertThat(rows(copy, "SELECT lomacl FROM pg_largeobject_metadata"))
            .containsExactly("{massif=rw/massif,kept_reader=r/massif}");
      }
    }
  }

  @Test
  void aRestoredDefinitionKeepsItsMeaning(@TempDir Path folder) throws SQLException {
    try (Connection session = database("undone")) {
      String restore = "RESTORE TABLE %s FROM LATEST IN '" + folder + "'";
      run(
          session,
          CAST[0],
          CAST[1],
          "CREATE TABLE early (s size CHECK (s::text <> 'large'))",
          "BACKUP DATABASE undone INTO '" + folder + "'",
          "DROP TABLE early",
          CAST[2]);
      assertFails(session, restore.formatted("early"), "55000");
      run(
          session,
          "CREATE TABLE late (s size CHECK (s::text <> 'LARGE'))",
          "BACKUP DATABASE undone INTO '" + folder + "'",
          "DROP TABLE late",
          "DROP FUNCTION label CASCADE",
          restore.formatted("late"));
      assertFails(session, "INSERT INTO late VALUES ('large')", "23514");
    }
  }

  @Test
  void aGrantDoesNotOpenThePastOfALargeObject() throws SQLException {
    try (Connection session = database("erased")) {
      run(session, "CREATE ROLE late_reader", "SELECT lo_from_bytea(7, 'secret')");
      run(session, "GRANT SELECT ON LARGE OBJECT 7 TO late_reader");
      String time = rows(session, "SELECT massif_cluster_time()").getFirst();
      run(session, "SELECT lo_put(7, 0, 'erased')", "SET ROLE late_reader");
      assertThat(rows(session, "SELECT encode(lo_get(7), 'escape')")).containsExactly("erased");
      run(session, "BEGIN AS OF SYSTEM TIME '" + time + "'");
      assertFails(session, "SELECT lo_get(7)", "42501");
    }
  }

  @Test
  void aWatcherHearsOnlyOfDdlThatHasSucceeded() throws SQLException {
    try (Connection session = database("watched")) {
      run(
          session,
          "CREATE TABLE audit (tag text)",
          "CREATE TABLE twins AS SELECT 1 AS n FROM generate_series(1, 2)",
          "CREATE FUNCTION watch() RETURNS event_trigger LANGUAGE plpgsql AS $$ BEGIN"
              + " INSERT INTO audit VALUES (tg_tag); PERFORM pg_notify('schema', tg_tag); END $$",
          "CREATE EVENT TRIGGER watch ON ddl_command_end EXECUTE FUNCTION watch()",
          "LISTEN schema");
      assertFails(session, "CREATE UNIQUE INDEX ON twins (n)", "23505");
      run(session, "ALTER TABLE twins ADD m int");
      assertThat(rows(session, "TABLE audit")).containsExactly("ALTER TABLE");
      assertThat(session.unwrap(PGConnection.class).getNotifications(10_000))
          .extracting(it -> it.getParameter())
          .containsExactly("ALTER TABLE");
    }
  }

  @Test
  void aGuardRefusesAConcurrentDropBeforeItsJob() throws SQLException {
    try (Connection session = database("guarded")) {
      run(
          session,
          "CREATE TABLE t (n int)",
          "CREATE INDEX by_n ON t (n)",
          "CREATE FUNCTION forbid() RETURNS event_trigger LANGUAGE plpgsql"
              + " AS $$ BEGIN RAISE 'no' USING ERRCODE = '55000'; END $$",
          "CREATE EVENT TRIGGER forbid ON sql_drop EXECUTE FUNCTION forbid()",
          "REINDEX INDEX CONCURRENTLY by_n");
      assertFails(session, "DROP INDEX CONCURRENTLY by_n", "55000");
      assertThat(
              rows(
                  session,
                  "SELECT count(*) FROM pg_index WHERE indexrelid = 'by_n'::regclass AND"
                      + " indisvalid"))
          .containsExactly("1");
    }
  }

  @Test
  void aTransactionDoesNotEscapeAGuardThatIsNewerThanItsSnapshot() throws SQLException {
    try (Connection admin = database("raced");
        Connection early = CLUSTER.connect(0, "massif", "raced")) {
      run(
          admin,
          "CREATE TABLE t (n int)",
          "CREATE FUNCTION forbid() RETURNS event_trigger LANGUAGE plpgsql"
              + " AS $$ BEGIN RAISE 'no' USING ERRCODE = '55000'; END $$");
      run(early, "BEGIN", "SELECT * FROM t");
      run(admin, "CREATE EVENT TRIGGER forbid ON ddl_command_start EXECUTE FUNCTION forbid()");
      assertThatThrownBy(() -> run(early, "DROP TABLE t"))
          .extracting("SQLState")
          .isIn("55000", "40001");
    }
  }
}
