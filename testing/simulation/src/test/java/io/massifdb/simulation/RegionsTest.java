package io.massifdb.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.massifdb.expression.SqlException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.IntConsumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Three regions under concurrent clients, moving leases and the loss of a region.
@Tag("slow")
class RegionsTest {
  private static final List<String> ACCOUNTS =
      List.of(
          "CREATE TABLE accounts (id int PRIMARY KEY, balance int)",
          "INSERT INTO accounts SELECT generate_series(1, 200), 0",
          "ALTER TABLE accounts SPLIT AT VALUES (101)");

  private static final int HELD_ROUND_TRIPS = 3;

  private ThreeRegions regions = new ThreeRegions(Duration.ofMillis(30));
  private boolean over;
  private int running;

  @Test
  void distantClientsSeeWhatWasAcknowledgedAndWaitNoLongerThanTheyMust() {
    regions.play(
        ACCOUNTS,
        () -> {
          aSpareIdIsNeverTheSnapshot();
          aPointWriteSurvivesANewLease();
          aHotRowTakesOneWriteInEachRoundTrip();
          aStatementThatHasWaitedGetsTheNewRowWithItsLock();
          aWaiterDoesNotTakeAnotherRowForItsOwn();
          partitionsThatAreReadTogetherShowOwnWrites();
          aLimitGetsItsRowsFromAnyPartition();
          readsOfThePastKeepTheirMeaning();
          anIdleRangeStaysReadableInTheRegion();
          aSpareIdIsNotShownBelowASnapshot();
          // The gateway is then nearer to the oracle than the range, and draws its own snapshots.
          regions.placeLeases("TABLE accounts", "b");
          aWaiterBesideTheOracleSeesTheHoldersWrite();
        });
  }

  private static String balance(SimulatedClient client, String rest) {
    return client.query("SELECT sum(balance) FROM accounts " + rest).rows().getFirst().getFirst();
  }

  private void aSpareIdIsNeverTheSnapshot() {
    SimulatedClient near = regions.connect("a");
    SimulatedClient far = regions.connect("c");
    for (int i = 1; i <= 5; i++) {
      near.query("UPDATE accounts SET balance = " + i + " WHERE id = 1");
      assertThat(balance(far, "WHERE id IN (1, 2)")).isEqualTo(Integer.toString(i));
      // The snapshot of this block must not show a write that begins after its first read.
      near.query("BEGIN");
      assertThat(balance(near, "WHERE id = 3")).isEqualTo(Integer.toString(i - 1));
      far.query("UPDATE accounts SET balance = balance + 1 WHERE id = 3");
      far.query("INSERT INTO accounts VALUES (" + -i + ", 1)");
      assertThat(balance(near, "WHERE id < 0 OR id = 3")).isEqualTo(Integer.toString(2 * i - 2));
      near.query("COMMIT");
    }
  }

  /// The new lease refuses the ids that the gateway drew before it.
  private void aPointWriteSurvivesANewLease() {
    SimulatedClient far = regions.connect("c");
    far.query("SET default_transaction_isolation = 'read committed'");
    regions.connect("a").query("ALTER TABLE accounts SPLIT AT VALUES (190)");
    for (int i = 0; i < 3; i++) {
      far.query("UPDATE accounts SET balance = balance + 1 WHERE id = 195");
    }
    assertThat(balance(far, "WHERE id = 195")).isEqualTo("3");
  }

  private void aHotRowTakesOneWriteInEachRoundTrip() {
    for (String region : List.of("a", "b", "c", "b", "c")) {
      SimulatedClient client = regions.connect(region);
      repeat(_ -> client.query("UPDATE accounts SET balance = balance + 1 WHERE id = 50"));
    }
    double roundTrips = regions.roundTripsOf(() -> stopAfter(Duration.ofSeconds(2)));
    assertThat(Integer.parseInt(balance(regions.connect("a"), "WHERE id = 50")) / roundTrips)
        .isBetween(0.9, 1.0);
  }

  private void aStatementThatHasWaitedGetsTheNewRowWithItsLock() {
    for (String level : List.of("READ COMMITTED", "REPEATABLE READ")) {
      SimulatedClient far = regions.connect("c");
      int before = Integer.parseInt(balance(far, "WHERE id = 70"));
      far.query("BEGIN ISOLATION LEVEL " + level);
      commitSoon("UPDATE accounts SET balance = balance + 1 WHERE id IN (70, 71)");
      double roundTrips =
          regions.roundTripsOf(
              () -> far.query("UPDATE accounts SET balance = balance + 10 WHERE id = 70"));
      // The holder's commit takes one round trip, and the answer half of one.
      assertThat(roundTrips - HELD_ROUND_TRIPS).as(level).isBetween(1.4, 1.8);
      far.query("COMMIT");
      assertThat(Integer.parseInt(balance(far, "WHERE id = 70"))).isEqualTo(before + 11);
    }
  }

  private void aWaiterDoesNotTakeAnotherRowForItsOwn() {
    SimulatedClient far = regions.connect("c");
    far.query("BEGIN ISOLATION LEVEL READ COMMITTED");
    commitSoon("DELETE FROM accounts WHERE id = 72; INSERT INTO accounts VALUES (72, 5)");
    far.query("UPDATE accounts SET balance = balance + 10 WHERE id = 72");
    far.query("COMMIT");
    assertThat(balance(far, "WHERE id = 72")).isEqualTo("5");
  }

  /// Runs the statements in `a`, and holds their locks for [#HELD_ROUND_TRIPS].
  private void commitSoon(String statements) {
    SimulatedClient holder = regions.connect("a");
    holder.query("BEGIN; " + statements);
    regions.world.spawn(
        "holder",
        () -> {
          regions.world.sleep(regions.roundTrip.multipliedBy(HELD_ROUND_TRIPS));
          holder.query("COMMIT");
        });
  }

  private void partitionsThatAreReadTogetherShowOwnWrites() {
    SimulatedClient far = regions.connect("c");
    far.query(
        "CREATE TABLE parts (id int PRIMARY KEY, v int) PARTITION BY RANGE (id);"
            + " CREATE TABLE low PARTITION OF parts FOR VALUES FROM (0) TO (10);"
            + " CREATE TABLE high PARTITION OF parts FOR VALUES FROM (10) TO (20)");
    far.query("INSERT INTO parts VALUES (1, 1), (2, 2), (11, 11), (12, 12)");
    far.query("BEGIN");
    far.query("DELETE FROM parts WHERE id = 2");
    far.query("INSERT INTO parts SELECT id + 5, v FROM parts");
    assertThat(far.query("SELECT string_agg(id || ':' || v, ' ' ORDER BY id) FROM parts").rows())
        .containsExactly(List.of("1:1 6:1 11:11 12:12 16:11 17:12"));
    assertThat(far.query("SELECT id FROM parts WHERE id IN (2, 6, 12) ORDER BY id").rows())
        .containsExactly(List.of("6"), List.of("12"));
    // What was read ahead counts as read.
    regions.connect("a").query("INSERT INTO parts SELECT 19, count(*) FROM parts");
    assertThatThrownBy(() -> far.query("COMMIT"))
        .isInstanceOfSatisfying(
            SqlException.class, e -> assertThat(e.state().code()).isEqualTo("40001"));
  }

  private void aLimitGetsItsRowsFromAnyPartition() {
    SimulatedClient far = regions.connect("c");
    far.query("CREATE TABLE tens (id int PRIMARY KEY, v int) PARTITION BY RANGE (id)");
    for (int i = 0; i < 40; i += 10) {
      far.query(
          "CREATE TABLE from%d PARTITION OF tens FOR VALUES FROM (%d) TO (%d)"
              .formatted(i, i, i + 10));
    }
    far.query("INSERT INTO tens VALUES (1, 1), (11, 0), (21, 1), (22, 1), (31, 1), (32, 2)");
    String ids = "SELECT string_agg(id::text, ' ') FROM (SELECT id FROM tens WHERE ";
    assertThat(List.of("v = 1 LIMIT 1", "v = 1 LIMIT 2", "v = 1 LIMIT 9", "v = 2 LIMIT 1"))
        .map(it -> far.query(ids + it + ") found").rows().getFirst().getFirst())
        .containsExactly("1", "1 21", "1 21 22 31", "32");
  }

  private void readsOfThePastKeepTheirMeaning() {
    SimulatedClient far = regions.connect("c");
    far.query("UPDATE accounts SET balance = 1 WHERE id = 60");
    assertThat(balance(far, "AS OF SYSTEM TIME '-1ms' WHERE id = 60")).isEqualTo("1");
    String moment = far.query("SELECT massif_cluster_time()").rows().getFirst().getFirst();
    assertThat(balance(far, "AS OF SYSTEM TIME '" + moment + "' WHERE id = 60")).isEqualTo("1");
    far.query("ALTER TABLE accounts RENAME balance TO amount");
    regions.world.sleep(Duration.ofSeconds(1));
    assertThat(balance(far, "AS OF SYSTEM TIME '" + moment + "' WHERE id = 60")).isEqualTo("1");
    far.query("ALTER TABLE accounts RENAME amount TO balance");
    far.query("UPDATE accounts SET balance = 2 WHERE id = 60");
    regions.world.sleep(Duration.ofSeconds(2));
    assertThat(balance(far, "AS OF SYSTEM TIME '-2s' WHERE id = 60")).isEqualTo("2");
    assertThat(balance(far, "AS OF SYSTEM TIME '-2.2s' WHERE id = 60")).isEqualTo("1");
  }

  /// An outbox poller would skip the rows of a transaction whose spare id is below its horizon.
  private void aSpareIdIsNotShownBelowASnapshot() {
    SimulatedClient far = regions.connect("c");
    far.query("SELECT txid_current()");
    String horizon =
        regions
            .connect("a")
            .query("SELECT txid_snapshot_xmin(txid_current_snapshot())")
            .rows()
            .getFirst()
            .getFirst();
    assertThat(far.query("SELECT txid_current() >= " + horizon).rows())
        .containsExactly(List.of("t"));
  }

  private void aWaiterBesideTheOracleSeesTheHoldersWrite() {
    SimulatedClient client = regions.connect("a");
    for (String level : List.of("READ COMMITTED", "REPEATABLE READ")) {
      int before = Integer.parseInt(balance(client, "WHERE id = 80"));
      client.query("BEGIN ISOLATION LEVEL " + level);
      commitSoon("UPDATE accounts SET balance = balance + 1 WHERE id = 80");
      client.query("UPDATE accounts SET balance = balance + 10 WHERE id = 80");
      client.query("COMMIT");
      assertThat(Integer.parseInt(balance(client, "WHERE id = 80"))).isEqualTo(before + 11);
    }
  }

  /// The first reads go to the leaseholder, which is quicker than to wait until it has closed.
  private void anIdleRangeStaysReadableInTheRegion() {
    SimulatedClient far = regions.connect("b");
    balance(far, "WHERE id = 150");
    regions.world.sleep(Duration.ofSeconds(9));
    List<Long> taken = new ArrayList<>();
    for (int i = 0; i < 5; i++) {
      taken.add(
          Math.round(
              regions.roundTripsOf(() ->
                  balance(far, "AS OF SYSTEM TIME follower_read_timestamp() WHERE id = 150"))));
      regions.world.sleep(Duration.ofMillis(2_500));
    }
    assertThat(taken).containsExactly(1L, 1L, 0L, 0L, 0L);
  }

  @Test
  void aHundredMillisecondsSetOffNoDetourEvictionOrElection() {
    regions = new ThreeRegions(Duration.ofMillis(100));
    regions.play(
        ACCOUNTS,
        () -> {
          double changes = regions.metric("massif_raft_leadership_changes_total");
          List<Double> roundTrips = new ArrayList<>();
          regions.machines().forEach(machine -> transferAt(machine, roundTrips));
          regions.connect("b").query("ALTER TABLE accounts ADD note text");
          stopAfter(Duration.ofSeconds(5));
          assertThat(roundTrips).hasSizeGreaterThan(50);
          assertThat(regions.metric("massif_raft_leadership_changes_total")).isEqualTo(changes);
          assertThat(regions.metric("massif_route_changes_total")).isZero();
          assertThat(regions.metric("massif_gateway_evictions_total")).isZero();
        });
  }

  @Test
  void theLossOfTheRegionWithTheOracleAndTheLeasesCostsLessThanThreeSeconds() {
    loseARegion("a", "a", true);
  }

  @ParameterizedTest
  @CsvSource({"a, a, false", "b, a, true", "b, b, true", "b, b, false", "a, b, true"})
  @Tag("long")
  @Tag("zones")
  void loseARegion(String leases, String lost, boolean silently) {
    regions.play(
        ACCOUNTS,
        () -> {
          if (!leases.equals("a")) {
            regions.placeLeases("TABLE accounts", leases);
          }
          List<Double> roundTrips = new ArrayList<>();
          regions.machines().stream()
              .filter(machine -> !regions.machinesIn(lost).contains(machine))
              .forEach(machine -> transferAt(machine, roundTrips));
          regions.world.sleep(Duration.ofSeconds(1));
          if (silently) {
            ZoneFaults.cutOff(regions.world.cluster(), regions.machinesIn(lost));
          } else {
            regions.machinesIn(lost).forEach(SimulatedMachine::crash);
          }
          stopAfter(Duration.ofSeconds(5));
          assertThat(Collections.max(roundTrips) * regions.roundTrip.toMillis()).isLessThan(3_000);
          // A timestamp, two locking reads, the commit and its quorum. The median leaves out the
          // transfers that meet a lease on its way to their clients.
          List<Double> last = roundTrips.reversed().stream().limit(20).sorted().toList();
          assertThat(last.get(last.size() / 2)).isLessThan(5.5);
          assertThat(balance(regions.connect("c"), "")).isEqualTo("0");
        });
  }

  /// Each node has its own accounts. A transfer's time includes its retries.
  private void transferAt(SimulatedMachine gateway, List<Double> roundTrips) {
    SimulatedClient client = regions.world.connect(gateway, "teller " + gateway.id());
    repeat(turn -> {
      int from = 10 * gateway.id().value() + turn % 10;
      roundTrips.add(regions.roundTripsOf(() -> transfer(client, from)));
    });
  }

  private static void transfer(SimulatedClient client, int from) {
    while (true) {
      try {
        client.query("BEGIN");
        client.query("UPDATE accounts SET balance = balance - 1 WHERE id = " + from);
        client.query("UPDATE accounts SET balance = balance + 1 WHERE id = " + (from + 100));
        client.query("COMMIT");
        return;
      } catch (SqlException e) {
        assertThat(e.state().code()).as(e.message()).isEqualTo("40001");
        client.query("ROLLBACK");
      }
    }
  }

  private void repeat(IntConsumer work) {
    over = false;
    running++;
    regions.world.spawn(
        "client",
        () -> {
          for (int turn = 0; !over; turn++) {
            work.accept(turn);
          }
          running--;
        });
  }

  private void stopAfter(Duration time) {
    regions.world.sleep(time);
    over = true;
    while (running > 0) {
      regions.world.sleep(Duration.ofMillis(1));
    }
  }
}
