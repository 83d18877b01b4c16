package io.massifdb.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// The parent of a foreign key is locked by the first check, and may have changed until then.
class ReferencedTableLocksTest {
  private static final String BEGIN = "BEGIN ISOLATION LEVEL READ COMMITTED";

  private final ThreeSessions s = new ThreeSessions();

  @Test
  void aWriteThatChecksNoRowLeavesTheParentAlone() {
    s.play(() -> {
      s.a.run(
          "CREATE TABLE c (k int PRIMARY KEY, p int REFERENCES t)", "INSERT INTO c VALUES (1, 1)");
      s.b.run(BEGIN, "SET lock_timeout = 100", "INSERT INTO c VALUES (2, NULL)");
      s.a.run(BEGIN, "LOCK t NOWAIT");
      s.b.run(
          "UPDATE c SET p = 2 WHERE k = 9",
          "UPDATE c SET p = p",
          "INSERT INTO c VALUES (1, 2) ON CONFLICT DO NOTHING");
      assertThat(s.b.outcome("INSERT INTO c VALUES (1, 2)")).startsWith("23505");
      s.a.run("COMMIT");
      s.c.run(BEGIN, "INSERT INTO c VALUES (3, 3)");
      assertThat(s.a.outcome("BEGIN; LOCK t IN EXCLUSIVE MODE NOWAIT")).startsWith("55P03");
    });
  }

  @ParameterizedTest
  @CsvSource({
    "READ COMMITTED, NOT DEFERRABLE",
    "READ COMMITTED, INITIALLY DEFERRED",
    "REPEATABLE READ, NOT DEFERRABLE",
    "SERIALIZABLE, NOT DEFERRABLE"
  })
  void aCheckReadsTheParentAsItIsAfterTheWait(String level, String timing) {
    s.play(() -> {
      s.a.run(
          "CREATE TABLE c (p int REFERENCES t " + timing + ")",
          BEGIN,
          "ALTER TABLE t ALTER v TYPE text",
          "DELETE FROM t WHERE id = 2");
      s.b.run("BEGIN ISOLATION LEVEL " + level);
      s.c.run("BEGIN ISOLATION LEVEL " + level);
      Supplier<String> kept = s.b.start("INSERT INTO c VALUES (1); COMMIT");
      Supplier<String> gone = s.c.start("INSERT INTO c VALUES (2); COMMIT");
      s.a.run("COMMIT");
      assertThat(kept.get()).isEqualTo("ok");
      assertThat(gone.get()).startsWith("23503");
    });
  }

  @ParameterizedTest
  @ValueSource(strings = {"READ COMMITTED", "SERIALIZABLE"})
  void soDoesOneInTheMiddleOfATransaction(String level) {
    s.play(() -> {
      s.a.run(
          "CREATE TABLE c (k int PRIMARY KEY, p int REFERENCES t)",
          "INSERT INTO c VALUES (1, 1)",
          BEGIN,
          "ALTER TABLE t ALTER v TYPE text");
      s.b.run("BEGIN ISOLATION LEVEL " + level, "TABLE c");
      Supplier<String> update = s.b.start("UPDATE c SET p = 2; COMMIT");
      s.a.run("COMMIT");
      assertThat(update.get()).isEqualTo("ok");
    });
  }
}
