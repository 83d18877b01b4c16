package io.massifdb.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.massifdb.cluster.repair.RepairSettings;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.kvapi.admission.AdmissionSettings;
import io.massifdb.rangestore.HistorySettings;
import io.massifdb.rangestore.Store;
import io.massifdb.rangestore.log.LogSettings;
import io.massifdb.server.node.NodeSettings;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Three nodes on small disks, with logs and buffers to scale. Their own work fills no disk, and a
/// full one can be freed.
@Tag("slow")
class SmallDisksTest {
  private static final long MIB = 1 << 20;
  private static final long RESERVE = 2 * MIB;
  private static final long CAPACITY = 24 * MIB;

  private ScriptedCluster world;
  private List<SimulatedMachine> machines;
  private SimulatedClient client;

  /// @param groupLogBytes a replica that is further behind gets a snapshot
  private static NodeSettings settings(Duration flushInterval, long groupLogBytes) {
    NodeSettings usual = NodeSettings.DEFAULT;
    return usual
        .withAdmission(AdmissionSettings.forProcessors(2))
        .withDefault(RepairSettings.RESERVE_MAX, RESERVE)
        .withLog(new LogSettings(128 << 10, 64 << 10, MIB, 4, 2))
        .withLoop(usual.loop().withLimits(groupLogBytes, MIB / 4, flushInterval, 64 << 10))
        .withMvcc(usual.mvcc().withHistory(new HistorySettings(Duration.ofSeconds(10), 1_000, 50)))
        .withTransactions(usual.transactions().withBuffer(64 << 10));
  }

  @Test
  void aDeleteOfMostOfTheDiskNeedsLittleSpaceAndALowerTtlFreesIt() {
    play(() -> {
      load(6_000);
      long before = leastFree();
      assertThat(before).isBetween(3 * RESERVE, CAPACITY / 2);

      client.query("DELETE FROM t");
      assertThat(leastFreeDuring(Duration.ofSeconds(25))).isGreaterThan(before - MIB);

      leaveOnAll(RESERVE / 2);
      assertRefused("INSERT INTO t VALUES (0, '')");
      client.query("SET CLUSTER SETTING gc.ttl = '1s'");
      await(() -> leastFree() > 3 * RESERVE);
      world.sleep(Duration.ofSeconds(1));
      client.query("INSERT INTO t VALUES (0, '')");
    });
  }

  @Test
  void scatteredDeletesMoveToTheHistoryWithinTheRoomOfTheFullestFollower() {
    play(() -> {
      load(6_000);
      SimulatedMachine follower = follower();
      follower.leaveFree(7 * MIB);

      deleteMostRowByRow();
      assertThat(leastFreeDuring(Duration.ofSeconds(13))).isGreaterThan(2 * RESERVE);
      follower.crash();
      follower.start(false);
      assertThat(leastFreeDuring(Duration.ofSeconds(40))).isGreaterThan(RESERVE);

      assertThat(follower.historyBytes()).isGreaterThan(2 * MIB);
      assertThat(count()).isEqualTo(600);
    });
  }

  @Test
  void erasedRowsNeedNoSecondCopy() {
    play(() -> {
      load(6_000);
      SimulatedMachine follower = follower();
      follower.leaveFree(7 * MIB);

      client.query("DELETE FROM t WHERE id % 10 <> 0");

      assertThat(leastFreeDuring(Duration.ofSeconds(40))).isGreaterThan(2 * RESERVE);
      assertThat(follower.historyBytes()).isLessThan(2 * MIB);
      assertThat(count()).isEqualTo(600);
    });
  }

  @Test
  void anUpdateWhoseIntentsJustFitIsResolvedAndOneThatDoesNotFitGivesItsSpaceBack() {
    play(() -> {
      load(4_000);
      client.query("UPDATE t SET v = repeat('y', 2000)");
      assertThat(leastFree()).as("less than a copy of the intents").isLessThan(8_000_000);
      await(() -> machines.stream().allMatch(it -> it.replicas().getLast().intents() == 0));
      world.sleep(Duration.ofSeconds(5));

      assertRefused("UPDATE t SET v = repeat('z', 2000)");
      await(() -> leastFree() > 2 * RESERVE);
      assertThat(client.query("SELECT count(*) FROM t WHERE v LIKE 'y%'").rows())
          .containsExactly(List.of("4000"));
    });
  }

  @Test
  void aFullDiskTakesDeletesTruncatesAndDropsWhateverTheIndexes() {
    play(() -> {
      client.query("CREATE EXTENSION vector");
      client.query(
          """
          CREATE TABLE docs (id serial PRIMARY KEY, name text UNIQUE, v vector(3), tags int[],
            during int4range, EXCLUDE USING gist (during WITH &&))
          """);
      client.query("CREATE INDEX ON docs USING hnsw (v vector_l2_ops)");
      client.query("CREATE INDEX ON docs USING gin (tags)");
      client.query(
          """
          INSERT INTO docs (name, v, tags, during)
          SELECT i::text, '[1,2,3]', ARRAY[i], int4range(i, i + 1) FROM generate_series(1, 20) i
          """);
      load(2_000);
      leaveOnAll(RESERVE / 5);

      assertRefused("INSERT INTO docs (name) VALUES ('new')");
      assertRefused("UPDATE docs SET v = '[3,2,1]'");
      client.query("DELETE FROM docs WHERE id = 1");
      client.query("DELETE FROM docs WHERE id < 11");
      assertThat(client.query("SELECT id FROM docs ORDER BY v <-> '[1,2,3]' LIMIT 20").rows())
          .hasSize(10);
      client.query("TRUNCATE docs RESTART IDENTITY");
      client.query("DROP TABLE t");
      await(() -> leastFree() > 2 * RESERVE);
      world.sleep(Duration.ofSeconds(1));
      client.query("INSERT INTO docs (name) VALUES ('new')");
    });
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void nodesWhoseDisksOthersHaveFilledStartAndCanBeFreed(boolean withBallast) {
    play(() -> {
      load(2_000);
      machines.forEach(SimulatedMachine::crash);
      if (!withBallast) {
        machines.forEach(machine -> machine.disk().delete("ballast"));
      }
      machines.forEach(machine -> machine.leaveFree(0));
      machines.forEach(machine -> machine.start(false));
      await(world.cluster()::isServing);

      client = world.connect(machines.getFirst(), "again");
      assertThat(count()).isEqualTo(2_000);
      client.query("DROP TABLE t");
      await(() -> leastFree() > RESERVE + RESERVE / 2);
    });
  }

  /// With so many free bytes the log does not open, or its entries cannot be applied.
  @ParameterizedTest
  @ValueSource(longs = {0, 40_000})
  void aStartThatDoesNotFitSaysHowMuchToFreeAndLosesNothing(long freeBytes) {
    play(
        Duration.ofHours(1),
        MIB / 2,
        () -> {
          load(75);
          SimulatedMachine full = machines.getLast();
          full.engine().crash();
          full.crash();
          leaveNothingToGiveBack(full, freeBytes);
          full.start(false);
          world.sleep(Duration.ofSeconds(2));
          Matcher advice =
              Pattern.compile("free (\\d+) bytes").matcher(String.valueOf(full.trouble()));
          assertThat(advice.find()).as(full.trouble()).isTrue();

          full.crashAfterTrouble();
          full.leaveFree(full.freeBytes() + Long.parseLong(advice.group(1)));
          machines.get(1).crash();
          full.start(false);
          await(() -> full.sql().isServing());
          client = world.connect(full, "again");
          assertThat(count()).isEqualTo(75);
        });
  }

  private static void leaveNothingToGiveBack(SimulatedMachine machine, long freeBytes) {
    machine.disk().delete("ballast");
    try {
      var _ = Store.shrinkLog(machine.disk(), LogSettings.DEFAULT);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    machine.leaveFree(freeBytes);
  }

  @Test
  void aResolutionThatHasNoRoomWaitsForItAndStopsNoNode() {
    play(() -> {
      load(1_000);
      client.query("BEGIN");
      client.query("UPDATE t SET v = repeat('y', 2000)");
      world.sleep(Duration.ofSeconds(2));
      leaveOnAll(RESERVE / 8);
      client.query("COMMIT");
      assertThat(leastFreeDuring(Duration.ofSeconds(8))).isPositive();
      assertThat(client.query("SELECT count(*) FROM t WHERE v LIKE 'y%'").rows())
          .containsExactly(List.of("1000"));

      leaveOnAll(3 * RESERVE);
      await(() -> machines.stream().allMatch(it -> it.replicas().getLast().intents() == 0));
    });
  }

  @Test
  void aSortThatDoesNotFitFailsBeforeTheDiskIsFull() {
    play(() -> {
      leaveOnAll(3 * RESERVE);
      client.query("SET work_mem = '1MB'");
      String sort =
          "SELECT repeat(i::text, 500) FROM generate_series(1, %d) i ORDER BY 1 OFFSET 9999";
      assertRefused(sort.formatted(5_000));
      client.query(sort.formatted(1_200));
      client.query("INSERT INTO t VALUES (0, '')");

      leaveOnAll(RESERVE - 100_000);
      client.query("SET work_mem = '64kB'");
      assertRefused(sort.formatted(1_200));
      client.query(sort.formatted(250));
    });
  }

  @Test
  void aSnapshotThatDoesNotFitWaitsForRoom() {
    play(() -> {
      SimulatedMachine behind = machines.getLast();
      behind.crash();
      load(2_500);
      behind.leaveFree(3 * RESERVE);
      behind.start(false);
      assertThat(leastFreeDuring(Duration.ofSeconds(10))).isGreaterThan(RESERVE);
      assertThat(behind.replicas().getLast().bytes()).isLessThan(MIB);

      behind.leaveFree(CAPACITY);
      await(() -> behind.replicas().getLast().bytes() > 5_000_000);
    });
  }

  @Test
  void aFullNodeThatIsNeededTakesNoMoreOfALongLogThanFitsAndTheRestWhenThereIsRoom() {
    playWithLongLogs(() -> {
      SimulatedMachine full = fillLast();
      load(1_500);
      machines.get(1).crash();
      assertThat(leastFreeDuring(Duration.ofSeconds(10))).isGreaterThan(RESERVE / 3);
      assertThat(full.replicas().getLast().bytes()).isLessThan(MIB);
      client.query("SET CLUSTER SETTING gc.ttl = '1h'");

      full.leaveFree(CAPACITY);
      await(() -> full.replicas().getLast().bytes() > 3_000_000);
      assertThat(count()).isEqualTo(1_500);
    });
  }

  @Test
  void aNodeThatStartsOnAFullDiskTakesNoMoreOfALongLogThanFits() {
    playWithLongLogs(() -> {
      SimulatedMachine full = fillLast();
      load(1_500);
      full.crash();
      machines.get(1).crash();
      full.start(false);
      assertThat(leastFreeDuring(Duration.ofSeconds(10))).isGreaterThan(RESERVE / 3);
    });
  }

  @Test
  void shortCommandsThatWriteMuchDoNotFillTheDiskOfANodeThatCatchesUp() {
    playWithLongLogs(() -> {
      load(2_000);
      SimulatedMachine full = follower();
      full.crash();
      deleteMostRowByRow();
      await(() -> machines.getFirst().historyBytes() > 3_000_000);
      full.leaveFree(RESERVE * 3 / 2);
      full.start(false);
      assertThat(leastFreeDuring(Duration.ofSeconds(10))).isGreaterThan(RESERVE / 3);
    });
  }

  @ParameterizedTest
  @ValueSource(strings = {"DROP TABLE t", "DELETE FROM t WHERE id > 100"})
  void aRemovalFreesAFullNodeThatHasNoRoomForTheLogBeforeIt(String removal) {
    playWithLongLogs(() -> {
      load(2_000);
      SimulatedMachine full = fillLast();
      full.leaveFree(RESERVE / 2);
      insert(2_001, 3_000);
      client.query("SET CLUSTER SETTING gc.ttl = '1s'");
      client.query(removal);
      await(() -> leastFree() > 2 * RESERVE);
    });
  }

  private SimulatedMachine follower() {
    return machines.reversed().stream()
        .filter(it -> !it.replicas().getLast().isLeaseholder())
        .findFirst()
        .orElseThrow();
  }

  /// Returns the last machine, whose disk is now full, so that it holds no lease of a table.
  private SimulatedMachine fillLast() {
    SimulatedMachine full = machines.getLast();
    full.leaveFree(RESERVE * 9 / 10);
    world.sleep(Duration.ofSeconds(3));
    return full;
  }

  private void play(Runnable script) {
    play(Duration.ofSeconds(1), MIB / 2, script);
  }

  private void playWithLongLogs(Runnable script) {
    play(Duration.ofSeconds(1), CAPACITY, script);
  }

  private void play(Duration flushInterval, long groupLogBytes, Runnable script) {
    world = new ScriptedCluster(3, settings(flushInterval, groupLogBytes));
    machines = world.cluster().machines();
    machines.forEach(machine -> machine.useSmallDisk(CAPACITY));
    world.play(() -> {
      // Writers would otherwise outrun the nodes' guards in no time at all.
      machines.forEach(machine -> machine.setDisk(Duration.ofMillis(60), 0));
      client = world.connect(machines.getFirst(), "client");
      client.query("CREATE TABLE t (id int PRIMARY KEY, v text)");
      script.run();
      assertThat(world.cluster().trouble()).isNull();
    });
  }

  private void load(int rows) {
    insert(1, rows);
  }

  /// Inserts rows of 2,000 bytes, a few in each statement.
  private void insert(int from, int to) {
    for (int first = from; first <= to; first += 25) {
      client.query(
          "INSERT INTO t SELECT i, repeat('x', 2000) FROM generate_series(%d, %d) i"
              .formatted(first, first + 24));
    }
    world.sleep(Duration.ofSeconds(3));
  }

  /// Rows that are returned cannot be erased, so they move to the history.
  private void deleteMostRowByRow() {
    client.query("DELETE FROM t WHERE id % 10 <> 0 RETURNING id");
  }

  private int count() {
    return Integer.parseInt(client.query("SELECT count(*) FROM t").rows().getFirst().getFirst());
  }

  private void assertRefused(String statement) {
    assertThatThrownBy(() -> client.query(statement))
        .isInstanceOfSatisfying(
            SqlException.class, it -> assertThat(it.state()).isEqualTo(SqlState.DISK_FULL));
  }

  private void leaveOnAll(long bytes) {
    machines.forEach(machine -> machine.leaveFree(bytes));
    world.sleep(Duration.ofSeconds(2));
  }

  private long leastFree() {
    assertThat(world.cluster().trouble()).isNull();
    return machines.stream().mapToLong(SimulatedMachine::freeBytes).min().orElseThrow();
  }

  private long leastFreeDuring(Duration time) {
    long least = leastFree();
    for (long end = world.nanos() + time.toNanos(); world.nanos() < end; ) {
      world.sleep(Duration.ofMillis(20));
      least = Math.min(least, leastFree());
    }
    return least;
  }

  private void await(BooleanSupplier condition) {
    for (int looks = 0; !condition.getAsBoolean(); looks++) {
      assertThat(looks).as("looks, with %d bytes free", leastFree()).isLessThan(500);
      world.sleep(Duration.ofMillis(200));
    }
  }
}
