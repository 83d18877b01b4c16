package io.massifdb.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

/// Repeats whose failure a run with faults could not tell from an ordinary conflict (R19).
class RepeatedTransactionsTest {
  private static final String INCREMENT = "UPDATE t SET v = v + 1 WHERE abs(id) = 1";

  private final ThreeSessions s = new ThreeSessions();

  @Test
  void aRepeatWithinAStatementWritesOnceWhatItsClientHasSeen() {
    s.play(() -> {
      s.a.run("CREATE TABLE log (id serial PRIMARY KEY, luck float8 DEFAULT random(), v int)");
      s.a.run("BEGIN");
      List<String> seen =
          s.a.rows("INSERT INTO log (v) SELECT v FROM t WHERE id = 1 RETURNING id, luck");
      s.b.run("UPDATE t SET v = 7 WHERE id = 1");
      s.a.run(INCREMENT, "COMMIT");
      assertThat(s.c.rows("TABLE log")).containsExactly(seen.getFirst() + "|7");
    });
  }

  @Test
  void aDeadlockEndsTheTransactionThatCanBeRepeated() {
    String increment = "UPDATE t SET v = v + 1 WHERE id = ";
    s.play(() -> {
      s.a.run("UPDATE t SET v = 0", "BEGIN", increment + 1);
      s.b.run("BEGIN", increment + 2);
      Supplier<String> older = s.a.start(increment + 2);
      s.b.run("SELECT v FROM t WHERE id = 1", increment + 1, "COMMIT");
      assertThat(older.get()).isEqualTo("ok");
      s.a.run("COMMIT");
      assertThat(s.c.rows("SELECT v FROM t WHERE id <= 2")).containsExactly("2", "2");
    });
  }

  @Test
  void aStatementThatFindsNoRowDoesNotReadItsSubQuery() {
    s.play(() -> {
      s.a.run("SET repeat_transactions = off", "BEGIN");
      s.a.run("UPDATE t SET v = (SELECT count(*) FROM t WHERE id > 3) WHERE id = 0");
      s.b.run("INSERT INTO t VALUES (4, 4)", "TABLE t");
      s.a.run("UPDATE t SET v = 9 WHERE id = 1", "COMMIT");
      assertThat(s.c.rows("SELECT v FROM t WHERE id = 1")).containsExactly("9");
    });
  }

  @Test
  void aStatementGetsNoNewSnapshotIfAnEarlierReadHasChanged() {
    s.play(() -> {
      s.a.run("SET speculative_locks = off", "BEGIN", "SELECT * FROM t WHERE id = 2");
      s.b.run("UPDATE t SET v = v + 10 WHERE id <= 2");
      assertThat(s.a.outcome("UPDATE t SET v = (SELECT v FROM t WHERE id = 3) WHERE id = 1"))
          .startsWith("40001");
    });
  }
}
