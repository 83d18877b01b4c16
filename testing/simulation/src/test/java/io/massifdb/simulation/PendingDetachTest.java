package io.massifdb.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// DETACH CONCURRENTLY is pending while it waits, and stays so if it is cancelled.
class PendingDetachTest {
  private static final String BEGIN = "BEGIN ISOLATION LEVEL READ COMMITTED";
  private static final String DETACH = "ALTER TABLE d DETACH PARTITION d1 CONCURRENTLY";
  private static final String PENDING =
      "SELECT inhrelid::regclass FROM pg_inherits WHERE inhdetachpending";

  private final ThreeSessions s = new ThreeSessions();

  private void play(String key, Runnable script) {
    s.play(() -> {
      s.a.run(
          "CREATE TABLE d (k int PRIMARY KEY " + key + ") PARTITION BY RANGE (k)",
          "CREATE TABLE d1 PARTITION OF d FOR VALUES FROM (0) TO (10)",
          "CREATE TABLE d2 PARTITION OF d FOR VALUES FROM (10) TO (20)",
          "INSERT INTO d VALUES (1)");
      script.run();
    });
  }

  private void cancelDetach() {
    s.b.run(BEGIN, "TABLE d");
    Supplier<String> detach = s.a.start(DETACH);
    s.b.run("SELECT pg_cancel_backend(" + s.a.pid + ")");
    assertThat(detach.get()).startsWith("57014");
  }

  @Test
  void aCancelledDetachWaitsToBeFinalized() {
    play(
        "",
        () -> {
          cancelDetach();
          s.b.run("COMMIT");
          assertThat(s.c.rows(PENDING)).containsExactly("d1");
          assertThat(s.c.rows("TABLE d")).isEmpty();
          for (String sql :
              List.of(
                  DETACH,
                  DETACH.replace("d1", "d2"),
                  "ALTER TABLE d1 ADD x int",
                  "ALTER TABLE d RENAME k TO x",
                  "ALTER TABLE d ATTACH PARTITION d1 DEFAULT")) {
            assertThat(s.c.outcome(sql)).as(sql).startsWith("55000");
          }
          assertThat(s.c.outcome("CREATE TABLE d3 PARTITION OF d FOR VALUES FROM (1) TO (2)"))
              .startsWith("42P17");
          assertThat(s.c.outcome("UPDATE d1 SET k = 50")).startsWith("23514");
          s.c.run(
              "ALTER TABLE d DETACH PARTITION d1 FINALIZE", "UPDATE d1 SET k = 50", "DROP TABLE d");
          assertThat(s.c.rows(PENDING)).isEmpty();
          assertThat(s.c.rows("TABLE d1")).containsExactly("50");
        });
  }

  @ParameterizedTest
  @ValueSource(strings = {"REPEATABLE READ", "SERIALIZABLE"})
  void anOlderTransactionMayComeToTheParentAfterwards(String level) {
    play(
        "",
        () -> {
          s.b.run("BEGIN ISOLATION LEVEL " + level, "TABLE t");
          s.a.run(DETACH);
          s.b.run("TABLE d", "INSERT INTO d VALUES (11)", "COMMIT");
        });
  }

  @Test
  void aKeyOnThePartitionKeyHoldsUpNoWriter() {
    play(
        "REFERENCES t",
        () -> {
          s.b.run(BEGIN, "INSERT INTO t VALUES (4, 4)", "INSERT INTO d VALUES (4)");
          Supplier<String> detach = s.a.start(DETACH);
          s.c.run(
              "SET lock_timeout = 100",
              "INSERT INTO t VALUES (11, 0)",
              "INSERT INTO d VALUES (11)",
              "INSERT INTO d1 VALUES (2)");
          s.b.run("COMMIT");
          assertThat(detach.get()).isEqualTo("ok");
        });
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "DELETE FROM t WHERE id = 1",
        "INSERT INTO d VALUES (9)",
        "INSERT INTO d1 VALUES (9)"
      })
  void aDeferredCheckFindsTheRowsThatAreLeaving(String write) {
    play(
        "REFERENCES t INITIALLY DEFERRED",
        () -> {
          s.b.run(BEGIN, write);
          Supplier<String> detach = s.a.start(DETACH);
          s.b.run("TABLE t");
          assertThat(s.b.outcome("COMMIT")).startsWith("23503");
          assertThat(detach.get()).isEqualTo("ok");
        });
  }

  @ParameterizedTest
  @CsvSource({
    "CASCADE, DELETE FROM t, ok, ''",
    "CASCADE, UPDATE t SET id = 7, ok, 7",
    "RESTRICT, DELETE FROM t, 23001, 1",
    "NO ACTION, DELETE FROM t, 23503, 1"
  })
  void soDoesTheActionOfARunningStatement(
      String action, String write, String outcome, String left) {
    play(
        "REFERENCES t ON DELETE " + action + " ON UPDATE " + action,
        () -> {
          s.b.run(BEGIN);
          Supplier<String> writer = s.b.start(write + " WHERE id = (SELECT 1 FROM pg_sleep(3))");
          Supplier<String> detach = s.a.start(DETACH);
          assertThat(writer.get()).startsWith(outcome);
          s.b.run("COMMIT");
          assertThat(detach.get()).isEqualTo("ok");
          assertThat(String.join(",", s.c.rows("TABLE d1"))).isEqualTo(left);
        });
  }

  @Test
  void anOlderWriterFindsAChildBeyondTheFormerBound() {
    play(
        "REFERENCES t",
        () -> {
          s.a.run("INSERT INTO t VALUES (50, 0)");
          s.b.run("BEGIN", "TABLE t");
          s.a.run(DETACH, "INSERT INTO d1 VALUES (50)");
          assertThat(s.b.outcome("DELETE FROM t WHERE id = 50; COMMIT")).startsWith("23503");
        });
  }
}
