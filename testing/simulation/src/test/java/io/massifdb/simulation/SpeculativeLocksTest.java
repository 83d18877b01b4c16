package io.massifdb.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.massifdb.expression.SqlException;
import io.massifdb.server.node.NodeSettings;
import io.massifdb.simulation.fault.Focus;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Transactions that read a row and then write it queue, and all others go on as they would.
@Tag("slow")
class SpeculativeLocksTest {
  private static final int CLIENTS = 8;
  private static final int EACH = 10;
  private static final int FAILURES_MAX = 3;
  private static final Duration THINKING = Duration.ofMillis(3);

  /// Below the time for which a range waits for one holder.
  private static final Duration AT_ONCE = Duration.ofMillis(200);

  private static final Duration SOON = Duration.ofMillis(600);

  /// A drawn cluster may have catalog leases that are shorter than the oracle's window. Then a move
  /// of the oracle fails every waiter, which would count against the queue.
  private ScriptedCluster world = new ScriptedCluster(3, NodeSettings.DEFAULT);

  private int tables;

  /// The statements between BEGIN and COMMIT; they add one to the table's sum.
  private interface Body {
    void run(SimulatedClient client, String table, int number);
  }

  @Test
  void readersThatWriteQueueFromAColdStart() {
    world.play(() -> {
      Body byKey = increment("SELECT v FROM %s WHERE id = 1");
      assertThat(failures("off", EACH, byKey)).isGreaterThan(CLIENTS * EACH / 2);
      for (String read :
          List.of(
              "SELECT v FROM %s WHERE id = 1",
              "SELECT v FROM %s WHERE name = 'n1'",
              "SELECT v FROM %s WHERE tag = 1",
              "SELECT v FROM %s WHERE id < 2",
              "SELECT a.v, b.name FROM %1$s a LEFT JOIN %1$s b ON b.id = a.tag + 50 WHERE a.id = 1",
              "SELECT b.v FROM %1$s a JOIN %1$s b ON b.id = a.tag - 50 WHERE a.name = 'n51'")) {
        assertThat(failures("on", EACH, increment(read)))
            .as(read)
            .isLessThanOrEqualTo(FAILURES_MAX);
      }
      Body afterAnother =
          (client, table, number) -> {
            value(client, "SELECT tag FROM " + table + " WHERE id = 9");
            byKey.run(client, table, number);
          };
      // Under 5 %. The failures come at the start, and do not grow with the length.
      assertThat(failures("on", 2 * EACH, afterAnother)).as("after another").isLessThan(8);
      Body besideBlindWrites =
          (client, table, number) -> {
            if (number % 3 == 0) {
              client.query("UPDATE " + table + " SET v = v + 1 WHERE id = 1");
            } else {
              byKey.run(client, table, number);
            }
          };
      assertThat(failures("on", EACH, besideBlindWrites))
          .as("beside blind writes")
          .isLessThanOrEqualTo(FAILURES_MAX);
    });
  }

  @Test
  void aHolderKeepsItsLockWhileItGoesFromStatementToStatement() {
    Body slow =
        (client, table, _) -> {
          long seen = value(client, "SELECT v FROM " + table + " WHERE id = 1");
          keepBusy(client, Duration.ofMillis(320));
          client.query("UPDATE " + table + " SET v = " + (seen + 1) + " WHERE id = 1");
        };
    world.play(() -> assertThat(failures("on", 4, slow)).isZero());
  }

  @Test
  void aLongBatchHoldsUpWritersOnlyAtItsStart() {
    world.play(() -> {
      try (SimulatedClient batch = connect(0);
          SimulatedClient writer = connect(1)) {
        String table = table(batch);
        String write = "UPDATE " + table + " SET v = v + 1 WHERE id = 1";
        run(batch, "BEGIN", "SELECT v FROM " + table + " WHERE id = 1");
        world.spawn("batch", () -> keepBusy(batch, Duration.ofSeconds(4)));
        assertThat(time(writer, write, write))
            .isBetween(Duration.ofSeconds(2), Duration.ofSeconds(3));
        assertThat(time(writer, write)).isLessThan(AT_ONCE);
        world.sleep(Duration.ofSeconds(3));
      }
    });
  }

  private void keepBusy(SimulatedClient client, Duration time) {
    for (long end = world.nanos() + time.toNanos(); world.nanos() < end; ) {
      client.query("SELECT count(*) FROM pg_database");
      world.sleep(Duration.ofMillis(20));
    }
  }

  @Test
  void aFailureOnOneNodeMakesWritersShareLocksOnAll() {
    world.play(() -> {
      try (SimulatedClient failing = connect(0);
          SimulatedClient reader = connect(1);
          SimulatedClient other = connect(1);
          SimulatedClient writer = connect(2)) {
        String table = table(writer);
        String jobs = table(writer);
        String write = "UPDATE " + table + " SET v = v + 1 WHERE id = 1";
        // Like a scheduler, it locks a job and reads what belongs to it.
        String claim =
            "SELECT t.v FROM %s j JOIN %s t ON t.id = 1 + j.v WHERE j.id = %%d FOR UPDATE OF j"
                .formatted(jobs, table);
        run(reader, "BEGIN", claim.formatted(1));
        assertThat(time(writer, write)).isLessThan(AT_ONCE);
        run(reader, "ROLLBACK");

        makeFragile(table, failing, writer);
        run(reader, "BEGIN", claim.formatted(1));
        assertThat(time(other, "BEGIN", claim.formatted(2), "ROLLBACK")).isLessThan(AT_ONCE);
        assertThat(time(writer, write)).isBetween(AT_ONCE, SOON);
      }
    });
  }

  /// Like a scheduler, the reader locks one table and then counts the rows of another.
  @Test
  void aCountOfAFragileTableIsCurrentAndStaysSo() {
    world.play(() -> {
      try (SimulatedClient reader = connect(0);
          SimulatedClient writer = connect(1)) {
        String table = table(writer);
        String pools = table(writer);
        makeFragile(table, reader, writer);
        int row = 10;
        for (String count : List.of("count(*)", "count(*), sum(v)", "count(*), tag")) {
          for (int run = 0; run < 6; run++) {
            String query =
                "SELECT %s FROM %s WHERE tag IN (0, -1) GROUP BY tag".formatted(count, table);
            String move = "UPDATE " + table + " SET tag = %d WHERE id = %d";
            run(writer, "UPDATE " + table + " SET tag = 0 WHERE id BETWEEN 10 AND 19");
            run(reader, "BEGIN", "SELECT v FROM " + pools + " WHERE id = 1 FOR UPDATE NOWAIT");
            run(writer, move.formatted(7, row));
            assertThat(value(reader, query)).as("%s %d", count, run).isEqualTo(9);
            assertThat(time(writer, move.formatted(7, row + 1)))
                .as("%s %d", count, run)
                .isGreaterThan(AT_ONCE);
            run(reader, "ROLLBACK");
          }
        }
      }
    });
  }

  private void makeFragile(String table, SimulatedClient failing, SimulatedClient writer) {
    String write = "UPDATE " + table + " SET v = v + 1 WHERE id = 1";
    run(failing, "BEGIN", "SELECT v FROM " + table + " WHERE id = 1");
    run(writer, write);
    assertThat(outcome(failing, write)).isEqualTo("40001");
    run(failing, "ROLLBACK");
    world.sleep(SOON);
  }

  @Test
  void aReadIsJudgedByItsPlaceInTheTransaction() {
    world.play(() -> {
      try (SimulatedClient first = connect(0);
          SimulatedClient second = connect(0)) {
        String table = table(first);
        String read = "SELECT v FROM " + table + " WHERE id = 1";
        for (int i = 0; i < 5; i++) {
          run(first, "BEGIN", read, "COMMIT");
        }
        run(first, "BEGIN", "SELECT tag FROM " + table + " WHERE id = 2", read);
        assertThat(time(second, "UPDATE " + table + " SET v = 1 WHERE id = 1"))
            .isGreaterThan(AT_ONCE);
      }
    });
  }

  /// Half of the clients only read the row that the others change, and then write another.
  @Test
  void aReadThatHasFailedItsClientLocksAlthoughNoWriteFollows() {
    Body body =
        (client, table, number) -> {
          client.query("SELECT count(*) FROM " + table + " WHERE id = 99");
          int row = number % 2 == 0 ? 1 : 2 + number;
          if (row != 1) {
            value(client, "SELECT v FROM " + table + " WHERE id = 1");
          }
          client.query("UPDATE " + table + " SET v = v + 1 WHERE id = " + row);
          // This read of all rows keeps the others from committing in the past.
          world.sleep(THINKING);
          try (SimulatedClient other = connect(number)) {
            value(other, "SELECT sum(v) FROM " + table);
          }
        };
    world.play(() -> {
      assertThat(failures("off", 4 * EACH, body)).isGreaterThan(CLIENTS * EACH);
      assertThat(failures("on", 4 * EACH, body)).isLessThanOrEqualTo(CLIENTS);
    });
  }

  @Test
  void twoRowsAreReadAndThenWritten() {
    world.play(() -> {
      for (int other : List.of(2, 70)) {
        Body ordered = (client, table, _) -> transfer(client, table, 1, other);
        assertThat(failures("on", EACH, ordered))
            .as("ordered %d", other)
            .isLessThanOrEqualTo(FAILURES_MAX);
        // Each node has to meet a cycle; one over two ranges takes longer to show.
        assertThat(failures("on", 2 * EACH, crossing(other)))
            .as("crossing %d", other)
            .isLessThan(other == 2 ? 8 : 16);
      }
    });
  }

  @ParameterizedTest
  @ValueSource(longs = {3, 7})
  void cyclesDoNotBreedCycles(long seed) {
    world = new ScriptedCluster(Focus.NONE, seed);
    world.play(() -> assertThat(failures("on", 2 * EACH, crossing(70))).isLessThan(16));
  }

  @Test
  void othersGoOn() {
    world.play(() -> {
      try (SimulatedClient first = connect(0);
          SimulatedClient second = connect(0)) {
        lostUpdateIsRefused(first, second);
        snapshotStays(first, second);
        writersPass(first, second);
        readersPass(first, second);
        readsThatAreNotFollowedStopLocking(first, second);
      }
    });
  }

  private void lostUpdateIsRefused(SimulatedClient first, SimulatedClient second) {
    String table = table(first);
    String read = "SELECT v FROM " + table + " WHERE id = 1";
    String write = "UPDATE " + table + " SET v = 1 WHERE id = 1";
    run(first, "BEGIN", read);
    assertThat(time(second, "BEGIN", read)).isBetween(AT_ONCE, SOON);
    assertThat(time(first, write, "COMMIT")).isLessThan(SOON);
    assertThatThrownBy(() -> run(second, write, "COMMIT"))
        .isInstanceOfSatisfying(
            SqlException.class, e -> assertThat(e.state().code()).isEqualTo("40001"));
    run(second, "ROLLBACK");
  }

  private void snapshotStays(SimulatedClient first, SimulatedClient second) {
    String table = table(first);
    run(second, "BEGIN", "SELECT v FROM " + table + " WHERE id = 1");
    run(first, "BEGIN", "SELECT v FROM " + table + " WHERE id = 1");
    run(second, "COMMIT", "UPDATE " + table + " SET v = 5 WHERE id IN (2, 3, 70)");
    for (String row : List.of("id = 70", "id = 2", "tag = 3")) {
      assertThat(value(first, "SELECT v FROM " + table + " WHERE " + row)).isZero();
    }
    run(first, "COMMIT");
  }

  private void writersPass(SimulatedClient first, SimulatedClient second) {
    String table = table(first);
    String read = "SELECT v FROM " + table + " WHERE id = 1";
    String write = "UPDATE " + table + " SET v = v + 1 WHERE id = 1";
    run(first, "BEGIN", read);
    assertThat(time(second, read + " FOR UPDATE NOWAIT")).isLessThan(AT_ONCE);
    assertThat(second.query(read + " FOR UPDATE SKIP LOCKED").rows()).hasSize(1);
    run(second, "SET lock_timeout = 100", write, "RESET lock_timeout");
    run(first, "COMMIT", "BEGIN", read);
    assertThat(time(second, write)).isBetween(AT_ONCE, SOON);
    assertThat(time(second, write)).as("the lock is gone").isLessThan(AT_ONCE);
    assertThat(value(first, read)).isEqualTo(1);
    run(first, "COMMIT");
  }

  private void readersPass(SimulatedClient first, SimulatedClient second) {
    String table = table(first);
    String read = "SELECT v FROM " + table + " WHERE id = 1";
    run(first, "BEGIN", read, "UPDATE " + table + " SET v = 1 WHERE id = 1");
    assertThat(time(second, read)).isLessThan(AT_ONCE);
    for (String begin :
        List.of(
            "BEGIN READ ONLY",
            "BEGIN ISOLATION LEVEL READ COMMITTED",
            "BEGIN; SET LOCAL speculative_locks = off",
            "BEGIN; SET LOCAL statement_timeout = 200",
            "BEGIN; SET LOCAL lock_timeout = 20")) {
      assertThat(time(second, begin, read, "COMMIT")).as(begin).isLessThan(AT_ONCE);
    }
    assertThat(time(second, "BEGIN", read, "COMMIT")).isBetween(AT_ONCE, SOON);
    run(first, "COMMIT");
  }

  private void readsThatAreNotFollowedStopLocking(SimulatedClient first, SimulatedClient second) {
    String table = table(first);
    String read = "SELECT v FROM " + table + " WHERE id = ";
    String write = "UPDATE " + table + " SET v = 1 WHERE id = 1";
    for (int i = 0; i < 5; i++) {
      run(second, "BEGIN", read + i, "COMMIT");
    }
    run(first, "BEGIN", read + 1);
    assertThat(time(second, write)).isLessThan(AT_ONCE);
    run(first, "COMMIT", "BEGIN", read + 1, write, "COMMIT", "BEGIN", read + 1);
    assertThat(time(second, write)).as("it locks again").isGreaterThan(AT_ONCE);
    run(first, "COMMIT");
  }

  @Test
  void aReadByKeyConflictsWithChangesOfItsColumnsOnly() {
    world.play(() -> {
      try (SimulatedClient first = connect(0);
          SimulatedClient second = connect(1)) {
        String table = table(first);
        run(first, "SET speculative_locks = off");
        // Written in the range of the read, in another, and in both.
        for (String written : List.of("2", "70", "2, 70")) {
          for (String change : List.of("v = v + 1", "tag = tag + 1")) {
            String write = "UPDATE " + table + " SET v = v + 1 WHERE id IN (" + written + ")";
            run(first, "BEGIN", "SELECT tag FROM " + table + " WHERE id = 1", write);
            run(
                second,
                "UPDATE " + table + " SET " + change + " WHERE id = 1",
                "SELECT sum(v) FROM " + table);
            assertThat(outcome(first, "COMMIT"))
                .as("%s; %s", written, change)
                .isEqualTo(change.startsWith("v") ? "COMMIT" : "40001");
          }
        }
        run(first, "BEGIN", "SELECT tag FROM " + table + " WHERE id = 1");
        long before = value(second, "UPDATE " + table + " SET v = v + 1 WHERE id = 1 RETURNING v");
        assertThat(value(first, "UPDATE " + table + " SET v = v + 1 WHERE id = 1 RETURNING v"))
            .isEqualTo(before + 1);
        run(
            first,
            "COMMIT",
            "BEGIN",
            "SELECT 1 FROM " + table + " WHERE id = 1",
            "UPDATE " + table + " SET v = 0 WHERE id = 2");
        run(second, "DELETE FROM " + table + " WHERE id = 1", "SELECT sum(v) FROM " + table);
        assertThat(outcome(first, "COMMIT")).isEqualTo("40001");
      }
    });
  }

  private static String outcome(SimulatedClient client, String sql) {
    try {
      return client.query(sql).tag();
    } catch (SqlException e) {
      return e.state().code();
    }
  }

  private Body increment(String read) {
    return (client, table, _) -> {
      long seen = value(client, read.formatted(table));
      world.sleep(THINKING);
      client.query("UPDATE " + table + " SET v = " + (seen + 1) + " WHERE id = 1");
    };
  }

  private Body crossing(int other) {
    return (client, table, number) ->
        transfer(client, table, number % 2 == 0 ? 1 : other, number % 2 == 0 ? other : 1);
  }

  private void transfer(SimulatedClient client, String table, int from, int to) {
    long there = value(client, "SELECT v FROM " + table + " WHERE id = $1", from);
    long here = value(client, "SELECT v FROM " + table + " WHERE id = $1", to);
    world.sleep(THINKING);
    client.query("UPDATE " + table + " SET v = $1 WHERE id = $2", there - 1, from);
    client.query("UPDATE " + table + " SET v = $1 WHERE id = $2", here + 2, to);
  }

  /// On a new table, with clients spread over the nodes that do not try again.
  private int failures(String setting, int each, Body body) {
    AtomicInteger failed = new AtomicInteger();
    AtomicInteger running = new AtomicInteger(CLIENTS);
    List<SimulatedClient> clients = new ArrayList<>();
    for (int i = 0; i < CLIENTS; i++) {
      clients.add(connect(i));
      clients.getLast().query("SET speculative_locks = " + setting);
    }
    String table = table(clients.getFirst());
    for (SimulatedClient client : clients) {
      int first = clients.indexOf(client);
      world.spawn(
          "client",
          () -> {
            for (int number = first; number < first + each; number++) {
              failed.addAndGet(commits(client, table, number, body) ? 0 : 1);
            }
            running.decrementAndGet();
          });
    }
    while (running.get() > 0) {
      world.sleep(AT_ONCE);
    }
    assertThat(value(clients.getFirst(), "SELECT sum(v) FROM " + table))
        .isEqualTo(CLIENTS * each - failed.get());
    clients.forEach(SimulatedClient::close);
    return failed.get();
  }

  private static boolean commits(SimulatedClient client, String table, int number, Body body) {
    try {
      client.query("BEGIN");
      body.run(client, table, number);
      client.query("COMMIT");
      return true;
    } catch (SqlException e) {
      assertThat(e.state().code()).isIn("40001", "40P01");
      client.query("ROLLBACK");
      return false;
    }
  }

  private String table(SimulatedClient client) {
    String name = "t" + ++tables;
    run(
        client,
        "CREATE TABLE " + name + " (id int PRIMARY KEY, name text UNIQUE, tag int, v bigint)",
        "CREATE INDEX ON " + name + " (tag)",
        "INSERT INTO " + name + " SELECT i, 'n' || i, i, 0 FROM generate_series(1, 99) i",
        "ALTER TABLE " + name + " SPLIT AT VALUES (60)");
    world.sleep(SOON);
    return name;
  }

  private SimulatedClient connect(int number) {
    List<SimulatedMachine> machines = world.cluster().machines();
    return world.connect(machines.get(number % machines.size()), "client");
  }

  private static void run(SimulatedClient client, String... statements) {
    for (String statement : statements) {
      client.query(statement);
    }
  }

  private Duration time(SimulatedClient client, String... statements) {
    long since = world.nanos();
    run(client, statements);
    return Duration.ofNanos(world.nanos() - since);
  }

  private static long value(SimulatedClient client, String sql, Object... parameters) {
    return Long.parseLong(
        Objects.requireNonNull(client.query(sql, parameters).rows().getFirst().getFirst()));
  }
}
