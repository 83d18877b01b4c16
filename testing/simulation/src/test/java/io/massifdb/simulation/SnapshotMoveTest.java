package io.massifdb.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A locking read meets a row that changed after the snapshot, in the range of all earlier reads or
/// in another one.
class SnapshotMoveTest {
  private final ThreeSessions s = new ThreeSessions();

  private void play(boolean split, Runnable script) {
    s.play(() -> {
      s.a.run("ALTER TABLE t ADD other int");
      if (split) {
        s.a.run("ALTER TABLE t SPLIT AT VALUES (3)");
      }
      s.b.run("SELECT * FROM t", "BEGIN");
      script.run();
    });
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void theWholeSnapshotMovesAndTheRowStaysLocked(boolean split) {
    play(
        split,
        () -> {
          s.b.run("UPDATE t SET v = v + 1 WHERE id = 1");
          s.a.run("UPDATE t SET v = v * 10 WHERE id IN (2, 3)");
          assertThat(s.b.rows("UPDATE t SET v = v + 1 WHERE id = 3 RETURNING v"))
              .containsExactly("31");
          assertThat(s.b.rows("SELECT v FROM t WHERE id = 2")).containsExactly("20");
          assertThat(s.c.outcome("SELECT FROM t WHERE id = 3 FOR UPDATE NOWAIT"))
              .startsWith("55P03");
          s.b.run("COMMIT");
          assertThat(s.c.rows("SELECT v FROM t ORDER BY id")).containsExactly("2", "20", "31");
        });
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aChangeOfWhatWasReadIsAConflict(boolean split) {
    play(
        split,
        () -> {
          assertConflict("SELECT * FROM t WHERE id = 1", "UPDATE t SET v = 7 WHERE id = 1");
          assertConflict("SELECT v FROM t WHERE id = 2", "UPDATE t SET v = 7 WHERE id = 2");
          assertConflict("SELECT * FROM t WHERE id = 0", "INSERT INTO t VALUES (0, 0)");
          assertConflict("SELECT count(*) FROM t WHERE id < 2", "INSERT INTO t VALUES (-1, 0)");
        });
  }

  private void assertConflict(String read, String change) {
    s.b.run(read);
    s.a.run("BEGIN", change, "UPDATE t SET v = v + 1 WHERE id = 3", "COMMIT");
    assertThat(s.b.outcome("SELECT v FROM t WHERE id = 3 FOR UPDATE")).as(read).startsWith("40001");
    s.b.run("ROLLBACK", "BEGIN");
  }

  @Test
  void anExportedSnapshotAndThatOfRepeatableReadStay() {
    play(
        false,
        () -> {
          s.b.run("SELECT pg_export_snapshot()");
          assertConflict("SELECT * FROM t WHERE id = 1", "SELECT");
          s.b.run(
              "SET TRANSACTION ISOLATION LEVEL REPEATABLE READ", "SET repeat_transactions = off");
          assertConflict("SELECT * FROM t WHERE id = 1", "SELECT");
        });
  }
}
