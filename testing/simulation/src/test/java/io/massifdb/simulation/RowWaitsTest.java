package io.massifdb.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

/// Statements that must not wait for a row, although another transaction has locked or wants it.
class RowWaitsTest {
  private static final String BEGIN = "BEGIN ISOLATION LEVEL READ COMMITTED";
  private final ThreeSessions s = new ThreeSessions();

  @Test
  void aRowThatBreaksACheckIsRefusedBeforeItIsAwaited() {
    s.play(() -> {
      s.a.run("ALTER TABLE t ADD CHECK (v < 10)", BEGIN, "UPDATE t SET v = 2 WHERE id = 1");
      s.b.run(BEGIN, "SET lock_timeout = 100");
      assertThat(s.b.outcome("UPDATE t SET v = v + 9 WHERE id = 1")).startsWith("23514");
      s.c.run(BEGIN);
      Supplier<String> update = s.c.start("UPDATE t SET v = v + 5 WHERE id = 1");
      s.a.run("COMMIT");
      assertThat(update.get()).isEqualTo("ok");
      assertThat(s.c.rows("SELECT v FROM t WHERE id = 1")).containsExactly("7");
    });
  }

  @Test
  void aDuplicateDoesNotWaitForARowThatAnUpdateLeftAlone() {
    s.play(() -> {
      s.a.run(BEGIN, "UPDATE t SET v = 20 WHERE id = 1");
      s.b.run(BEGIN);
      Supplier<String> update = s.b.start("UPDATE t SET v = 0 WHERE id = 1 AND v < 10");
      s.a.run("COMMIT");
      assertThat(update.get()).isEqualTo("ok");
      s.c.run("SET lock_timeout = 100", BEGIN);
      assertThat(s.c.outcome("INSERT INTO t VALUES (1, 1)")).startsWith("23505");
      s.b.run("DELETE FROM t WHERE id = 1");
      s.c.run("ROLLBACK", BEGIN);
      assertThat(s.c.outcome("INSERT INTO t VALUES (1, 1)")).startsWith("55P03");
    });
  }

  @Test
  void aChangeOfAKeyHoldsNothingWhileItWaitsForThoseWhoShareIt() {
    s.play(() -> {
      s.a.run(BEGIN, "SELECT FROM t WHERE id = 1 FOR KEY SHARE");
      s.b.run(BEGIN);
      Supplier<String> move = s.b.start("UPDATE t SET id = 4, v = v + 1 WHERE id = 1");
      s.a.run("UPDATE t SET v = 10 WHERE id = 1", "COMMIT");
      assertThat(move.get()).isEqualTo("ok");
      s.b.run("COMMIT");
      assertThat(s.c.rows("TABLE t ORDER BY id")).containsExactly("2|2", "3|3", "4|11");
    });
  }
}
