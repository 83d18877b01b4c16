package io.massifdb.sqltests.locks;

import static io.massifdb.sqltests.TestCluster.run;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.massifdb.sqltests.TestCluster;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// A statement locks the rows that PostgreSQL would lock: no fewer, and no others.
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("slow")
class RowLocksTest {
  @RegisterExtension static final TestCluster CLUSTER = TestCluster.shared();

  @BeforeAll
  static void fill() throws SQLException {
    try (Connection connection = CLUSTER.connect(0)) {
      run(
          connection,
          "CREATE TABLE t (id int PRIMARY KEY, indexed int, plain int)",
          "CREATE INDEX ON t (indexed)",
          "INSERT INTO t SELECT i, 10 - i, i * 4 % 9 FROM generate_series(1, 9) i",
          "ALTER TABLE t SPLIT AT VALUES (5)",
          "CREATE TABLE u (id int PRIMARY KEY, ref int)",
          "INSERT INTO u VALUES (1, 3), (2, 7), (3, 70)",
          "CREATE VIEW v AS SELECT id, plain FROM t WHERE id > 7");
    }
  }

  /// A scan of the whole table would be cheapest, and would make the two transactions conflict.
  @Test
  void writersOfDifferentRowsOfASmallTableBothCommit() throws SQLException {
    try (Connection first = CLUSTER.connect(0);
        Connection second = CLUSTER.connect(1)) {
      run(
          first,
          "CREATE TABLE branches (id int UNIQUE, balance int)",
          "INSERT INTO branches SELECT i, 0 FROM generate_series(1, 10) i",
          "ANALYZE branches",
          "BEGIN",
          "UPDATE branches SET balance = balance + 1 WHERE id = 1");
      run(second, "BEGIN", "UPDATE branches SET balance = balance + 2 WHERE id = 2");
      run(first, "COMMIT");
      run(second, "COMMIT");
      assertThat(numbers(first, "SELECT balance FROM branches WHERE id < 4 ORDER BY id"))
          .containsExactly(1, 2, 0);
    }
  }

  private static List<Integer> numbers(Connection connection, String sql) throws SQLException {
    List<Integer> numbers = new ArrayList<>();
    try (Statement statement = connection.createStatement();
        ResultSet rows = statement.executeQuery(sql)) {
      while (rows.next()) {
        numbers.add(rows.getInt(1));
      }
    }
    return numbers;
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      textBlock =
          """
          [1, 2]; SELECT * FROM t ORDER BY id LIMIT 2 FOR UPDATE
          [1, 2]; SELECT * FROM t ORDER BY id LIMIT 1 OFFSET 1 FOR UPDATE
          [8, 9]; SELECT * FROM t ORDER BY indexed LIMIT 2 FOR UPDATE
          [7, 9]; SELECT * FROM t ORDER BY plain LIMIT 2 FOR SHARE
          [2];    SELECT * FROM t ORDER BY -plain LIMIT 1 FOR UPDATE SKIP LOCKED
          [4];    SELECT * FROM t WHERE id IN (4, 5, 6) ORDER BY id LIMIT 1 FOR UPDATE
          [3];    SELECT * FROM u JOIN t ON t.id = u.ref WHERE u.id = 1 FOR UPDATE
          [7];    SELECT u.id FROM u JOIN t ON t.id = u.ref ORDER BY plain LIMIT 1 FOR UPDATE OF t
          [];     SELECT * FROM u JOIN t ON t.id = u.ref FOR UPDATE OF u
          [8];    SELECT * FROM t a JOIN t b ON b.id = a.indexed WHERE a.id = 2 FOR UPDATE OF b
          [9];    SELECT * FROM t WHERE id = (SELECT max(id) FROM t) FOR UPDATE
          [3, 7]; SELECT * FROM t WHERE EXISTS (SELECT FROM u WHERE ref = t.id) FOR UPDATE
          [4];    SELECT * FROM (SELECT * FROM t WHERE id = 4 FOR UPDATE) q
          [4];    SELECT * FROM (SELECT * FROM t WHERE id = 4) q FOR UPDATE
          [8, 9]; SELECT max(id) FROM (SELECT * FROM t WHERE id > 7 FOR UPDATE) q
          [3, 7]; SELECT (SELECT plain FROM t WHERE t.id = u.ref FOR UPDATE) FROM u
          [4];    WITH q AS (SELECT * FROM t WHERE id = 4 FOR UPDATE) SELECT * FROM q, t
          [];     WITH q AS (SELECT * FROM t) SELECT * FROM q FOR UPDATE
          [8, 9]; SELECT * FROM v FOR UPDATE
          [1];    UPDATE t SET indexed = 0 WHERE to_char(plain, 'FM9') = '4'
          [3];    SELECT t.tableoid FROM t JOIN (VALUES (3)) x (id) USING (id) FOR UPDATE OF t
          [4];    INSERT INTO u SELECT id, 0 FROM t WHERE id = 4 FOR SHARE
          [4];    UPDATE u SET ref = (SELECT plain FROM t WHERE id = 4 FOR UPDATE)
          [1];    UPDATE t SET plain = (SELECT max(plain) FROM t) WHERE id = 1
          [3, 7]; UPDATE t SET plain = 0 FROM u WHERE u.ref = t.id
          [3, 7]; DELETE FROM t WHERE id IN (SELECT ref FROM u)
          [3, 7]; MERGE INTO t USING u ON t.id = u.ref WHEN MATCHED THEN UPDATE SET plain = 0
          """)
  void locksExactly(String expected, String sql) throws SQLException {
    try (Connection holder = CLUSTER.connect(0);
        Connection other = CLUSTER.connect(1)) {
      run(holder, "BEGIN", sql);
      List<Integer> locked = numbers(other, "SELECT id FROM t ORDER BY id");
      locked.removeAll(numbers(other, "SELECT id FROM t FOR UPDATE SKIP LOCKED"));
      run(holder, "ROLLBACK");
      assertThat(locked).hasToString(expected);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"id = 3", "id < 5", "indexed = 7", "id IN (SELECT ref FROM u)"})
  void everyWayToARowHeedsNowaitAndTheLockTimeout(String condition) throws SQLException {
    try (Connection holder = CLUSTER.connect(0);
        Connection other = CLUSTER.connect(1)) {
      run(holder, "BEGIN", "SELECT * FROM t WHERE id = 3 FOR UPDATE");
      run(other, "SET statement_timeout = '5s'");
      String query = "SELECT * FROM t WHERE " + condition + " FOR UPDATE";
      assertThatThrownBy(() -> run(other, "SELECT * FROM (" + query + " NOWAIT) q"))
          .hasFieldOrPropertyWithValue("SQLState", "55P03");
      run(other, "SET lock_timeout = 100");
      for (String sql :
          List.of(query, "EXPLAIN ANALYZE " + query, "UPDATE t SET plain = 1 WHERE " + condition)) {
        assertThatThrownBy(() -> run(other, sql))
            .as(sql)
            .hasFieldOrPropertyWithValue("SQLState", "55P03");
      }
      run(holder, "ROLLBACK");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"serializable", "read committed"})
  void workersOfAQueueNeitherWaitNorConflict(String isolation) throws SQLException {
    for (String order : List.of("id", "due", "-rank")) {
      String next =
          "SELECT id FROM job WHERE NOT done ORDER BY " + order + " LIMIT 1 FOR UPDATE SKIP LOCKED";
      takeTurns(isolation, "UPDATE job SET done = true WHERE id = (" + next + ") RETURNING id");
      takeTurns(isolation, "DELETE FROM job WHERE id IN (" + next + ") RETURNING id");
      takeTurns(
          isolation,
          "WITH n AS ("
              + next
              + ") UPDATE job SET done = true FROM n WHERE n.id = job.id RETURNING job.id");
    }
  }

  /// A scheduler joins its queue with other tables, and must not fail because a job has arrived.
  @ParameterizedTest
  @ValueSource(
      strings = {
        "SET enable_hashjoin = off; SET enable_mergejoin = off",
        "SET enable_lookupjoin = off; SET enable_mergejoin = off",
        "SET enable_lookupjoin = off; SET enable_mergejoin = off; SET flow_min_rows = 0"
      })
  void aNewJobIsNoConflictForAWorkerThatJoins(String join) throws SQLException {
    try (Connection worker = CLUSTER.connect(0);
        Connection other = CLUSTER.connect(1)) {
      run(
          worker,
          "DROP TABLE IF EXISTS kind, task",
          "CREATE TABLE kind (id int PRIMARY KEY, paused bool)",
          "CREATE TABLE task (id int PRIMARY KEY, kind int, state text, due int)",
          "CREATE INDEX ON task (state, kind)",
          "INSERT INTO kind VALUES (1, false)",
          "INSERT INTO task SELECT i, i, 'queued', i FROM generate_series(1, 2000) i",
          "ALTER TABLE task SPLIT AT VALUES (1000)",
          "ANALYZE kind, task",
          join,
          "BEGIN");
      String next =
          "SELECT task.id FROM task JOIN kind ON kind.id = task.kind AND NOT paused"
              + " WHERE state = 'queued' ORDER BY due LIMIT 5 FOR UPDATE OF task SKIP LOCKED";
      assertThat(numbers(worker, next)).containsExactly(1);
      run(other, "INSERT INTO task VALUES (0, 1, 'queued', 0)", "SELECT * FROM task");

      run(worker, "UPDATE task SET state = 'running' WHERE id = 1", "COMMIT");

      assertThat(numbers(other, next)).containsExactly(0);
    }
  }

  /// The search for candidates is not validated, so a row must be tested again under its lock.
  @ParameterizedTest
  @ValueSource(
      strings = {
        "chore",
        "(SELECT * FROM chore WHERE random() < 2) chore",
        "chore JOIN u ON u.id = chore.owner",
        "chore JOIN (SELECT id AS owner FROM u) o USING (owner)",
        "(SELECT * FROM chore WHERE EXISTS (SELECT FROM u WHERE u.id = owner)) chore"
      })
  void aWorkerGetsNoJobThatWasDoneAfterItsSnapshot(String tables) throws SQLException {
    try (Connection worker = CLUSTER.connect(0);
        Connection other = CLUSTER.connect(1)) {
      run(
          other,
          "DROP TABLE IF EXISTS chore",
          "CREATE TABLE chore (id int PRIMARY KEY, owner int, done bool, size int)",
          "INSERT INTO chore SELECT i, 1, false, 0 FROM generate_series(1, 4) i");
      run(worker, "BEGIN", "SELECT count(*) FROM t");
      run(
          other,
          "UPDATE chore SET done = true WHERE id = 1",
          "UPDATE chore SET size = 5 WHERE id = 2");

      String next =
          "SELECT chore.id * 10 + size FROM %s WHERE NOT done".formatted(tables)
              + " ORDER BY chore.id * 2 LIMIT 2 FOR UPDATE OF chore SKIP LOCKED";
      assertThat(numbers(worker, next)).containsExactly(25, 30);
      run(worker, "COMMIT");
    }
  }

  /// The lock on the first job advances the snapshot, at which that job also lies further ahead.
  @Test
  void aWorkerThatJoinsGetsNoJobTwice() throws SQLException {
    try (Connection worker = CLUSTER.connect(0);
        Connection other = CLUSTER.connect(1)) {
      run(
          other,
          "CREATE TABLE errand (id int PRIMARY KEY, owner int, due int)",
          "CREATE INDEX errand_due ON errand (due) INCLUDE (owner)",
          "INSERT INTO errand SELECT i, 1, i FROM generate_series(1, 5000) i",
          "ANALYZE errand, u");
      run(worker, "SET enable_hashjoin = off", "BEGIN", "SELECT count(*) FROM t");
      run(other, "UPDATE errand SET due = 7 WHERE id = 1", "DELETE FROM errand WHERE id = 2");

      assertThat(
              numbers(
                  worker,
                  "SELECT errand.id FROM errand JOIN u ON u.id = owner ORDER BY due LIMIT 6"
                      + " FOR UPDATE OF errand SKIP LOCKED"))
          .containsExactlyInAnyOrder(1, 3, 4, 5, 6, 7);
      run(worker, "COMMIT");
    }
  }

  private static void takeTurns(String isolation, String take) throws SQLException {
    try (Connection one = CLUSTER.connect(0);
        Connection two = CLUSTER.connect(1)) {
      run(
          one,
          "DROP TABLE IF EXISTS job",
          "CREATE TABLE job (id int PRIMARY KEY, done bool, due int, rank int)",
          "CREATE INDEX ON job (due) WHERE NOT done",
          "INSERT INTO job SELECT i, false, i, -i FROM generate_series(1, 3) i",
          "ANALYZE job");
      String begin = "BEGIN ISOLATION LEVEL " + isolation;
      run(one, begin);
      run(two, "SET statement_timeout = '5s'", begin);
      assertThat(numbers(one, take)).as(take).containsExactly(1);
      assertThat(numbers(two, take)).as(take).containsExactly(2);
      run(one, "COMMIT");
      assertThat(numbers(two, take)).as(take).containsExactly(3);
      run(two, "COMMIT");
      assertThat(numbers(one, take)).as(take).isEmpty();
    }
  }

  @Test
  void aLockedTableIsNotWrittenUntilTheCommit() throws SQLException {
    try (Connection holder = CLUSTER.connect(0);
        Connection other = CLUSTER.connect(1)) {
      run(holder, "BEGIN", "LOCK TABLE u IN EXCLUSIVE MODE", "UPDATE u SET ref = ref");
      assertThatThrownBy(() -> run(other, "BEGIN", "LOCK u NOWAIT"))
          .hasFieldOrPropertyWithValue("SQLState", "55P03");
      run(other, "ROLLBACK", "SET statement_timeout = 300");
      assertThatThrownBy(() -> run(other, "DELETE FROM u WHERE id = 99"))
          .hasFieldOrPropertyWithValue("SQLState", "57014");
      run(holder, "COMMIT");
      run(other, "SET statement_timeout = '5s'", "DELETE FROM u WHERE id = 99");
    }
  }

  @Test
  void aFailedBlockHoldsNothing() throws SQLException {
    try (Connection holder = CLUSTER.connect(0);
        Connection other = CLUSTER.connect(1)) {
      run(holder, "BEGIN", "SELECT * FROM t WHERE id = 3 FOR UPDATE");
      assertThatThrownBy(() -> run(holder, "SELECT 1 / 0")).isInstanceOf(SQLException.class);
      assertThat(numbers(other, "SELECT id FROM t WHERE id = 3 FOR UPDATE NOWAIT"))
          .containsExactly(3);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"serializable", "repeatable read", "read committed"})
  void r12AParentMayChangeButNotGo(String isolation) throws SQLException {
    try (Connection child = CLUSTER.connect(0);
        Connection parent = CLUSTER.connect(1)) {
      run(
          parent,
          "DROP TABLE IF EXISTS child, parent",
          "CREATE TABLE parent (id int PRIMARY KEY, n int)",
          "CREATE TABLE child (id int PRIMARY KEY REFERENCES parent)",
          "INSERT INTO parent VALUES (1, 0), (2, 0)");
      run(child, "BEGIN ISOLATION LEVEL " + isolation, "INSERT INTO child VALUES (1)");
      // The read pushes the child's commit beyond the change.
      run(parent, "UPDATE parent SET n = 1", "SELECT * FROM child");
      run(child, "COMMIT", "BEGIN ISOLATION LEVEL " + isolation, "INSERT INTO child VALUES (2)");
      run(parent, "SET lock_timeout = '100ms'");
      assertThatThrownBy(() -> run(parent, "DELETE FROM parent WHERE id = 2"))
          .hasFieldOrPropertyWithValue("SQLState", "55P03");
      run(child, "ROLLBACK");
      run(parent, "RESET lock_timeout");
      assertThatThrownBy(() -> run(parent, "EXPLAIN ANALYZE DELETE FROM parent"))
          .hasFieldOrPropertyWithValue("SQLState", "23503");
      assertThat(numbers(parent, "SELECT id FROM child")).containsExactly(1);
    }
  }

  /// The row is read before it is locked there.
  @ParameterizedTest
  @ValueSource(strings = {"serializable", "repeatable read", "read committed"})
  void noUpdateThroughAJoinIsLost(String isolation) throws Exception {
    try (Connection connection = CLUSTER.connect(0);
        ExecutorService threads = Executors.newFixedThreadPool(8)) {
      run(
          connection,
          "DROP TABLE IF EXISTS c",
          "CREATE TABLE c (id int PRIMARY KEY, n int)",
          "INSERT INTO c VALUES (3, 0), (7, 0)");
      List<Future<?>> clients = new ArrayList<>();
      for (int i = 0; i < 8; i++) {
        int node = i % 3;
        clients.add(
            threads.submit(() -> {
              try (Connection client = CLUSTER.connect(node)) {
                run(client, "SET default_transaction_isolation = '" + isolation + "'");
                for (int k = 0; k < 10; k++) {
                  run(client, "UPDATE c SET n = n + 1 FROM u WHERE u.ref = c.id");
                }
              }
              return null;
            }));
      }
      for (Future<?> client : clients) {
        client.get();
      }
      assertThat(numbers(connection, "SELECT n FROM c")).containsExactly(80, 80);
    }
  }
}
