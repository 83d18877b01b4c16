package io.massifdb.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.massifdb.expression.SqlException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// The rows and round trips of scans over nine ranges in another region.
@Tag("slow")
class RegionScansTest {
  private static final String SPLITS = " SPLIT AT VALUES (11), (21), (31), (41), (51), (61), (71)";

  private static final List<String> TABLES =
      List.of(
          "CREATE TABLE wide (id int PRIMARY KEY, v int, n int)",
          "INSERT INTO wide SELECT i, i, 0 FROM generate_series(1, 90) i",
          "ALTER TABLE wide" + SPLITS + ", (81)",
          "CREATE TABLE parts (id int PRIMARY KEY, v int) PARTITION BY RANGE (id)",
          "CREATE TABLE low PARTITION OF parts FOR VALUES FROM (1) TO (81)",
          "CREATE TABLE high PARTITION OF parts FOR VALUES FROM (81) TO (200)",
          "INSERT INTO parts SELECT i, i FROM generate_series(1, 90) i",
          "ALTER TABLE low" + SPLITS);

  private final ThreeRegions regions = new ThreeRegions(Duration.ofMillis(30));
  private final List<String> wrong = new ArrayList<>();

  @Test
  void distantRangesAreReadTogether() {
    regions.play(
        TABLES,
        () -> {
          SimulatedClient far = regions.connect("c");
          far.query("SELECT id FROM wide ORDER BY id DESC");
          far.query("SELECT id FROM parts ORDER BY id DESC");
          wholeScans(far);
          afterWrites(far);
          limits(far);
          onlyWhatALimitNeedsCountsAsRead(far);
          locks(far);
          aWaitingScanHoldsNoLaterRow(far);
          partitions(far);
          unknownSplits(far);
        });
    assertThat(wrong).isEmpty();
  }

  private static List<Integer> ids(IntPredicate test) {
    return IntStream.rangeClosed(1, 100).filter(test).boxed().toList();
  }

  private static List<Integer> ids(SimulatedClient client, String sql) {
    return client.query(sql).rows().stream().map(row -> Integer.valueOf(row.getFirst())).toList();
  }

  private void expect(SimulatedClient client, int roundTrips, String sql, List<Integer> ids) {
    double taken = regions.roundTripsOf(() -> assertThat(ids(client, sql)).as(sql).isEqualTo(ids));
    if (taken < roundTrips || taken > roundTrips + 0.33) {
      wrong.add("%s: %.2f instead of %d".formatted(sql, taken, roundTrips));
    }
  }

  /// The snapshot takes one round trip, and the ranges two.
  private void wholeScans(SimulatedClient far) {
    expect(far, 3, "SELECT id FROM wide ORDER BY id", ids(i -> i <= 90));
    expect(far, 3, "SELECT id FROM wide ORDER BY id DESC", ids(i -> i <= 90).reversed());
    String spans =
        "SELECT id FROM wide WHERE id BETWEEN 5 AND 6 OR id BETWEEN 40 AND 41 OR id > 88 ORDER BY"
            + " id";
    expect(far, 2, spans, List.of(5, 6, 40, 41, 89, 90));
    expect(far, 2, spans + " DESC", List.of(90, 89, 41, 40, 6, 5));
  }

  private void afterWrites(SimulatedClient far) {
    // A scan that locks speculatively reads its first range alone.
    far.query("BEGIN; INSERT INTO wide VALUES (96, 0)");
    expect(far, 3, "SELECT id FROM wide WHERE v = 0", List.of(96));
    far.query("ROLLBACK; SET speculative_locks = off");
    far.query("BEGIN; DELETE FROM wide WHERE id IN (3, 47, 88); INSERT INTO wide VALUES (95, 0)");
    far.query("UPDATE wide SET v = -1 WHERE id = 55");
    far.query("SAVEPOINT s; DELETE FROM wide WHERE id IN (25, 95); ROLLBACK TO s");
    List<Integer> ids = ids(i -> i == 95 || (i <= 90 && i != 3 && i != 47 && i != 88));
    expect(far, 2, "SELECT id FROM wide ORDER BY id", ids);
    expect(far, 2, "SELECT id FROM wide ORDER BY id DESC", ids.reversed());
    expect(far, 2, "SELECT count(*) FROM wide", List.of(ids.size()));
    expect(far, 2, "SELECT id FROM wide WHERE v < 0 OR v = 47 LIMIT 1", List.of(55));
    expect(far, 3, "UPDATE wide SET n = 1 WHERE v < 0 OR v = 47 RETURNING id", List.of(55));
    far.query("ROLLBACK");
  }

  private void limits(SimulatedClient far) {
    expect(
        far,
        1,
        "SELECT id FROM wide ORDER BY id DESC LIMIT 10",
        ids(i -> i > 80 && i <= 90).reversed());
    expect(far, 2, "SELECT id FROM wide WHERE v = 55 LIMIT 1", List.of(55));
    expect(far, 3, "SELECT id FROM wide WHERE v = 0 LIMIT 1", List.of());
    // The last range is read again, up to the last row that is still wanted.
    expect(far, 3, "SELECT id FROM wide ORDER BY id LIMIT 45", ids(i -> i <= 45));
    expect(
        far,
        3,
        "SELECT id FROM wide ORDER BY id DESC LIMIT 45",
        ids(i -> i > 45 && i <= 90).reversed());
  }

  private void onlyWhatALimitNeedsCountsAsRead(SimulatedClient far) {
    commitAfterAChangeOf(far, 47);
    commitAfterAChangeOf(far, 55);
    assertThatThrownBy(() -> commitAfterAChangeOf(far, 38))
        .isInstanceOfSatisfying(
            SqlException.class, e -> assertThat(e.state().code()).isEqualTo("40001"));
  }

  /// The other transaction reads what this one writes, so this one must commit after it.
  private void commitAfterAChangeOf(SimulatedClient far, int id) {
    far.query("BEGIN");
    assertThat(ids(far, "SELECT id, n FROM wide ORDER BY id LIMIT 45")).hasSize(45);
    regions
        .connect("a")
        .query("UPDATE wide SET n = n + 1 + (SELECT n FROM wide WHERE id = 90) WHERE id = " + id);
    far.query("UPDATE wide SET n = n + 1 WHERE id = 90");
    far.query("COMMIT");
  }

  /// The first range, the next five, and each range that has a row to lock.
  private void locks(SimulatedClient far) {
    for (String level : List.of("READ COMMITTED", "REPEATABLE READ", "SERIALIZABLE")) {
      far.query("BEGIN ISOLATION LEVEL " + level);
      expect(far, 4, "SELECT id FROM wide WHERE v IN (35, 55) FOR UPDATE", List.of(35, 55));
      assertThat(ids(regions.connect("a"), "SELECT id FROM wide FOR UPDATE SKIP LOCKED"))
          .isEqualTo(ids(i -> i <= 90 && i != 35 && i != 55));
      far.query("COMMIT");
    }
  }

  private void aWaitingScanHoldsNoLaterRow(SimulatedClient far) {
    SimulatedClient holder = regions.connect("a");
    holder.query("BEGIN; UPDATE wide SET n = 7 WHERE id = 35");
    regions.world.spawn(
        "holder",
        () -> {
          regions.world.sleep(regions.roundTrip.multipliedBy(6));
          holder.query("SELECT 1 FROM wide WHERE id = 55 FOR UPDATE NOWAIT");
          holder.query("UPDATE wide SET n = 8 WHERE id = 55; COMMIT");
        });
    far.query("BEGIN ISOLATION LEVEL READ COMMITTED");
    assertThat(ids(far, "SELECT n FROM wide WHERE v IN (35, 55) FOR UPDATE")).containsExactly(7, 8);
    far.query("COMMIT");
  }

  private void partitions(SimulatedClient far) {
    far.query("BEGIN; UPDATE parts SET id = 95 WHERE id = 35");
    List<Integer> ids = ids(i -> i == 95 || (i <= 90 && i != 35));
    expect(far, 3, "SELECT id FROM parts ORDER BY id DESC", ids.reversed());
    far.query("ROLLBACK");
  }

  /// The parts that are read ahead then no longer fit their ranges.
  private void unknownSplits(SimulatedClient far) {
    SimulatedClient admin = regions.connect("a");
    admin.query("ALTER TABLE wide SPLIT AT VALUES (25), (65)");
    assertThat(ids(far, "SELECT id FROM wide ORDER BY id DESC"))
        .isEqualTo(ids(i -> i <= 90).reversed());
    admin.query("ALTER TABLE wide SPLIT AT VALUES (35), (44)");
    assertThat(ids(far, "SELECT id FROM wide WHERE v IN (37, 43, 45) LIMIT 2 FOR UPDATE"))
        .containsExactly(37, 43);
  }
}
