package io.massifdb.sqltests.locks;

import static io.massifdb.sqltests.TestCluster.run;
import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.sqltests.TestCluster;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// The four modes of row locks conflict as in PostgreSQL, and foreign keys take the weakest.
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class KeyLocksTest {
  @RegisterExtension static final TestCluster CLUSTER = TestCluster.shared();
  private static final List<String> MODES =
      List.of("KEY SHARE", "SHARE", "NO KEY UPDATE", "UPDATE");

  @BeforeEach
  void fill() throws SQLException {
    try (Connection connection = CLUSTER.connect(0)) {
      run(
          connection,
          "CREATE TABLE IF NOT EXISTS parent (id int PRIMARY KEY, code int UNIQUE, balance int)",
          "CREATE TABLE IF NOT EXISTS whole (id int PRIMARY KEY) PARTITION BY LIST (id)",
          "CREATE TABLE IF NOT EXISTS one PARTITION OF whole FOR VALUES IN (1)",
          "CREATE TABLE IF NOT EXISTS rest PARTITION OF whole DEFAULT",
          "CREATE TABLE IF NOT EXISTS child (id int REFERENCES parent, code int REFERENCES parent"
              + " (code), piece int REFERENCES whole)",
          "CREATE TABLE IF NOT EXISTS lone (id int PRIMARY KEY, balance int)",
          "DELETE FROM child",
          "DELETE FROM whole",
          "INSERT INTO whole VALUES (1)",
          "DELETE FROM parent",
          "INSERT INTO parent VALUES (1, 10, 0), (2, 20, 0)",
          "INSERT INTO lone VALUES (1, 0) ON CONFLICT DO NOTHING");
    }
  }

  /// One digit for each mode that is asked for: 1 where the row is to be had.
  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      textBlock =
          """
          1110; SELECT * FROM parent FOR KEY SHARE
          1100; SELECT * FROM parent WHERE id = 1 FOR SHARE
          1000; SELECT * FROM parent WHERE id = 1 FOR NO KEY UPDATE
          0000; SELECT * FROM parent WHERE id = 1 FOR UPDATE
          1000; UPDATE parent SET balance = 1, code = 10 WHERE id = 1
          1000; INSERT INTO parent VALUES (1) ON CONFLICT (id) DO UPDATE SET balance = 2
          0000; UPDATE parent SET code = 11 WHERE id = 1
          0000; DELETE FROM parent WHERE id = 1
          1110; INSERT INTO child VALUES (1)
          1110; 'SET TRANSACTION ISOLATION LEVEL READ COMMITTED; INSERT INTO child VALUES (NULL, 10)'
          1000; MERGE INTO parent USING lone ON parent.id = lone.id WHEN MATCHED THEN UPDATE SET balance = 3
          """)
  void modesConflictAsInPostgresql(String expected, String held) throws SQLException {
    try (Connection holder = CLUSTER.connect(0);
        Connection other = CLUSTER.connect(1)) {
      run(holder, "BEGIN", held);
      StringBuilder found = new StringBuilder();
      for (String mode : MODES) {
        String query =
            "SELECT count(*) FROM (SELECT FROM parent WHERE id = 1 FOR " + mode + " %s) AS q";
        int free = number(other, query.formatted("SKIP LOCKED"));
        assertThat(state(other, query.formatted("NOWAIT"))).isEqualTo(free == 1 ? "ok" : "55P03");
        found.append(free);
      }
      run(holder, "ROLLBACK");
      assertThat(found).hasToString(expected);
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      textBlock =
          """
          SERIALIZABLE; DELETE FROM parent WHERE id = 1; INSERT INTO child VALUES (1)
          SERIALIZABLE; INSERT INTO child VALUES (1); DELETE FROM parent WHERE id = 1
          SERIALIZABLE; INSERT INTO child VALUES (NULL, 10); DELETE FROM parent WHERE id = 1
          SERIALIZABLE; UPDATE parent SET code = 11 WHERE id = 1; INSERT INTO child VALUES (NULL, 10)
          READ COMMITTED; DELETE FROM parent WHERE id = 1; INSERT INTO child VALUES (NULL, 10)
          READ COMMITTED; INSERT INTO child VALUES (1); DELETE FROM parent WHERE id = 1
          SERIALIZABLE; INSERT INTO child (piece) VALUES (1); UPDATE whole SET id = 2
          READ COMMITTED; INSERT INTO child (piece) VALUES (1); DELETE FROM one
          READ COMMITTED; INSERT INTO child VALUES (1); UPDATE parent SET id = 3 WHERE id = 1
          """)
  void theSecondOfARaceWaitsAndViolatesTheKey(String isolation, String first, String second)
      throws Exception {
    try (Connection one = CLUSTER.connect(0);
        Connection two = CLUSTER.connect(1);
        ExecutorService threads = Executors.newSingleThreadExecutor()) {
      run(two, "BEGIN ISOLATION LEVEL " + isolation, "SELECT * FROM lone");
      run(one, "BEGIN ISOLATION LEVEL " + isolation, first);
      Future<String> late = threads.submit(() -> state(two, second));
      awaitWaiter(late);
      run(one, "COMMIT");
      assertThat(late.get()).isEqualTo("23503");
    }
  }

  @Test
  void aKeyShareAdmitsUpdatesAndHoldsUpDeletions() throws Exception {
    try (Connection one = CLUSTER.connect(0);
        Connection two = CLUSTER.connect(1);
        ExecutorService threads = Executors.newSingleThreadExecutor()) {
      run(
          one,
          "BEGIN ISOLATION LEVEL READ COMMITTED",
          "SELECT * FROM lone WHERE id = 1 FOR KEY SHARE",
          "INSERT INTO child VALUES (1, 10)");
      run(two, "UPDATE lone SET balance = 5 WHERE id = 1", "UPDATE parent SET balance = 5");
      assertThat(number(one, "SELECT balance FROM lone WHERE id = 1")).isEqualTo(5);
      Future<String> late = threads.submit(() -> state(two, "DELETE FROM lone WHERE id = 1"));
      awaitWaiter(late);
      run(one, "COMMIT");
      assertThat(late.get()).isEqualTo("ok");
    }
  }

  @Test
  void aBulkLoadLocksNoParentsAndFailsIfOneGoes() throws SQLException {
    try (Connection one = CLUSTER.connect(0);
        Connection two = CLUSTER.connect(1)) {
      run(one, "INSERT INTO parent SELECT generate_series(3, 1001)");
      run(one, "BEGIN ISOLATION LEVEL REPEATABLE READ", "INSERT INTO child SELECT id FROM parent");
      run(two, "SET lock_timeout = '5s'", "DELETE FROM parent WHERE id = 1");
      assertThat(state(one, "COMMIT")).isEqualTo("40001");
    }
  }

  @Test
  void aChildDoesNotWaitForAParentThatIsBeingInserted() throws SQLException {
    try (Connection one = CLUSTER.connect(0);
        Connection two = CLUSTER.connect(1)) {
      run(
          one,
          "BEGIN",
          "INSERT INTO parent VALUES (3, 30), (1, 10) ON CONFLICT DO NOTHING",
          "INSERT INTO parent VALUES (4, 40)");
      assertThat(state(two, "INSERT INTO child VALUES (1, 10)")).isEqualTo("ok");
      assertThat(state(two, "INSERT INTO child VALUES (4)")).isEqualTo("23503");
    }
  }

  @Test
  void theLockOfACommittedChildDoesNotHideItsParent() throws SQLException {
    try (Connection connection = CLUSTER.connect(1)) {
      for (int i = 0; i < 20; i++) {
        run(connection, "INSERT INTO child VALUES (1)");
        assertThat(
                number(
                    connection,
                    "SELECT count(*) FROM (SELECT FROM parent FOR UPDATE SKIP LOCKED) AS q"))
            .isEqualTo(2);
      }
    }
  }

  @Test
  void twoHoldersOfAKeyShareThatBothDeleteAreADeadlock() throws Exception {
    try (Connection one = CLUSTER.connect(0);
        Connection two = CLUSTER.connect(1);
        ExecutorService threads = Executors.newSingleThreadExecutor()) {
      run(one, "BEGIN", "SELECT * FROM parent WHERE id = 1 FOR KEY SHARE");
      run(two, "BEGIN", "SELECT * FROM parent WHERE id = 1 FOR KEY SHARE");
      Future<String> late = threads.submit(() -> state(two, "DELETE FROM parent WHERE id = 1"));
      awaitWaiter(late);
      assertThat(List.of(state(one, "DELETE FROM parent WHERE id = 1"), late.get()))
          .containsExactlyInAnyOrder("ok", "40P01");
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      textBlock =
          """
          plain; ''; ''
          later; ''; DEFERRABLE INITIALLY DEFERRED
          pieces; PARTITION BY HASH (code); ''
          """)
  void forUpdateKeepsOutTheChildrenOfASecondaryKey(String name, String parts, String timing)
      throws Exception {
    try (Connection one = CLUSTER.connect(0);
        Connection two = CLUSTER.connect(1);
        ExecutorService threads = Executors.newSingleThreadExecutor()) {
      run(
          one,
          "CREATE TABLE %s (id int, code text COLLATE \"en-x-icu\" UNIQUE, PRIMARY KEY (id, code)) %s"
              .formatted(name, parts),
          "CREATE TABLE %1$s_entry (code text COLLATE \"en-x-icu\" REFERENCES %1$s (code) %2$s)"
              .formatted(name, timing));
      if (!parts.isEmpty()) {
        run(one, "CREATE TABLE piece PARTITION OF pieces FOR VALUES WITH (MODULUS 1, REMAINDER 0)");
      }
      run(one, "INSERT INTO " + name + " VALUES (1, 'a')");
      run(one, "BEGIN ISOLATION LEVEL READ COMMITTED", "SELECT FROM " + name + " FOR UPDATE");
      run(two, "SET default_transaction_isolation = 'read committed'");
      Future<String> late =
          threads.submit(() -> state(two, "INSERT INTO " + name + "_entry VALUES ('a')"));
      awaitWaiter(late);
      run(one, "DELETE FROM " + name, "COMMIT");
      assertThat(late.get()).isEqualTo("23503");
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      textBlock =
          """
          55P03; (id, v); UPDATE indexed SET v = 2
          55P03; (id, v); INSERT INTO indexed VALUES (1) ON CONFLICT (id) DO UPDATE SET v = 2
          ok; (id, (v + 1)); UPDATE indexed SET v = 2
          ok; (v, (id + 1)); UPDATE indexed SET v = 2 WHERE id = 1
          ok; (v, (id + 1)); INSERT INTO indexed VALUES (1) ON CONFLICT (id) DO UPDATE SET v = 2
          ok; (v) WHERE id > 0; UPDATE indexed SET v = 2
          """)
  void onlyAnIndexOfPlainColumnsMakesAKey(String expected, String index, String change)
      throws SQLException {
    try (Connection one = CLUSTER.connect(0);
        Connection two = CLUSTER.connect(1)) {
      run(
          one,
          "DROP TABLE IF EXISTS indexed",
          "CREATE TABLE indexed (id int PRIMARY KEY, v int)",
          "CREATE UNIQUE INDEX ON indexed " + index,
          "INSERT INTO indexed VALUES (1, 1)");
      for (String isolation : List.of("READ COMMITTED", "SERIALIZABLE")) {
        run(one, "BEGIN ISOLATION LEVEL " + isolation, change);
        assertThat(state(two, "SELECT FROM indexed FOR KEY SHARE NOWAIT")).isEqualTo(expected);
        run(one, "ROLLBACK");
      }
    }
  }

  /// A prepared writer holds its row by an intent, and a running one by a lock.
  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      textBlock =
          """
          ok; ON CONFLICT DO NOTHING; SELECT; COMMIT
          23505; ''; SELECT; COMMIT
          ok; ON CONFLICT DO NOTHING; PREPARE TRANSACTION 'writer'; COMMIT PREPARED 'writer'
          23505; ''; PREPARE TRANSACTION 'writer'; ROLLBACK PREPARED 'writer'
          """)
  void aDuplicateWaitsForTheWriterAndNotForALockerInTheQueue(
      String expected, String clause, String pause, String end) throws Exception {
    try (ExecutorService threads = Executors.newCachedThreadPool();
        Connection writer = CLUSTER.connect(0);
        Connection locker = CLUSTER.connect(1);
        Connection inserter = CLUSTER.connect(2)) {
      String begin = "BEGIN ISOLATION LEVEL READ COMMITTED";
      run(writer, begin, "UPDATE lone SET balance = 7 WHERE id = 1", pause);
      run(locker, begin);
      Future<String> locked = threads.submit(() -> state(locker, "SELECT FROM lone FOR UPDATE"));
      awaitWaiter(locked);
      run(inserter, begin, "SET lock_timeout = '10s'");
      Future<String> inserted =
          threads.submit(() -> state(inserter, "INSERT INTO lone VALUES (1, 0) " + clause));
      while (number(writer, "SELECT count(*) FROM pg_locks WHERE NOT granted") < 2) {
        assertThat(inserted).isNotDone();
      }
      run(writer, end);
      assertThat(locked.get()).isEqualTo("ok");
      assertThat(inserted.get()).isEqualTo(expected);
    }
  }

  @Test
  void theCommitLocksNothingForDeferredChecksThatWereUndone() throws SQLException {
    try (Connection one = CLUSTER.connect(0);
        Connection two = CLUSTER.connect(1)) {
      run(
          one,
          "CREATE TABLE undone (id int PRIMARY KEY)",
          "CREATE TABLE undone_entry (id int REFERENCES undone DEFERRABLE INITIALLY DEFERRED)",
          "INSERT INTO undone VALUES (1), (2)",
          "SET lock_timeout = '5s'");
      String begin = "BEGIN ISOLATION LEVEL READ COMMITTED";
      run(one, begin, "SAVEPOINT s", "DELETE FROM undone WHERE id = 1", "ROLLBACK TO s");
      run(two, "BEGIN", "LOCK TABLE undone_entry");
      assertThat(state(one, "COMMIT")).isEqualTo("ok");
      run(two, "ROLLBACK");

      // Of the parents, only those of the rows that stay are locked.
      run(one, begin, "INSERT INTO undone_entry VALUES (1)", "SAVEPOINT s");
      run(one, "INSERT INTO undone_entry VALUES (2)", "ROLLBACK TO s");
      run(two, "BEGIN", "SELECT FROM undone WHERE id = 2 FOR UPDATE");
      assertThat(state(one, "COMMIT")).isEqualTo("ok");
    }
  }

  /// The sizes put the keys in a list, in a spool, and in both. Each round keeps some references
  /// and undoes others, whose parents another transaction has locked.
  @ParameterizedTest
  @ValueSource(ints = {3, 200, 600})
  void rollbacksDropExactlyTheDeferredChecksOfUndoneRows(int size) throws SQLException {
    try (Connection one = CLUSTER.connect(0);
        Connection two = CLUSTER.connect(1)) {
      run(
          one,
          "DROP TABLE IF EXISTS kept, kept_entry",
          "CREATE TABLE kept (id int PRIMARY KEY)",
          "CREATE TABLE kept_entry (id int REFERENCES kept DEFERRABLE INITIALLY DEFERRED)",
          "INSERT INTO kept SELECT generate_series(-1, %d)".formatted(2 * size),
          "SET lock_timeout = '5s'");
      run(two, "BEGIN", "SELECT FROM kept WHERE id < 1 FOR UPDATE");
      String insert = "INSERT INTO kept_entry SELECT generate_series(%d, %d)";
      run(one, "BEGIN ISOLATION LEVEL READ COMMITTED");
      for (int first : List.of(1, size + 1)) {
        run(one, insert.formatted(first, first + size - 1), "SAVEPOINT outer_one");
        run(one, insert.formatted(-1, size), "SAVEPOINT inner_one", insert.formatted(0, size));
        run(one, "ROLLBACK TO inner_one", insert.formatted(-size, 0), "ROLLBACK TO outer_one");
      }
      run(one, "SAVEPOINT s");
      assertThat(state(one, "SET CONSTRAINTS ALL IMMEDIATE")).isEqualTo("ok");
      // A check locks its parent, so the free ones are those that no kept row refers to.
      assertThat(TestCluster.rows(two, "SELECT id FROM kept ORDER BY id FOR UPDATE SKIP LOCKED"))
          .containsExactly("-1", "0");
      run(one, "ROLLBACK TO s", "INSERT INTO kept_entry VALUES (-5)");
      assertThat(state(one, "COMMIT")).isEqualTo("23503");
    }
  }

  private static void awaitWaiter(Future<String> statement) throws SQLException {
    try (Connection watcher = CLUSTER.connect(2)) {
      TestCluster.awaitLockWait(watcher, statement);
      assertThat(statement).as("the statement waits").isNotDone();
    }
  }

  private static String state(Connection connection, String sql) {
    try {
      run(connection, sql);
      return "ok";
    } catch (SQLException e) {
      return e.getSQLState();
    }
  }

  private static int number(Connection connection, String sql) throws SQLException {
    try (Statement statement = connection.createStatement();
        ResultSet rows = statement.executeQuery(sql)) {
      rows.next();
      return rows.getInt(1);
    }
  }

  @Test
  void aKeyLockOnAnOwnNewRowDoesNotFailTheCommit() throws SQLException {
    try (Connection one = CLUSTER.connect(0)) {
      run(
          one,
          "BEGIN ISOLATION LEVEL READ COMMITTED",
          "INSERT INTO parent VALUES (77)",
          "SELECT * FROM parent FOR KEY SHARE",
          "TABLE child",
          "COMMIT");
      assertThat(TestCluster.rows(one, "SELECT id FROM parent WHERE id = 77"))
          .containsExactly("77");
    }
  }
}
