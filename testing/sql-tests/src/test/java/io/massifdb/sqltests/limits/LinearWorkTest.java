package io.massifdb.sqltests.limits;

import static io.massifdb.sqltests.TestCluster.run;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import com.sun.management.ThreadMXBean;
import io.massifdb.sqltests.TestCluster;
import java.lang.management.ManagementFactory;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/// Statements whose work must not grow with the square of their input. The work is counted as the
/// bytes that the process allocates, which do not depend on the machine's speed.

@Tag("slow")
class LinearWorkTest {
  @RegisterExtension static final TestCluster CLUSTER = new TestCluster(1);

  private static final int FACTOR = 8;

  /// A square would be 64.
  private static final int GROWTH_MAX = 14;

  private static final String RATES =
      """
      CREATE TABLE rate (k int, valid int4range, PRIMARY KEY (k, valid WITHOUT OVERLAPS));
      CREATE TABLE trade (k int, valid int4range, FOREIGN KEY (k, PERIOD valid) REFERENCES rate);
      CREATE INDEX ON trade (k);
      CREATE INDEX ON trade USING gist (k, valid);
      INSERT INTO rate SELECT 1, int4range(g, g + 1) FROM generate_series(1, :n) g;
      """;
  private static final String TRADES = "INSERT INTO trade SELECT * FROM rate";
  private static final String PAIRS =
      """
      CREATE TABLE t (a int, b int, PRIMARY KEY (a, b));
      INSERT INTO t SELECT g, g FROM generate_series(1, :n) g
      """;
  private static final String NUMBERS = "CREATE TABLE t AS SELECT generate_series(1, :n) AS n";
  private static final String DOCUMENT =
      """
      CREATE TABLE t AS SELECT jsonb_agg(jsonb_build_object('id', g)) AS doc
        FROM generate_series(1, :n) g
      """;

  @BeforeAll
  static void measureAlone() throws SQLException {
    TestCluster.stopShared();
    try (Connection connection = CLUSTER.connect(0)) {
      run(connection, "CREATE EXTENSION btree_gist");
    }
  }

  static Stream<Arguments> statements() {
    return Stream.of(
        arguments("new periods", 300, RATES + "ANALYZE rate", TRADES),
        arguments("new periods without statistics", 300, RATES, TRADES),
        arguments(
            "removed periods",
            400,
            RATES + TRADES + " WHERE lower(valid) % 2 = 0; ANALYZE rate, trade",
            "DELETE FROM rate WHERE lower(valid) % 2 = 1"),
        arguments(
            "a join by a key and an overlap",
            300,
            RATES + "ANALYZE rate",
            "SELECT count(*) FROM rate a JOIN rate b ON a.k = b.k AND a.valid && b.valid"),
        arguments(
            "an array of ctids",
            100,
            PAIRS,
            """
            DO $$ DECLARE ids tid[] := ARRAY(SELECT ctid FROM t);
              BEGIN DELETE FROM t WHERE ctid = ANY (ids); ASSERT NOT EXISTS (TABLE t); END $$
            """),
        arguments(
            "two arrays over a key",
            100,
            PAIRS,
            """
            DO $$ DECLARE ids int[] := ARRAY(SELECT generate_series(1, :n));
              BEGIN ASSERT :n = (SELECT count(*) FROM t WHERE a = ANY (ids) AND b = ANY (ids)); END $$
            """),
        arguments(
            "a filter by a long array",
            10_000,
            NUMBERS,
            """
            DO $$ DECLARE ids int[] := ARRAY(SELECT generate_series(1, :n));
              BEGIN ASSERT :n = (SELECT count(*) FROM generate_series(1, :n) n WHERE n = ANY (ids)); END $$
            """),
        arguments(
            "a scan by a long array",
            20_000,
            NUMBERS,
            """
            DO $$ DECLARE ids int[] := ARRAY(SELECT generate_series(1, :n));
              BEGIN ASSERT :n = (SELECT count(*) FROM t WHERE n = ANY (ids)); END $$
            """),
        arguments(
            "a locking scan by a long array",
            1_000,
            "CREATE TABLE t AS SELECT generate_series(1, :n)::text AS n",
            """
            DO $$ DECLARE ids text[] := ARRAY(SELECT (-generate_series(1, :n))::text);
              BEGIN DELETE FROM t WHERE n = ANY (ids); ASSERT NOT FOUND; END $$
            """),
        arguments(
            "the elements of a document",
            500,
            DOCUMENT,
            "SELECT sum((e ->> 'id')::int) FROM t, jsonb_array_elements(doc) e"),
        arguments(
            "a document beside each of its elements",
            300,
            DOCUMENT,
            "SELECT sum((doc -> k ->> 'id')::int) FROM t, generate_series(0, :n - 1) k"),
        arguments(
            "a loop over a document",
            200,
            DOCUMENT,
            """
            DO $$ DECLARE doc jsonb := (TABLE t);
              BEGIN FOR k IN 1..:n LOOP ASSERT (doc -> k - 1 ->> 'id')::int = k; END LOOP; END $$
            """),
        arguments(
            "a moving frame",
            1000,
            NUMBERS,
            """
            SELECT sum(s) FROM (SELECT avg(n) OVER (ORDER BY n
              ROWS BETWEEN CURRENT ROW AND UNBOUNDED FOLLOWING) AS s FROM t) w
            """));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("statements")
  void workGrowsWithTheInput(String name, int size, String setUp, String sql) throws SQLException {
    long small = leastWork(size, setUp, sql);
    long large = leastWork(FACTOR * size, setUp, sql);
    System.out.println(name + ": " + small + " and " + large + " bytes");
    assertThat((double) large / small).as(name).isLessThan(GROWTH_MAX);
  }

  /// A single run may include the loading of classes, or the node's background work.
  private static long leastWork(int size, String setUp, String sql) throws SQLException {
    long first = work(size, setUp, sql);
    return Math.min(first, work(size, setUp, sql));
  }

  private static long work(int size, String setUp, String sql) throws SQLException {
    ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    try (Connection connection = CLUSTER.connect(0)) {
      run(connection, "DROP TABLE IF EXISTS t, trade, rate", setUp.replace(":n", "" + size));
      long before = threads.getTotalThreadAllocatedBytes();
      run(connection, sql.replace(":n", "" + size));
      return threads.getTotalThreadAllocatedBytes() - before;
    }
  }
}
