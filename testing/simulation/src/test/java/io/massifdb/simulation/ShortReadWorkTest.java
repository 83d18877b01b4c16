package io.massifdb.simulation;

import static org.assertj.core.api.SoftAssertions.assertSoftly;

import io.massifdb.expression.eval.Evaluator;
import io.massifdb.server.node.NodeSettings;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntUnaryOperator;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Counts what a warm read by SQL asks of the engines, and the expressions that it compiles.
/// Background work does both too, but during few reads, so the median read counts.
@Tag("slow")
class ShortReadWorkTest {
  private static final int ROWS = 900;
  private static final int VALUES = 50;

  /// Enough misses for an index to load the block with these values.
  private static final int WARM_UP = 140;

  private static final int MEASURED = 11;

  /// A query with one parameter, the number of its rows, and its first value.
  private record Query(String sql, int rows, IntUnaryOperator first) {}

  private record Work(long engineReads, long compilations) {
    static final Work NONE = new Work(0, 0);
  }

  private static final List<Query> QUERIES =
      List.of(
          new Query("SELECT v FROM t WHERE k = $1", 1, k -> k),
          new Query("SELECT v + 1 FROM t WHERE k = $1 AND v >= 0", 1, k -> k + 1),
          new Query("SELECT v FROM t WHERE tag = $1", 1, tag -> ROWS - 1 - tag),
          new Query("SELECT v FROM t WHERE tag = $1 AND v <> 5000", 1, tag -> ROWS - 1 - tag),
          new Query("SELECT v FROM t WHERE name = $1", 1, name -> name),
          new Query("SELECT v FROM t WHERE code = $1", 1, code -> code),
          new Query("SELECT v FROM t WHERE team = $1", 3, team -> 3 * team),
          new Query("SELECT v FROM t WHERE team = $1 LIMIT 2", 2, team -> 3 * team),
          new Query("SELECT v FROM t WHERE k >= $1 AND v <> 5000 ORDER BY k LIMIT 9", 9, k -> k),
          new Query("SELECT v FROM t WHERE k <= $1 ORDER BY k DESC LIMIT 1", 1, k -> k));

  /// The allocator would move the leases away from the warm caches.
  private final ScriptedCluster world =
      new ScriptedCluster(
          3,
          NodeSettings.DEFAULT.withAllocator(
              NodeSettings.DEFAULT.allocator().withInterval(Duration.ofHours(1))));

  private SimulatedClient client;
  private SoftAssertions checks;

  @Test
  void aWarmReadCallsNoEngineAndCompilesNothing() {
    assertSoftly(softly -> {
      checks = softly;
      world.play(this::script);
    });
  }

  private void script() {
    client = world.connect(world.cluster().machines().getLast(), "client");
    client.query(
        "CREATE TABLE t (k int PRIMARY KEY, v int, tag int, name text, code text UNIQUE, team"
            + " int)");
    client.query("CREATE INDEX ON t (tag); CREATE INDEX ON t (name); CREATE INDEX ON t (team)");
    client.query(
        "INSERT INTO t SELECT g, g, %1$d - g, g, g, g / 3 FROM generate_series(0, %1$d) g"
            .formatted(ROWS - 1));
    client.query("ANALYZE t");
    world.sleep(Duration.ofSeconds(2));
    // The counters work: the index is cold, and each value in a range's filter makes a new program.
    checks.assertThat(work(QUERIES.get(2), 3, false).engineReads).isPositive();
    Query filtered = new Query("SELECT v FROM t WHERE k < 50 AND k + 0 = $1", 1, k -> k);
    checks.assertThat(work(filtered, 3, false).compilations).isPositive();
    for (Query query : QUERIES) {
      var _ = work(query, WARM_UP, false);
      expectNoWork(query, false, "extended protocol");
      expectNoWork(query, true, "simple protocol");
    }
    client.query("INSERT INTO t VALUES (5000, 0, 5000, '10 a', '10 a', 5000)");
    client.query("BEGIN");
    client.query("INSERT INTO t VALUES (5001, 0, 5001, '11 a', '11 a', 5001)");
    QUERIES.forEach(query -> expectNoWork(query, false, "in a transaction, after writes"));
  }

  /// A sweep in the background can last for a whole pass, so a later one may stand in for it.
  private void expectNoWork(Query query, boolean simple, String how) {
    Work work = work(query, MEASURED, simple);
    for (int pass = 1; pass < 3 && !work.equals(Work.NONE); pass++) {
      world.sleep(Duration.ofMillis(200));
      work = work(query, MEASURED, simple);
    }
    checks.assertThat(work).as(how + ": " + query.sql).isEqualTo(Work.NONE);
  }

  private Work work(Query query, int reads, boolean simple) {
    long[] engineReads = new long[reads];
    long[] compilations = new long[reads];
    for (int i = 0; i < reads; i++) {
      int value = i * 7 % VALUES;
      boolean isText = query.sql.matches(".*(name|code) =.*");
      long readsBefore = engineReads();
      long compilationsBefore = Evaluator.compilations();
      var rows =
          (simple
                  ? client.query(query.sql.replace("$1", isText ? "'" + value + "'" : "" + value))
                  : client.query(query.sql, value))
              .rows();
      engineReads[i] = engineReads() - readsBefore;
      compilations[i] = Evaluator.compilations() - compilationsBefore;
      checks
          .assertThat(rows.size() + " from " + rows.getFirst().getFirst())
          .as(query.sql)
          .isEqualTo(query.rows + " from " + query.first.applyAsInt(value));
    }
    return new Work(median(engineReads), median(compilations));
  }

  private long engineReads() {
    return world.cluster().machines().stream().mapToLong(it -> it.engine().reads()).sum();
  }

  private static long median(long[] counts) {
    Arrays.sort(counts);
    return counts[counts.length / 2];
  }
}
