package io.massifdb.sqltests.transactions;

import static io.massifdb.sqltests.TestCluster.rows;
import static io.massifdb.sqltests.TestCluster.run;
import static io.massifdb.testkit.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.sqltests.TestCluster;
import java.io.StringReader;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.postgresql.PGConnection;

/// Prepared transactions beside roles, databases, limits, large writes, streams and backups.
final class TwoPhaseCommitTest {
  @RegisterExtension static final TestCluster CLUSTER = new TestCluster(1);

  @AutoClose private Connection admin;

  @BeforeEach
  void connect() throws SQLException {
    admin = CLUSTER.connect(0);
  }

  private static String state(Connection session, String... statements) {
    try {
      run(session, statements);
      return "ok";
    } catch (SQLException e) {
      return e.getSQLState();
    }
  }

  @Test
  void onlyItsRoleOrASuperuserFinishesItInItsDatabase() throws SQLException {
    run(
        admin,
        "CREATE DATABASE shop",
        "CREATE ROLE ann LOGIN",
        "CREATE ROLE bob LOGIN IN ROLE ann");
    try (Connection ann = CLUSTER.connect(0, "ann", "shop");
        Connection bob = CLUSTER.connect(0, "bob", "shop")) {
      run(ann, "BEGIN", "PREPARE TRANSACTION 'first'", "BEGIN", "PREPARE TRANSACTION 'second'");
      assertThat(rows(bob, "SELECT gid, owner, database FROM pg_prepared_xacts"))
          .containsExactly("first|ann|shop", "second|ann|shop");
      assertThat(state(bob, "COMMIT PREPARED 'first'")).isEqualTo("42501");
      assertThat(state(admin, "COMMIT PREPARED 'first'")).isEqualTo("0A000");
      run(bob, "SET ROLE ann", "COMMIT PREPARED 'first'");
    }
    run(admin, "DROP ROLE ann", "CREATE ROLE ann LOGIN");
    assertThat(rows(admin, "SELECT owner FROM pg_prepared_xacts")).containsExactly("null");
    try (Connection namesake = CLUSTER.connect(0, "ann", "shop");
        Connection superuser = CLUSTER.connect(0, "massif", "shop")) {
      assertThat(state(namesake, "ROLLBACK PREPARED 'second'")).isEqualTo("42501");
      run(superuser, "ROLLBACK PREPARED 'second'");
    }
  }

  @Test
  void itsDatabaseCannotBeDroppedOrRenamed() throws SQLException {
    run(admin, "CREATE DATABASE kept", "SET statement_timeout = '10s'");
    try (Connection session = CLUSTER.connect(0, "massif", "kept")) {
      run(
          session,
          "CREATE TABLE t (id int)",
          "BEGIN",
          "INSERT INTO t VALUES (1)",
          "PREPARE TRANSACTION 'kept'");
    }
    for (String sql :
        List.of(
            "DROP DATABASE kept",
            "DROP DATABASE kept WITH (FORCE)",
            "ALTER DATABASE kept RENAME TO gone")) {
      assertThat(state(admin, sql)).as(sql).isEqualTo("55006");
    }
    try (Connection session = CLUSTER.connect(0, "massif", "kept")) {
      run(session, "COMMIT PREPARED 'kept'");
    }
    run(admin, "DROP DATABASE kept");
  }

  @Test
  void theLimitHoldsAndZeroTurnsThemOff() throws SQLException {
    try {
      limitTo(3);
      for (int i = 0; i < 3; i++) {
        run(admin, "BEGIN", "PREPARE TRANSACTION 'n" + i + "'");
      }
      assertThat(state(admin, "BEGIN", "PREPARE TRANSACTION 'n3'")).isEqualTo("53200");
      run(admin, "COMMIT PREPARED 'n1'", "BEGIN", "PREPARE TRANSACTION 'n3'");
      limitTo(0);
      assertThat(state(admin, "BEGIN", "PREPARE TRANSACTION 'n4'")).isEqualTo("55000");
      run(admin, "COMMIT PREPARED 'n0'", "COMMIT PREPARED 'n2'", "ROLLBACK PREPARED 'n3'");
    } finally {
      limitTo(1000);
    }
  }

  private void limitTo(int max) throws SQLException {
    run(admin, "SET CLUSTER SETTING sql.max_prepared_transactions = " + max);
    await("the setting shows")
        .until(() -> rows(admin, "SHOW max_prepared_transactions").equals(List.of("" + max)));
  }

  @Test
  void aLargeTransactionKeepsItsSavepointsAndDeferredTriggers() throws SQLException {
    run(
        admin,
        "CREATE TABLE large (id int PRIMARY KEY, pad text)",
        "CREATE TABLE audit (n serial, rows bigint)",
        "CREATE FUNCTION count_rows() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN INSERT INTO"
            + " audit (rows) SELECT count(*) FROM large; RETURN NULL; END $$",
        "CREATE CONSTRAINT TRIGGER counted AFTER INSERT ON large INITIALLY DEFERRED FOR EACH ROW"
            + " WHEN (NEW.id = 1) EXECUTE FUNCTION count_rows()",
        "BEGIN",
        "INSERT INTO large SELECT i, repeat('x', 1000) FROM generate_series(1, 12000) i",
        "SAVEPOINT s",
        "UPDATE large SET pad = repeat('y', 1000)",
        "ROLLBACK TO s",
        "PREPARE TRANSACTION 'large'");
    String totals = "SELECT count(*), max(left(pad, 1)), (SELECT max(rows) FROM audit) FROM large";
    assertThat(rows(admin, totals)).containsExactly("0|null|null");
    run(admin, "COMMIT PREPARED 'large'");
    assertThat(rows(admin, totals)).containsExactly("12000|x|12000");
  }

  @Test
  void streamsBackupsAndClonesPassItAndHaveItFromItsCommitOn(@TempDir Path backups)
      throws SQLException {
    run(admin, "CREATE DATABASE source");
    try (Connection session = CLUSTER.connect(0, "massif", "source")) {
      run(
          session,
          "SET statement_timeout = '30s'",
          "CREATE TABLE t (note text PRIMARY KEY)",
          "CREATE PUBLICATION pub FOR TABLE t",
          "SELECT pg_create_logical_replication_slot('slot', 'pgoutput')",
          "BEGIN",
          "INSERT INTO t VALUES ('prepared-b')",
          "INSERT INTO t VALUES ('prepared-a')",
          "PREPARE TRANSACTION 'passed'",
          "INSERT INTO t VALUES ('later')");
      String changes =
          "SELECT substring(encode(data, 'escape') FROM 'later|prepared-.') FROM"
              + " pg_logical_slot_get_binary_changes('slot', NULL, NULL, 'proto_version', '1',"
              + " 'publication_names', 'pub') WHERE get_byte(data, 0) = ascii('I')";
      assertThat(rows(session, changes)).containsExactly("later");
      run(session, "BACKUP DATABASE source INTO '" + backups + "'");
      run(
          admin,
          "CREATE DATABASE cloned TEMPLATE source",
          "RESTORE DATABASE source FROM LATEST IN '" + backups + "' WITH new_db_name = 'earlier'");
      run(
          session,
          "COMMIT PREPARED 'passed'",
          "BACKUP DATABASE source INTO LATEST IN '" + backups + "'");
      assertThat(rows(session, changes)).containsExactly("prepared-b", "prepared-a");
      run(session, "SELECT pg_drop_replication_slot('slot')");
    }
    run(
        admin,
        "RESTORE DATABASE source FROM LATEST IN '" + backups + "' WITH new_db_name = 'afterwards'");
    assertThat(List.of(notesIn("cloned"), notesIn("earlier"), notesIn("afterwards")))
        .containsExactly(1, 1, 3);
  }

  private static int notesIn(String database) throws SQLException {
    try (Connection session = CLUSTER.connect(0, "massif", database)) {
      return rows(session, "TABLE t").size();
    }
  }

  @Test
  void aCopyIntoAnEmptyTableCanBePrepared() throws Exception {
    run(admin, "CREATE TABLE loaded (id int PRIMARY KEY, pad text)", "BEGIN");
    String lines =
        IntStream.range(0, 20_000)
            .mapToObj(i -> i + "\t" + "x".repeat(500) + "\n")
            .collect(Collectors.joining());
    admin
        .unwrap(PGConnection.class)
        .getCopyAPI()
        .copyIn("COPY loaded FROM STDIN", new StringReader(lines));
    run(admin, "PREPARE TRANSACTION 'loaded'");
    assertThat(rows(admin, "SELECT count(*) FROM loaded")).containsExactly("0");
    run(admin, "COMMIT PREPARED 'loaded'");
    assertThat(rows(admin, "SELECT count(*) FROM loaded")).containsExactly("20000");
  }
}
