package io.massifdb.simulation;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.server.node.NodeSettings;
import io.massifdb.simulation.ThreeSessions.Client;
import io.massifdb.txnlayer.TransactionLimits;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// A silent node holds up no table for more than three seconds, and what it held is then no longer
/// its own (R13).
@Tag("slow")
class SilentGatewayTest {
  private static final Duration STALL_MAX = Duration.ofSeconds(3);
  private static final String EVICTED = "40001.*silent for too long.*";
  private static final String UPDATE = "UPDATE %s SET v = v + 1 WHERE id = 1";
  private static final String ALTER = "ALTER TABLE %s ADD w int";

  /// A hundred rows overflow the write buffer.
  private final ThreeSessions s =
      new ThreeSessions(
          new ScriptedCluster(
              3,
              NodeSettings.DEFAULT.withTransactions(TransactionLimits.DEFAULT.withBuffer(1_000))));

  enum Failure {
    KILL,
    RESTART,
    FREEZE,
    CUT_OFF
  }

  /// What the third node does with a table when it fails, and what the other two then wait with.
  private enum Role {
    BYSTANDER("SELECT 1", ALTER, UPDATE),
    READER("BEGIN; TABLE %s", "TRUNCATE %s", UPDATE),
    WRITER("BEGIN; INSERT INTO %s VALUES (0, 0)", "CREATE INDEX ON %s (v)", UPDATE),
    ALTERS("BEGIN; ALTER TABLE %s ADD x int", ALTER, UPDATE),
    LOCKS("BEGIN; LOCK TABLE %s", "TABLE %s", UPDATE),
    TRUNCATES("BEGIN; TRUNCATE %s", "TABLE %s", UPDATE),
    INDEXES("BEGIN; CREATE INDEX ON %s (v)", "DELETE FROM %s WHERE id = 2", UPDATE),
    /// It waits behind a reader, which ends when the node has failed.
    AWAITS_LOCK(ALTER, "ALTER TABLE %s ADD x int", UPDATE),
    LOCKS_ROWS(
        "BEGIN; SELECT FROM %s WHERE id < 3 FOR UPDATE", "DELETE FROM %s WHERE id = 2", UPDATE),
    HAS_INTENTS("BEGIN; UPDATE %s SET v = 0", "DELETE FROM %s WHERE id = 2", UPDATE),
    HAS_INTENTS_AND_LOCK("BEGIN; LOCK TABLE %1$s; UPDATE %1$s SET v = 0", "TABLE %s", UPDATE);

    private final String holds;
    private final String first;
    private final String second;

    Role(String holds, String first, String second) {
      this.holds = holds;
      this.first = first;
      this.second = second;
    }

    /// Row locks and intents go without an eviction.
    boolean mustEndTransaction() {
      return holds.startsWith("BEGIN") && this != LOCKS_ROWS;
    }
  }

  private SimulatedMachine machine(int index) {
    return s.world.cluster().machines().get(index);
  }

  private long timesEvicted(int index) {
    return requireNonNull(requireNonNull(machine(index).sql()).node()).catalog().timesEvicted();
  }

  /// Gives the node the oracle, the catalog and all tables.
  private void gatherLeasesOn(int index) {
    SimulatedMachine target = machine(index);
    while (!target.replicas().stream().allMatch(it -> it.isLeaseholder())) {
      for (SimulatedMachine machine : s.world.cluster().machines()) {
        machine.replicas().stream()
            .filter(it -> it.isLeaseholder() && machine != target)
            .forEach(it -> machine.transfer(it.descriptor(), target.id()));
      }
      s.world.sleep(Duration.ofMillis(300));
    }
  }

  private void fail(Failure failure) {
    switch (failure) {
      case KILL -> machine(2).crash();
      case RESTART -> {
        machine(2).crash();
        machine(2).start(false);
      }
      case FREEZE -> machine(2).pause();
      case CUT_OFF -> s.world.cluster().network().isolate(machine(2).id());
    }
  }

  private void repair(Failure failure) {
    switch (failure) {
      case KILL -> machine(2).start(false);
      case RESTART -> {}
      case FREEZE -> machine(2).resume();
      case CUT_OFF -> s.world.cluster().network().heal();
    }
    while (!s.world.cluster().isServing()) {
      s.world.sleep(Duration.ofMillis(100));
    }
  }

  private record Timed(String outcome, Duration took) {}

  private CompletableFuture<Timed> timed(Client client, String sql) {
    CompletableFuture<Timed> done = new CompletableFuture<>();
    long since = s.world.nanos();
    s.world.spawn(
        "timed",
        () ->
            done.complete(
                new Timed(client.outcome(sql), Duration.ofNanos(s.world.nanos() - since))));
    return done;
  }

  private Timed await(CompletableFuture<Timed> statement) {
    while (!statement.isDone()) {
      s.world.sleep(Duration.ofMillis(10));
    }
    return statement.join();
  }

  @ParameterizedTest
  @CsvSource({"FREEZE, true", "KILL, false"})
  void noTableWaitsForMoreThanThreeSeconds(Failure failure, boolean holdsAllLeases) {
    failInEachRole(failure, holdsAllLeases);
  }

  @Tag("long")
  @ParameterizedTest
  @CsvSource({
    "KILL, true",
    "RESTART, false",
    "RESTART, true",
    "FREEZE, false",
    "CUT_OFF, false",
    "CUT_OFF, true"
  })
  void norAfterTheOtherFailures(Failure failure, boolean holdsAllLeases) {
    failInEachRole(failure, holdsAllLeases);
  }

  private void failInEachRole(Failure failure, boolean holdsAllLeases) {
    SoftAssertions softly = new SoftAssertions();
    s.play(() -> {
      for (Role role : Role.values()) {
        s.a.run(
            "CREATE TABLE %s (id int PRIMARY KEY, v int)".formatted(role),
            "INSERT INTO %s SELECT i, i FROM generate_series(1, 100) i".formatted(role));
        gatherLeasesOn(holdsAllLeases ? 2 : 0);
        failIn(role, failure, softly);
        // Several moves of the oracle within seconds would skip past all catalog leases.
        s.world.sleep(Duration.ofSeconds(holdsAllLeases ? 6 : 1));
      }
    });
    softly.assertAll();
  }

  private void failIn(Role role, Failure failure, SoftAssertions softly) {
    Client silent = s.another(2);
    if (role == Role.AWAITS_LOCK) {
      s.watcher.run("BEGIN", "TABLE " + role);
      var _ = silent.start(role.holds.formatted(role));
      fail(failure);
      s.watcher.run("ROLLBACK");
    } else {
      silent.run(role.holds.formatted(role));
      fail(failure);
    }
    List<CompletableFuture<Timed>> waiters = new ArrayList<>();
    waiters.add(timed(s.a, role.first.formatted(role)));
    waiters.add(timed(s.b, role.second.formatted(role)));
    for (CompletableFuture<Timed> waiter : waiters) {
      Timed result = await(waiter);
      softly.assertThat(result.outcome()).as("%s", role).isEqualTo("ok");
      softly.assertThat(result.took()).as("%s", role).isLessThan(STALL_MAX);
    }
    repair(failure);
    boolean survives = failure == Failure.FREEZE || failure == Failure.CUT_OFF;
    if (survives && role.mustEndTransaction()) {
      String next = role == Role.READER ? "TABLE " + role : "COMMIT";
      silent.run("SET repeat_transactions = off");
      softly.assertThat(silent.outcome(next)).as("%s", role).startsWith("40001");
    }
    if (survives && role != Role.AWAITS_LOCK) {
      silent.run("ROLLBACK");
    }
    softly.assertThat(s.another(2).outcome(UPDATE.formatted(role))).as("%s", role).isEqualTo("ok");
  }

  @Test
  void anEvictedNodeNeitherReadsNorCommitsAndRejoinsEachTime() {
    s.play(() -> {
      gatherLeasesOn(0);
      Client reader = s.another(2);
      // A repeat under the next lease would wait for the lock, and hide what the old one may do.
      List.of(s.c, reader).forEach(it -> it.run("SET repeat_transactions = off"));
      for (int times = 1; times <= 2; times++) {
        // Neither needs a timestamp, and the closed timestamp has not passed their snapshots.
        s.c.run("BEGIN", "TABLE t", "INSERT INTO t VALUES (4, 4)");
        reader.run("BEGIN", "TABLE t");
        fail(Failure.FREEZE);
        s.a.run("BEGIN", "LOCK t");
        CompletableFuture<Timed> commit = timed(s.c, "COMMIT");
        CompletableFuture<Timed> read = timed(reader, "TABLE t");
        repair(Failure.FREEZE);
        assertThat(await(commit).outcome()).matches(EVICTED);
        assertThat(await(read).outcome()).matches(EVICTED);
        reader.run("ROLLBACK");

        Supplier<String> afterwards = s.c.start("UPDATE t SET v = v + 1");
        assertThat(s.a.rows("TABLE t")).hasSize(3);
        s.a.run("COMMIT");
        assertThat(afterwards.get()).isEqualTo("ok");
        assertThat(timesEvicted(2)).isEqualTo(times);
      }
    });
  }

  @Test
  void anEvictedNodeDoesNotAnswerFromItsOldCatalog() {
    s.play(() -> {
      gatherLeasesOn(0);
      s.a.run("CREATE VIEW answer AS SELECT 1 AS n");
      assertThat(s.c.rows("TABLE answer")).containsExactly("1");
      fail(Failure.CUT_OFF);
      s.a.run("CREATE OR REPLACE VIEW answer AS SELECT 2 AS n", "CREATE TABLE u ()");
      // The next leader of the oracle has to tell the node.
      machine(0).replicas().forEach(it -> machine(0).transfer(it.descriptor(), machine(1).id()));
      Supplier<String> division = s.c.start("SELECT 1 / (n - 1) FROM answer");
      assertThat(s.world.cluster().oracle()).isSameAs(machine(1));
      repair(Failure.CUT_OFF);
      assertThat(division.get()).isEqualTo("ok");
      s.c.run("TABLE u");
    });
  }

  @Test
  void aPauseOfASecondEvictsNobody() {
    s.play(() -> {
      for (int leases : new int[] {0, 2}) {
        gatherLeasesOn(leases);
        s.world.sleep(Duration.ofSeconds(5));
        s.c.run("BEGIN", "UPDATE t SET v = v + 1");
        Supplier<String> change = s.b.start("ALTER TABLE t ADD w%d int".formatted(leases));
        fail(Failure.FREEZE);
        s.world.sleep(Duration.ofSeconds(1));
        repair(Failure.FREEZE);
        s.world.sleep(Duration.ofSeconds(3));
        s.c.run("COMMIT");
        assertThat(change.get()).isEqualTo("ok");
      }
      assertThat(timesEvicted(2)).isZero();
    });
  }

  @Test
  void aClaimThatMeetsSilenceLetsTheTablesUsersPass() {
    s.play(() -> {
      gatherLeasesOn(0);
      s.c.run("BEGIN", "TABLE t");
      Supplier<String> change = s.b.start("ALTER TABLE t ADD w int");
      fail(Failure.FREEZE);
      s.a.run("SET lock_timeout = '1s'");
      assertThat(s.a.outcome(UPDATE.formatted("t"))).isEqualTo("ok");
      assertThat(change.get()).isEqualTo("ok");
    });
  }

  @Test
  void waitersThatGiveUpAtOnceStillHaveTheNodeEvicted() {
    s.play(() -> {
      gatherLeasesOn(0);
      s.c.run("BEGIN", "LOCK t");
      fail(Failure.KILL);
      long since = s.world.nanos();
      while (!s.a.outcome("BEGIN; LOCK t NOWAIT").equals("ok")) {
        s.a.run("ROLLBACK");
        s.world.sleep(Duration.ofMillis(300));
      }
      assertThat(Duration.ofNanos(s.world.nanos() - since)).isLessThan(STALL_MAX);
    });
  }

  @Test
  void advisoryLocksOutlastAnEviction() {
    s.play(() -> {
      gatherLeasesOn(0);
      String attempt = "SELECT pg_try_advisory_xact_lock(1)";
      s.c.run("SELECT pg_advisory_lock(1)");
      fail(Failure.FREEZE);
      s.a.run("TRUNCATE t");
      assertThat(s.a.rows(attempt)).containsExactly("f");
      repair(Failure.FREEZE);
      s.world.sleep(Duration.ofSeconds(12));
      assertThat(timesEvicted(2)).isEqualTo(1);
      s.c.run("INSERT INTO t VALUES (1, 1)");
      assertThat(s.a.rows(attempt)).containsExactly("f");

      fail(Failure.RESTART);
      repair(Failure.RESTART);
      s.a.run("TRUNCATE t");
      assertThat(s.a.rows(attempt)).containsExactly("f");
    });
  }
}
