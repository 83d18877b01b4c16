package io.massifdb.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.expression.SqlException;
import io.massifdb.server.node.NodeSettings;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// A transaction that claims work makes the writes wait that would fail its commit, and no others.
@Tag("slow")
class PredicateLocksTest {
  private static final Duration AT_ONCE = Duration.ofMillis(200);
  private static final Duration PAUSE = Duration.ofSeconds(1);
  private static final String CLAIM =
      "SELECT id FROM jobs ORDER BY id LIMIT 1 FOR UPDATE SKIP LOCKED";
  private static final String COUNT = "SELECT count(*) FROM tasks WHERE state = 'running'";
  private static final String WRITE = "UPDATE jobs SET runs = runs + 1 WHERE id = 1";
  private static final String START = "UPDATE tasks SET state = 'running' WHERE id = ";

  private final ScriptedCluster world = new ScriptedCluster(3, NodeSettings.DEFAULT);
  private SimulatedClient claimer;
  private SimulatedClient writer;
  private SimulatedClient observer;

  private void play(Runnable script) {
    world.play(() -> {
      claimer = connect(0);
      writer = connect(1);
      observer = connect(2);
      run(
          writer,
          "CREATE TABLE jobs (id int PRIMARY KEY, runs int)",
          "INSERT INTO jobs VALUES (1, 0), (2, 0)",
          "CREATE TABLE tasks (id int PRIMARY KEY, state text, note text)",
          "INSERT INTO tasks SELECT i, 'new' FROM generate_series(1, 99) i",
          "ALTER TABLE tasks SPLIT AT VALUES (60)",
          START + 1);
      // A new read would also lock its rows speculatively, in case that they are updated next.
      for (int i = 0; i < 5; i++) {
        run(claimer, "BEGIN", CLAIM, COUNT, COUNT, "COMMIT");
      }
      world.sleep(PAUSE);
      script.run();
    });
  }

  @Test
  void aSchedulerBesideBusyWorkersNeverFails() {
    play(() -> {
      assertThat(failuresOfScheduler()).isZero();
      run(writer, "CREATE INDEX ON tasks (state)");
      assertThat(failuresOfScheduler()).as("with an index").isZero();
      run(claimer, "SET speculative_locks = off");
      assertThat(failuresOfScheduler()).as("without the locks").isGreaterThan(15);
    });
  }

  /// The workers start, add and remove tasks, alone and in pairs that lie in two ranges.
  private int failuresOfScheduler() {
    AtomicBoolean ends = new AtomicBoolean();
    AtomicInteger writes = new AtomicInteger();
    world.spawn(
        "worker",
        () -> {
          while (!ends.get()) {
            int id = 2 + writes.getAndIncrement() % 30;
            run(
                writer,
                "TABLE jobs",
                START + id,
                "UPDATE tasks SET state = 'running' WHERE id IN (%d, %d)"
                    .formatted(id + 25, id + 60),
                "INSERT INTO tasks VALUES (100, 'running')",
                "DELETE FROM tasks WHERE id = 100",
                "UPDATE tasks SET state = 'new' WHERE id = " + (id + 60));
          }
          ends.set(false);
        });
    int failures = 0;
    for (int round = 0; round < 30; round++) {
      run(claimer, "BEGIN", CLAIM);
      for (String read : List.of(COUNT, "SELECT * FROM tasks WHERE id > 50", "TABLE tasks")) {
        world.sleep(Duration.ofMillis(100));
        run(claimer, read);
      }
      run(observer, "TABLE jobs");
      failures += commits(claimer) ? 0 : 1;
    }
    ends.set(true);
    while (ends.get()) {
      world.sleep(AT_ONCE);
    }
    assertThat(writes).as("rounds of the worker").hasValueGreaterThan(5);
    return failures;
  }

  @Test
  void onlyAWriteThatWouldChangeAResultWaits() {
    play(() -> {
      run(claimer, "BEGIN", CLAIM, COUNT);
      for (String harmless :
          List.of(
              "UPDATE tasks SET note = 'x' WHERE id = 1",
              "UPDATE tasks SET state = 'done' WHERE id IN (2, 70)",
              "INSERT INTO tasks VALUES (100, 'new')",
              "DELETE FROM tasks WHERE id = 3",
              "INSERT INTO jobs VALUES (0, 0)")) {
        run(claimer, COUNT);
        assertThat(time(writer, harmless)).as(harmless).isLessThan(AT_ONCE);
      }
      assertThat(commits(claimer)).isTrue();
      for (String write :
          List.of(
              START + 4,
              "UPDATE tasks SET state = 'done' WHERE id = 4",
              "INSERT INTO tasks VALUES (101, 'running')",
              "DELETE FROM tasks WHERE id = 101")) {
        run(claimer, "BEGIN", CLAIM, COUNT);
        assertThat(time(writer, write)).as(write).isBetween(PAUSE, PAUSE.plus(AT_ONCE));
        assertThat(time(writer, START + 5, "UPDATE tasks SET state = 'new' WHERE id = 5"))
            .as("the idle holder has lost its lock")
            .isLessThan(AT_ONCE);
        run(claimer, "ROLLBACK");
      }
    });
  }

  @Test
  void otherTransactionsLockNoPredicates() {
    play(() -> {
      int id = 100;
      for (String begin :
          List.of(
              "BEGIN; " + CLAIM.replace(" SKIP LOCKED", ""),
              "BEGIN; " + CLAIM + "; COMMIT; BEGIN",
              "BEGIN ISOLATION LEVEL REPEATABLE READ; " + CLAIM,
              "BEGIN ISOLATION LEVEL READ COMMITTED; " + CLAIM,
              "BEGIN; SET LOCAL speculative_locks = off; " + CLAIM)) {
        run(claimer, begin, COUNT);
        assertThat(time(writer, "INSERT INTO tasks VALUES (" + id++ + ", 'running')"))
            .as(begin)
            .isLessThan(AT_ONCE);
        run(claimer, "ROLLBACK");
      }
    });
  }

  @Test
  void aReadAdvancesToANewRowUnlessAnEarlierOneHasMissedIt() {
    play(() -> {
      String nowait = "SELECT id FROM jobs FOR UPDATE NOWAIT";
      run(claimer, "BEGIN", "SELECT note FROM tasks WHERE id = 9");
      run(writer, "INSERT INTO jobs VALUES (3, 0)", START + 2);
      assertThat(claimer.query(nowait).rows()).hasSize(3);
      assertThat(claimer.query(COUNT).rows()).containsExactly(List.of("2"));
      run(observer, "TABLE jobs");
      assertThat(commits(claimer)).isTrue();

      run(claimer, "BEGIN", COUNT);
      run(writer, "INSERT INTO tasks VALUES (100, 'running')", "INSERT INTO jobs VALUES (4, 0)");
      assertThat(claimer.query(nowait).rows()).hasSize(3);
      assertThat(claimer.query(COUNT).rows()).containsExactly(List.of("2"));
      run(claimer, "COMMIT");
    });
  }

  @Test
  void aBusyHolderDelaysAWriteOnlyWithinLimits() {
    play(() -> {
      run(claimer, "BEGIN", CLAIM, COUNT);
      world.spawn("claimer", () -> keepBusy(Duration.ofSeconds(12)));
      world.spawn(
          "observer",
          () -> {
            world.sleep(PAUSE);
            String blocked =
                "SELECT query FROM pg_stat_activity WHERE cardinality(pg_blocking_pids(pid)) = 1";
            assertThat(observer.query(blocked).rows()).containsExactly(List.of(START + 2));
          });
      assertThat(time(writer, START + 2)).isBetween(Duration.ofMillis(1500), PAUSE.multipliedBy(2));
      run(writer, "SET lock_timeout = '400ms'");
      assertThat(time(writer, START + 3)).isBetween(AT_ONCE.dividedBy(2), AT_ONCE.multipliedBy(2));
      run(writer, "RESET lock_timeout");
      world.sleep(Duration.ofMillis(8500));
      assertThat(time(writer, START + 4)).as("after the holder's turn").isLessThan(AT_ONCE);
      world.sleep(Duration.ofSeconds(3));
      run(observer, "TABLE jobs");
      assertThat(commits(claimer)).as("nothing relies on the locks").isFalse();
    });
  }

  @Test
  void theHolderReadsPastTheIntentsOfAWriterThatWaitsForIt() {
    play(() -> {
      run(claimer, "BEGIN", CLAIM, COUNT + " AND id >= 60");
      world.spawn(
          "writer", () -> run(writer, "UPDATE tasks SET state = 'running' WHERE id IN (2, 70)"));
      world.sleep(Duration.ofMillis(50));
      assertThat(claimer.query(COUNT).rows()).containsExactly(List.of("1"));
      run(observer, "TABLE jobs");
      assertThat(commits(claimer)).isTrue();
      world.sleep(AT_ONCE);
      assertThat(observer.query(COUNT).rows()).containsExactly(List.of("3"));
    });
  }

  @Test
  void theLocksOutlastARollbackToASavepointAsTheReadsDo() {
    play(() -> {
      int id = 100;
      for (String work :
          List.of(
              CLAIM + "; " + COUNT + "; SAVEPOINT s; UPDATE tasks SET note = '' WHERE id = 9",
              CLAIM + "; SAVEPOINT s; " + COUNT,
              "SAVEPOINT s; " + CLAIM + "; " + COUNT,
              "SAVEPOINT s; "
                  + CLAIM.replace("jobs", "tasks WHERE state = 'new'")
                  + "; "
                  + COUNT)) {
        run(claimer, ("BEGIN; " + work + "; ROLLBACK TO s").split("; "));
        assertThat(time(writer, "INSERT INTO tasks VALUES (" + id++ + ", 'running')"))
            .as(work)
            .isGreaterThan(AT_ONCE.multipliedBy(4));
        run(claimer, "ROLLBACK");
      }
    });
  }

  @Test
  void twoHoldersDoNotWaitForEachOther() {
    play(() -> {
      String none = "SELECT count(*) FROM tasks WHERE id > 99";
      run(claimer, "BEGIN", CLAIM, none, "INSERT INTO tasks VALUES (100, 'running')");
      run(writer, "BEGIN", CLAIM, none, "INSERT INTO tasks VALUES (101, 'running')");
      assertThat(time(claimer, "COMMIT")).isLessThan(AT_ONCE);
      assertThat(commits(writer)).isFalse();
    });
  }

  @Test
  void twoSchedulersThatTakeTurnsBothCommit() {
    play(() -> {
      String turn = "SELECT pg_advisory_xact_lock(1)";
      run(claimer, "BEGIN", turn, CLAIM, COUNT, START + 2);
      AtomicBoolean committed = new AtomicBoolean();
      world.spawn(
          "second",
          () -> {
            run(writer, "BEGIN", turn, CLAIM);
            assertThat(writer.query(COUNT).rows()).containsExactly(List.of("2"));
            run(writer, START + 3);
            committed.set(commits(writer));
          });
      world.sleep(AT_ONCE);
      assertThat(commits(claimer)).isTrue();
      world.sleep(AT_ONCE);
      assertThat(committed).isTrue();
    });
  }

  private void keepBusy(Duration time) {
    for (long end = world.nanos() + time.toNanos(); world.nanos() < end; ) {
      claimer.query("SELECT count(*) FROM pg_database");
      world.sleep(Duration.ofMillis(300));
    }
  }

  private boolean commits(SimulatedClient client) {
    try {
      run(client, WRITE, "COMMIT");
      return true;
    } catch (SqlException e) {
      assertThat(e.state().code()).isEqualTo("40001");
      client.query("ROLLBACK");
      return false;
    }
  }

  private SimulatedClient connect(int number) {
    return world.connect(world.cluster().machines().get(number), "client");
  }

  private static void run(SimulatedClient client, String... statements) {
    for (String statement : statements) {
      client.query(statement);
    }
  }

  private Duration time(SimulatedClient client, String... statements) {
    long since = world.nanos();
    run(client, statements);
    return Duration.ofNanos(world.nanos() - since);
  }
}
