package io.massifdb.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// The other table of a foreign key is locked by the first check or action, and may have changed
/// until then.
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
  @ValueSource(strings = {"NO ACTION", "RESTRICT"})
  void theSearchForChildrenTakesRowShareOnTheirTable(String action) {
    s.play(() -> {
      s.a.run(
          "CREATE TABLE c (p int REFERENCES t ON DELETE %s ON UPDATE %s)"
              .formatted(action, action));
      for (String removal : List.of("DELETE FROM t", "UPDATE t SET id = 99 WHERE id = 1")) {
        s.b.run(BEGIN, removal);
        s.a.run(BEGIN, "LOCK c IN SHARE ROW EXCLUSIVE MODE NOWAIT");
        assertThat(s.a.outcome("LOCK c IN EXCLUSIVE MODE NOWAIT")).startsWith("55P03");
        s.a.run("ROLLBACK");
        s.b.run("ROLLBACK");
      }
    });
  }

  @ParameterizedTest
  @CsvSource({
    "READ COMMITTED, NO ACTION, 23503, 1",
    "READ COMMITTED, NO ACTION INITIALLY DEFERRED, 23503, 1",
    "READ COMMITTED, RESTRICT, 23001, 1",
    "READ COMMITTED, CASCADE, ok, 0",
    "READ COMMITTED, SET NULL, ok, 0",
    "SERIALIZABLE, RESTRICT, 23001, 1",
    "SERIALIZABLE, CASCADE, ok, 0"
  })
  void theChildIsFoundWhenAnotherTableTakesItsNameDuringTheWait(
      String level, String action, String outcome, String children) {
    s.play(() -> {
      s.a.run(
          "CREATE TABLE c (p int REFERENCES t ON DELETE " + action + ")",
          "INSERT INTO c VALUES (1)",
          "CREATE TABLE other AS SELECT 1 AS p WHERE " + outcome.equals("ok"),
          BEGIN,
          "ALTER TABLE c RENAME TO renamed",
          "ALTER TABLE other RENAME TO c");
      s.b.run("BEGIN ISOLATION LEVEL " + level);
      Supplier<String> delete = s.b.start("DELETE FROM t WHERE id = 1; COMMIT");
      s.a.run("COMMIT");
      assertThat(delete.get()).startsWith(outcome);
      assertThat(s.a.rows("SELECT count(p) FROM renamed")).containsExactly(children);
      assertThat(s.a.rows("SELECT count(p) FROM c"))
          .containsExactly(outcome.equals("ok") ? "1" : "0");
    });
  }

  @Test
  void anActionNeverChangesATableOfASchemaThatTookTheNameOfItsOwn() {
    s.play(() -> {
      s.a.run(
          "CREATE SCHEMA live",
          "CREATE TABLE live.c (p int REFERENCES t ON DELETE CASCADE) PARTITION BY LIST (p)",
          "CREATE TABLE live.leaf PARTITION OF live.c DEFAULT",
          "INSERT INTO live.c VALUES (1)",
          "CREATE SCHEMA staged",
          "CREATE TABLE staged.c AS SELECT 1 AS p",
          BEGIN,
          "ALTER TABLE live.leaf RENAME TO part",
          "ALTER SCHEMA live RENAME TO former",
          "ALTER SCHEMA staged RENAME TO live");
      s.b.run(BEGIN);
      Supplier<String> delete = s.b.start("DELETE FROM t WHERE id = 1; COMMIT");
      s.a.run("COMMIT");
      assertThat(delete.get()).isEqualTo("ok");
      assertThat(s.a.rows("TABLE live.c")).containsExactly("1");
      assertThat(s.a.rows("TABLE former.c")).isEmpty();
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
