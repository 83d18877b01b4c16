package io.massifdb.sqltests.ddl;

import static io.massifdb.sqltests.TestCluster.rows;
import static io.massifdb.sqltests.TestCluster.run;
import static io.massifdb.testkit.Await.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.massifdb.sqltests.TestCluster;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Which DDL of two transactions conflicts, and what a transaction sees of the DDL of others.
@Tag("slow")
class ConcurrentDdlTest {
  @RegisterExtension static final TestCluster CLUSTER = new TestCluster(3);

  private static final List<String> LEVELS =
      List.of("READ COMMITTED", "REPEATABLE READ", "SERIALIZABLE");
  private static final AtomicInteger CASES = new AtomicInteger();
  private static Connection one;
  private static Connection two;

  /// Stands for a `#` in names, so that each case has its own objects.
  private int number = CASES.incrementAndGet();

  @BeforeAll
  static void connect() throws SQLException {
    one = CLUSTER.connect(0);
    two = CLUSTER.connect(1);
  }

  @AfterAll
  static void disconnect() throws SQLException {
    one.close();
    two.close();
  }

  private void sql(Connection session, String statements) throws SQLException {
    run(session, statements.replace("#", Integer.toString(number)).split(";", -1));
  }

  private List<String> ask(Connection session, String query) throws SQLException {
    return rows(session, query.replace("#", Integer.toString(number)));
  }

  /// The SQLSTATE of the commit of `slow`, if `fast` commits while it is open.
  private String race(String setup, String slow, String fast) throws SQLException {
    number = CASES.incrementAndGet();
    sql(one, setup);
    sql(one, "BEGIN ISOLATION LEVEL " + LEVELS.get(number % 3) + ";" + slow);
    try {
      sql(two, fast);
      try {
        sql(one, "COMMIT");
        return "00000";
      } catch (SQLException e) {
        return e.getSQLState();
      }
    } finally {
      sql(one, "ROLLBACK");
    }
  }

  @Test
  @Timeout(60)
  void theLaterOfTwoThatWaitForEachOtherIsTheVictim() throws Exception {
    sql(one, "CREATE TABLE a#(); CREATE TABLE b#(); BEGIN; LOCK a#");
    sql(two, "BEGIN; LOCK b#");
    FutureTask<List<String>> older = new FutureTask<>(() -> ask(one, "SELECT count(*) FROM b#"));
    Thread.ofVirtual().start(older);
    try {
      awaitWaiter();
      // The second wait must begin clearly later, because that decides who the victim is.
      Thread.sleep(300);
      assertThatThrownBy(() -> ask(two, "TABLE a#"))
          .isInstanceOfSatisfying(
              SQLException.class, e -> assertThat(e.getSQLState()).isEqualTo("40P01"));
    } finally {
      sql(two, "ROLLBACK");
    }
    assertThat(older.get()).containsExactly("0");
    sql(one, "COMMIT");
  }

  @Test
  @Timeout(60)
  void readCommittedPlansAStatementAgainThatWaitedForANewPartition() throws Exception {
    sql(
        one,
        "CREATE TABLE d#(k int) PARTITION BY LIST (k); BEGIN ISOLATION LEVEL READ COMMITTED; SELECT"
            + " 1");
    sql(two, "BEGIN; CREATE TABLE a# PARTITION OF d# FOR VALUES IN (1)");
    FutureTask<List<String>> waiting =
        new FutureTask<>(() -> ask(one, "INSERT INTO d# VALUES (1) RETURNING k"));
    Thread.ofVirtual().start(waiting);
    try {
      awaitWaiter();
      sql(two, "COMMIT");
      assertThat(waiting.get()).containsExactly("1");
    } finally {
      sql(one, "COMMIT");
    }
    assertThat(ask(two, "TABLE a#")).containsExactly("1");
  }

  @Test
  @Timeout(60)
  void aTransactionThatAChangeWaitsForGoesOnToItsOtherTables() throws Exception {
    sql(one, "CREATE TABLE a#(i int); CREATE TABLE b#(i int); BEGIN; INSERT INTO a# VALUES (1)");
    FutureTask<Void> change =
        new FutureTask<>(() -> {
          sql(two, "TRUNCATE a#, b#");
          return null;
        });
    Thread.ofVirtual().start(change);
    try {
      awaitWaiter();
      sql(one, "INSERT INTO b# VALUES (1)");
    } finally {
      sql(one, "COMMIT");
    }
    change.get();
    assertThat(ask(one, "TABLE a# UNION ALL TABLE b#")).isEmpty();
  }

  private static void awaitWaiter() throws SQLException {
    try (Connection watcher = CLUSTER.connect(2)) {
      eventually(
          () -> assertThat(rows(watcher, "SELECT 1 FROM pg_locks WHERE NOT granted")).isNotEmpty());
    }
  }

  @RepeatedTest(5)
  @Timeout(60)
  void aTableAndItsPartitionsAreChangedAtOnce() throws Exception {
    sql(
        one,
        """
        CREATE TABLE u#(id int PRIMARY KEY); CREATE TABLE d#(k int, u int) PARTITION BY LIST (k);
        CREATE TABLE a# PARTITION OF d# FOR VALUES IN (1); CREATE TABLE b# PARTITION OF d# DEFAULT;
        INSERT INTO u# VALUES (1); INSERT INTO d# VALUES (1, 1), (2, 1)\
        """);
    List<Callable<Void>> changes = new ArrayList<>();
    for (String ddl :
        List.of(
            "ALTER TABLE d# ADD FOREIGN KEY (u) REFERENCES u#",
            "CREATE INDEX ON a#(u) WHERE u > 0",
            "CREATE INDEX ON a#(k) WHERE u > 0",
            "CREATE INDEX ON b#(u) WHERE u > 0")) {
      Connection session = CLUSTER.connect(changes.size() % 3);
      changes.add(() -> {
        try (session) {
          sql(session, ddl);
        }
        return null;
      });
    }
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      for (Future<Void> each : threads.invokeAll(changes)) {
        each.get();
      }
    }
    assertThat(ask(one, "SELECT count(*) FROM pg_indexes WHERE tablename IN ('a#', 'b#')"))
        .containsExactly("3");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "INSERT INTO child# VALUES (9); ALTER TABLE child# DETACH PARTITION part#",
        "DELETE FROM parent#; ALTER TABLE child# DETACH PARTITION part#",
        "INSERT INTO loose# VALUES (5); ALTER TABLE child# ATTACH PARTITION loose# FOR VALUES IN"
            + " (5)"
      })
  void aPartitionDoesNotMoveAwayFromItsDeferredChecks(String statements) throws SQLException {
    sql(
        one,
        """
        CREATE TABLE parent#(id int PRIMARY KEY);
        CREATE TABLE child#(p int REFERENCES parent# INITIALLY DEFERRED) PARTITION BY LIST (p);
        CREATE TABLE part# PARTITION OF child# DEFAULT;
        CREATE TABLE loose#(p int REFERENCES parent# INITIALLY DEFERRED);
        INSERT INTO parent# VALUES (1); INSERT INTO child# VALUES (1); BEGIN
        """);
    try {
      assertThatThrownBy(() -> sql(one, statements + "; COMMIT"))
          .isInstanceOfSatisfying(
              SQLException.class, e -> assertThat(e.getSQLState()).isEqualTo("55006"));
    } finally {
      sql(one, "ROLLBACK");
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          ""                                        | CREATE TABLE a#(i serial PRIMARY KEY) | CREATE TABLE b#(i serial PRIMARY KEY)
          CREATE TABLE a#(i int)                    | ALTER TABLE a# ADD x int              | CREATE TEMP TABLE b#(i int)
          CREATE TABLE a#(i int); CREATE TABLE b#() | CREATE INDEX ON a#(i)                 | DROP TABLE b# CASCADE
          CREATE TABLE a#(i int); CREATE TABLE b#() | TRUNCATE a#                           | ALTER TABLE b# RENAME TO c#
          CREATE TABLE a#(i int)                    | CREATE VIEW v# AS TABLE a#            | CREATE VIEW w# AS TABLE a#
          CREATE TYPE e# AS ENUM ('x')              | CREATE TABLE a#(e e#)                 | CREATE TABLE b#(e e#)
          CREATE SCHEMA s#; CREATE SCHEMA t#        | CREATE TABLE s#.a()                   | DROP SCHEMA t#
          CREATE ROLE r#; CREATE ROLE q#            | DROP ROLE r#                          | ALTER ROLE q# LOGIN
          CREATE ROLE r#; CREATE TABLE a#(); CREATE TABLE b#() | GRANT SELECT ON a# TO r#   | GRANT SELECT ON b# TO r#
          CREATE TABLE a#(); CREATE TABLE b#(); CREATE VIEW v# AS SELECT 1 FROM b# | DROP TABLE a# | ALTER TABLE b# ADD x int
          """)
  void ddlOnUnrelatedObjectsCommitsInEitherOrder(String setup, String first, String second)
      throws SQLException {
    assertThat(race(setup, first, second)).isEqualTo("00000");
    assertThat(race(setup, second, first)).isEqualTo("00000");
    String objects = "SELECT relname, relnatts FROM pg_class WHERE relname LIKE '%#'";
    String permanent = objects + " AND relpersistence <> 't' ORDER BY 1";
    assertThat(ask(one, permanent)).isEqualTo(ask(two, permanent));
    // Another node learns of a temporary table when it renews its lease (ADR 0185).
    String all = objects + " ORDER BY 1";
    eventually(() -> assertThat(ask(one, all)).isEqualTo(ask(two, all)));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          ""                           | CREATE TABLE a#()                | CREATE SEQUENCE a#
          ""                           | CREATE TABLE a#(i int UNIQUE)    | CREATE TABLE a#_i_key()
          ""                           | CREATE SCHEMA s#                 | CREATE SCHEMA s#
          ""                           | CREATE ROLE r#                   | CREATE ROLE r#
          CREATE TABLE a#()            | ALTER TABLE a# RENAME TO b#      | CREATE TABLE b#()
          CREATE TABLE a#()            | ALTER TABLE a# ADD x int         | COMMENT ON TABLE a# IS 'x'
          CREATE SCHEMA s#             | DROP SCHEMA s#                   | CREATE TABLE s#.a()
          CREATE SCHEMA s#; CREATE TABLE a#() | DROP SCHEMA s#            | ALTER TABLE a# SET SCHEMA s#
          CREATE TYPE e# AS ENUM ('x') | DROP TYPE e#                     | CREATE TABLE a#(e e#[])
          CREATE TYPE e# AS ENUM ('x') | ALTER TYPE e# ADD VALUE 'y'      | CREATE DOMAIN d# AS e#
          CREATE TYPE e# AS ENUM ('x') | DROP TYPE e#                     | CREATE TABLE a#(t text CHECK (t::e# IS NOT NULL))
          CREATE TYPE e# AS ENUM ('x'); CREATE TABLE a#(e e#) | ALTER TYPE e# ADD VALUE 'y' | CREATE TABLE b#(LIKE a#)
          CREATE TABLE a#(i int)       | DROP TABLE a#                    | CREATE VIEW v# AS TABLE a#
          CREATE TABLE a#(i int)       | ALTER TABLE a# RENAME i TO j     | CREATE VIEW v# AS TABLE a#
          CREATE TABLE a#(i int PRIMARY KEY) | DROP TABLE a#              | CREATE TABLE b#(i int REFERENCES a#)
          CREATE SEQUENCE n#           | DROP SEQUENCE n#                 | CREATE TABLE a#(i int DEFAULT nextval('n#'))
          CREATE SEQUENCE n#           | DROP SEQUENCE n#                 | CREATE DOMAIN d# AS int DEFAULT nextval('n#')
          CREATE TYPE e# AS ENUM ('x') | DROP TYPE e#                     | CREATE TABLE a#(t text CHECK (t::e# = 'x'))
          CREATE TYPE e# AS ENUM ('x') | ALTER TYPE e# RENAME VALUE 'x' TO 'y' | CREATE VIEW v# AS SELECT 'x'::e#::text
          CREATE ROLE r#; CREATE TABLE a#() | DROP ROLE r#                | GRANT SELECT ON a# TO r#
          CREATE ROLE r#               | ALTER ROLE r# RENAME TO q#       | CREATE SCHEMA s# AUTHORIZATION r#
          CREATE ROLE r#; CREATE ROLE q#; CREATE ROLE p#; CREATE ROLE o#; GRANT q# TO p#; GRANT o# TO r# | GRANT r# TO q# | GRANT p# TO o#
          """)
  void ofTwoThatDependOnEachOtherTheLaterWaits(String setup, String first, String second)
      throws Exception {
    assertThat(outcome(setup, first, second, true)).isEqualTo(outcome(setup, first, second, false));
    assertThat(outcome(setup, second, first, true)).isEqualTo(outcome(setup, second, first, false));
  }

  /// The SQLSTATE of `later`, which begins before or after the commit of `earlier`.
  private String outcome(String setup, String earlier, String later, boolean overlap)
      throws Exception {
    number = CASES.incrementAndGet();
    sql(one, setup);
    sql(one, "BEGIN ISOLATION LEVEL " + LEVELS.get(number % 3) + ";" + earlier);
    // The server cannot retry a block that has a savepoint.
    FutureTask<String> second =
        new FutureTask<>(() -> {
          try {
            sql(
                two,
                "BEGIN ISOLATION LEVEL "
                    + LEVELS.get(number % 4 / 2 * 2)
                    + "; SAVEPOINT s;"
                    + later
                    + "; COMMIT");
            return "00000";
          } catch (SQLException e) {
            sql(two, "ROLLBACK");
            return e.getSQLState();
          }
        });
    try (Connection watcher = CLUSTER.connect(2)) {
      if (overlap) {
        Thread.ofVirtual().start(second);
        while (rows(watcher, "SELECT 1 FROM pg_locks WHERE NOT granted").isEmpty()) {
          assertThat(second).as("%s after %s", later, earlier).isNotDone();
        }
      }
    } finally {
      sql(one, "COMMIT");
    }
    second.run();
    return second.get();
  }

  @Test
  void serializableDdlReliesOnWhatItFoundAbsent() throws SQLException {
    sql(one, "BEGIN ISOLATION LEVEL SERIALIZABLE; DROP TABLE IF EXISTS a#; CREATE TABLE b#()");
    sql(
        two,
        "BEGIN ISOLATION LEVEL SERIALIZABLE; DROP TABLE IF EXISTS b#; CREATE TABLE a#(); COMMIT");
    assertFails(() -> sql(one, "COMMIT"), "40001");
  }

  private static void assertFails(ThrowingCallable call, String state) {
    assertThatThrownBy(call)
        .isInstanceOfSatisfying(
            SQLException.class, e -> assertThat(e.getSQLState()).isEqualTo(state));
  }

  @ParameterizedTest
  @ValueSource(strings = {"SELECT 1", "CREATE TABLE own#(i int)"})
  void readCommittedSeesTheDdlOfOthersAtItsNextStatement(String own) throws SQLException {
    sql(one, "CREATE TABLE used#(i int); CREATE TABLE altered#(i int); CREATE TABLE dropped#()");
    sql(
        one,
        "BEGIN ISOLATION LEVEL READ COMMITTED; TABLE used#;"
            + own
            + "; SAVEPOINT s; CREATE TABLE undone#()");
    try {
      sql(
          two,
          "CREATE TABLE made# AS SELECT 1 AS a; ALTER TABLE altered# ADD j int DEFAULT 2; DROP"
              + " TABLE dropped#");
      assertThat(ask(one, "TABLE made#")).containsExactly("1");
      assertFails(() -> sql(one, "TABLE dropped#"), "42P01");
      sql(one, "ROLLBACK TO s");
      assertThat(ask(one, "INSERT INTO altered# VALUES (1) RETURNING *")).containsExactly("1|2");
      sql(one, "INSERT INTO made# SELECT 2; COMMIT");
    } finally {
      sql(one, "ROLLBACK");
    }
    assertThat(ask(two, "TABLE made#")).containsExactlyInAnyOrder("1", "2");
    assertThat(ask(two, "SELECT to_regclass('own#') IS NOT NULL, to_regclass('undone#') IS NULL"))
        .containsExactly(own.startsWith("CREATE") ? "t|t" : "f|t");
  }

  @ParameterizedTest
  @CsvSource({"REPEATABLE READ, 0", "SERIALIZABLE, 1"})
  void aNewTableHasItsRowsOnlyIfTheSnapshotAdvances(String level, String rows) throws SQLException {
    sql(one, "CREATE TABLE used#(i int); BEGIN ISOLATION LEVEL " + level + "; TABLE used#");
    try {
      sql(two, "CREATE TABLE made# AS SELECT 1 AS a");
      assertThat(ask(one, "SELECT count(*) FROM made#")).containsExactly(rows);
    } finally {
      sql(one, "ROLLBACK");
    }
  }

  @ParameterizedTest
  @CsvSource({"REPEATABLE READ, 40001", "SERIALIZABLE, 23514", "READ COMMITTED, 23514"})
  void aConstraintIsCheckedAgainstRowsThatCameAfterTheSnapshot(String level, String state)
      throws SQLException {
    sql(one, "CREATE TABLE used#(i int); CREATE TABLE a#(i int)");
    sql(one, "BEGIN ISOLATION LEVEL " + level + "; TABLE used#");
    try {
      sql(two, "CREATE TABLE other#(); INSERT INTO a# VALUES (-1)");
      assertFails(() -> sql(one, "ALTER TABLE a# ADD CHECK (i > 0); COMMIT"), state);
    } finally {
      sql(one, "ROLLBACK");
    }
  }

  /// In blocks, which the server cannot retry behind the client's back.
  @Test
  void eightSessionsOnTheirOwnObjectsNeverConflict() throws Exception {
    List<Future<?>> sessions = new ArrayList<>();
    try (ExecutorService threads = Executors.newFixedThreadPool(8)) {
      for (int i = 0; i < 8; i++) {
        int session = i;
        sessions.add(
            threads.submit(() -> {
              migrate(session);
              return null;
            }));
      }
      for (Future<?> session : sessions) {
        session.get();
      }
    }
    assertThat(rows(two, "SELECT count(*) FROM pg_class WHERE relname ~ '^kept_'"))
        .containsExactly("16");
  }

  private static void migrate(int session) throws SQLException {
    try (Connection connection = CLUSTER.connect(session % 3)) {
      for (int round = 0; round < 2; round++) {
        String script =
            """
            BEGIN ISOLATION LEVEL %1$s; CREATE TABLE t#(id serial PRIMARY KEY, a int); INSERT INTO t#(a) VALUES (1);
            CREATE TEMP TABLE scratch(i int) ON COMMIT DROP; CREATE VIEW v# AS SELECT a FROM t#; COMMIT;
            CREATE INDEX ON t#(a);
            BEGIN ISOLATION LEVEL %1$s; TABLE v#; ALTER TABLE t# ADD b text CHECK (b <> ''); DROP VIEW v#; COMMIT;
            BEGIN ISOLATION LEVEL %1$s; CREATE TABLE kept_#(); DROP TABLE t#; COMMIT\
            """
                .formatted(LEVELS.get((session + round) % 3));
        run(connection, script.replace("#", session + "_" + round).split(";", -1));
      }
    }
  }
}
