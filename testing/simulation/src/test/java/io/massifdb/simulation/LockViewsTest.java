package io.massifdb.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

/// Who waits for whom, from any node.
class LockViewsTest {
  /// The query of the PostgreSQL wiki's page "Lock Monitoring".
  private static final String WIKI =
      """
      SELECT blocked_locks.pid, blocking_locks.pid, blocked_activity.query, blocking_activity.query
      FROM pg_catalog.pg_locks blocked_locks
      JOIN pg_catalog.pg_stat_activity blocked_activity ON blocked_activity.pid = blocked_locks.pid
      JOIN pg_catalog.pg_locks blocking_locks
        ON blocking_locks.locktype = blocked_locks.locktype
        AND blocking_locks.database IS NOT DISTINCT FROM blocked_locks.database
        AND blocking_locks.relation IS NOT DISTINCT FROM blocked_locks.relation
        AND blocking_locks.page IS NOT DISTINCT FROM blocked_locks.page
        AND blocking_locks.tuple IS NOT DISTINCT FROM blocked_locks.tuple
        AND blocking_locks.virtualxid IS NOT DISTINCT FROM blocked_locks.virtualxid
        AND blocking_locks.transactionid IS NOT DISTINCT FROM blocked_locks.transactionid
        AND blocking_locks.classid IS NOT DISTINCT FROM blocked_locks.classid
        AND blocking_locks.objid IS NOT DISTINCT FROM blocked_locks.objid
        AND blocking_locks.objsubid IS NOT DISTINCT FROM blocked_locks.objsubid
        AND blocking_locks.pid != blocked_locks.pid
      JOIN pg_catalog.pg_stat_activity blocking_activity ON blocking_activity.pid = blocking_locks.pid
      WHERE NOT blocked_locks.granted ORDER BY 1, 2\
      """;

  private static final String BLOCKED =
      "SELECT pid, pg_blocking_pids(pid), state, wait_event_type, wait_event FROM pg_stat_activity"
          + " WHERE cardinality(pg_blocking_pids(pid)) > 0 ORDER BY pid";
  private static final String TABLE_LOCKS =
      "SELECT pid, locktype, mode, granted FROM pg_locks WHERE relation = 't'::regclass ORDER BY 1,"
          + " 2, 3";
  private static final String LOCKING =
      "SELECT pid, blocking_pid, table_name, locking_query FROM massif_internal.massif_lock_waits"
          + " ORDER BY 1, 2";
  private static final String UPDATE = "UPDATE t SET v = v + 1 WHERE id = 2";

  private final ThreeSessions s = new ThreeSessions();

  @Test
  void rows() {
    s.play(() -> {
      aQueueBeforeARow();
      aWaitThatOutlastsItsRequestsKeepsItsStart();
      aLockIsKnownWhileItsStatementWaitsForTheNext();
      aBufferedWriteWaitsAtItsCommit();
      aNodeThatIsDownIsNamed();
    });
  }

  private void aQueueBeforeARow() {
    s.a.run("BEGIN", UPDATE, "SELECT 1");
    Supplier<String> first = s.b.start(UPDATE);
    Supplier<String> second = s.c.start("DELETE FROM t WHERE id = 2 AND v < 0");
    assertThat(s.watcher.rows(WIKI))
        .containsExactly(
            "B|A|" + UPDATE + "|SELECT 1", "C|B|DELETE FROM t WHERE id = 2 AND v < 0|" + UPDATE);
    assertThat(s.watcher.rows(BLOCKED))
        .containsExactly("B|{A}|active|Lock|transactionid", "C|{A,B}|active|Lock|transactionid");
    assertThat(s.watcher.rows(TABLE_LOCKS))
        .containsExactly(
            "A|relation|RowExclusiveLock|t",
            "A|tuple|ExclusiveLock|t",
            "B|relation|RowExclusiveLock|t",
            "C|relation|RowExclusiveLock|t");
    assertThat(
            s.watcher.rows(
                "SELECT pid, table_name, index_name, key, blocking_query, locking_query"
                    + " FROM massif_internal.massif_lock_waits WHERE blocking_pid = "
                    + s.a.pid))
        .containsExactly(
            "B|public.t|t_pkey|(id)=(2)|SELECT 1|" + UPDATE,
            "C|public.t|t_pkey|(id)=(2)|SELECT 1|" + UPDATE);
    assertThat(
            s.a.rows(
                "SELECT backend_xid::text = (txid_current() % 4294967296)::text FROM"
                    + " pg_stat_activity WHERE pid = pg_backend_pid()"))
        .containsExactly("t");

    s.watcher.run("CREATE ROLE clerk", "SET ROLE clerk");
    assertThat(
            s.watcher.rows(
                "SELECT DISTINCT key, query, blocking_query, locking_query FROM"
                    + " massif_internal.massif_lock_waits"))
        .containsExactly("null" + "|<insufficient privilege>".repeat(3));
    assertThat(s.watcher.rows(BLOCKED))
        .containsExactly("B|{A}|null|null|null", "C|{A,B}|null|null|null");
    s.watcher.run("RESET ROLE");

    s.a.run("COMMIT");
    assertThat(List.of(first.get(), second.get())).containsOnly("ok");
    assertThat(s.watcher.rows("SELECT locktype FROM pg_locks")).containsExactly("virtualxid");
  }

  private void aWaitThatOutlastsItsRequestsKeepsItsStart() {
    s.a.run("BEGIN", "SELECT * FROM t WHERE id = 2 FOR SHARE");
    Supplier<String> waiter = s.b.start(UPDATE);
    assertThat(s.c.rows(TABLE_LOCKS)).contains("A|relation|RowShareLock|t", "A|tuple|ShareLock|t");
    s.world.sleep(Duration.ofSeconds(10));
    assertThat(s.c.rows("SELECT pid, now() - waitstart > '10 s' FROM pg_locks WHERE NOT granted"))
        .containsExactly("B|t");
    s.a.run("ROLLBACK");
    assertThat(waiter.get()).isEqualTo("ok");
  }

  private void aLockIsKnownWhileItsStatementWaitsForTheNext() {
    String both = "SELECT * FROM t WHERE id < 3 FOR UPDATE";
    s.a.run("BEGIN", UPDATE);
    Supplier<String> first = s.b.start(both);
    Supplier<String> second = s.c.start("DELETE FROM t WHERE id = 1 AND v < 0");
    assertThat(s.watcher.rows(LOCKING))
        .containsExactly("B|A|public.t|" + UPDATE, "C|B|public.t|" + both);
    s.a.run("ROLLBACK");
    assertThat(List.of(first.get(), second.get())).containsOnly("ok");
  }

  private void aBufferedWriteWaitsAtItsCommit() {
    s.a.run("BEGIN", "UPDATE t SET id = 2 WHERE id = 2");
    s.b.run("BEGIN", "INSERT INTO t VALUES (9, 9)");
    assertThat(s.c.rows(TABLE_LOCKS)).contains("B|relation|RowExclusiveLock|t");
    s.b.run("ROLLBACK");
    Supplier<String> waiter = s.b.start("SELECT 1; INSERT INTO t VALUES (2, 9)");
    assertThat(s.c.rows(BLOCKED)).containsExactly("B|{A}|active|Lock|transactionid");
    s.a.run("DELETE FROM t WHERE id = 2", "COMMIT");
    assertThat(waiter.get()).isEqualTo("ok");
  }

  private void aNodeThatIsDownIsNamed() {
    s.world.cluster().machines().get(2).crash();
    s.world.sleep(Duration.ofSeconds(5));
    assertThat(
            s.watcher.rows(
                "SELECT count(*) FROM pg_stat_activity JOIN pg_stat_ssl USING (pid) WHERE NOT ssl"))
        .containsExactly("3");
    assertThat(s.watcher.wire.warnings())
        .singleElement()
        .asString()
        .endsWith("is incomplete: node 3 did not answer");
  }

  @Test
  void tablesAndAdvisoryLocks() {
    s.play(() -> {
      aLockedTable();
      aChangeWaitsForAReaderAndOthersBehindIt();
      aCommittedChangeWaitsForOlderTransactions();
      advisoryLocks();
      aSleep();
    });
  }

  private void aLockedTable() {
    s.a.run("BEGIN", "LOCK TABLE t");
    Supplier<String> waiter = s.b.start(UPDATE);
    assertThat(s.c.rows(WIKI)).containsExactly("B|A|" + UPDATE + "|LOCK TABLE t");
    assertThat(s.c.rows(BLOCKED)).containsExactly("B|{A}|active|Lock|relation");
    assertThat(s.c.rows(TABLE_LOCKS))
        .containsExactly("A|relation|AccessExclusiveLock|t", "B|relation|RowExclusiveLock|f");
    s.a.run("COMMIT");
    assertThat(waiter.get()).isEqualTo("ok");
  }

  private void aChangeWaitsForAReaderAndOthersBehindIt() {
    s.a.run("BEGIN", "SELECT * FROM t", "SELECT 1");
    Supplier<String> change = s.b.start("ALTER TABLE t ADD w int");
    Supplier<String> reader = s.c.start("SELECT id FROM t");
    assertThat(s.watcher.rows(BLOCKED))
        .containsExactly("B|{A}|active|Lock|relation", "C|{B}|active|Lock|relation");
    assertThat(s.watcher.rows(LOCKING))
        .containsExactly("B|A|public.t|SELECT * FROM t", "C|B|public.t|ALTER TABLE t ADD w int");
    s.a.run("COMMIT");
    assertThat(List.of(change.get(), reader.get())).containsOnly("ok");
  }

  private void aCommittedChangeWaitsForOlderTransactions() {
    s.a.run("BEGIN", UPDATE);
    String create = "CREATE INDEX CONCURRENTLY ON t (v)";
    Supplier<String> change = s.b.start(create);
    assertThat(s.c.rows(BLOCKED)).containsExactly("B|{A}|active|Lock|virtualxid");
    assertThat(s.c.rows(WIKI)).containsExactly("B|A|" + create + "|" + UPDATE);
    s.a.run("COMMIT");
    assertThat(change.get()).isEqualTo("ok");
  }

  private void advisoryLocks() {
    s.a.run("SELECT pg_advisory_lock(1, -2)", "SELECT pg_advisory_lock_shared(7)");
    Supplier<String> ofSession = s.b.start("SELECT pg_advisory_lock(7)");
    Supplier<String> ofTransaction = s.c.start("SELECT pg_advisory_xact_lock_shared(1, -2)");
    assertThat(
            s.watcher.rows(
                "SELECT pid, classid, objid, objsubid, mode, granted FROM pg_locks WHERE locktype ="
                    + " 'advisory' ORDER BY 1, 2"))
        .containsExactly(
            "A|0|7|1|ShareLock|t",
            "A|1|4294967294|2|ExclusiveLock|t",
            "B|0|7|1|ExclusiveLock|f",
            "C|1|4294967294|2|ShareLock|f");
    assertThat(s.watcher.rows(WIKI))
        .extracting(row -> row.substring(0, 3))
        .containsExactly("B|A", "C|A");
    assertThat(s.watcher.rows(BLOCKED))
        .containsExactly("B|{A}|active|Lock|advisory", "C|{A}|active|Lock|advisory");
    s.watcher.run("SELECT pg_cancel_backend(" + s.b.pid + ")");
    assertThat(ofSession.get()).startsWith("57014");
    s.b.run("SET lock_timeout = 100");
    assertThat(s.b.outcome("SELECT pg_advisory_lock(7)")).startsWith("55P03");
    s.a.run("SELECT pg_advisory_unlock_all()");
    assertThat(ofTransaction.get()).isEqualTo("ok");
    assertThat(s.watcher.rows("SELECT pid FROM pg_locks WHERE locktype = 'advisory'")).isEmpty();
  }

  private void aSleep() {
    Supplier<String> sleeper = s.b.start("SELECT pg_sleep(2)");
    assertThat(
            s.watcher.rows(
                "SELECT pid, wait_event_type, wait_event, pg_blocking_pids(pid), state_change >"
                    + " query_start + '500 ms' FROM pg_stat_activity WHERE pid <> pg_backend_pid()"
                    + " ORDER BY pid"))
        .containsExactly(
            "A|Client|ClientRead|{}|f", "B|Timeout|PgSleep|{}|f", "C|Client|ClientRead|{}|t");
    assertThat(sleeper.get()).isEqualTo("ok");
  }
}
