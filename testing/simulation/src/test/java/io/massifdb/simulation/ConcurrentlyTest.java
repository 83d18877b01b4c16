package io.massifdb.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Changes that hold up no reader or writer and abort nobody.
@Tag("slow")
class ConcurrentlyTest {
  private static final List<String> LEVELS =
      List.of("READ COMMITTED", "REPEATABLE READ", "SERIALIZABLE");

  private final ThreeSessions s = new ThreeSessions();
  private int id = 10;

  private String insert() {
    id++;
    return "INSERT INTO t VALUES (%d, %d)".formatted(id, id);
  }

  /// One transaction has written the table before the change, and one first writes it meanwhile.
  private void besideWriters(String change, String level) {
    s.a.run("BEGIN ISOLATION LEVEL " + level, insert());
    s.watcher.run("BEGIN ISOLATION LEVEL " + level, "TABLE other");
    Supplier<String> running = s.b.start(change);
    s.c.run(insert(), "TABLE t", "UPDATE t SET v = -v WHERE id = 1");
    s.a.run(insert(), "COMMIT");
    s.world.sleep(Duration.ofSeconds(1));
    s.watcher.run(insert(), "UPDATE t SET v = -v WHERE id = 2", "COMMIT");
    assertThat(running.get()).as(change).isEqualTo("ok");
    assertThat(s.c.rows("CHECK TABLE t")).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "INDEX CONCURRENTLY i ON t (v)",
        "UNIQUE INDEX CONCURRENTLY i ON t (twice(v)) WHERE id > 1",
        "INDEX CONCURRENTLY i ON t USING gin ((ARRAY[id, v]))"
      })
  void anIndexIsBuiltRebuiltAndDropped(String index) {
    s.play(() -> {
      s.c.run(
          "SET lock_timeout = 100",
          "CREATE TABLE other ()",
          "CREATE FUNCTION twice(n int) RETURNS int IMMUTABLE LANGUAGE plpgsql AS 'BEGIN RETURN"
              + " (SELECT 2 * n); END'");
      String indexes =
          "SELECT indexrelid, pg_get_indexdef(indexrelid) FROM pg_index WHERE indrelid ="
              + " 't'::regclass ORDER BY 1";
      for (String level : LEVELS) {
        besideWriters("CREATE " + index, level);
        List<String> built = s.c.rows(indexes);
        besideWriters("REINDEX TABLE CONCURRENTLY t", level);
        assertThat(s.c.rows(indexes)).hasSize(2).isEqualTo(built);
        besideWriters("DROP INDEX CONCURRENTLY i", level);
      }
      s.c.run("DROP FUNCTION twice");
    });
  }

  @Test
  void aFailedBuildLeavesNothingThatFailsAWrite() {
    s.play(() -> {
      assertThat(s.a.outcome("CREATE INDEX CONCURRENTLY i ON t ((1 / (v - 2)))"))
          .startsWith("22012");
      s.b.run("INSERT INTO t VALUES (4, 2)", "CREATE INDEX i ON t (v)");
    });
  }

  @Test
  void theBuildIsTheVictimOfADeadlock() {
    s.play(() -> {
      s.a.run("BEGIN", insert());
      Supplier<String> build = s.b.start("CREATE INDEX CONCURRENTLY ON t (v)");
      s.a.run("ALTER TABLE t ADD w int", "COMMIT");
      assertThat(build.get()).startsWith("40P01");
    });
  }

  @Test
  void aValidationCommitsBesideWriters() {
    s.play(() -> {
      for (String level : LEVELS) {
        s.a.run(
            "ALTER TABLE t ADD CONSTRAINT c CHECK (v > 0) NOT VALID, ADD CONSTRAINT k FOREIGN KEY"
                + " (v) REFERENCES t NOT VALID",
            "BEGIN ISOLATION LEVEL " + level,
            insert());
        s.b.run(
            "BEGIN ISOLATION LEVEL " + level,
            "ALTER TABLE t VALIDATE CONSTRAINT c",
            "ALTER TABLE t VALIDATE CONSTRAINT k");
        s.c.run(insert());
        s.b.run("COMMIT");
        s.a.run(insert(), "COMMIT");
        assertThat(s.c.rows("SELECT bool_and(convalidated) FROM pg_constraint"))
            .containsExactly("t");
        s.a.run("ALTER TABLE t DROP CONSTRAINT c, DROP CONSTRAINT k");
      }
    });
  }

  @Test
  void partitionsComeAndGoBesideWriters() {
    s.play(() -> {
      s.a.run(
          "CREATE TABLE d (k int) PARTITION BY LIST (k)",
          "CREATE TABLE d1 PARTITION OF d FOR VALUES IN (1)",
          "CREATE TABLE d2 (k int)",
          "BEGIN ISOLATION LEVEL READ COMMITTED",
          "INSERT INTO d VALUES (1)");
      s.b.run("ALTER TABLE d ATTACH PARTITION d2 FOR VALUES IN (2)");
      s.a.run("INSERT INTO d VALUES (2)");
      Supplier<String> detach = s.b.start("ALTER TABLE d DETACH PARTITION d1 CONCURRENTLY");
      s.c.run("INSERT INTO d VALUES (2)");
      s.a.run("COMMIT");
      assertThat(detach.get()).isEqualTo("ok");
      assertThat(s.c.rows("TABLE d UNION ALL TABLE d1")).containsExactly("2", "2", "1");
      // A serializable reader of the table would not conflict with writers of the new partition.
      s.a.run("BEGIN", "TABLE d");
      Supplier<String> attach = s.b.start("ALTER TABLE d ATTACH PARTITION d1 FOR VALUES IN (1)");
      s.a.run("COMMIT");
      assertThat(attach.get()).isEqualTo("ok");
      s.a.run("BEGIN ISOLATION LEVEL REPEATABLE READ", "TABLE d");
      detach = s.b.start("ALTER TABLE d DETACH PARTITION d1 CONCURRENTLY");
      s.a.run("INSERT INTO d VALUES (1), (2)", "COMMIT");
      assertThat(detach.get()).isEqualTo("ok");
      assertThat(s.c.rows("TABLE d1")).hasSize(2);
    });
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "INITIALLY DEFERRED"})
  void anExclusionConstraintHoldsWhileItIsRebuilt(String timing) {
    s.play(() -> {
      s.c.run(
          "CREATE TABLE other ()",
          "ALTER TABLE t ADD CONSTRAINT apart EXCLUDE USING gist (int4range(v, v + 1) WITH &&) "
              + timing,
          "SET lock_timeout = 100");
      LEVELS.forEach(level -> besideWriters("REINDEX TABLE CONCURRENTLY t", level));
      s.a.run("BEGIN", insert());
      Supplier<String> rebuild = s.b.start("REINDEX INDEX CONCURRENTLY apart");
      assertThat(s.c.outcome("INSERT INTO t VALUES (4, 3)")).startsWith("23P01").contains("apart");
      s.a.run("COMMIT");
      assertThat(rebuild.get()).isEqualTo("ok");
      assertThat(s.c.outcome("INSERT INTO t VALUES (4, " + id + ")"))
          .startsWith("23P01")
          .contains("apart");
    });
  }
}
