package io.massifdb.sqltests.queries;

import static io.massifdb.sqltests.TestCluster.rows;
import static io.massifdb.sqltests.TestCluster.run;
import static io.massifdb.testkit.Await.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.massifdb.server.process.NodeProcess;
import io.massifdb.sqlengine.session.services.SqlServices;
import io.massifdb.sqltests.TestCluster;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Joins, sorts and aggregations on the nodes of the ranges, beside what the gateway alone answers.
@Tag("slow")
class FlowsTest {
  private static final String SORTED = "SELECT id, s FROM facts ORDER BY s";

  private static final Pattern IN_PARTITIONS =
      Pattern.compile("Hash .*(Join|Aggregate|Distinct).*loops=[23]");

  @RegisterExtension static final TestCluster CLUSTER = new TestCluster(3);

  @BeforeAll
  static void fill() throws SQLException {
    try (Connection one = CLUSTER.connect(0)) {
      run(
          one,
          "CREATE TYPE mood AS ENUM ('z', 'a')",
          "CREATE TABLE facts (id int PRIMARY KEY, k int, n numeric, s text)",
          "CREATE TABLE kinds (k int, m mood, at timestamptz)",
          "INSERT INTO facts SELECT i, nullif(i % 101, 7), i * 0.25, md5((i / 2)::text) FROM"
              + " generate_series(1, 30000) i",
          "INSERT INTO kinds SELECT i % 80, (ARRAY['z', 'a'])[1 + i % 2]::mood, to_timestamp(i *"
              + " 3600) FROM generate_series(1, 100) i",
          "ALTER TABLE facts SPLIT AT VALUES (100), (10000), (20000), (40000)",
          // Each value in two forms that are equal, and not the same.
          "CREATE TABLE forms AS SELECT i AS id, nullif(i / 2, 3) AS small, (i / 2)::bigint AS big,"
              + " round(i / 2, i % 2 * 20) AS n, rpad('k' || i / 2, 6 + i % 2)::bpchar AS c, (i /"
              + " 2)::float8 * CASE i WHEN 0 THEN -1 ELSE 1 END AS f, CASE i % 2 WHEN 0 THEN i / 2"
              + " * interval '1 day' ELSE i / 2 * interval '24 hours' END AS span FROM"
              + " generate_series(0, 199) i",
          "ANALYZE");
    }
    try (Connection two = CLUSTER.connect(1)) {
      run(two, "ANALYZE");
    }
  }

  @AfterEach
  void nothingIsLeft() {
    for (NodeProcess node : CLUSTER.running().nodes()) {
      SqlServices services = Objects.requireNonNull(node.node()).services();
      eventually(
          Duration.ofSeconds(3),
          () -> {
            assertThat(services.flows().size()).isZero();
            assertThat(services.spill().usedBytes()).isZero();
            assertThat(services.memory().usedBytes()).isZero();
          });
    }
  }

  private static Connection forcing(int node) throws SQLException {
    Connection connection = CLUSTER.connect(node);
    run(
        connection,
        "SET flow_min_rows = 0",
        "SET enable_lookupjoin = off",
        "SET TIME ZONE 'Asia/Tokyo'",
        "SELECT count(*) FROM facts");
    return connection;
  }

  private static String compare(Connection connection, String query) throws SQLException {
    List<String> found = rows(connection, query);
    String plan = String.join("\n", rows(connection, "EXPLAIN ANALYZE " + query));
    run(connection, "SET enable_flows = off");
    assertThat(rows(connection, "EXPLAIN " + query)).noneMatch(line -> line.contains("Gather"));
    assertThat(found).isEqualTo(rows(connection, query));
    run(connection, "RESET enable_flows");
    return plan;
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        SORTED,
        "SELECT id FROM facts ORDER BY k DESC, n LIMIT 5 OFFSET 400",
        "SELECT count(*) FROM facts JOIN kinds USING (k)",
        "SELECT count(*), sum(n) FROM facts JOIN kinds USING (k) WHERE s LIKE '%x%' OR n < 0 OR n +"
            + " 1 < 0 OR n * 2 < 0",
        "SELECT m, count(*), avg(n), min(s) FROM facts LEFT JOIN kinds USING (k) GROUP BY m ORDER"
            + " BY m",
        "SELECT max(n) FROM facts f WHERE NOT EXISTS (SELECT FROM kinds WHERE k = f.k)",
        "SELECT id, b.m FROM facts f LEFT JOIN kinds a USING (k) LEFT JOIN kinds b ON b.k = f.id %"
            + " 90 AND a.at < now() ORDER BY 2, 1 LIMIT 9"
      })
  void answersAreThoseOfTheGateway(String query) throws SQLException {
    for (int node = 0; node < 2; node++) {
      try (Connection connection = forcing(node)) {
        assertThat(compare(connection, query))
            .contains("Gather")
            .doesNotContain("never")
            .containsPattern("on facts.*loops=5");
      }
    }
  }

  @Test
  void largeScansGetFlowsUnasked() throws SQLException {
    try (Connection one = CLUSTER.connect(0)) {
      assertThat(compare(one, SORTED)).contains("Gather Merge");
      assertThat(compare(one, "SELECT k FROM kinds ORDER BY at")).doesNotContain("Gather");
    }
  }

  @Test
  void whatDependsOnTheSessionStaysWithIt() throws SQLException {
    try (Connection one = forcing(0)) {
      assertThat(compare(one, "SELECT max(s || at::text) FROM facts JOIN kinds USING (k)"))
          .doesNotContain("Gather");
    }
  }

  @Test
  void aBroadcastThatTurnsOutLargeIsJoinedAtTheGateway() throws SQLException {
    try (Connection one = forcing(0)) {
      assertThat(
              compare(
                  one,
                  "SELECT count(w) FROM facts LEFT JOIN (SELECT i, repeat('x', 3000) || i AS w FROM"
                      + " generate_series(1, 4000) i) g ON i = id"))
          .contains("Broadcast")
          .containsPattern("on facts.*loops=1");
    }
  }

  @Test
  void aJoinWithNothingStartsNoFlow() throws SQLException {
    try (Connection one = forcing(0)) {
      assertThat(
              compare(
                  one,
                  "SELECT count(*) FROM facts JOIN kinds USING (k) WHERE at::text NOT LIKE '1%'"))
          .contains("Broadcast")
          .doesNotContainPattern("on facts.*loops=5");
    }
  }

  @Test
  void moreRangesThanAreMergedAtOnce() throws SQLException {
    try (Connection one = forcing(0)) {
      run(
          one,
          "CREATE TABLE many (id int PRIMARY KEY, k int)",
          "INSERT INTO many SELECT i, i % 7 FROM generate_series(1, 300) i",
          "ALTER TABLE many SPLIT AT VALUES "
              + IntStream.range(1, 70)
                  .mapToObj(i -> "(" + 5 * i + ")")
                  .collect(Collectors.joining(",")),
          "SELECT count(*) FROM many");
      assertThat(compare(one, "SELECT id FROM many ORDER BY k")).contains("loops=70");
    }
  }

  @Test
  void ownWritesAreSeen() throws SQLException {
    try (Connection one = forcing(1)) {
      run(one, "BEGIN", "INSERT INTO facts VALUES (50000, 1, 1, '')");
      assertThat(rows(one, SORTED + " LIMIT 1")).containsExactly("50000|");
    }
  }

  @Test
  void whatFlowsReadIsValidatedAtTheCommit() throws SQLException {
    try (Connection one = forcing(0);
        Connection two = forcing(1)) {
      run(one, "BEGIN", "SELECT id, n FROM facts ORDER BY n LIMIT 1");
      run(two, "BEGIN", "SELECT id, n FROM facts ORDER BY n LIMIT 1");
      run(one, "UPDATE facts SET n = n - 1 WHERE id = 1", "COMMIT");
      fails(two, "UPDATE facts SET n = n + 1 WHERE id = 25000; COMMIT", "40001");
    }
  }

  @Test
  void whatFlowsLeaveOutIsNoConflict() throws SQLException {
    try (Connection one = forcing(0);
        Connection two = forcing(1)) {
      run(two, "SET repeat_transactions = off", "BEGIN", SORTED + " LIMIT 1");
      run(one, "UPDATE facts SET n = n + 1 WHERE id = 2", "SELECT n FROM facts WHERE id = 25001");
      run(two, "UPDATE facts SET n = n + 1 WHERE id = 25001", "COMMIT");
      assertThat(rows(one, "SELECT n FROM facts WHERE id = 25001")).containsExactly("6251.25");
    }
  }

  @Test
  void errorsAreThoseOfTheQuery() throws SQLException {
    try (Connection one = forcing(1)) {
      fails(one, "SELECT sum(kinds.k / (id - 15050)) FROM facts JOIN kinds USING (k)", "22012");
      fails(one, SORTED + " LIMIT -1", "2201W");
    }
  }

  @Test
  void aTimeoutEndsThemAll() throws SQLException {
    try (Connection one = forcing(1)) {
      run(one, "SET statement_timeout = 700");
      fails(
          one,
          "SELECT max(md5(s || i)) FROM facts LEFT JOIN generate_series(1, 50000) i ON i % 2 = id %"
              + " 2",
          "57014");
    }
  }

  @Test
  void manyFirstRowsGoThroughTheDisk() throws SQLException {
    try (Connection one = forcing(0)) {
      String query = SORTED + " LIMIT 1500 OFFSET 20000";
      List<String> inMemory = rows(one, query);
      run(one, "SET work_mem = '128kB'");
      assertThat(compare(one, query)).containsPattern("Offset: .*\\s+Disk");
      assertThat(rows(one, query)).hasSize(1500).isEqualTo(inMemory);
    }
  }

  private static Connection shuffling(int node) throws SQLException {
    Connection connection = forcing(node);
    run(
        connection,
        "SET shuffle_min_rows = 0",
        "SET enable_mergejoin = off",
        "SELECT FROM kinds, forms LIMIT 1");
    return connection;
  }

  /// One of two gateways does not lead all ranges, and so has somebody to shuffle with.
  private static String shuffled(String query, String... settings) throws SQLException {
    String plan = "";
    for (int node = 0; node < 2 && !IN_PARTITIONS.matcher(plan).find(); node++) {
      try (Connection connection = shuffling(node)) {
        run(connection, settings);
        plan = compare(connection, query);
      }
    }
    assertThat(plan).contains("Shuffle").containsPattern(IN_PARTITIONS);
    return plan;
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "SELECT count(*), sum(a.n), max(b.s) FROM facts a JOIN facts b ON a.id = b.id + b.k",
        "SELECT a.id, b.id FROM facts a JOIN facts b USING (s) WHERE a.id < b.id ORDER BY 1, 2",
        "SELECT a.id, b.id FROM forms a FULL JOIN forms b ON a.small = b.small + 5 ORDER BY 1, 2",
        "SELECT count(*), count(m) FROM facts LEFT JOIN kinds USING (k)",
        "SELECT count(*), count(id) FROM kinds LEFT JOIN facts USING (k)",
        "SELECT sum(n), count(*) FROM facts f WHERE EXISTS (SELECT FROM kinds WHERE k = f.k)",
        "SELECT sum(n), count(*) FROM facts f WHERE NOT EXISTS (SELECT FROM kinds WHERE k = f.k)",
        "SELECT count(*) FROM kinds f WHERE EXISTS (SELECT FROM facts WHERE k = f.k)",
        "SELECT count(*) FROM kinds f WHERE NOT EXISTS (SELECT FROM facts WHERE k = f.k)",
        "SELECT count(*) FROM kinds WHERE k NOT IN (SELECT small FROM forms)",
        "SELECT count(*) FROM forms a JOIN forms b ON a.small IS NOT DISTINCT FROM b.small",
        "SELECT count(*) FROM facts JOIN kinds USING (k) WHERE kinds.k + 1 < 0",
        "SELECT k, count(*), avg(n), min(s) FROM facts GROUP BY k ORDER BY k",
        "SELECT k, count(DISTINCT s) FILTER (WHERE id > 9) FROM facts GROUP BY k ORDER BY k",
        "SELECT s FROM facts GROUP BY s HAVING sum(n) > 7 ORDER BY sum(n), s LIMIT 5 OFFSET 2",
        "SELECT m, sum(c) FROM (SELECT k, count(*) c FROM facts GROUP BY k) g JOIN kinds USING (k)"
            + " GROUP BY m ORDER BY m",
        "SELECT i, count(*) FROM facts a JOIN facts b USING (id) LEFT JOIN generate_series(1, 9) i"
            + " ON i = a.k + b.k GROUP BY i ORDER BY i"
      })
  void shuffledAnswersAreThoseOfTheGateway(String query) throws SQLException {
    shuffled(query);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "a.small = b.big",
        "a.n = b.n",
        "a.n = b.big",
        "a.c = b.c",
        "a.f = b.f",
        "a.span = b.span"
      })
  void equalKeysOfDifferentFormsMeet(String condition) throws SQLException {
    shuffled("SELECT a.id, b.id FROM forms a JOIN forms b ON " + condition + " ORDER BY 1, 2");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "SELECT n FROM forms GROUP BY n",
        "SELECT c FROM forms GROUP BY c",
        "SELECT small, min(f), max(span) FROM forms GROUP BY small",
        "SELECT small, sum(f), array_agg(id) FROM forms GROUP BY small"
      })
  void whatAShuffleWouldChangeGetsNone(String query) throws SQLException {
    try (Connection one = shuffling(0)) {
      assertThat(compare(one, query)).doesNotContain("Shuffle");
    }
  }

  @Test
  void nodesOfOneMachineDoNotShuffleUnasked() throws SQLException {
    try (Connection one = CLUSTER.connect(0)) {
      run(one, "SET shuffle_min_rows = 1");
      assertThat(rows(one, "EXPLAIN SELECT count(*) FROM facts a JOIN facts b USING (s)"))
          .noneMatch(line -> line.contains("Shuffle"));
    }
  }

  @Test
  void partitionsThatDoNotFitGoThroughTheDisk() throws SQLException {
    assertThat(
            shuffled(
                "SELECT count(*), sum(b.n) FROM facts a JOIN facts b USING (s)",
                "SET work_mem = '128kB'"))
        .contains("Disk");
  }

  @Test
  void aShuffleEndsWithTheErrorOrTheTimeoutOfItsQuery() throws SQLException {
    for (int node = 0; node < 2; node++) {
      try (Connection one = shuffling(node)) {
        fails(one, "SELECT sum(kinds.k / (id - 15050)) FROM facts JOIN kinds USING (k)", "22012");
        run(one, "SET work_mem = '128kB'", "SET statement_timeout = 400");
        fails(
            one,
            "SELECT max(md5(a.s || b.s)) FROM facts a JOIN facts b ON a.id % 2 = b.id % 2",
            "57014");
      }
    }
  }

  @Test
  void whatAShuffleReadsIsValidatedAtTheCommit() throws SQLException {
    String query = "SELECT sum(facts.n) FROM facts JOIN kinds USING (k)";
    try (Connection one = shuffling(0);
        Connection two = shuffling(1)) {
      run(one, "BEGIN", query);
      run(two, "SET repeat_transactions = off", "BEGIN", query);
      run(one, "UPDATE facts SET n = n + 1 WHERE id = 1", "COMMIT");
      fails(two, "UPDATE facts SET n = n + 1 WHERE id = 25000; COMMIT", "40001");
    }
  }

  private static void fails(Connection connection, String sql, String state) {
    assertThatThrownBy(() -> run(connection, sql))
        .isInstanceOfSatisfying(
            SQLException.class, e -> assertThat(e.getSQLState()).isEqualTo(state));
  }
}
