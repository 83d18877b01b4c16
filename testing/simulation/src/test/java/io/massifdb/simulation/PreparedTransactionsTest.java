package io.massifdb.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.RangeDescriptor;
import io.massifdb.kvapi.ReplicaDescriptor;
import io.massifdb.kvapi.seam.Family;
import io.massifdb.kvapi.seam.WriteBatch;
import io.massifdb.rangestore.ReplicaStatus;
import io.massifdb.rangestore.concurrency.PreparedLock;
import io.massifdb.server.node.NodeSettings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// What a prepared transaction keeps, and who waits for it, on three nodes in virtual time.
@Tag("slow")
class PreparedTransactionsTest {
  private static final String READ_COMMITTED = "BEGIN ISOLATION LEVEL READ COMMITTED";
  private static final String PREPARE = "PREPARE TRANSACTION 'p'";
  private static final String COMMIT = "COMMIT PREPARED 'p'";
  private static final String LIST = "SELECT gid FROM pg_prepared_xacts";

  private final ThreeSessions s = new ThreeSessions(new ScriptedCluster(3, NodeSettings.DEFAULT));

  @Test
  void writesAndLocksOutlastMovesAndTheRestartOfAllNodes() {
    s.play(() -> {
      s.a.run(
          "CREATE TABLE shared (id int)",
          "CREATE TABLE scanned (id int PRIMARY KEY)",
          "INSERT INTO scanned VALUES (1), (9)");
      s.a.run(
          "BEGIN",
          "UPDATE t SET v = 10 WHERE id = 1",
          "SELECT FROM t WHERE id = 2 FOR UPDATE",
          "SELECT FROM scanned WHERE id < 8",
          "LOCK shared IN SHARE MODE",
          "SELECT pg_advisory_xact_lock(7)",
          PREPARE);
      isHeld(s.a);
      s.b.run("ALTER TABLE scanned SPLIT AT VALUES (3), (6)", "ALTER TABLE t SPLIT AT VALUES (2)");
      isHeld(s.b);
      onLeaseholders((machine, range) ->
          machine.transfer(
              range,
              range.replicas().stream()
                  .map(ReplicaDescriptor::node)
                  .filter(it -> !it.equals(machine.id()))
                  .findFirst()
                  .orElseThrow()));
      isHeld(s.b);
      restartAll();
      isHeld(s.another(2));
      ThreeSessions.Client later = s.another(1);
      later.run("ALTER TABLE scanned UNSPLIT ALL", "ALTER TABLE t UNSPLIT ALL");
      for (int i = 0; i < 3; i++) {
        onLeaseholders(SimulatedMachine::merge);
      }
      isHeld(later);
      later.run(
          COMMIT,
          "SET lock_timeout = '1s'",
          "INSERT INTO scanned VALUES (2), (4), (7)",
          "INSERT INTO shared VALUES (1)",
          "UPDATE t SET v = v + 1",
          "SELECT pg_advisory_xact_lock(7)");
      assertThat(later.rows("SELECT v FROM t ORDER BY id")).containsExactly("11", "3", "4");
      later.run("TRUNCATE t");
      assertThat(later.rows(LIST)).isEmpty();
      s.world.sleep(Duration.ofSeconds(3));
      assertThat(storedLocks()).isZero();
    });
  }

  private static void isHeld(ThreeSessions.Client client) {
    client.run("SET lock_timeout = '300ms'");
    assertThat(client.rows(LIST)).containsExactly("p");
    assertThat(client.rows("SELECT v FROM t ORDER BY id")).containsExactly("1", "2", "3");
    assertThat(client.rows("SELECT pg_try_advisory_xact_lock(7)")).containsExactly("f");
    for (String sql :
        List.of(
            "UPDATE t SET v = 0 WHERE id = 1",
            "SELECT FROM t WHERE id = 2 FOR KEY SHARE",
            "INSERT INTO scanned VALUES (2)",
            "INSERT INTO scanned VALUES (4)",
            "INSERT INTO scanned VALUES (7)",
            "DELETE FROM scanned WHERE id = 1",
            "INSERT INTO shared VALUES (1)",
            "TRUNCATE t",
            "DROP TABLE scanned")) {
      assertThat(client.outcome(sql)).as(sql).startsWith("55P03");
    }
    client.run("UPDATE scanned SET id = 9 WHERE id = 9", "RESET lock_timeout");
  }

  private void onLeaseholders(BiConsumer<SimulatedMachine, RangeDescriptor> action) {
    for (SimulatedMachine machine : s.world.cluster().machines()) {
      machine.replicas().stream()
          .filter(ReplicaStatus::isLeaseholder)
          .forEach(it -> action.accept(machine, it.descriptor()));
    }
    s.world.sleep(Duration.ofSeconds(2));
  }

  /// Waits out the timeouts of records and the old leases too.
  private void restartAll() {
    s.world.cluster().machines().forEach(SimulatedMachine::crash);
    s.world.cluster().machines().forEach(it -> it.start(false));
    s.world.sleep(Duration.ofSeconds(30));
  }

  private int storedLocks() {
    return s.world.cluster().machines().stream()
        .mapToInt(it -> PreparedLock.storedIn(it.engine(), KeySpan.ALL).size())
        .sum();
  }

  @Test
  void aWriterThatWaitedForItsReadCommitsAfterIt() {
    s.play(() -> {
      s.a.run("BEGIN", "SELECT v FROM t WHERE id = 1", "UPDATE t SET v = 20 WHERE id = 2", PREPARE);
      // Each has read the row that the other writes, so only one of them may commit.
      s.b.run("BEGIN");
      assertThat(s.b.rows("SELECT v FROM t WHERE id = 2")).containsExactly("2");
      Supplier<String> skew = s.b.start("UPDATE t SET v = 10 WHERE id = 1");
      assertThat(s.watcher.rows("SELECT pg_blocking_pids(" + s.b.pid + ")")).containsExactly("{0}");
      s.c.run(COMMIT);
      assertThat(skew.get() + s.b.outcome("COMMIT")).contains("40001");
      assertThat(s.c.rows("SELECT v FROM t ORDER BY id")).containsExactly("1", "20", "3");
    });
  }

  @Test
  void aPrepareFailsIfAnotherPreparedTransactionChangesWhatItHasRead() {
    s.play(() -> {
      s.a.run("BEGIN", "UPDATE t SET v = 10 WHERE id = 1", PREPARE);
      s.b.run("BEGIN", "SELECT v FROM t WHERE id = 1", "UPDATE t SET v = 20 WHERE id = 2");
      assertThat(s.b.outcome("PREPARE TRANSACTION 'q'")).startsWith("40001");
      s.b.run(
          READ_COMMITTED,
          "SELECT v FROM t WHERE id = 1",
          "UPDATE t SET v = 20 WHERE id = 2",
          "PREPARE TRANSACTION 'q'");
      s.c.run("UPDATE t SET v = 30 WHERE id = 3", "COMMIT PREPARED 'q'", COMMIT);
      assertThat(s.c.rows("SELECT v FROM t ORDER BY id")).containsExactly("10", "20", "30");
    });
  }

  /// Their manager decides neither before both have answered, so a wait would never end.
  @ParameterizedTest
  @CsvSource({
    "SERIALIZABLE, SELECT count(*) FROM t, 1",
    "SERIALIZABLE, SELECT 1, 3",
    "REPEATABLE READ, SELECT count(*) FROM t, 3",
    "READ COMMITTED, SELECT count(*) FROM t, 3"
  })
  void aPrepareThatWritesWhatItHasReadFailsSoon(String level, String read, int seconds) {
    s.play(() -> {
      s.a.run("ALTER TABLE t SPLIT AT VALUES (5)");
      s.b.run("BEGIN ISOLATION LEVEL " + level, read, "INSERT INTO t VALUES (0, 0), (11, 11)");
      s.a.run("BEGIN", "SELECT FROM t WHERE id > 5", "INSERT INTO t VALUES (10, 10)", PREPARE);
      s.b.run("SET statement_timeout = '" + seconds + "s'");
      assertThat(s.b.outcome("PREPARE TRANSACTION 'q'")).startsWith("40001");
      assertThat(s.c.rows(LIST)).containsExactly("p");
      s.c.run(COMMIT, "SET lock_timeout = '1s'", "INSERT INTO t VALUES (0, 1), (11, 1)");
      s.world.sleep(Duration.ofSeconds(3));
      assertThat(storedLocks()).isZero();
    });
  }

  @Test
  void aPrepareThatHasSearchedItsWritesFailsSoonAtReadCommitted() {
    s.play(() -> {
      s.a.run("CREATE TABLE child (id int PRIMARY KEY, parent int REFERENCES t)");
      s.b.run(READ_COMMITTED, "DELETE FROM t WHERE id = 1");
      s.a.run(READ_COMMITTED, "INSERT INTO child VALUES (1, 2)", PREPARE);
      s.b.run("SET statement_timeout = '5s'");
      assertThat(s.b.outcome("PREPARE TRANSACTION 'q'")).startsWith("40001");
      s.c.run(COMMIT, "DELETE FROM t WHERE id = 1");
    });
  }

  @ParameterizedTest
  @ValueSource(strings = {"SERIALIZABLE", "READ COMMITTED"})
  void aPrepareSucceedsIfTheDecisionComesInTime(String level) {
    s.play(() -> {
      s.b.run(
          "BEGIN ISOLATION LEVEL " + level,
          "SELECT FROM t WHERE id = 1",
          "INSERT INTO t VALUES (11, 11)");
      s.a.run("BEGIN", "SELECT count(*) FROM t", "INSERT INTO t VALUES (10, 10)", PREPARE);
      s.world.spawn(
          "manager",
          () -> {
            s.world.sleep(Duration.ofMillis(1500));
            s.c.run(COMMIT);
          });
      s.b.run("PREPARE TRANSACTION 'q'", "COMMIT PREPARED 'q'");
      assertThat(s.b.rows("SELECT id FROM t WHERE id > 5 ORDER BY id")).containsExactly("10", "11");
    });
  }

  /// The commit's record lies with its first row, so the two orders block it at either end.
  @ParameterizedTest
  @ValueSource(strings = {"(0, 0), (7, 7)", "(7, 7), (0, 0)"})
  void readersPassACommitThatWaitsForIt(String rows) {
    s.play(() -> {
      s.a.run(
          "ALTER TABLE t SPLIT AT VALUES (5)",
          "CREATE TABLE other (id int)",
          "BEGIN",
          "SELECT FROM t WHERE id > 5",
          "INSERT INTO other VALUES (1)",
          PREPARE);
      Supplier<String> commit = s.b.start("INSERT INTO t VALUES " + rows);
      s.c.run("SET statement_timeout = '2s'");
      for (int i = 0; i < 5; i++) {
        assertThat(s.c.rows("SELECT id FROM t ORDER BY id")).containsExactly("1", "2", "3");
        s.world.sleep(Duration.ofSeconds(7));
      }
      s.c.run(COMMIT);
      assertThat(commit.get()).isEqualTo("ok");
      assertThat(s.c.rows("SELECT id FROM t ORDER BY id")).containsExactly("0", "1", "2", "3", "7");
    });
  }

  /// The prepare locks the lower range, and waits in the upper one for an insert that waits for
  /// that lock. The insert loses the deadlock and is retried, so one of them is always in the way.
  @Test
  void retriedWritersDoNotHoldUpAPrepareForever() {
    s.play(() -> {
      s.a.run(
          "ALTER TABLE t SPLIT AT VALUES (100)",
          "CREATE TABLE other (id int)",
          "BEGIN",
          "SELECT FROM t WHERE id < 100",
          "INSERT INTO other VALUES (1)",
          PREPARE);
      s.b.run("BEGIN", "TABLE t", "INSERT INTO other VALUES (2)");
      List<Supplier<String>> inserts = new ArrayList<>();
      for (int i = 10; i < 14; i++) {
        inserts.add(s.another(2).start("INSERT INTO t VALUES (%1$d, 0), (1%1$d, 0)".formatted(i)));
      }
      long since = s.world.nanos();
      assertThat(s.b.outcome("PREPARE TRANSACTION 'q'")).startsWith("40001");
      assertThat(Duration.ofNanos(s.world.nanos() - since)).isLessThan(Duration.ofSeconds(2));
      s.a.run(COMMIT);
      inserts.forEach(insert -> assertThat(insert.get()).isEqualTo("ok"));
    });
  }

  @Test
  void anIndexBuildWaitsAndMissesNoRow() {
    s.play(() -> {
      s.a.run(READ_COMMITTED, "INSERT INTO t VALUES (4, 4)", PREPARE);
      s.world.cluster().machines().getFirst().crash();
      Supplier<String> build = s.b.start("CREATE INDEX CONCURRENTLY by_v ON t (v)");
      s.world.sleep(Duration.ofSeconds(20));
      assertThat(s.c.rows("SELECT pg_blocking_pids(" + s.b.pid + ")")).containsExactly("{0}");
      s.c.run("INSERT INTO t VALUES (5, 5)", COMMIT);
      assertThat(build.get()).isEqualTo("ok");
      assertThat(s.c.rows("SELECT id FROM t WHERE v = 4")).containsExactly("4");
      assertThat(s.c.rows("CHECK TABLE t")).allMatch(it -> it.contains("ok"));
    });
  }

  @Test
  void noGatewayMirrorsATableThatItHasWritten() {
    s.play(() -> {
      s.a.run(
          "ALTER TABLE t SET (local_reads = true)",
          "BEGIN",
          "UPDATE t SET v = 10 WHERE id = 1",
          PREPARE);
      restartAll();
      ThreeSessions.Client reader = s.another(1);
      for (int i = 0; i < 30; i++) {
        assertThat(reader.rows("SELECT v FROM t WHERE id = 1")).containsExactly("1");
        s.world.sleep(Duration.ofMillis(200));
      }
      s.another(2).run(COMMIT);
      assertThat(reader.rows("SELECT v FROM t WHERE id = 1")).containsExactly("10");
    });
  }

  @Test
  void aGatewayThatDiesAtAnyMomentLeavesItPreparedOrGone() {
    s.play(() -> {
      SimulatedMachine gateway = s.world.cluster().machines().get(2);
      Set<Boolean> wasPrepared = new HashSet<>();
      int expected = 1;
      for (long micros = 500; wasPrepared.size() < 2 || micros < 40_000; micros += micros / 2) {
        ThreeSessions.Client doomed = s.another(2);
        doomed.run(
            "BEGIN",
            "SELECT FROM t WHERE id = 2",
            "SELECT pg_advisory_xact_lock(7)",
            "UPDATE t SET v = v + 1 WHERE id = 1");
        dieDuring(gateway, doomed, PREPARE, micros);
        boolean prepared = s.a.rows(LIST).contains("p");
        wasPrepared.add(prepared);
        if (prepared) {
          expected++;
          dieDuring(gateway, s.another(2), COMMIT, micros / 4);
          assertThat(s.a.outcome(COMMIT)).matches("ok|42704.*");
        }
        assertThat(s.a.rows("SELECT v FROM t WHERE id = 1")).containsExactly("" + expected);
        s.a.run(
            "BEGIN",
            "SET LOCAL lock_timeout = '5s'",
            "SELECT pg_advisory_xact_lock(7)",
            "LOCK t",
            "SELECT FROM t FOR UPDATE",
            "COMMIT");
      }
    });
  }

  private void dieDuring(
      SimulatedMachine gateway, ThreeSessions.Client client, String sql, long micros) {
    s.world.spawn("doomed", () -> client.outcome(sql));
    s.world.sleep(Duration.ofNanos(1000 * micros));
    gateway.crash();
    gateway.start(false);
    s.world.sleep(Duration.ofSeconds(12));
  }

  @Test
  void onlyOneOfTwoDecisionsTakesEffect() {
    s.play(() -> {
      for (int round = 0; round < 20; round++) {
        s.a.run("BEGIN", "UPDATE t SET v = " + (100 + round) + " WHERE id = 1", PREPARE);
        CompletableFuture<String> rollback = new CompletableFuture<>();
        Duration delay = Duration.ofNanos(100_000L * round);
        s.world.spawn(
            "rival",
            () -> {
              s.world.sleep(delay);
              rollback.complete(s.b.outcome("ROLLBACK PREPARED 'p'"));
            });
        s.world.sleep(Duration.ofMillis(1));
        String commit = s.c.outcome(COMMIT);
        s.world.sleep(Duration.ofSeconds(1));
        assertThat(Stream.of(commit, rollback.join()).map(it -> it.split(" ", 2)[0]))
            .containsExactlyInAnyOrder("ok", "42704");
        assertThat(s.a.rows("SELECT v = " + (100 + round) + " FROM t WHERE id = 1"))
            .containsExactly(commit.equals("ok") ? "t" : "f");
      }
    });
  }

  @Test
  void itOutlastsTheHistoryAndIsListedAgainIfItsEntryIsLost() {
    s.play(() -> {
      s.a.run(
          "SET CLUSTER SETTING gc.ttl = '5s'",
          "BEGIN",
          "UPDATE t SET v = 10 WHERE id = 1",
          PREPARE);
      s.world.sleep(Duration.ofSeconds(2));
      // This is what the recovery of a system range without a survivor amounts to.
      for (SimulatedMachine machine : s.world.cluster().machines()) {
        WriteBatch loss = new WriteBatch();
        loss.deleteRange(Family.META, new byte[] {1, 0x7C}, new byte[] {1, 0x7D});
        machine.engine().write(loss);
      }
      assertThat(s.b.rows(LIST)).isEmpty();
      for (int i = 0; i < 200; i++) {
        s.b.run("UPDATE t SET v = v + 1 WHERE id = 2");
        s.world.sleep(Duration.ofSeconds(1));
      }
      assertThat(s.b.rows(LIST)).containsExactly("p");
      s.c.run(COMMIT);
      assertThat(s.b.rows("SELECT v FROM t ORDER BY id")).containsExactly("10", "202", "3");
      assertThat(s.b.rows(LIST)).isEmpty();
    });
  }
}
