package io.massifdb.sqltests.writes;

import static io.massifdb.sqltests.TestCluster.rows;
import static io.massifdb.sqltests.TestCluster.run;
import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.sqltests.TestCluster;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Writers on several nodes that compare `xmin` or `ctid` lose no update.
@Tag("slow")
@Timeout(120)
class OptimisticLockingTest {
  @RegisterExtension static final TestCluster CLUSTER = TestCluster.shared();

  private static final int INCREMENTS = 30;

  private static void create(String shape) throws SQLException {
    try (Connection session = CLUSTER.connect(0)) {
      run(session, "DROP TABLE IF EXISTS counter");
      switch (shape) {
        case "key" -> run(session, "CREATE TABLE counter (id int PRIMARY KEY, n int)");
        case "mirrors" ->
            run(
                session,
                "CREATE TABLE counter (id int PRIMARY KEY, n int) WITH (local_reads = true)");
        default ->
            run(
                session,
                "CREATE TABLE counter (id int, n int) PARTITION BY LIST (id)",
                "CREATE TABLE counter_rest PARTITION OF counter DEFAULT");
      }
      run(session, "INSERT INTO counter VALUES (1, 0)");
    }
  }

  @ParameterizedTest
  @CsvSource({
    "key, SERIALIZABLE",
    "key, READ COMMITTED",
    "mirrors, READ COMMITTED",
    "partitions, REPEATABLE READ",
    "partitions, READ COMMITTED"
  })
  void everyIncrementCounts(String shape, String level) throws Exception {
    create(shape);
    try (ExecutorService pool = Executors.newVirtualThreadPerTaskExecutor()) {
      List<Future<?>> writers = new ArrayList<>();
      for (int node : List.of(0, 1, 2)) {
        writers.add(pool.submit(() -> increment(node, level)));
      }
      for (Future<?> writer : writers) {
        writer.get();
      }
    }
    try (Connection session = CLUSTER.connect(0)) {
      assertThat(rows(session, "SELECT n FROM counter")).containsExactly("" + 3 * INCREMENTS);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"SERIALIZABLE", "READ COMMITTED"})
  void anUpsertThatWaitedTestsTheNewVersion(String level) throws Exception {
    create("key");
    try (ExecutorService pool = Executors.newVirtualThreadPerTaskExecutor();
        Connection first = CLUSTER.connect(0);
        Connection second = CLUSTER.connect(1);
        Connection watcher = CLUSTER.connect(2)) {
      String upsert =
          "INSERT INTO counter VALUES (1, %%s) ON CONFLICT (id) DO UPDATE SET n = excluded.n WHERE counter.xmin = '%s' RETURNING n"
              .formatted(rows(first, "SELECT xmin FROM counter").getFirst());
      run(first, "BEGIN");
      assertThat(rows(first, upsert.replace("%s", "1"))).containsExactly("1");
      run(second, "SET SESSION CHARACTERISTICS AS TRANSACTION ISOLATION LEVEL " + level);
      Future<List<String>> late = pool.submit(() -> rows(second, upsert.replace("%s", "2")));
      TestCluster.awaitLockWait(watcher, late);
      run(first, "COMMIT");
      assertThat(late.get()).isEmpty();
      assertThat(rows(watcher, "SELECT n FROM counter")).containsExactly("1");
    }
  }

  /// Table editors find a row again by this column.
  @Test
  void theVersionColumnOfJdbcFindsOnlyTheVersionThatWasRead() throws SQLException {
    create("key");
    try (Connection session = CLUSTER.connect(0);
        ResultSet columns = session.getMetaData().getVersionColumns(null, "public", "counter")) {
      assertThat(columns.next()).isTrue();
      String column = columns.getString("COLUMN_NAME");
      try (PreparedStatement read = session.prepareStatement("SELECT " + column + " FROM counter");
          PreparedStatement write =
              session.prepareStatement("UPDATE counter SET n = n + 1 WHERE " + column + " = ?")) {
        // The driver prepares a statement at the server after a few runs.
        for (int i = 0; i < 8; i++) {
          try (ResultSet row = read.executeQuery()) {
            assertThat(row.next()).isTrue();
            write.setObject(1, row.getObject(1));
          }
          assertThat(List.of(write.executeUpdate(), write.executeUpdate())).containsExactly(1, 0);
        }
      }
    }
  }

  private static Void increment(int node, String level) throws SQLException {
    try (Connection session = CLUSTER.connect(node)) {
      run(session, "SET SESSION CHARACTERISTICS AS TRANSACTION ISOLATION LEVEL " + level);
      for (int done = 0; done < INCREMENTS; ) {
        String[] seen = rows(session, "SELECT n + 1, xmin FROM counter").getFirst().split("\\|");
        done +=
            rows(
                    session,
                    "UPDATE counter SET n = %s WHERE id = 1 AND xmin = '%s' RETURNING xmin"
                        .formatted(seen[0], seen[1]))
                .size();
      }
    }
    return null;
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "DELETE FROM counter WHERE ctid IN (SELECT ctid FROM counter WHERE n = 0 LIMIT 9)",
        "DELETE FROM counter WHERE ctid = ANY (ARRAY(SELECT ctid FROM counter WHERE n = 0))",
        "UPDATE counter SET n = 7 WHERE ctid = (SELECT ctid FROM counter WHERE n = 0 LIMIT 1)",
        "WITH b AS (SELECT ctid FROM counter WHERE n = 0) DELETE FROM counter c USING b WHERE"
            + " c.ctid = b.ctid"
      })
  void aWriterThatWaitedDoesNotFindAChangedRowByItsOldCtid(String change) throws Exception {
    for (String shape : List.of("key", "partitions")) {
      create(shape);
      try (Connection first = CLUSTER.connect(0);
          Connection second = CLUSTER.connect(1);
          Connection watcher = CLUSTER.connect(2);
          ExecutorService pool = Executors.newVirtualThreadPerTaskExecutor()) {
        run(first, "BEGIN", "UPDATE counter SET n = 1");
        run(second, "BEGIN ISOLATION LEVEL READ COMMITTED");
        Future<List<String>> late = pool.submit(() -> rows(second, change + " RETURNING n"));
        TestCluster.awaitLockWait(watcher, late);
        run(first, "COMMIT");
        assertThat(late.get()).isEmpty();
        run(second, "COMMIT");
        assertThat(rows(watcher, "SELECT n FROM counter")).containsExactly("1");
      }
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"key", "partitions"})
  void aWriterThatWaitedSeesAnUpdateToTheSameValues(String shape) throws Exception {
    create(shape);
    try (Connection first = CLUSTER.connect(0);
        Connection second = CLUSTER.connect(1);
        Connection watcher = CLUSTER.connect(2);
        ExecutorService pool = Executors.newVirtualThreadPerTaskExecutor()) {
      String update =
          "UPDATE counter SET n = n WHERE id = 1 AND xmin = '%s' RETURNING xmin"
              .formatted(rows(first, "SELECT xmin FROM counter").getFirst());
      run(first, "BEGIN");
      List<String> returned = rows(first, update);
      run(second, "BEGIN ISOLATION LEVEL READ COMMITTED");
      Future<List<String>> late = pool.submit(() -> rows(second, update));
      TestCluster.awaitLockWait(watcher, late);
      run(first, "COMMIT");
      assertThat(late.get()).isEmpty();
      run(second, "COMMIT");
      assertThat(rows(watcher, "SELECT xmin FROM counter")).hasSize(1).isEqualTo(returned);
    }
  }
}
