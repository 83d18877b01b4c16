package io.massifdb.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Statements lock the partitions that their rows reach, and DETACH CONCURRENTLY holds up nobody
/// else.
@Tag("slow")
class PartitionLocksTest {
  private static final String BEGIN = "BEGIN ISOLATION LEVEL READ COMMITTED";
  private static final String DETACH = "ALTER TABLE d DETACH PARTITION d1 CONCURRENTLY";
  private final ThreeSessions s = new ThreeSessions();

  private void play(Runnable script) {
    s.play(() -> {
      s.a.run(
          "CREATE TABLE d (k int PRIMARY KEY, p int) PARTITION BY RANGE (k)",
          "CREATE TABLE d1 PARTITION OF d FOR VALUES FROM (0) TO (10)",
          "CREATE TABLE d2 PARTITION OF d FOR VALUES FROM (10) TO (20)",
          "INSERT INTO d VALUES (1, 1), (11, 1)");
      script.run();
    });
  }

  @Test
  void aLeafThatChangesDuringTheStatementIsWrittenAsItIsThen() {
    play(() -> {
      s.a.run(
          "CREATE FUNCTION twice() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN NEW.p = 2 * NEW.p;"
              + " RETURN NEW; END'");
      for (String insert :
          List.of(
              "INSERT INTO d VALUES (12, 3), (2, 3)",
              "DO $$ DECLARE n int = 3; BEGIN INSERT INTO d VALUES (12, n), (2, n); END $$",
              "WITH one AS (INSERT INTO d VALUES (12, 3)) INSERT INTO d VALUES (2, 3) ON CONFLICT"
                  + " DO NOTHING",
              "MERGE INTO d USING (VALUES (12), (2)) n (k) ON false WHEN NOT MATCHED THEN INSERT"
                  + " VALUES (n.k, 3)",
              "INSERT INTO d VALUES (12, 3), (13, 3); UPDATE d SET k = 2 WHERE k = 13")) {
        s.a.run(
            BEGIN,
            "TRUNCATE d1",
            "CREATE INDEX by_p ON d1 (p)",
            "CREATE TRIGGER twice BEFORE INSERT ON d1 FOR EACH ROW EXECUTE FUNCTION twice()");
        s.b.run(BEGIN, "TABLE t");
        Supplier<String> writer = s.b.start(insert);
        s.a.run("COMMIT");
        assertThat(writer.get()).as(insert).isEqualTo("ok");
        s.b.run("COMMIT");
        assertThat(s.c.rows("TABLE d ORDER BY k"))
            .as(insert)
            .containsExactly("2|6", "11|1", "12|3");
        assertThat(s.c.rows("CHECK TABLE d1")).isEmpty();
        s.a.run("DROP INDEX by_p", "DROP TRIGGER twice ON d1", "DELETE FROM d WHERE k = 12");
      }
    });
  }

  @Test
  void aConstraintThatALeafGetsMeanwhileHolds() {
    play(() -> {
      s.a.run(BEGIN, "ALTER TABLE d1 ADD FOREIGN KEY (p) REFERENCES t");
      s.b.run(BEGIN, "INSERT INTO d VALUES (12, 9)");
      Supplier<String> writer = s.b.start("INSERT INTO d VALUES (2, 9)");
      s.a.run("COMMIT");
      assertThat(writer.get()).startsWith("23503");
    });
  }

  @Test
  void aDefaultPartitionRefusesTheRowsThatItHasGivenUp() {
    play(() -> {
      s.a.run(
          "CREATE TABLE rest PARTITION OF d DEFAULT",
          "CREATE TABLE d3 (LIKE d)",
          BEGIN,
          "ALTER TABLE d ATTACH PARTITION d3 FOR VALUES FROM (20) TO (30)");
      s.b.run(BEGIN, "INSERT INTO d VALUES (2, 1)");
      s.c.run(BEGIN);
      Supplier<String> moved = s.b.start("INSERT INTO d VALUES (21, 1)");
      Supplier<String> kept = s.c.start("INSERT INTO d VALUES (31, 1)");
      s.a.run("COMMIT");
      assertThat(moved.get()).startsWith("23514");
      assertThat(kept.get()).isEqualTo("ok");
    });
  }

  @ParameterizedTest
  @CsvSource({
    "READ COMMITTED,NOT DEFERRABLE",
    "REPEATABLE READ,NOT DEFERRABLE",
    "REPEATABLE READ,INITIALLY DEFERRED",
    "SERIALIZABLE,NOT DEFERRABLE"
  })
  void noRowComesToReferIntoADetachedPartition(String level, String timing) {
    play(() -> {
      s.a.run("CREATE TABLE c (k int REFERENCES d " + timing + ")");
      s.b.run("BEGIN ISOLATION LEVEL " + level, "TABLE d", "INSERT INTO c VALUES (11)");
      Supplier<String> detach = s.a.start(DETACH);
      s.c.run(
          "SET lock_timeout = 100", "INSERT INTO c VALUES (11)", "INSERT INTO d VALUES (12, 1)");
      s.b.run("INSERT INTO c VALUES (11)");
      assertThat(s.b.outcome("INSERT INTO c VALUES (1); COMMIT")).startsWith("23503");
      assertThat(detach.get()).isEqualTo("ok");
    });
  }

  @Test
  void anUncommittedReferenceFailsTheDetach() {
    play(() -> {
      s.a.run("CREATE TABLE c (k int REFERENCES d)");
      s.b.run(BEGIN, "INSERT INTO c VALUES (1)");
      Supplier<String> detach = s.a.start(DETACH);
      s.c.run("SET lock_timeout = 100", "INSERT INTO c VALUES (11)", "INSERT INTO d VALUES (2, 1)");
      s.b.run("COMMIT");
      assertThat(detach.get()).startsWith("23503");
    });
  }

  @ParameterizedTest
  @ValueSource(strings = {"READ COMMITTED", "REPEATABLE READ", "SERIALIZABLE"})
  void aDetachedPartitionKeepsItsForeignKeyThroughout(String level) {
    play(() -> {
      s.a.run("ALTER TABLE d ADD FOREIGN KEY (p) REFERENCES t", "INSERT INTO d VALUES (3, 3)");
      s.b.run("BEGIN ISOLATION LEVEL " + level, "INSERT INTO d VALUES (2, 1)");
      Supplier<String> detach = s.a.start(DETACH);
      s.c.run(
          "SET lock_timeout = 100", "INSERT INTO t VALUES (4, 4)", "INSERT INTO d1 VALUES (4, 4)");
      assertThat(s.c.outcome("INSERT INTO d1 VALUES (5, 5)")).startsWith("23503");
      assertThat(s.b.outcome("DELETE FROM t WHERE id = 3")).startsWith("23503");
      assertThat(detach.get()).isEqualTo("ok");
      assertThat(s.a.outcome("ALTER TABLE d DETACH PARTITION d1 FINALIZE")).startsWith("42P01");
    });
  }

  @Test
  void aLeavingChildKeepsTheBoundsOnWhichOlderTransactionsRely() {
    play(() -> {
      s.a.run(
          "INSERT INTO t VALUES (11, 0), (50, 0)",
          "ALTER TABLE d ADD FOREIGN KEY (k) REFERENCES t");
      s.b.run("BEGIN ISOLATION LEVEL REPEATABLE READ", "TABLE d");
      Supplier<String> detach = s.a.start(DETACH);
      assertThat(s.c.outcome("INSERT INTO d1 VALUES (50, 0)")).startsWith("23514");
      s.b.run("DELETE FROM t WHERE id = 50", "COMMIT");
      assertThat(detach.get()).isEqualTo("ok");
      assertThat(s.c.outcome("INSERT INTO d1 VALUES (50, 0)")).startsWith("23503");
    });
  }

  @ParameterizedTest
  @ValueSource(strings = {"READ COMMITTED", "REPEATABLE READ", "SERIALIZABLE"})
  void aRowThatMovesIntoALeafGetsTheIndexThatWasBuiltMeanwhile(String level) {
    play(() -> {
      s.a.run(BEGIN, "INSERT INTO d VALUES (3, 3)");
      Supplier<String> index = s.b.start("CREATE INDEX ON d1 (p)");
      s.c.run(
          "PREPARE move AS UPDATE d SET k = 2 WHERE k >= $1 AND p = 1",
          "BEGIN ISOLATION LEVEL " + level);
      Supplier<String> move = s.c.start("EXECUTE move(11)");
      s.a.run("INSERT INTO d VALUES (12, 3)", "COMMIT");
      assertThat(List.of(index.get(), move.get())).containsOnly("ok");
      s.c.run("COMMIT");
      assertThat(s.c.rows("CHECK TABLE d1")).isEmpty();
      assertThat(s.c.rows("TABLE d1")).hasSize(3);
    });
  }

  @Test
  void rowsAreRoutedBelowAPartitionOnceItIsLocked() {
    play(() -> {
      s.a.run(
          "CREATE TABLE rest PARTITION OF d DEFAULT PARTITION BY LIST (k)",
          "CREATE TABLE r1 PARTITION OF rest FOR VALUES IN (21)",
          "CREATE TABLE r2 PARTITION OF rest DEFAULT",
          BEGIN,
          "ALTER TABLE rest DETACH PARTITION r1");
      s.b.run(BEGIN, "INSERT INTO d VALUES (2, 1)");
      Supplier<String> writer =
          s.b.start("INSERT INTO d VALUES (3, 1), (21, 1), (22, 1), (12, 1) RETURNING k");
      s.a.run("COMMIT");
      assertThat(writer.get()).isEqualTo("ok");
      s.b.run("COMMIT");
      assertThat(s.c.rows("SELECT k, tableoid::regclass FROM d WHERE k > 2 ORDER BY k"))
          .containsExactly("3|d1", "11|d2", "12|d2", "21|r2", "22|r2");
      s.a.run(BEGIN, "ALTER TABLE d ATTACH PARTITION r1 FOR VALUES FROM (30) TO (40)");
      s.b.run(BEGIN);
      writer = s.b.start("INSERT INTO d VALUES (31, 1), (32, 1)");
      s.a.run("COMMIT");
      assertThat(writer.get()).startsWith("23514");
    });
  }

  @Test
  void aRunningInsertStillReachesAPartitionThatIsBeingDetached() {
    play(() -> {
      s.a.run(
          "CREATE FUNCTION twice() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN NEW.p = 2 * NEW.p;"
              + " RETURN NEW; END'",
          "CREATE TRIGGER twice BEFORE INSERT ON d FOR EACH ROW EXECUTE FUNCTION twice()");
      s.b.run(BEGIN);
      Supplier<String> insert = s.b.start("INSERT INTO d SELECT 2, 2 FROM pg_sleep(3)");
      Supplier<String> detach = s.a.start(DETACH);
      assertThat(insert.get()).isEqualTo("ok");
      s.b.run("COMMIT");
      assertThat(detach.get()).isEqualTo("ok");
      assertThat(s.c.rows("TABLE d1")).containsExactly("1|1", "2|4");
    });
  }
}
