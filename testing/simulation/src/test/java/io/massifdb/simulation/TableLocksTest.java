package io.massifdb.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.kvapi.seam.Transport.Channel;
import io.massifdb.server.node.NodeSettings;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Table locks between sessions of three nodes, in virtual time.
@Tag("slow")
class TableLocksTest {
  private static final String BEGIN = "BEGIN ISOLATION LEVEL READ COMMITTED";
  private static final List<String> MODES =
      List.of(
          "ACCESS SHARE",
          "ROW SHARE",
          "ROW EXCLUSIVE",
          "SHARE UPDATE EXCLUSIVE",
          "SHARE",
          "SHARE ROW EXCLUSIVE",
          "EXCLUSIVE",
          "ACCESS EXCLUSIVE");

  private final ThreeSessions s = new ThreeSessions();

  /// Marks the modes that the table refuses while another session has run the statement.
  private String refusedAfter(String statement, String table) {
    StringBuilder marks = new StringBuilder();
    s.a.run(BEGIN, statement);
    for (String mode : MODES) {
      s.b.run(BEGIN);
      marks.append(
          s.b
              .outcome("LOCK " + table + " IN " + mode + " MODE NOWAIT")
              .replace("ok", ".")
              .replaceAll("55P03.*", "#"));
      s.b.run("ROLLBACK");
    }
    s.a.run("ROLLBACK");
    return marks.toString();
  }

  @Test
  void modesConflictAsInPostgresql() {
    s.play(() ->
        assertThat(MODES.stream().map(it -> refusedAfter("LOCK t IN " + it + " MODE", "t")))
            .containsExactly(
                ".......#",
                "......##",
                "....####",
                "...#####",
                "..##.###",
                "..######",
                ".#######",
                "########"));
  }

  @Test
  void statementsTakeTheModesOfPostgresql() {
    s.play(() -> {
      s.a.run(
          "CREATE TABLE c (p int REFERENCES t)",
          "CREATE VIEW w AS TABLE t",
          "ALTER TABLE t ADD CONSTRAINT k CHECK (v > 0) NOT VALID",
          "CREATE TABLE d (k int) PARTITION BY LIST (k)",
          "CREATE TABLE d1 PARTITION OF d FOR VALUES IN (1)",
          "CREATE TABLE d2 PARTITION OF d DEFAULT",
          "CREATE TABLE e (k int)");
      """
      ........|t|SELECT 't'::regclass
      .......#|w|TABLE w
      ########|w|CREATE OR REPLACE VIEW w AS TABLE t
      ......##|t|SELECT FROM w FOR SHARE
      ......##|t|INSERT INTO c VALUES (1)
      ........|t|DELETE FROM c
      ....####|t|WITH u AS (UPDATE w SET v = 2) SELECT
      ....####|t|MERGE INTO t USING e ON k = id WHEN MATCHED THEN DELETE
      ...#####|t|ALTER TABLE t VALIDATE CONSTRAINT k
      ...#####|t|ANALYZE t
      ..##.###|t|CREATE INDEX ON t (v)
      ..######|t|CREATE TABLE n (p int REFERENCES t)
      ..######|d1|ALTER TABLE d ADD FOREIGN KEY (k) REFERENCES t
      ########|t|DROP TABLE c
      ########|c|TRUNCATE t CASCADE
      ########|t|CREATE POLICY p ON t USING (true)
      ########|d1|LOCK d
      ########|d|LOCK ONLY d
      ........|d1|LOCK ONLY d
      ########|d1|LOCK ONLY (d), d1
      ....####|d1|DELETE FROM d WHERE k = 1
      ........|d2|UPDATE d1 SET k = 1
      ........|d2|INSERT INTO d VALUES (1)
      ....####|d2|INSERT INTO d SELECT id FROM t
      ........|d2|UPDATE d SET k = 1 WHERE k = 1
      ........|d2|PREPARE one AS DELETE FROM d WHERE k = $1; EXECUTE one(1)
      ....####|d2|EXECUTE one(5)
      ........|d2|EXPLAIN EXECUTE one(1)
      ........|d2|SELECT FROM d WHERE k = 1
      ........|d1|ALTER TABLE d ATTACH PARTITION e FOR VALUES IN (2)
      ########|d2|ALTER TABLE d ATTACH PARTITION e FOR VALUES IN (2)
      """
          .lines()
          .map(it -> it.split("\\|"))
          .forEach(it -> assertThat(refusedAfter(it[2], it[1])).as(it[2]).isEqualTo(it[0]));
    });
  }

  @Test
  void aLockOnOnlyTheParentKeepsOutAllThatNamesIt() {
    s.play(() -> {
      s.a.run(
          "CREATE TABLE d (k int) PARTITION BY LIST (k)",
          "CREATE TABLE d1 PARTITION OF d FOR VALUES IN (1)",
          "CREATE TABLE e (k int)",
          "BEGIN",
          "LOCK ONLY d");
      s.b.run("SET lock_timeout = '1s'", "TABLE d1", "INSERT INTO d1 VALUES (1)");
      for (String sql :
          List.of(
              "TABLE d",
              "INSERT INTO d VALUES (1)",
              "DELETE FROM d WHERE k = 1",
              "DROP TABLE d1",
              "ALTER TABLE d DETACH PARTITION d1",
              "ALTER TABLE d ATTACH PARTITION e DEFAULT")) {
        assertThat(s.b.outcome(sql)).as(sql).startsWith("55P03");
      }
      // The holder's own statements still lock the partitions that they reach.
      s.b.run(BEGIN, "TABLE d1");
      Supplier<String> truncation = s.a.start("TRUNCATE d");
      s.b.run("COMMIT");
      assertThat(truncation.get()).isEqualTo("ok");
    });
  }

  @Test
  void waitersAreServedInOrderHoweverLongTheyWait() {
    s.play(() -> {
      s.a.run(BEGIN, "TABLE t");
      Supplier<String> truncate = s.b.start("TRUNCATE t");
      Supplier<String> insert = s.c.start("INSERT INTO t VALUES (4, 4)");
      Supplier<String> change = s.watcher.start("ALTER TABLE t ALTER v TYPE bigint USING v * 10");
      s.world.sleep(Duration.ofSeconds(35));
      s.a.run("INSERT INTO t VALUES (5, 5)", "ALTER TABLE t ADD w int", "COMMIT");
      assertThat(List.of(truncate.get(), insert.get(), change.get())).containsOnly("ok");
      assertThat(s.a.rows("TABLE t")).containsExactly("4|40|null");
    });
  }

  @Test
  void aStatementThatWaitedObeysTheNewDefinition() {
    s.play(() -> {
      s.a.run("CREATE TABLE c AS SELECT 1 AS p", "CREATE TABLE other ()");
      s.b.run("SET repeat_transactions = off");
      Map.of("READ COMMITTED", "23503", "SERIALIZABLE", "23503", "REPEATABLE READ", "40001")
          .entrySet()
          .stream()
          .sorted(Map.Entry.comparingByKey())
          .forEach(level -> {
            for (String delete :
                List.of("DELETE FROM t WHERE id = 1", "DO $$ BEGIN DELETE FROM t; END $$")) {
              s.b.run("BEGIN ISOLATION LEVEL " + level.getKey(), "TABLE other");
              s.a.run(BEGIN, "ALTER TABLE c ADD CONSTRAINT k FOREIGN KEY (p) REFERENCES t");
              Supplier<String> waiter = s.b.start(delete);
              s.a.run("COMMIT");
              assertThat(waiter.get()).startsWith(level.getValue());
              s.b.run("ROLLBACK", "ALTER TABLE c DROP CONSTRAINT k");
            }
          });
    });
  }

  @Test
  void whatFailsOnTheOldDefinitionWaitsForTheNewOne() {
    s.play(() -> {
      s.a.run(BEGIN, "ALTER TABLE t ADD w int");
      Supplier<String> update = s.b.start("UPDATE t SET w = id");
      Supplier<String> index = s.c.start("CREATE INDEX ON t (w)");
      s.a.run("COMMIT");
      assertThat(List.of(update.get(), index.get())).containsOnly("ok");
    });
  }

  @Test
  void aRewriteHoldsShareToo() {
    s.play(() -> {
      for (String rewrite :
          List.of("ALTER TABLE t ALTER v TYPE bigint USING v * 2", "TRUNCATE t")) {
        s.a.run(BEGIN, rewrite);
        s.b.run(BEGIN);
        Supplier<String> waiter = s.b.start("LOCK t");
        s.a.run("LOCK t IN SHARE MODE NOWAIT", "COMMIT");
        assertThat(waiter.get()).isEqualTo("ok");
        s.b.run("COMMIT");
      }
    });
  }

  @Test
  void aCycleThroughARowATableAndAnAdvisoryLockHasOneVictim() {
    s.play(() -> {
      s.a.run("CREATE TABLE u ()", BEGIN, "UPDATE t SET v = 0");
      s.b.run(BEGIN, "LOCK u");
      s.c.run("SELECT pg_advisory_lock(1)", BEGIN);
      Supplier<String> forRow = s.c.start("DELETE FROM t");
      Supplier<String> forNumber = s.b.start("SELECT pg_advisory_xact_lock(1)");
      assertThat(s.a.outcome("TABLE u"))
          .startsWith("40P01")
          .contains("table \"public.u\", blocked by process B");
      assertThat(forRow.get()).isEqualTo("ok");
      s.c.run("SELECT pg_advisory_unlock(1)");
      assertThat(forNumber.get()).isEqualTo("ok");
    });
  }

  @Test
  void aCycleThroughTheOrderOfAQueueHasNoVictim() {
    s.play(() -> {
      s.a.run("CREATE TABLE u ()", BEGIN, "TABLE u");
      s.b.run(BEGIN, "UPDATE t SET v = 0");
      Supplier<String> change = s.c.start("TRUNCATE u");
      Supplier<String> forRow = s.a.start("DELETE FROM t");
      s.b.run("TABLE u", "COMMIT");
      assertThat(forRow.get()).isEqualTo("ok");
      s.a.run("COMMIT");
      assertThat(change.get()).isEqualTo("ok");
    });
  }

  @Test
  void aStatementTakesItsLocksInAnotherOrderRatherThanDeadlock() {
    s.play(() -> {
      s.a.run("CREATE TABLE c (p int)", BEGIN, "UPDATE t SET v = 0");
      s.b.run(BEGIN, "SAVEPOINT s");
      Supplier<String> change = s.b.start("ALTER TABLE c ADD FOREIGN KEY (p) REFERENCES t");
      s.a.run("INSERT INTO c VALUES (1)", "COMMIT");
      assertThat(change.get()).isEqualTo("ok");
    });
  }

  @Test
  void anErrorReleasesWhatWasLockedSinceTheSavepoint() {
    s.play(() -> {
      s.a.run(BEGIN, "LOCK t IN SHARE MODE", "SAVEPOINT s", "LOCK t");
      Supplier<String> reader = s.b.start("TABLE t");
      assertThat(s.a.outcome("SELECT 1 / 0")).startsWith("22012");
      assertThat(reader.get()).isEqualTo("ok");
      s.b.run("SET lock_timeout = 300");
      assertThat(s.b.outcome("DELETE FROM t")).startsWith("55P03");
    });
  }

  @Test
  void aRoleWithoutRightsCannotQueue() {
    s.play(() -> {
      s.a.run(
          "CREATE ROLE eve",
          "CREATE VIEW w WITH (security_invoker) AS TABLE t",
          "GRANT ALL ON w TO eve",
          "GRANT CREATE ON SCHEMA public TO eve",
          BEGIN,
          "DELETE FROM t");
      s.b.run("SET ROLE eve", "SET lock_timeout = 500");
      for (String sql :
          List.of(
              "ALTER TABLE t DROP nothing",
              "TRUNCATE t",
              "CREATE INDEX ON t (v)",
              "CREATE TABLE c (p int REFERENCES t)",
              "DO $$ BEGIN LOCK w IN SHARE UPDATE EXCLUSIVE MODE; END $$")) {
        assertThat(s.b.outcome(sql)).as(sql).startsWith("42501");
      }
    });
  }

  @Test
  void aPausedGatewayKeepsItsLocksUntilItCannotCommit() {
    s.play(() -> {
      SimulatedMachine paused = s.world.cluster().machines().get(1);
      s.b.run("SET repeat_transactions = off", BEGIN, "INSERT INTO t VALUES (4, 4)");
      paused.pause();
      s.a.run(BEGIN, "LOCK t");
      paused.resume();
      assertThat(s.b.outcome("COMMIT")).startsWith("40001");
      s.world.sleep(Duration.ofSeconds(4));
      Supplier<String> reader = s.b.start("TABLE t");
      s.world.cluster().machines().getFirst().crash();
      assertThat(reader.get()).isEqualTo("ok");
    });
  }

  @Test
  void lockTableLooksUpNamesAndPrivilegesAgainAfterItsWait() {
    s.play(() -> {
      s.a.run(
          "CREATE ROLE eve",
          "CREATE TABLE n ()",
          "GRANT ALL ON t, n TO eve",
          BEGIN,
          "ALTER TABLE t RENAME TO o",
          "ALTER TABLE n RENAME TO t");
      s.b.run("SET ROLE eve", BEGIN);
      Supplier<String> lock = s.b.start("LOCK t");
      s.a.run("COMMIT");
      assertThat(lock.get()).isEqualTo("ok");
      s.c.run("SET lock_timeout = 300", "TABLE o");
      assertThat(s.c.outcome("TABLE t")).startsWith("55P03");
      s.a.run(BEGIN, "LOCK o", "REVOKE ALL ON o FROM eve");
      lock = s.b.start("LOCK o");
      s.a.run("COMMIT");
      assertThat(lock.get()).startsWith("42501");
    });
  }

  @Test
  void aRestartEndsTheWaitForWhatTheNodeHeld() {
    ThreeSessions s = new ThreeSessions(new ScriptedCluster(3, NodeSettings.DEFAULT));
    s.play(() -> {
      s.c.run(BEGIN, "INSERT INTO t VALUES (4, 4)");
      SimulatedMachine machine = s.world.cluster().machines().get(2);
      machine.crash();
      machine.start(false);
      s.world.sleep(Duration.ofSeconds(2));
      assertThat(s.another(2).rows("TABLE t")).hasSize(3);
      s.a.run("SET lock_timeout = '100ms'", "CREATE INDEX ON t (v)");
    });
  }

  @ParameterizedTest
  @ValueSource(strings = {"pause", "crash", "restart", "link", "deaf"})
  void aChangeThatWaitsForAFailedNodeBlocksNoOne(String fault) {
    // The delay decides whether the failed node has been silent for long enough to be evicted.
    for (int delayMillis = 500; delayMillis <= 3000; delayMillis += 250) {
      changeBesideAFailedNode(fault, Duration.ofMillis(delayMillis));
    }
  }

  private static void changeBesideAFailedNode(String fault, Duration delay) {
    ThreeSessions s = new ThreeSessions(new ScriptedCluster(3, NodeSettings.DEFAULT));
    s.play(() -> {
      List<SimulatedMachine> machines = s.world.cluster().machines();
      SimulatedMachine failed = machines.get(2);
      // Nodes that started together renew their leases in step. A short pause ends that.
      failed.pause();
      s.world.sleep(Duration.ofMillis(1600));
      failed.resume();
      s.world.sleep(Duration.ofSeconds(5));
      switch (fault) {
        case "pause" -> failed.pause();
        case "link" -> s.world.cluster().network().cut(machines.get(1).id(), failed.id());
        // No detour helps this node. It hears of no change, but renews its lease.
        case "deaf" -> s.world.cluster().network().silence(failed.id(), Channel.CATALOG);
        default -> failed.crash();
      }
      if (fault.equals("restart")) {
        failed.start(false);
      }
      s.world.sleep(delay);
      CompletableFuture<String> change = new CompletableFuture<>();
      s.world.spawn(
          "change", () -> change.complete(s.b.outcome("ALTER TABLE t ADD COLUMN note text")));

      s.a.run("SET lock_timeout = '300ms'");
      for (int i = 0; i < 60; i++) {
        assertThat(s.a.outcome("UPDATE t SET v = v + 1 WHERE id = 1"))
            .as("a change %s after the fault", delay)
            .isEqualTo("ok");
        s.world.sleep(Duration.ofMillis(200));
      }
      s.world.cluster().network().heal();
      while (!change.isDone()) {
        s.world.sleep(Duration.ofMillis(10));
      }
      assertThat(change).isCompletedWithValue("ok");
      assertThat(s.a.rows("SELECT v, note FROM t WHERE id = 1")).containsExactly("61|null");
    });
  }
}
