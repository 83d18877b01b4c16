package io.massifdb.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.massifdb.expression.SqlException;
import io.massifdb.testkit.SeededRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// What a client in another region gets and pays when it waits for a row after it has read others.
@Tag("slow")
class RegionWaitsTest {
  private static final List<String> TABLES =
      List.of(
          "CREATE TABLE accounts (id int PRIMARY KEY, name int UNIQUE, balance int)",
          "INSERT INTO accounts SELECT i, i, 0 FROM generate_series(1, 200) i",
          "ALTER TABLE accounts SPLIT AT VALUES (101)",
          "ANALYZE");

  private static final int CLIENTS = 4;
  private static final int HELD_ROUND_TRIPS = 3;

  /// The holder's commit takes one round trip, and the answer half of one.
  private static final double LEAST = HELD_ROUND_TRIPS + 1.4;

  private static final String ADD_TEN = "UPDATE accounts SET balance = balance + 10 WHERE ";

  private final ThreeRegions regions = new ThreeRegions(Duration.ofMillis(30));
  private final List<String> wrong = new ArrayList<>();
  private final int[] balances = new int[6];
  private int finished;

  @Test
  void theNewRowComesWithItsLock() {
    regions.play(
        TABLES,
        () -> {
          SimulatedClient far = regions.connect("c");
          far.query("SELECT id FROM accounts WHERE name > 0 FOR UPDATE");
          regions.connect("a").query("SELECT sum(balance) FROM accounts");
          serializableValidatesItsOtherReads(far);
          serializableFailsIfOneHasChanged(far);
          readCommittedKeepsTheStatementsSnapshot(far);
          readCommittedTestsTheNewRow(far);
          readCommittedFollowsTheRow(far);
          aLockOutsideABlockLastsAsLongAsItsStatement(far);
        });
    assertThat(wrong).isEmpty();
  }

  /// Six hot rows in three ranges always add up to zero.
  @Test
  void concurrentClientsKeepTheSumAndSeeIt() {
    regions.play(
        List.of(
            "CREATE TABLE hot (id int PRIMARY KEY, name int UNIQUE, balance int)",
            "INSERT INTO hot SELECT i, i, 0 FROM generate_series(0, 5) i",
            "ALTER TABLE hot SPLIT AT VALUES (2), (4)"),
        () -> {
          for (int i = 0; i < CLIENTS; i++) {
            SimulatedClient client = regions.connect(i % 2 == 0 ? "b" : "c");
            SeededRandom random = new SeededRandom(i);
            regions.world.spawn("client", () -> transferOften(client, random));
          }
          while (finished < CLIENTS) {
            regions.world.sleep(regions.roundTrip);
          }
          assertThat(values(regions.connect("a"), "SELECT balance FROM hot ORDER BY id"))
              .isEqualTo(Arrays.stream(balances).mapToObj(Integer::toString).toList());
        });
  }

  private void transferOften(SimulatedClient client, SeededRandom random) {
    for (int done = 0; done < 30; ) {
      int from = random.nextInt(5);
      int to = from + 1 + random.nextInt(5 - from);
      try {
        transfer(client, from, to, random.nextInt(2) == 0);
        balances[from]--;
        balances[to]++;
        done++;
      } catch (SqlException e) {
        assertThat(e.state().code()).as(e.message()).isEqualTo("40001");
        client.query("ROLLBACK");
      }
    }
    finished++;
  }

  private static void transfer(SimulatedClient client, int from, int to, boolean serializable) {
    String key = serializable ? "id" : "name";
    client.query(serializable ? "BEGIN" : "BEGIN ISOLATION LEVEL READ COMMITTED");
    client.query("UPDATE hot SET balance = balance - 1 WHERE " + key + " = " + from);
    client.query("UPDATE hot SET balance = balance + 1 WHERE " + key + " = " + to);
    String scan = "SELECT balance FROM hot ORDER BY id " + (to % 2 == 0 ? "DESC" : "LIMIT 6");
    assertThat(values(client, scan).stream().mapToInt(Integer::parseInt).sum()).isZero();
    client.query("COMMIT");
  }

  /// Runs the statements in `a`, and holds their locks for [#HELD_ROUND_TRIPS]. A late reader
  /// pushes their commit above the snapshot of any waiter.
  private void commitSoon(String statements) {
    SimulatedClient holder = regions.connect("a");
    SimulatedClient reader = regions.connect("a");
    holder.query("BEGIN; " + statements);
    regions.world.spawn(
        "holder",
        () -> {
          regions.world.sleep(regions.roundTrip.multipliedBy(HELD_ROUND_TRIPS));
          reader.query("SELECT sum(balance) FROM accounts");
          holder.query("COMMIT");
        });
  }

  private static List<String> values(SimulatedClient client, String sql) {
    return client.query(sql).rows().stream().flatMap(List::stream).toList();
  }

  /// @param further the round trips after the one that brings the lock
  private void expect(SimulatedClient client, int further, String sql, String... values) {
    double taken =
        regions.roundTripsOf(() -> assertThat(values(client, sql)).as(sql).containsExactly(values));
    if (taken < LEAST + further || taken > LEAST + further + 0.4) {
      wrong.add(
          "%s: %.2f further round trips instead of %d".formatted(sql, taken - LEAST, further));
    }
    client.query("COMMIT");
  }

  private void serializableValidatesItsOtherReads(SimulatedClient far) {
    far.query("BEGIN; SELECT sum(balance) FROM accounts WHERE id BETWEEN 20 AND 90");
    commitSoon("UPDATE accounts SET balance = 1 WHERE id = 1");
    expect(far, 0, ADD_TEN + "id = 1 RETURNING balance", "11");
    far.query("BEGIN; SELECT sum(balance) FROM accounts WHERE id > 100");
    commitSoon("UPDATE accounts SET balance = 1 WHERE id IN (2, 3)");
    // The snapshot has moved, so it has all of the holder's writes.
    String other = "(SELECT o.balance FROM accounts o WHERE o.id = accounts.balance - 8)";
    expect(far, 2, ADD_TEN + "id = 2 RETURNING balance, " + other, "11", "1");
    far.query("BEGIN; SELECT sum(balance) FROM accounts WHERE id > 100");
    commitSoon("UPDATE accounts SET balance = 1 WHERE id = 4");
    expect(far, 1, ADD_TEN + "id = 4 RETURNING balance", "11");
    assertThat(values(far, "SELECT balance FROM accounts WHERE id <= 4 ORDER BY id"))
        .containsExactly("11", "11", "1", "11");
  }

  /// The client must not see the holder's write of one row, having missed that of another.
  private void serializableFailsIfOneHasChanged(SimulatedClient far) {
    far.query("BEGIN; SELECT sum(balance) FROM accounts WHERE id > 100");
    commitSoon("UPDATE accounts SET balance = 1 WHERE id IN (5, 199)");
    assertThatThrownBy(() -> far.query("SELECT balance FROM accounts WHERE id = 5 FOR UPDATE"))
        .isInstanceOfSatisfying(
            SqlException.class, e -> assertThat(e.state().code()).isEqualTo("40001"));
    far.query("ROLLBACK");
  }

  /// The join is evaluated again for the new version, which takes a round trip.
  private void readCommittedKeepsTheStatementsSnapshot(SimulatedClient far) {
    String idOf = "id = (SELECT name - 100 FROM accounts WHERE id = %d) RETURNING balance";
    far.query("BEGIN ISOLATION LEVEL READ COMMITTED");
    commitSoon("UPDATE accounts SET balance = 1 WHERE id = 6");
    expect(far, 2, ADD_TEN + idOf.formatted(106), "11");
    far.query("BEGIN ISOLATION LEVEL READ COMMITTED");
    commitSoon("UPDATE accounts SET balance = 1 WHERE id IN (7, 8)");
    String other = ", (SELECT o.balance FROM accounts o WHERE o.id = accounts.balance - 3)";
    expect(far, 3, ADD_TEN + idOf.formatted(107) + other, "11", "0");
    assertThat(values(far, "SELECT balance FROM accounts WHERE id IN (6, 7, 8) ORDER BY id"))
        .containsExactly("11", "11", "1");
  }

  /// A row that was found by a search also needs the proof that it has not moved.
  private void readCommittedTestsTheNewRow(SimulatedClient far) {
    far.query("BEGIN ISOLATION LEVEL READ COMMITTED");
    commitSoon("UPDATE accounts SET balance = 1 WHERE id = 9");
    expect(far, 1, ADD_TEN + "name = 9 RETURNING balance", "11");
    far.query("BEGIN ISOLATION LEVEL READ COMMITTED");
    commitSoon("UPDATE accounts SET balance = 1 WHERE id = 10");
    expect(far, 1, ADD_TEN + "name = 10 AND balance = 0 RETURNING balance");
    far.query("BEGIN ISOLATION LEVEL READ COMMITTED");
    commitSoon("UPDATE accounts SET balance = 1 WHERE id = 14");
    expect(far, 3, ADD_TEN + "id BETWEEN 13 AND 14 RETURNING balance", "10", "11");
  }

  private void readCommittedFollowsTheRow(SimulatedClient far) {
    far.query("BEGIN ISOLATION LEVEL READ COMMITTED");
    commitSoon(
        "UPDATE accounts SET id = -11 WHERE id = 11; INSERT INTO accounts VALUES (11, 0, 5)");
    assertThat(values(far, ADD_TEN + "name = 11 RETURNING id, balance"))
        .containsExactly("-11", "10");
    far.query("COMMIT");
  }

  /// These are the reasons why such a statement has a second round trip.
  private void aLockOutsideABlockLastsAsLongAsItsStatement(SimulatedClient far) {
    SimulatedClient near = regions.connect("a");
    String take = "SELECT id FROM accounts WHERE id = 50 FOR UPDATE SKIP LOCKED";
    List<List<String>> meanwhile = new ArrayList<>();
    regions.world.spawn(
        "worker",
        () -> {
          regions.world.sleep(Duration.ofMillis(150));
          meanwhile.add(values(near, take));
        });
    far.query(
        "SELECT pg_sleep(0.3 + balance) FROM (SELECT * FROM accounts WHERE id = 50 FOR UPDATE) a");
    assertThat(meanwhile).containsExactly(List.of());
    assertThat(values(near, take)).containsExactly("50");
  }
}
