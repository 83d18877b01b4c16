package io.massifdb.sqltests.security;

import static io.massifdb.sqltests.TestCluster.rows;
import static io.massifdb.sqltests.TestCluster.run;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.massifdb.server.seam.archive.NodeDestinations;
import io.massifdb.sqltests.TestCluster;
import io.massifdb.testkit.SimulatedDestinations;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/// The rules for names, USAGE and barrier views that PostgreSQL's recorded answers cannot show.
class NamesAndBarriersTest {
  @RegisterExtension static final TestCluster CLUSTER = new TestCluster(1);

  private static void fails(Connection session, String sql, String state) {
    assertThatThrownBy(() -> run(session, sql), "%s", sql)
        .hasFieldOrPropertyWithValue("SQLState", state);
  }

  @Test
  void privilegesOnSystemRelationsCannotBeChanged() throws SQLException {
    try (Connection session = CLUSTER.connect(0)) {
      fails(session, "REVOKE SELECT ON pg_catalog.pg_proc FROM PUBLIC", "0A000");
      fails(session, "GRANT SELECT ON pg_authid TO PUBLIC", "0A000");
      fails(session, "GRANT SELECT ON pg_catalog.pg_none TO PUBLIC", "42P01");
    }
  }

  @Test
  void noWriteReachesARowThatABarrierHides() throws SQLException {
    try (Connection session = CLUSTER.connect(0)) {
      run(
          session,
          "CREATE TABLE memo (id int PRIMARY KEY, level int, body text) PARTITION BY RANGE (id)",
          "CREATE TABLE memo_rest PARTITION OF memo DEFAULT",
          "INSERT INTO memo VALUES (1, 1, '1'), (2, 9, 'secret'), (3, NULL, 'secret')",
          "CREATE TABLE open_level AS SELECT 1 AS level",
          "CREATE VIEW below AS SELECT * FROM memo WHERE level IN (TABLE open_level)",
          "CREATE VIEW fenced WITH (security_barrier) AS TABLE below",
          "CREATE VIEW above AS SELECT * FROM fenced WHERE body::int > 0",
          "CREATE VIEW direct WITH (security_barrier) AS SELECT * FROM memo WHERE level < 5");
      // The cast would fail with a hidden value in its message.
      String upsert = "INSERT INTO %s AS v VALUES (%d, 1, '1') ON CONFLICT (id) DO UPDATE SET %s";
      for (String view : List.of("fenced", "above", "direct")) {
        for (String set :
            List.of(
                "level = v.body::int",
                "level = (SELECT v.body::int FROM open_level)",
                "(level, body) = (SELECT v.body::int, '1' FROM open_level)",
                "level = 1 WHERE v.body::int > 0",
                "level = 1 WHERE EXISTS (SELECT FROM open_level o WHERE o.level = v.body::int)")) {
          assertThat(rows(session, upsert.formatted(view, 1, set + " RETURNING id")))
              .containsExactly("1");
          fails(session, upsert.formatted(view, 2, set), "55000");
          fails(session, upsert.formatted(view, 3, set), "55000");
        }
        assertThat(
                rows(session, "UPDATE " + view + " SET level = 1 WHERE body::int > 0 RETURNING id"))
            .containsExactly("1");
        run(session, "DELETE FROM " + view + " WHERE id > 1 OR body::int = 0");
      }
      assertThat(rows(session, "TABLE memo ORDER BY id"))
          .containsExactly("1|1|1", "2|9|secret", "3|null|secret");
    }
  }

  @Test
  void anExtensionOutsideThePathComesLastAndTakesUsage() throws SQLException {
    try (Connection session = CLUSTER.connect(0)) {
      run(
          session,
          "CREATE SCHEMA aside",
          "CREATE EXTENSION pg_trgm SCHEMA aside",
          "CREATE ROLE outsider");
      String call = "SELECT similarity('a', 'a')::int";
      assertThat(rows(session, call)).containsExactly("1");
      run(session, "SET ROLE outsider");
      fails(session, call, "42501");
      run(session, "RESET ROLE", "CREATE FUNCTION similarity(text, text) RETURNS real RETURN 5");
      assertThat(rows(session, call)).containsExactly("5");
    }
  }

  @Test
  void aRoleCannotRedefineABuiltInCollationForOthers() throws SQLException {
    try (Connection session = CLUSTER.connect(0)) {
      run(session, "CREATE ROLE sorter", "CREATE SCHEMA AUTHORIZATION sorter", "SET ROLE sorter");
      run(session, "CREATE COLLATION \"en-x-icu\" (provider = icu, locale = 'sv')");
      String order = "SELECT 'ä' < 'z' COLLATE \"en-x-icu\", 'ä' < 'z' COLLATE sorter.\"en-x-icu\"";
      assertThat(rows(session, order)).containsExactly("t|f");
      run(session, "RESET ROLE");
      assertThat(rows(session, order)).containsExactly("t|f");
    }
  }

  @Test
  void aRestoreKeepsWhatWasRevoked() throws SQLException {
    try (NodeDestinations.Mount _ = NodeDestinations.mount("revoked", new SimulatedDestinations());
        Connection session = CLUSTER.connect(0)) {
      run(session, "CREATE DATABASE books", "CREATE ROLE clerk");
      String acls =
          "SELECT typacl, relacl, lanacl FROM pg_type, pg_class, pg_language WHERE typname = 'side'"
              + " AND relname = 'ledger' AND lanname = 'sql'";
      try (Connection books = CLUSTER.connect(0, "massif", "books")) {
        run(
            books,
            "CREATE TYPE side AS ENUM ('debit')",
            "CREATE TABLE ledger (s side)",
            "ALTER TABLE ledger OWNER TO clerk",
            "REVOKE UPDATE, DELETE ON ledger FROM clerk",
            "REVOKE USAGE ON TYPE side FROM PUBLIC",
            "GRANT USAGE ON TYPE side TO clerk",
            "REVOKE USAGE ON LANGUAGE sql FROM PUBLIC");
      }
      run(
          session,
          "BACKUP DATABASE books INTO 'revoked://books'",
          "DROP DATABASE books WITH (FORCE)",
          "DROP ROLE clerk",
          "CREATE ROLE clerk",
          "RESTORE DATABASE books FROM LATEST IN 'revoked://books'");
      try (Connection books = CLUSTER.connect(0, "massif", "books")) {
        assertThat(rows(books, acls))
            .containsExactly(
                "{massif=U/massif,clerk=U/massif}|{clerk=arDxt/clerk}|{massif=U/massif}");
      }
    }
  }
}
