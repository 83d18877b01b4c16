package io.massifdb.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.ToIntFunction;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Pins each kind of statement to the round trips between regions that its protocol needs. The
/// table in docs/operations/regions.md gives the same numbers.
@Tag("slow")
class RegionRoundTripsTest {
  private static final List<String> TABLES =
      List.of(
          "CREATE TABLE t (id int PRIMARY KEY, name text UNIQUE, k int, v int)",
          "CREATE INDEX ON t (k)",
          "CREATE TABLE plain (id int PRIMARY KEY, v int)",
          "CREATE TABLE child (id int PRIMARY KEY, p int REFERENCES t, q int REFERENCES plain)",
          "CREATE TABLE numbered (id serial PRIMARY KEY, v int)",
          "INSERT INTO numbered (v) VALUES (0)",
          "CREATE TABLE keyless (v int)",
          "CREATE TABLE halves (id int PRIMARY KEY, v int)",
          "INSERT INTO t SELECT i, 'n' || i, i, i FROM generate_series(1, 500) i",
          "INSERT INTO plain SELECT i, 0 FROM generate_series(1, 500) i",
          "INSERT INTO child SELECT i, i, i FROM generate_series(1, 500) i",
          "INSERT INTO halves SELECT i, 0 FROM generate_series(-500, 500) i",
          "ALTER TABLE halves SPLIT AT VALUES (0)",
          "CREATE TABLE parts (id int PRIMARY KEY, k int, v int) PARTITION BY HASH (id)",
          "CREATE TABLE p0 PARTITION OF parts FOR VALUES WITH (MODULUS 3, REMAINDER 0)",
          "CREATE TABLE p1 PARTITION OF parts FOR VALUES WITH (MODULUS 3, REMAINDER 1)",
          "CREATE TABLE p2 PARTITION OF parts FOR VALUES WITH (MODULUS 3, REMAINDER 2)",
          "CREATE INDEX ON parts (k)",
          "INSERT INTO parts SELECT i, i, i FROM generate_series(1, 500) i",
          "ANALYZE");

  /// Each region has a replica, so a command needs one other region.
  private static final int QUORUM = 1;

  /// The round trips from the gateway to the leaseholder and to the oracle, and between those two.
  private record Way(int toLease, int toOracle, int leaseToOracle) {
    /// A request to one range gets its timestamp from whichever end is nearer to the oracle.
    int draw() {
      return Math.min(toOracle, leaseToOracle);
    }

    /// So many requests, each of which needs the answer of the one before.
    int reads(int dependent) {
      return draw() + dependent * toLease;
    }

    int commitAfter(int dependentReads) {
      return reads(dependentReads) + toLease + QUORUM;
    }
  }

  /// @param sql statements that are sent one by one. `#` stands for a number that no other has
  private record Kind(ToIntFunction<Way> least, List<String> sql) {
    Kind(ToIntFunction<Way> least, String... sql) {
      this(least, List.of(sql));
    }
  }

  private static final String INCREMENT = "UPDATE plain SET v = v + 1 WHERE id = #";

  private static final List<Kind> KINDS =
      List.of(
          new Kind(_ -> 0, "SELECT 1"),
          new Kind(_ -> 0, "SET application_name = 'n#'"),
          new Kind(_ -> 0, "BEGIN", "SELECT now()", "COMMIT"),
          new Kind(w -> w.reads(1), "SELECT v FROM t WHERE id = #"),
          new Kind(w -> w.reads(1), "SELECT v FROM t WHERE id IN (#, 499, 500)"),
          new Kind(w -> w.reads(1), "SELECT v FROM t WHERE name = 'n#'"),
          new Kind(w -> w.reads(1), "SELECT v FROM t WHERE k = #"),
          new Kind(w -> w.reads(1), "SELECT v FROM t WHERE id BETWEEN # AND 500"),
          new Kind(w -> w.reads(1), "SELECT count(*) FROM plain"),
          // Reads of several ranges leave together, so they need one snapshot beforehand.
          new Kind(w -> w.toOracle + w.toLease, "SELECT sum(v) FROM halves"),
          new Kind(w -> w.toOracle + w.toLease, "SELECT * FROM halves"),
          new Kind(w -> w.toOracle + w.toLease, "SELECT * FROM halves ORDER BY id DESC"),
          new Kind(w -> w.reads(1), "SELECT v FROM halves LIMIT 5"),
          new Kind(w -> w.toOracle + w.toLease, "SELECT v FROM halves WHERE id IN (-#, #)"),
          new Kind(w -> w.reads(2), "SELECT v FROM child c JOIN t ON t.id = p WHERE c.id = #"),
          new Kind(w -> w.reads(1), "SELECT v FROM parts WHERE id = #"),
          // Partitions are read as several ranges, together.
          new Kind(w -> w.toOracle + w.toLease, "SELECT sum(v) FROM parts"),
          new Kind(w -> w.toOracle + w.toLease, "SELECT v FROM parts ORDER BY id LIMIT 5"),
          new Kind(w -> w.toOracle + 2 * w.toLease, "SELECT v FROM parts WHERE k = #"),
          // The first partition may fill a limit. If it does not, the others are read together.
          new Kind(w -> w.reads(1), "SELECT v FROM parts LIMIT 5"),
          new Kind(w -> w.reads(2), "SELECT id FROM parts WHERE v = -# LIMIT 1"),
          new Kind(w -> w.commitAfter(0), INCREMENT),
          new Kind(w -> w.commitAfter(0), "INSERT INTO plain VALUES (-#, 0)"),
          new Kind(w -> w.commitAfter(0), "INSERT INTO t VALUES (-#, 'm#', -#, 0)"),
          new Kind(w -> w.commitAfter(0), "INSERT INTO keyless VALUES (#)"),
          new Kind(w -> w.commitAfter(0), "DELETE FROM halves WHERE id = #"),
          new Kind(w -> w.commitAfter(1), "UPDATE t SET k = -k WHERE id = #"),
          // Only the row shows whether a unique key changes, which needs a stronger lock.
          new Kind(w -> w.commitAfter(2), "UPDATE t SET name = 'o#' WHERE id = #"),
          new Kind(w -> w.commitAfter(1), "UPDATE plain SET v = 1 WHERE id > # - 1 AND id < # + 1"),
          new Kind(w -> w.commitAfter(1), "INSERT INTO child VALUES (-#, #, NULL)"),
          new Kind(w -> w.commitAfter(1), "INSERT INTO child VALUES (-#, #, #)"),
          new Kind(
              w -> w.commitAfter(1),
              "INSERT INTO plain VALUES (#, 0) ON CONFLICT (id) DO UPDATE SET v = 2"),
          // The leaseholder of the oracle's range serves the sequence from memory.
          new Kind(w -> w.toOracle + w.commitAfter(0), "INSERT INTO numbered (v) VALUES (#)"),
          // The parts of a parallel commit need one timestamp before they leave.
          new Kind(
              w -> w.toOracle + w.toLease + QUORUM,
              "INSERT INTO halves VALUES (1000 + #, 0), (-1000 - #, 0)"),
          // The commit confirms the lock and releases it.
          new Kind(w -> w.reads(2), "SELECT v FROM plain WHERE id = # FOR UPDATE"),
          new Kind(
              w -> w.commitAfter(1),
              "BEGIN",
              "SELECT v FROM plain WHERE id = # FOR UPDATE",
              INCREMENT,
              "COMMIT"),
          new Kind(
              w -> w.reads(2),
              "BEGIN",
              "SELECT id FROM plain WHERE id >= # ORDER BY id LIMIT 1 FOR UPDATE SKIP LOCKED",
              "ROLLBACK"),
          new Kind(
              w -> w.commitAfter(2),
              "BEGIN",
              INCREMENT,
              "UPDATE t SET v = v + 1 WHERE id = #",
              "COMMIT"),
          new Kind(
              w -> w.commitAfter(2),
              "BEGIN",
              "UPDATE halves SET v = v + 1 WHERE id = #",
              "UPDATE halves SET v = v - 1 WHERE id = -#",
              "COMMIT"),
          // Each statement has a snapshot of its own.
          new Kind(
              w -> w.reads(1) + w.commitAfter(1),
              "BEGIN ISOLATION LEVEL READ COMMITTED",
              INCREMENT,
              "UPDATE t SET v = v + 1 WHERE id = #",
              "COMMIT"),
          new Kind(
              w -> 2 * w.reads(1),
              "BEGIN ISOLATION LEVEL READ COMMITTED",
              "SELECT v FROM t WHERE k = #",
              "SELECT v FROM plain WHERE id = #",
              "COMMIT"),
          new Kind(_ -> 0, stale("follower_read_timestamp()")),
          new Kind(_ -> 0, stale("with_max_staleness('5s')")),
          new Kind(_ -> 0, stale("'-5s'")),
          new Kind(_ -> 0, "SELECT v FROM t AS OF SYSTEM TIME '-5s' WHERE k = #"),
          new Kind(_ -> 0, "(SELECT count(*) FROM plain AS OF SYSTEM TIME '-5s')"),
          new Kind(
              _ -> 0,
              "BEGIN AS OF SYSTEM TIME follower_read_timestamp()",
              "SELECT v FROM child c JOIN t ON t.id = p WHERE c.id = #",
              "COMMIT"));

  private static String stale(String time) {
    return "SELECT v FROM plain AS OF SYSTEM TIME " + time + " WHERE id = #";
  }

  private final ThreeRegions regions = new ThreeRegions(Duration.ofMillis(30));
  private final List<String> wrong = new ArrayList<>();
  private int number;

  @Test
  void noStatementTakesMoreThanItsProtocolNeeds() {
    regions.play(
        TABLES,
        () -> {
          measureFrom("a", new Way(0, 0, 0));
          measureFrom("c", new Way(1, 1, 0));
          regions.placeLeases("DATABASE massif", "b");
          measureFrom("a", new Way(1, 0, 1));
          measureFrom("b", new Way(0, 1, 1));
          measureFrom("c", new Way(1, 1, 1));
        });
    assertThat(wrong).isEmpty();
  }

  private void measureFrom(String region, Way way) {
    expect(
        way, "a login", 0, regions.roundTripsOf(() -> regions.connect(region).query("SELECT 1")));
    // The first run tells the node where the ranges are, and the followers that they are read.
    SimulatedClient first = regions.connect(region);
    for (Kind kind : KINDS) {
      run(first, kind);
      if (kind.least.applyAsInt(new Way(1, 1, 1)) == 0) {
        regions.world.sleep(Duration.ofMillis(150));
      }
      SimulatedClient fresh = regions.connect(region);
      expect(
          way,
          String.join("; ", kind.sql),
          kind.least.applyAsInt(way),
          regions.roundTripsOf(() -> run(fresh, kind)));
      fresh.close();
    }
  }

  private void run(SimulatedClient client, Kind kind) {
    number++;
    for (String sql : kind.sql) {
      client.query(sql.replace("#", Integer.toString(number)));
    }
  }

  /// Hops within a region and the syncs of disks add up to less than a third of a round trip.
  private void expect(Way way, String what, int least, double taken) {
    if (taken < least || taken > least + 0.33) {
      wrong.add("%s, %s: %.2f instead of %d".formatted(way, what, taken, least));
    }
  }
}
