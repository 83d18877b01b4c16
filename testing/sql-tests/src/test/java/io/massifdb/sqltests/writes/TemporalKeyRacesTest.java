package io.massifdb.sqltests.writes;

import static io.massifdb.sqltests.TestCluster.rows;
import static io.massifdb.sqltests.TestCluster.run;
import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.sqltests.TestCluster;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Concurrent transactions leave no overlapping keys, and no period without its referenced rows.
@Tag("slow")
@Timeout(120)
class TemporalKeyRacesTest {
  @RegisterExtension static final TestCluster CLUSTER = TestCluster.shared();

  private static final String VIOLATIONS =
      """
      SELECT 'uncovered' FROM offer o
      WHERE ((SELECT range_agg(valid) FROM price p WHERE p.item = o.item) @> o.valid) IS NOT TRUE
      UNION ALL SELECT 'overlapping' FROM price a JOIN price b
        ON a.item = b.item AND a.valid && b.valid AND a.id < b.id\
      """;

  @BeforeEach
  void createTables() throws SQLException {
    try (Connection session = CLUSTER.connect(0)) {
      run(
          session,
          "CREATE EXTENSION IF NOT EXISTS btree_gist",
          "DROP TABLE IF EXISTS offer, price",
          "CREATE TABLE price (item int, valid int4range, id serial, PRIMARY KEY (item, valid"
              + " WITHOUT OVERLAPS))",
          "CREATE TABLE offer (item int, valid int4range, FOREIGN KEY (item, PERIOD valid)"
              + " REFERENCES price)",
          "INSERT INTO price VALUES (1, '[0,10)'), (1, '[10,20)')");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"SERIALIZABLE", "REPEATABLE READ", "READ COMMITTED"})
  void aNewReferenceAndTheRemovalOfItsParentDoNotBothCommit(String level) throws Exception {
    for (String removal :
        List.of(
            "DELETE FROM price WHERE valid @> 12",
            "UPDATE price SET valid = '[11,20)' WHERE valid @> 12")) {
      for (boolean childFirst : List.of(true, false)) {
        createTables();
        String reference = "INSERT INTO offer VALUES (1, '[5,15)')";
        String late =
            race(
                level,
                childFirst ? reference : removal,
                "COMMIT",
                childFirst ? removal : reference);
        assertThat(late).isIn("23503", level.equals("READ COMMITTED") ? "23503" : "40001");
      }
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"SERIALIZABLE", "REPEATABLE READ", "READ COMMITTED"})
  void theWaiterGoesOnAfterARollback(String level) throws Exception {
    String reference = "INSERT INTO offer VALUES (1, '[5,15)')";
    String removal = "DELETE FROM price WHERE valid @> 12";
    assertThat(race(level, reference, "ROLLBACK", removal)).isEqualTo("ok");
    createTables();
    assertThat(race(level, removal, "ROLLBACK", reference)).isEqualTo("ok");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "UPDATE price SET valid = '[10,15)' WHERE valid @> 12",
        "DELETE FROM price WHERE valid @> 12; INSERT INTO price VALUES (1, '[10,30)')"
      })
  void aWaitingReferenceSeesTheNewPeriods(String change) throws Exception {
    assertThat(race("READ COMMITTED", change, "COMMIT", "INSERT INTO offer VALUES (1, '[5,15)')"))
        .isEqualTo("ok");
  }

  @Test
  void aReferenceDoesNotBlockAnUpdateOfOtherColumns() throws Exception {
    try (Connection child = CLUSTER.connect(0);
        Connection parent = CLUSTER.connect(1)) {
      run(child, "BEGIN ISOLATION LEVEL READ COMMITTED", "INSERT INTO offer VALUES (1, '[5,15)')");
      run(parent, "SET lock_timeout = '5s'", "UPDATE price SET id = id + 10");
      run(child, "COMMIT");
      assertThat(rows(child, "SELECT count(*) FROM offer")).containsExactly("1");
    }
  }

  /// The commit repeats the search for overlaps, since the other session has changed its span.
  @Test
  void aCommitSurvivesOwnDdl() throws Exception {
    try (Connection migration = CLUSTER.connect(0);
        Connection other = CLUSTER.connect(1)) {
      run(
          migration,
          "BEGIN ISOLATION LEVEL READ COMMITTED",
          "INSERT INTO price VALUES (1, '[20,30)')");
      run(other, "DELETE FROM price WHERE valid @> 12");
      run(migration, "ALTER TABLE price ADD note int", "UPDATE price SET note = 1", "COMMIT");
      assertThat(rows(other, "SELECT sum(note) FROM price")).containsExactly("2");
    }
  }

  @Test
  void aCommitSurvivesDdlAfterAnUndoneWrite() throws Exception {
    try (Connection undoing = CLUSTER.connect(0);
        Connection migration = CLUSTER.connect(1)) {
      run(undoing, "BEGIN ISOLATION LEVEL READ COMMITTED", "SAVEPOINT s");
      run(undoing, "INSERT INTO price VALUES (1, '[20,30)')", "ROLLBACK TO s");
      run(migration, "ALTER TABLE price ADD note int", "INSERT INTO price VALUES (1, '[20,30)')");
      run(undoing, "INSERT INTO price VALUES (1, '[30,40)')", "COMMIT");
      assertThat(rows(migration, "SELECT count(*) FROM price")).containsExactly("4");
    }
  }

  @Test
  void aWaitingChangeOfAPeriodLetsTheHolderOfAReferenceGoFirst() throws Exception {
    try (ExecutorService threads = Executors.newSingleThreadExecutor();
        Connection child = CLUSTER.connect(0);
        Connection parent = CLUSTER.connect(1);
        Connection watcher = CLUSTER.connect(2)) {
      run(child, "BEGIN ISOLATION LEVEL READ COMMITTED", "INSERT INTO offer VALUES (1, '[11,15)')");
      run(parent, "BEGIN ISOLATION LEVEL READ COMMITTED");
      Future<String> waiter =
          threads.submit(
              () -> state(parent, "UPDATE price SET valid = '[10,30)' WHERE valid @> 12"));
      TestCluster.awaitLockWait(watcher, waiter);
      run(child, "UPDATE price SET id = 9 WHERE valid @> 12", "COMMIT");
      assertThat(waiter.get()).isEqualTo("ok");
    }
  }

  /// Has `late` wait for the transaction of `early`. Returns the SQLSTATE of `late`, or `ok`.
  private static String race(String level, String early, String end, String late) throws Exception {
    try (ExecutorService threads = Executors.newSingleThreadExecutor();
        Connection first = CLUSTER.connect(0);
        Connection second = CLUSTER.connect(1);
        Connection watcher = CLUSTER.connect(2)) {
      run(first, "BEGIN ISOLATION LEVEL " + level, early);
      run(second, "BEGIN ISOLATION LEVEL " + level);
      Future<String> waiter = threads.submit(() -> state(second, late));
      TestCluster.awaitLockWait(watcher, waiter);
      assertThat(waiter).as("%s waits for %s", late, early).isNotDone();
      run(first, end);
      String state = waiter.get();
      if (state.equals("ok")) {
        // At READ COMMITTED the statement must fail, and not its commit.
        String committed = state(second, "COMMIT");
        state = level.equals("READ COMMITTED") && !committed.equals("ok") ? "late" : committed;
      }
      assertThat(rows(watcher, VIOLATIONS)).isEmpty();
      return state;
    }
  }

  private static String state(Connection session, String sql) {
    try {
      run(session, sql);
      return "ok";
    } catch (SQLException e) {
      return e.getSQLState();
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"SERIALIZABLE", "REPEATABLE READ", "READ COMMITTED"})
  void referencesToOneParentDoNotConflict(String level) throws Exception {
    try (Connection one = CLUSTER.connect(0);
        Connection other = CLUSTER.connect(1)) {
      for (Connection session : List.of(one, other)) {
        run(session, "BEGIN ISOLATION LEVEL " + level, "INSERT INTO offer VALUES (1, '[5,15)')");
      }
      run(one, "COMMIT");
      run(other, "COMMIT");
      assertThat(rows(one, "SELECT count(*) FROM offer")).containsExactly("2");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"SERIALIZABLE", "REPEATABLE READ", "READ COMMITTED"})
  void randomWritersKeepBothKeys(String level) throws Exception {
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      List<Future<Integer>> writers = new ArrayList<>();
      for (int node = 0; node < 3; node++) {
        int gateway = node;
        writers.add(threads.submit(() -> write(gateway, level)));
      }
      for (Future<Integer> writer : writers) {
        assertThat(writer.get()).isPositive();
      }
    }
  }

  /// Each search reads the index entries of one item, although all periods overlap.
  @Test
  void writersOfDifferentItemsDoNotConflict() throws Exception {
    try (Connection one = CLUSTER.connect(0);
        Connection other = CLUSTER.connect(1)) {
      run(
          one,
          "INSERT INTO price SELECT g, '[0,10)' FROM generate_series(2, 2000) g",
          "ANALYZE price");
      List<Connection> sessions = List.of(one, other);
      for (int i = 0; i < sessions.size(); i++) {
        run(
            sessions.get(i),
            "BEGIN ISOLATION LEVEL SERIALIZABLE",
            "INSERT INTO price VALUES (%d, '[10,20)')".formatted(100 + 100 * i),
            "INSERT INTO offer VALUES (%d, '[5,15)')".formatted(100 + 100 * i));
      }
      run(one, "COMMIT");
      run(other, "COMMIT");
    }
  }

  /// Returns the number of commits.
  private static int write(int node, String level) throws SQLException {
    Random random = new Random(node);
    int commits = 0;
    try (Connection session = CLUSTER.connect(node)) {
      for (int i = 0; i < 80; i++) {
        run(session, "BEGIN ISOLATION LEVEL " + level);
        if (List.of(change(random), change(random)).stream()
            .allMatch(it -> succeeds(session, it))) {
          commits += succeeds(session, "COMMIT") ? 1 : 0;
        } else {
          run(session, "ROLLBACK");
        }
        assertThat(rows(session, VIOLATIONS)).isEmpty();
      }
    }
    return commits;
  }

  private static String change(Random random) {
    int from = random.nextInt(3) * 5;
    String period = "'[%d,%d)'".formatted(from, from + 5 + random.nextInt(2) * 5);
    return switch (random.nextInt(5)) {
      case 0 -> "INSERT INTO price VALUES (1, " + period + ") ON CONFLICT DO NOTHING";
      case 1 -> "DELETE FROM price WHERE valid @> " + from;
      case 2 -> "UPDATE price SET valid = " + period + " WHERE valid @> " + from;
      case 3 -> "INSERT INTO offer VALUES (1, " + period + ")";
      default -> "DELETE FROM offer WHERE valid && " + period;
    };
  }

  private static boolean succeeds(Connection session, String sql) {
    try {
      run(session, sql);
      return true;
    } catch (SQLException e) {
      assertThat(e.getSQLState()).as(e.toString()).isIn("23503", "23P01", "40001", "40P01");
      return false;
    }
  }
}
