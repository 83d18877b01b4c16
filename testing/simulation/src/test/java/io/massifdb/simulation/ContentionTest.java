package io.massifdb.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

/// Errors and the view of recent contention name the key and the other statement, of any node.
class ContentionTest {
  private static final String CONFLICT =
      "40001 could not serialize access due to concurrent update";
  private static final String ONE = "UPDATE t SET v = v + 10 WHERE id = 1";
  private static final String WITHOUT_CONSTANTS = "UPDATE t SET v = v + $1 WHERE id = $2";
  private static final String TWO = "UPDATE t SET v = v + 20 WHERE id = 2";

  private final ThreeSessions s = new ThreeSessions();

  private List<String> last(int count) {
    return s.watcher.rows(
        "SELECT kind, retried, pid, query, table_name, key, blocking_pid, blocking_query"
            + " FROM massif_internal.massif_contention ORDER BY occurred_at DESC LIMIT "
            + count);
  }

  @Test
  void errors() {
    s.play(() -> {
      s.a.run("SET speculative_locks = off");
      aLostUpdateNamesTheStatementThatWroteTheRow();
      aPhantomIsFoundAtTheCommit();
      aRowOfWhichOnlySomeColumnsWereRead();
      theChangedResultIsNamedIfTheFirstConflictWasOverAnotherRow();
      aResultThatHasShrunkIsNamed();
      anEntryOfAnIndex();
      aDeadlock();
      aDeadlockThroughAWaiterAhead();
      aRoleIsToldOnlyWhatItMaySee();
      aSchemaChange();
    });
  }

  private void aLostUpdateNamesTheStatementThatWroteTheRow() {
    for (String level : List.of("REPEATABLE READ", "SERIALIZABLE")) {
      s.a.run("BEGIN ISOLATION LEVEL " + level, "SELECT * FROM t WHERE id = 1");
      s.b.run("BEGIN", ONE, TWO, "COMMIT");
      assertThat(s.a.outcome("UPDATE t SET v = 0 WHERE id = 1"))
          .isEqualTo(
              CONFLICT
                  + " (Key (id)=(1) of table \"public.t\" was changed by process B: "
                  + WITHOUT_CONSTANTS
                  + changedResult("SELECT * FROM t WHERE id = $1"));
      s.a.run("ROLLBACK");
    }
    assertThat(last(1))
        .containsExactly(
            "serialization failure|f|A|UPDATE t SET v = 0 WHERE id = 1|public.t|(id)=(1)|B|" + ONE);
  }

  private void aPhantomIsFoundAtTheCommit() {
    s.a.run("CREATE TABLE totals (n int)", "BEGIN", "SELECT count(*) FROM t");
    s.c.run("BEGIN", "SELECT * FROM totals", "INSERT INTO t VALUES (4, 4)", "COMMIT");
    s.a.run("INSERT INTO totals VALUES (3)");
    assertThat(s.a.outcome("COMMIT"))
        .startsWith(CONFLICT)
        .endsWith(
            "Key (id)=(4) of table \"public.t\" was changed by process C: INSERT INTO t VALUES ($1,"
                + " $2)"
                + changedResult("SELECT count(*) FROM t"));
    assertThat(last(1).getFirst()).startsWith("serialization failure|f|A|SELECT count(*) FROM t|");
  }

  private void aRowOfWhichOnlySomeColumnsWereRead() {
    s.a.run(
        "CREATE TABLE wide (id int PRIMARY KEY, x int, y int)",
        "INSERT INTO wide VALUES (1, 1, 1)");
    s.a.run("BEGIN", "SELECT x FROM wide WHERE id = 1");
    s.b.run("BEGIN", "SELECT * FROM totals", "UPDATE wide SET x = 2 WHERE id = 1", "COMMIT");
    s.a.run("INSERT INTO totals VALUES (1)");
    assertThat(s.a.outcome("COMMIT"))
        .endsWith(
            "(id)=(1) of table \"public.wide\" was changed by process B: UPDATE wide SET x = $1"
                + " WHERE id = $2"
                + changedResult("SELECT x FROM wide WHERE id = $1"));
  }

  private void theChangedResultIsNamedIfTheFirstConflictWasOverAnotherRow() {
    s.a.run("BEGIN", "INSERT INTO totals SELECT x FROM wide", "SELECT v FROM t WHERE id = 2");
    s.b.run("UPDATE wide SET x = x + 1", TWO);
    assertThat(s.a.outcome("UPDATE wide SET y = 0"))
        .contains("\"public.wide\" was changed")
        .endsWith(changedResult("SELECT v FROM t WHERE id = $1"));
    s.a.run("ROLLBACK");
  }

  private void aResultThatHasShrunkIsNamed() {
    s.a.run("INSERT INTO t VALUES (5, 5)", "BEGIN", "SELECT v FROM t WHERE id = 5");
    s.a.run("SELECT x FROM wide");
    s.b.run("DELETE FROM t WHERE id = 5");
    assertThat(s.a.outcome("UPDATE t SET v = 0 WHERE id = 5"))
        .endsWith(changedResult("SELECT v FROM t WHERE id = $1"));
    s.a.run("ROLLBACK");
  }

  private static String changedResult(String statement) {
    return "\nIn a repeat of the transaction, an earlier statement had another result: "
        + statement
        + ")";
  }

  private void anEntryOfAnIndex() {
    s.a.run("CREATE TABLE seats (id int PRIMARY KEY, guest text)", "CREATE INDEX ON seats (guest)");
    s.a.run("BEGIN", "SELECT id FROM seats WHERE guest = 'Ann'");
    s.b.run("BEGIN", "SELECT * FROM totals", "INSERT INTO seats VALUES (5, 'Ann')", "COMMIT");
    s.a.run("INSERT INTO totals VALUES (0)");
    assertThat(s.a.outcome("COMMIT"))
        .endsWith(
            "(guest, id)=(Ann, 5) of table \"public.seats\" was changed by process B: INSERT INTO"
                + " seats VALUES ($1, $2)"
                + changedResult("SELECT id FROM seats WHERE guest = $1"));
  }

  private void aDeadlock() {
    s.a.run("BEGIN", ONE);
    s.b.run("BEGIN", TWO);
    Supplier<String> older = s.a.start("UPDATE t SET v = 0 WHERE id = 2");
    assertThat(s.b.outcome("UPDATE t SET v = 0 WHERE id = 1"))
        .isEqualTo(
            "40P01 deadlock detected (Process B waits for key (id)=(1) of table \"public.t\","
                + " blocked by process A: "
                + WITHOUT_CONSTANTS
                + ")");
    s.b.run("ROLLBACK");
    assertThat(older.get()).isEqualTo("ok");
    s.a.run("COMMIT");
  }

  private void aDeadlockThroughAWaiterAhead() {
    String sharing = "SELECT * FROM t WHERE id = 1 FOR SHARE";
    // A shared lock queues only if a holder is in its way when it comes.
    s.a.run("BEGIN", sharing, "SAVEPOINT s", ONE);
    s.b.run("BEGIN", "SET LOCAL repeat_transactions = off", TWO);
    Supplier<String> ahead = s.c.start(ONE);
    Supplier<String> behind = s.b.start(sharing);
    s.a.run("ROLLBACK TO s", TWO, "COMMIT");
    assertThat(behind.get())
        .startsWith("40P01")
        .endsWith("blocked by process A: SELECT * FROM t WHERE id = $1 FOR SHARE)");
    s.b.run("ROLLBACK");
    assertThat(ahead.get()).isEqualTo("ok");
  }

  private void aRoleIsToldOnlyWhatItMaySee() {
    s.a.run(
        "CREATE ROLE clerk", "GRANT SELECT (v) ON t TO clerk", "GRANT INSERT ON totals TO clerk");
    s.a.run("BEGIN", "SET LOCAL ROLE clerk", "SELECT sum(v) FROM t");
    s.b.run("BEGIN", "SELECT * FROM totals", ONE, "COMMIT");
    s.a.run("INSERT INTO totals VALUES (0)");
    assertThat(s.a.outcome("COMMIT"))
        .endsWith(
            "A row of table \"public.t\" was changed by process B."
                + changedResult("SELECT sum(v) FROM t"));
    s.watcher.run("SET ROLE clerk");
    assertThat(last(1))
        .containsExactly(
            "serialization failure|f|A|<insufficient privilege>|public.t|null|B|<insufficient"
                + " privilege>");
    s.watcher.run("RESET ROLE");
  }

  private void aSchemaChange() {
    s.a.run(
        "BEGIN ISOLATION LEVEL REPEATABLE READ",
        "SET LOCAL repeat_transactions = off",
        "SELECT * FROM totals");
    s.b.run("BEGIN", "ALTER TABLE t ADD w int", "COMMIT");
    assertThat(s.a.outcome(ONE))
        .startsWith(CONFLICT)
        .endsWith(
            "Table \"public.t\" was altered or locked by process B: ALTER TABLE t ADD w int)");
    s.a.run("ROLLBACK");
  }

  @Test
  void waitsAndRetries() {
    s.play(() -> {
      aWaitIsLoggedAndCounted();
      aWaitThatTimesOut();
      aLongQueueIsNoDeadlock();
      aWriteThatOutlivesItsLeaseNamesWhoKeptItWaiting();
      aStatementThatRunsAgainWithItsLock();
      aSpeculativeLockIsThatOfItsRead();
      waitsForTables();
      aRetryThatTheClientDoesNotSee();
    });
  }

  private void aWaitIsLoggedAndCounted() {
    s.a.run("BEGIN", ONE, TWO);
    Supplier<String> waiter = s.b.start("UPDATE t SET v = 0 WHERE id = 1");
    s.world.sleep(Duration.ofSeconds(4));
    s.a.run("COMMIT");
    assertThat(waiter.get()).isEqualTo("ok");
    assertThat(last(9))
        .containsExactly(
            "lock wait|f|B|UPDATE t SET v = 0 WHERE id = 1|public.t|(id)=(1)|A|" + ONE);
    assertThat(
            s.c.rows("SELECT wait_ms BETWEEN 4500 AND 5000 FROM massif_internal.massif_contention"))
        .containsExactly("t");
    assertThat(
            s.c.rows(
                "SELECT lock_time > 4500, consensus_time > 0, lock_time + consensus_time +"
                    + " oracle_time < total_time + 0.001 FROM massif_internal.massif_statements"
                    + " ORDER BY total_time DESC LIMIT 1"))
        .containsExactly("t|t|t");
  }

  /// On two nodes, of which one at least does not hold the lease.
  private void aWaitThatTimesOut() {
    s.a.run("BEGIN", ONE);
    s.b.run("SET statement_timeout = 500");
    s.c.run("SET statement_timeout = 500");
    String locking = "SELECT * FROM t WHERE id = 1 FOR UPDATE";
    assertThat(s.b.outcome(locking)).startsWith("57014");
    assertThat(s.c.outcome(locking)).startsWith("57014");
    s.c.run("SET lock_timeout = 100");
    assertThat(s.c.outcome(locking)).startsWith("55P03");
    String rest = locking + "|public.t|(id)=(1)|A|" + ONE;
    assertThat(last(3))
        .containsExactly(
            "lock not available|f|C|" + rest, "lock wait|f|C|" + rest, "lock wait|f|B|" + rest);
    s.a.run("ROLLBACK");
    s.b.run("RESET ALL");
    s.c.run("RESET ALL");
  }

  /// Each try of a request queues anew, so the waiters change places all the time.
  private void aLongQueueIsNoDeadlock() {
    String locking = "UPDATE child SET n = 1 WHERE id = 1";
    s.a.run(
        "CREATE TABLE parent (id int PRIMARY KEY)",
        "CREATE TABLE child (id int PRIMARY KEY, p int REFERENCES parent ON DELETE SET NULL, n"
            + " int)",
        "INSERT INTO parent VALUES (1)",
        "INSERT INTO child VALUES (1, 1, 0)");
    s.a.run("BEGIN", locking);
    List<String> statements =
        List.of(
            "UPDATE child SET n = 2 WHERE id = 1",
            "INSERT INTO child VALUES (1, NULL, 0)",
            "INSERT INTO child VALUES (1, NULL, 0) ON CONFLICT (id) DO UPDATE SET n = 3",
            "DELETE FROM child WHERE id = 1 AND n < 0",
            "DELETE FROM parent",
            "SELECT * FROM child WHERE id = 1 FOR SHARE");
    List<Supplier<String>> waiters = new ArrayList<>();
    for (String sql : statements) {
      waiters.add(s.another(waiters.size() % 3).start(sql));
    }
    s.world.sleep(Duration.ofSeconds(7));
    s.a.run("COMMIT");
    assertThat(waiters.stream().map(it -> it.get().split(" ")[0]))
        .containsExactly("ok", "23505", "ok", "ok", "ok", "ok");
    assertThat(
            s.c.rows(
                "SELECT query, kind, wait_ms > 7500, key, blocking_pid, blocking_query FROM"
                    + " massif_internal.massif_contention WHERE table_name = 'public.child' AND"
                    + " (wait_ms > 1000 OR kind = 'deadlock')"))
        .containsExactlyInAnyOrderElementsOf(
            statements.stream().map(it -> it + "|lock wait|t|(id)=(1)|A|" + locking).toList());
    assertThat(s.c.rows("SELECT sum(deadlocks) FROM pg_stat_database")).containsExactly("0");
  }

  private void aWriteThatOutlivesItsLeaseNamesWhoKeptItWaiting() {
    aRetryAfterAWait("UPDATE t SET v = 0 WHERE id = 1", Duration.ofSeconds(12));
  }

  private void aStatementThatRunsAgainWithItsLock() {
    aRetryAfterAWait("UPDATE t SET v = (SELECT max(v) FROM t) WHERE id = 1", Duration.ZERO);
  }

  private void aRetryAfterAWait(String sql, Duration wait) {
    s.a.run("BEGIN", ONE);
    Supplier<String> waiter = s.b.start(sql);
    s.c.run("SELECT * FROM t"); // so the holder commits above the waiter's snapshot
    s.world.sleep(wait);
    s.a.run("COMMIT");
    assertThat(waiter.get()).isEqualTo("ok");
    String rest = "|B|" + sql + "|public.t|(id)=(1)|A|" + ONE;
    assertThat(last(2))
        .containsExactlyInAnyOrder("lock wait|f" + rest, "serialization failure|t" + rest);
  }

  private void aSpeculativeLockIsThatOfItsRead() {
    for (String read : List.of("SELECT v FROM t WHERE id = 1", "SELECT sum(v) FROM t")) {
      s.a.run("BEGIN", read);
      s.b.run(ONE);
      assertThat(s.a.outcome("UPDATE t SET v = 0 WHERE id = 1")).startsWith(CONFLICT);
      s.a.run("ROLLBACK");
      assertThat(last(2)).contains("lock wait|f|B|" + ONE + "|public.t|(id)=(1)|A|" + read);
    }
  }

  private void waitsForTables() {
    String read = "SELECT id FROM t";
    String change = "ALTER TABLE t ADD w int";
    s.a.run("BEGIN", "LOCK TABLE t", "SELECT 1");
    s.b.run("SET lock_timeout = 300");
    assertThat(s.b.outcome(read)).startsWith("55P03");
    Supplier<String> reader = s.c.start(read);
    s.a.run("COMMIT");
    assertThat(reader.get()).isEqualTo("ok");
    assertThat(last(2))
        .containsExactly(
            "lock wait|f|C|" + read + "|public.t|null|A|LOCK TABLE t",
            "lock not available|f|B|" + read + "|public.t|null|A|LOCK TABLE t");

    s.a.run("BEGIN", ONE, "SELECT * FROM t");
    assertThat(s.b.outcome(change)).startsWith("55P03");
    s.b.run("RESET lock_timeout");
    Supplier<String> changer = s.b.start(change);
    s.a.run("COMMIT");
    assertThat(changer.get()).isEqualTo("ok");
    String rest = "|f|B|" + change + "|public.t|null|A|" + ONE;
    assertThat(last(2)).containsExactly("lock wait" + rest, "lock not available" + rest);
  }

  private void aRetryThatTheClientDoesNotSee() {
    String copy = "INSERT INTO t SELECT 7, sum(v) + length(pg_sleep(1)::text) FROM t";
    Supplier<String> slow = s.a.start(copy);
    s.b.run("BEGIN", "SELECT * FROM t WHERE id = 7", TWO, "COMMIT");
    assertThat(slow.get()).isEqualTo("ok");
    s.world.sleep(Duration.ofSeconds(1));
    // The statement was fetched in the background, and outlives its gateway.
    s.world.cluster().machines().get(1).crash();
    s.world.sleep(Duration.ofSeconds(5));
    assertThat(last(1))
        .containsExactly("serialization failure|t|A|" + copy + "|public.t|(id)=(2)|B|" + TWO);
    assertThat(s.watcher.wire.warnings())
        .containsExactly("massif_contention is incomplete: node 2 did not answer");
  }
}
