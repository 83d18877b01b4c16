package io.massifdb.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.massifdb.expression.SqlException;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.Keys;
import io.massifdb.rangestore.intents.IntentLimits;
import io.massifdb.server.node.NodeSettings;
import java.time.Duration;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Row locks outlast the crash of their leaseholder. A transaction that loses one does no harm.
@Tag("slow")
class LostRowLockTest {
  private static final NodeSettings USUAL =
      NodeSettings.DEFAULT.withCatalogLease(Duration.ofMinutes(2));

  /// A gateway lists 20 locks of a transaction, and a store has room for 40.
  private static final NodeSettings FEW_LOCKS =
      USUAL
          .withTransactions(USUAL.transactions().withListedLocks(20))
          .withMvcc(USUAL.mvcc().withIntents(new IntentLimits(1_024, 16, 32, 4_096, 40)));

  private ScriptedCluster world = new ScriptedCluster(3, USUAL);

  @ParameterizedTest
  @CsvSource({
    "SERIALIZABLE, true, 40001",
    "READ COMMITTED, true, 40001",
    "READ COMMITTED, false, 23503"
  })
  void theSecondToCommitFails(String isolation, boolean deletionFirst, String state) {
    play((child, deleter) -> {
      child.query("BEGIN ISOLATION LEVEL " + isolation);
      child.query("INSERT INTO child VALUES (1)");
      machine(1).pause();
      deleter.query("BEGIN ISOLATION LEVEL " + isolation);
      deleter.query("DELETE FROM parent WHERE id = 1");
      machine(1).resume();
      (deletionFirst ? deleter : child).query("COMMIT");
      fails(deletionFirst ? child : deleter, "COMMIT", state);
      assertThat(child.query("SELECT id FROM child EXCEPT SELECT id FROM parent").rows()).isEmpty();
    });
  }

  @ParameterizedTest
  @CsvSource({"SERIALIZABLE", "READ COMMITTED"})
  void aNewLeaseholderReclaimsLocks(String isolation) {
    play((holder, other) -> {
      holder.query("BEGIN ISOLATION LEVEL " + isolation);
      holder.query("SELECT FROM parent FOR SHARE");
      machine(0).crash();
      fails(other, "SELECT FROM parent FOR UPDATE NOWAIT", "55P03");
      other.query("SELECT FROM parent FOR SHARE NOWAIT");
      holder.query("INSERT INTO child VALUES (1)");
      holder.query("COMMIT");
      other.query("SELECT FROM parent FOR UPDATE NOWAIT");
    });
  }

  @ParameterizedTest
  @CsvSource({
    "0, SELECT 1",
    "1, INSERT INTO child VALUES (1)",
    "1, SELECT FROM parent FOR UPDATE",
    "1, DELETE FROM parent"
  })
  void whoseLockWentToAnotherDoesNotCommit(int leaseholder, String next) {
    play((holder, other) -> {
      moveLeasesTo(machine(leaseholder), LostRowLockTest::isOfTables);
      holder.query("BEGIN ISOLATION LEVEL READ COMMITTED");
      holder.query("SELECT FROM parent FOR UPDATE");
      machine(1).pause();
      other.query("SELECT FROM parent FOR UPDATE");
      machine(1).resume();
      holder.query(next);
      fails(holder, "COMMIT", "40001");
    });
  }

  @Test
  void isToldThatTheLockWasLostAndNotThatTheRowChanged() {
    play((holder, other) -> {
      holder.query("BEGIN ISOLATION LEVEL READ COMMITTED");
      holder.query("SELECT FROM parent FOR UPDATE");
      holder.query("DELETE FROM parent");
      machine(1).pause();
      other.query("SELECT FROM parent FOR UPDATE");
      machine(1).resume();
      assertThatThrownBy(() -> holder.query("COMMIT"))
          .hasMessageContaining("lock was lost")
          .hasMessageNotContaining("changed");
    });
  }

  @ParameterizedTest
  @CsvSource({
    "SERIALIZABLE, UPDATE, 1, SELECT 1",
    "SERIALIZABLE, UPDATE, 1, DELETE FROM parent",
    "SERIALIZABLE, SHARE, 1, SELECT FROM parent FOR SHARE",
    "REPEATABLE READ, KEY SHARE, 1, INSERT INTO child VALUES (1)",
    "READ COMMITTED, KEY SHARE, 1, SELECT 1",
    "READ COMMITTED, SHARE, 5000, SELECT 1"
  })
  void thatHoldsForEveryExplicitLock(String isolation, String mode, int rows, String next) {
    play((holder, other) -> {
      holder.query("INSERT INTO parent SELECT generate_series(2, " + rows + ")");
      holder.query("BEGIN ISOLATION LEVEL " + isolation);
      holder.query("SELECT FROM parent FOR " + mode);
      takeLockDuringPause(other);
      holder.query(next);
      fails(holder, "COMMIT", "40001");
    });
  }

  @ParameterizedTest
  @CsvSource({"true", "false"})
  void aLostLockStaysLostUnderTheNextLeaseholder(boolean crash) {
    play((holder, other) -> {
      holder.query("BEGIN");
      holder.query("SELECT FROM parent FOR UPDATE");
      takeLockDuringPause(other);
      if (crash) {
        machine(0).crash();
      } else {
        moveLeasesTo(machine(2), _ -> true);
      }
      holder.query("SELECT FROM parent FOR UPDATE");
      fails(holder, "COMMIT", "40001");
      holder.query("BEGIN; SELECT FROM parent FOR UPDATE; COMMIT");
    });
  }

  @ParameterizedTest
  @CsvSource({"SHARE, 60000, false", "SHARE, 5000, true", "UPDATE, 60000, true"})
  void manyLocksOutlastTheirLeaseholder(String mode, int rows, boolean crash) {
    play((holder, other) -> {
      holder.query("INSERT INTO parent SELECT generate_series(2, " + rows + ")");
      holder.query("BEGIN");
      holder.query("SELECT count(*) FROM (SELECT FROM parent FOR " + mode + ") locked");
      if (crash) {
        machine(0).crash();
      } else {
        moveLeasesTo(machine(2), _ -> true);
      }
      for (int id : List.of(2, rows)) {
        fails(other, "SELECT FROM parent WHERE id = " + id + " FOR UPDATE NOWAIT", "55P03");
      }
      holder.query("COMMIT");
      assertThat(other.query("SELECT id FROM parent WHERE id < 3 FOR UPDATE").rows()).hasSize(2);
    });
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          READ COMMITTED  | true  | SELECT FROM parent FOR SHARE
          SERIALIZABLE    | true  | SELECT FROM parent FOR KEY SHARE; INSERT INTO child VALUES (1)
          READ COMMITTED  | true  | INSERT INTO child SELECT id FROM parent
          REPEATABLE READ | true  | WITH l AS (SELECT id FROM parent FOR SHARE) INSERT INTO child SELECT min(id) FROM l
          READ COMMITTED  | false | SELECT FROM parent FOR SHARE
          """)
  void whoLosesUnlistedLocksDoesNotCommit(String isolation, boolean crash, String locking) {
    playWithManyRows((holder, other) -> {
      // The listed locks lie in a range that nothing happens to.
      holder.query("CREATE TABLE first (id int PRIMARY KEY)");
      holder.query("INSERT INTO first SELECT generate_series(1, 20)");
      holder.query("ALTER TABLE first SPLIT AT VALUES (0)");
      moveLeasesTo(machine(2), span -> !span.contains(Keys.TABLES_START));
      holder.query("BEGIN ISOLATION LEVEL " + isolation);
      holder.query("SELECT FROM first FOR SHARE");
      holder.query(locking);
      if (crash) {
        machine(0).crash();
        other.query("SELECT FROM parent WHERE id = 100 FOR UPDATE");
      } else {
        takeLockDuringPause(other);
      }
      fails(holder, "COMMIT", "40001");
      holder.query("BEGIN; " + locking + "; COMMIT");
    });
  }

  @ParameterizedTest
  @CsvSource({"SHARE, READ COMMITTED", "KEY SHARE, SERIALIZABLE"})
  void locksBeyondAllLimitsMoveWithTheirRows(String mode, String isolation) {
    playWithManyRows((holder, other) -> {
      holder.query("BEGIN ISOLATION LEVEL " + isolation);
      holder.query("SELECT FROM parent FOR " + mode);
      holder.query("SELECT FROM parent WHERE id = 2 FOR UPDATE");
      for (Runnable move :
          List.<Runnable>of(
              () -> {},
              () -> moveLeasesTo(machine(2), _ -> true),
              () -> other.query("ALTER TABLE parent SPLIT AT VALUES (50)"),
              () -> moveLeasesTo(machine(0), LostRowLockTest::isOfTables))) {
        move.run();
        for (int id : List.of(1, 30, 70, 100)) {
          fails(other, "SELECT FROM parent WHERE id = " + id + " FOR UPDATE NOWAIT", "55P03");
        }
        fails(other, "SELECT FROM parent WHERE id = 2 FOR SHARE NOWAIT", "55P03");
      }
      holder.query("INSERT INTO child VALUES (70)");
      holder.query("COMMIT");
      assertThat(other.query("SELECT FROM parent WHERE id % 10 = 0 FOR UPDATE NOWAIT").rows())
          .hasSize(10);
    });
  }

  @Test
  void unlistedLocksThatWereRolledBackDoNotCount() {
    playWithManyRows((holder, other) -> {
      holder.query("BEGIN; SAVEPOINT s; SELECT FROM parent FOR SHARE; ROLLBACK TO s");
      other.query("SELECT FROM parent WHERE id = 70 FOR UPDATE NOWAIT");
      machine(0).crash();
      holder.query("INSERT INTO child VALUES (1)");
      holder.query("COMMIT");
    });
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          true  | SELECT FROM parent FOR UPDATE
          true  | SELECT FROM parent FOR UPDATE; UPDATE parent SET n = 1
          true  | UPDATE parent SET n = 1; SELECT FROM parent FOR UPDATE
          false | SELECT FROM parent FOR NO KEY UPDATE
          false | UPDATE parent SET n = 1
          """)
  void locksThatBecomeIntentsKeepTheirStrength(boolean blocksKeyShare, String locking) {
    playWithSmallBuffer((holder, other) -> {
      holder.query("BEGIN; " + locking);
      // The next locking read flushes the locks, and the read after it waits for that.
      holder.query("SELECT FROM later FOR UPDATE; SELECT count(*) FROM parent");
      other.query("SET lock_timeout = '100ms'");
      for (boolean crash : List.of(false, true)) {
        if (crash) {
          machine(0).crash();
          other.query("SELECT count(*) FROM parent");
        }
        for (int id : List.of(1, 50)) {
          String share = "SELECT FROM parent WHERE id = " + id + " FOR KEY SHARE NOWAIT";
          if (blocksKeyShare) {
            fails(other, share, "55P03");
            fails(other, "INSERT INTO child VALUES (" + id + ")", "55P03");
          } else {
            assertThat(other.query(share).rows()).hasSize(1);
          }
        }
        assertThat(other.query("SELECT FROM parent WHERE id < 9 FOR KEY SHARE SKIP LOCKED").rows())
            .hasSize(blocksKeyShare ? 0 : 8);
      }
      holder.query("COMMIT");
      other.query("INSERT INTO child VALUES (50)");
    });
  }

  /// The intent of the update does not keep FOR KEY SHARE out while the lock is lost.
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          SERIALIZABLE   | SELECT 1
          SERIALIZABLE   | UPDATE parent SET n = 2 WHERE id = 1
          SERIALIZABLE   | UPDATE parent SET n = 2
          SERIALIZABLE   | SELECT FROM parent WHERE id > 1 FOR UPDATE; SELECT FROM later FOR UPDATE
          READ COMMITTED | UPDATE parent SET n = 2 WHERE id = 1
          READ COMMITTED | DELETE FROM parent
          """)
  void aLockOverAnOwnIntentMustLastToo(String isolation, String next) {
    String locking =
        """
        BEGIN ISOLATION LEVEL %s;
        UPDATE parent SET n = 1 WHERE id = 1;
        INSERT INTO later SELECT generate_series(1, 200);
        SELECT FROM parent WHERE id = 1 FOR UPDATE
        """
            .formatted(isolation);
    playWithSmallBuffer((holder, other) -> {
      holder.query(locking);
      // The next leaseholder cannot reclaim the lock, and nobody has a reason to abort its holder.
      machine(1).pause();
      machine(0).crash();
      machine(0).start(false);
      other.query("SELECT FROM parent WHERE id = 1 FOR KEY SHARE");
      machine(1).resume();
      fails(holder, next + "; COMMIT", "40001");
      holder.query("ROLLBACK");
      holder.query(locking + "; " + next + "; COMMIT");
    });
  }

  private void playWithSmallBuffer(BiConsumer<SimulatedClient, SimulatedClient> script) {
    // A buffer of this size holds 20 locks.
    world = new ScriptedCluster(3, USUAL.withTransactions(USUAL.transactions().withBuffer(5_120)));
    play((holder, other) -> {
      holder.query("ALTER TABLE parent ADD n int");
      holder.query("INSERT INTO parent SELECT generate_series(2, 200)");
      holder.query("CREATE TABLE later AS SELECT 1");
      script.accept(holder, other);
    });
  }

  private void playWithManyRows(BiConsumer<SimulatedClient, SimulatedClient> script) {
    world = new ScriptedCluster(3, FEW_LOCKS);
    play((holder, other) -> {
      holder.query("INSERT INTO parent SELECT generate_series(2, 100)");
      script.accept(holder, other);
    });
  }

  private void takeLockDuringPause(SimulatedClient other) {
    machine(1).pause();
    other.query("SELECT FROM parent WHERE id = 1 FOR UPDATE");
    machine(1).resume();
  }

  private static void fails(SimulatedClient client, String sql, String state) {
    assertThatThrownBy(() -> client.query(sql))
        .hasMessageNotContaining("schema lease")
        .isInstanceOfSatisfying(
            SqlException.class, it -> assertThat(it.state().code()).isEqualTo(state));
  }

  /// The tables are led by the first machine, and the clients use the other two.
  private void play(BiConsumer<SimulatedClient, SimulatedClient> script) {
    world.play(() -> {
      try (SimulatedClient holder = world.connect(machine(1), "holder");
          SimulatedClient other = world.connect(machine(2), "other")) {
        holder.query("CREATE TABLE parent (id int PRIMARY KEY)");
        holder.query("CREATE TABLE child (id int PRIMARY KEY REFERENCES parent)");
        holder.query("INSERT INTO parent VALUES (1)");
        // The system range stays elsewhere, or schema leases would run out.
        moveLeasesTo(machine(2), _ -> true);
        moveLeasesTo(machine(0), LostRowLockTest::isOfTables);
        script.accept(holder, other);
      }
    });
  }

  private static boolean isOfTables(KeySpan span) {
    return span.start().compareTo(Keys.TABLES_START) >= 0;
  }

  private SimulatedMachine machine(int index) {
    return world.cluster().machines().get(index);
  }

  private void moveLeasesTo(SimulatedMachine target, Predicate<KeySpan> which) {
    for (SimulatedMachine machine : world.cluster().machines()) {
      machine.replicas().stream()
          .filter(it ->
              it.isLeaseholder()
                  && which.test(it.descriptor().span())
                  && !machine.id().equals(target.id()))
          .forEach(it -> machine.transfer(it.descriptor(), target.id()));
    }
    world.sleep(Duration.ofMillis(500));
  }
}
