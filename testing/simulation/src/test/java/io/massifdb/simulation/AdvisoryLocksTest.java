package io.massifdb.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.server.node.NodeSettings;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// An advisory lock is held, or its holder is told.

@Tag("slow")
class AdvisoryLocksTest {
  private final ThreeSessions s = new ThreeSessions(new ScriptedCluster(3, NodeSettings.DEFAULT));

  private static boolean isFree(ThreeSessions.Client client, String suffix) {
    return client.rows("SELECT pg_try_advisory_xact_lock" + suffix + "(1)").equals(List.of("t"));
  }

  @Test
  void scopesModesAndSavepointsCountByThemselves() {
    s.play(() -> {
      s.a.run(
          "SELECT pg_advisory_lock_shared(1), pg_advisory_lock_shared(1)",
          "BEGIN",
          "SAVEPOINT s",
          "SELECT pg_advisory_xact_lock(1), pg_advisory_lock(1), pg_advisory_unlock(1)");
      assertThat(isFree(s.b, "_shared")).isFalse();
      s.a.run("ROLLBACK TO s", "SELECT pg_advisory_unlock_shared(1)");
      assertThat(isFree(s.b, "_shared")).isTrue();
      s.a.run("ROLLBACK");
      assertThat(isFree(s.b, "")).isFalse();
      assertThat(s.a.rows("SELECT pg_advisory_unlock(1), pg_advisory_unlock_shared(1)"))
          .containsExactly("f|t");
      assertThat(isFree(s.b, "")).isTrue();
    });
  }

  /// The server's retry keeps the session's lock, so it would meet the same deadlock each time.
  @ParameterizedTest
  @ValueSource(
      strings = {
        "UPDATE t SET v = 5 WHERE id = 1",
        "SELECT 1; UPDATE t SET v = 5 WHERE id = 1",
        "BEGIN; TABLE t; DELETE FROM t; COMMIT",
        "TRUNCATE t"
      })
  void aDeadlockThroughASessionLockIsReported(String sql) {
    s.play(() -> {
      s.b.run("SELECT pg_advisory_lock(1)", "SET statement_timeout = '3s'");
      s.a.run("BEGIN", "UPDATE t SET v = 0 WHERE id = 1");
      Supplier<String> forLock = s.a.start("SELECT pg_advisory_xact_lock(1)");
      assertThat(s.b.outcome(sql)).startsWith("40P01");
      s.b.run("ROLLBACK", "SELECT pg_advisory_unlock(1)");
      assertThat(forLock.get()).isEqualTo("ok");
    });
  }

  @Test
  void aStatementThatHasTakenASessionLockIsNotRetried() {
    s.play(() -> {
      s.a.run("SELECT pg_advisory_lock(1)");
      s.b.run("SELECT pg_advisory_lock(2)");
      Supplier<String> forLock = s.a.start("SELECT pg_advisory_lock(2)");
      assertThat(s.b.outcome("SELECT pg_advisory_lock(3), pg_advisory_lock(1)"))
          .startsWith("40P01");
      assertThat(s.b.rows("SELECT pg_advisory_unlock(i) FROM unnest(ARRAY[3, 3, 2]) i"))
          .containsExactly("t", "f", "t");
      assertThat(forLock.get()).isEqualTo("ok");
    });
  }

  /// Migration tools wait so for each other, and the statement cannot be retried.
  @Test
  void aLongWaitBesideDdlEndsWithTheLock() {
    s.play(() -> {
      s.a.run("SELECT pg_advisory_lock(1)");
      Supplier<String> forLock = s.b.start("SELECT pg_advisory_lock(1)");
      s.a.run("ALTER TABLE t ADD w int", "CREATE TABLE u ()");
      s.world.sleep(Duration.ofSeconds(25));
      s.a.run("DROP TABLE u", "SELECT pg_advisory_unlock(1)");
      assertThat(forLock.get()).isEqualTo("ok");
      assertThat(s.b.rows("SELECT pg_advisory_unlock(1), pg_advisory_unlock(1)"))
          .containsExactly("t|f");
    });
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aLockOutlivesTheNodeThatLeadsItsQueue(boolean crashes) {
    s.play(() -> {
      SimulatedMachine leader = s.world.cluster().oracle();
      int index = s.world.cluster().machines().indexOf(leader);
      ThreeSessions.Client holder = s.another((index + 1) % 3);
      ThreeSessions.Client other = s.another((index + 2) % 3);
      holder.run("BEGIN", "SELECT pg_advisory_xact_lock(1)");
      if (crashes) {
        leader.crash();
      } else {
        leader.pause();
      }
      for (int second = 0; second < 25; second++) {
        s.world.sleep(Duration.ofSeconds(1));
        assertThat(isFree(other, "")).isFalse();
      }
      holder.run("UPDATE t SET v = 0", "COMMIT");
      assertThat(isFree(other, "")).isTrue();
      if (!crashes) {
        leader.resume();
      }
    });
  }

  @Test
  void aHolderThatIsCutOffLosesItsConnectionBeforeItsLock() {
    s.play(() -> {
      s.b.run("SELECT pg_advisory_lock(1)");
      s.world.cluster().network().isolate(s.world.cluster().machines().get(1).id());
      s.a.run("SELECT pg_advisory_lock(1)");
      assertThat(s.b.outcome("SHOW lock_timeout")).matches("(57P01|08...).*");
    });
  }

  @Test
  void theLocksOfARestartedNodeGo() {
    s.play(() -> {
      s.b.run("SELECT pg_advisory_lock(1)");
      s.world.cluster().machines().get(1).crash();
      s.world.cluster().machines().get(1).start(false);
      s.world.sleep(Duration.ofSeconds(15));
      assertThat(isFree(s.a, "")).isTrue();
    });
  }
}
