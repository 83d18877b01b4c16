package io.massifdb.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// What sequences, enums and ANALYZE wait for.
class ObjectLocksTest {
  private static final String BEGIN = "BEGIN ISOLATION LEVEL READ COMMITTED";
  private final ThreeSessions s = new ThreeSessions();

  @ParameterizedTest
  @ValueSource(strings = {"READ COMMITTED", "REPEATABLE READ"})
  void nextvalAndAlterSequenceWaitForEachOther(String level) {
    s.play(() -> {
      s.a.run("CREATE SEQUENCE n", BEGIN, "ALTER SEQUENCE n RESTART 50 INCREMENT 5");
      s.b.run("BEGIN ISOLATION LEVEL " + level, "TABLE t");
      Supplier<String> draw = s.b.start("SELECT nextval('n')");
      s.a.run("COMMIT");
      assertThat(draw.get()).isEqualTo("ok");
      Supplier<String> restart = s.a.start("ALTER SEQUENCE n RESTART 1");
      assertThat(s.b.rows("SELECT nextval('n')")).containsExactly("55");
      s.b.run("COMMIT");
      assertThat(restart.get()).isEqualTo("ok");
    });
  }

  @Test
  void aNewLabelWaitsForNobodyAndRunningStatementsCanShowIt() {
    s.play(() -> {
      s.a.run(
          "CREATE TYPE mood AS ENUM ('calm')",
          "ALTER TABLE t ADD m mood DEFAULT 'calm', ADD many mood[], ADD word text",
          "CREATE TABLE other ()");
      s.watcher.run("BEGIN ISOLATION LEVEL REPEATABLE READ", "TABLE other");
      s.b.run(BEGIN, "UPDATE t SET v = 0 WHERE id = 1");
      s.c.run(BEGIN, "TABLE other");
      Supplier<String> update = s.c.start("UPDATE t SET word = m::text WHERE id = 1 RETURNING *");
      s.a.run("SET lock_timeout = 100", "ALTER TYPE mood ADD VALUE 'glad'");
      s.b.run("UPDATE t SET m = 'glad', many = '{glad}' WHERE id = 1", "COMMIT");
      assertThat(update.get()).isEqualTo("ok");
      assertThat(s.c.rows("SELECT word FROM t WHERE id = 1")).containsExactly("glad");
      assertThat(s.watcher.rows("SELECT m FROM t")).containsOnly("calm");
    });
  }

  @Test
  void aTableThatCopiesAnEnumColumnGetsTheNewLabel() {
    s.play(() -> {
      s.a.run(
          "CREATE TYPE mood AS ENUM ('calm')",
          "ALTER TABLE t ADD m mood[]",
          BEGIN,
          "ALTER TYPE mood ADD VALUE 'glad'");
      s.b.run(BEGIN, "TABLE t");
      Supplier<String> copy = s.b.start("CREATE TABLE u AS SELECT m FROM t");
      s.a.run("COMMIT");
      assertThat(copy.get()).isEqualTo("ok");
      Supplier<String> second = s.a.start("ALTER TYPE mood ADD VALUE 'sad'");
      s.b.run("COMMIT");
      assertThat(second.get()).isEqualTo("ok");
      assertThat(s.c.rows("INSERT INTO u VALUES ('{glad,sad}') RETURNING m"))
          .containsExactly("{glad,sad}");
    });
  }

  @Test
  void analyzeCanSkipALockedTable() {
    s.play(() -> {
      s.a.run(BEGIN, "LOCK t IN SHARE MODE");
      s.b.run("SET lock_timeout = 100");
      assertThat(s.b.outcome("ANALYZE t")).startsWith("55P03");
      assertThat(s.b.outcome("ANALYZE (SKIP_LOCKED) t")).isEqualTo("ok");
    });
  }

  @Test
  void aPreparedStatementStopsUsingAnIndexThatIsBeingDropped() {
    s.play(() -> {
      s.a.run("CREATE INDEX by_v ON t (v)", "PREPARE find AS SELECT id FROM t WHERE v = $1", BEGIN);
      assertThat(s.a.rows("EXPLAIN EXECUTE find(2)").toString()).contains("by_v");
      Supplier<String> drop = s.b.start("DROP INDEX CONCURRENTLY by_v");
      assertThat(s.a.rows("EXPLAIN ANALYZE EXECUTE find(2)").toString()).doesNotContain("by_v");
      s.a.run("COMMIT");
      assertThat(drop.get()).isEqualTo("ok");
    });
  }

  @Test
  void aSnapshotIsExportedBesideDdl() {
    s.play(() -> {
      s.a.run(BEGIN, "TABLE t");
      Supplier<String> export =
          s.a.start("DO $$ BEGIN PERFORM pg_sleep(2); PERFORM pg_export_snapshot(); END $$");
      s.b.run("CREATE TABLE other ()");
      assertThat(export.get()).isEqualTo("ok");
    });
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "(mood, mood[], pair)"})
  void aPreparedStatementReadsParametersByThePresentTypes(String stated) {
    s.play(() -> {
      s.a.run(
          "CREATE TYPE mood AS ENUM ('calm')",
          "CREATE TYPE pair AS (m mood)",
          "CREATE TABLE w (m mood, many mood[], p pair)",
          "PREPARE put " + stated + " AS INSERT INTO w VALUES ($1, $2, $3)");
      s.b.run(
          "ALTER TYPE mood RENAME VALUE 'calm' TO 'dull'",
          "ALTER TYPE mood ADD VALUE 'calm'",
          "ALTER TYPE pair ADD ATTRIBUTE n int");
      s.a.run("EXECUTE put('calm', '{dull,calm}', '(calm,1)')");
      assertThat(s.c.rows("TABLE w")).containsExactly("calm|{dull,calm}|(calm,1)");
    });
  }
}
