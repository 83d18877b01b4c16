package io.massifdb.sqltests.ddl;

import static io.massifdb.sqltests.TestCluster.rows;
import static io.massifdb.sqltests.TestCluster.run;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.massifdb.server.seam.archive.NodeDestinations;
import io.massifdb.sqltests.TestCluster;
import io.massifdb.testkit.SimulatedDestinations;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// What recorded answers cannot show of inverted indexes: plans, races, builds and restores.
@Timeout(60)
class InvertedIndexTest {
  @RegisterExtension static final TestCluster CLUSTER = new TestCluster(1);

  private Connection one;
  private Connection other;

  @BeforeEach
  void connect() throws SQLException {
    one = CLUSTER.connect(0);
    other = CLUSTER.connect(0);
  }

  @AfterEach
  void close() throws SQLException {
    other.close();
    run(one, "ROLLBACK", "DROP TABLE IF EXISTS t");
    one.close();
  }

  @Test
  void conditionsParametersAndJoinsUseTheIndex() throws SQLException {
    run(
        one,
        "CREATE TABLE t (id int PRIMARY KEY, doc jsonb, tags int[], lo int)",
        "CREATE INDEX t_doc ON t USING gin (doc, tags) WHERE id > 0",
        "CREATE INDEX t_span ON t USING gist (int4range(lo, lo + 2))",
        "INSERT INTO t SELECT i, jsonb_build_object('k', i), ARRAY[i % 2, i], i FROM"
            + " generate_series(1, 3000) i",
        "ANALYZE t");

    finds("2", "t_doc", "FROM t WHERE id > 0 AND (doc @> '{\"k\": 7}' OR tags @> '{1,2999}')");
    finds("2", "t_span", "FROM t WHERE int4range(lo, lo + 2) @> 100");
    finds("4", "t_span", "FROM (VALUES (5), (9), (-5)) v (n) JOIN t ON int4range(lo, lo + 2) @> n");
    finds(
        "5",
        "t_span",
        "FROM (VALUES (5), (9), (-5)) v (n) LEFT JOIN t ON int4range(lo, lo + 2) @> n");
    assertThat(plan("FROM t WHERE tags @> '{1}'"))
        .as("without the predicate")
        .doesNotContain("t_doc");
    try (PreparedStatement search =
        one.prepareStatement("SELECT count(*) FROM t WHERE id > 0 AND doc @> ?::jsonb")) {
      for (int run = 0; run < 8; run++) {
        // The same plan serves an operand without terms.
        search.setString(1, run % 2 == 0 ? "{\"k\": 5}" : "{}");
        try (ResultSet count = search.executeQuery()) {
          assertThat(count.next()).isTrue();
          assertThat(count.getInt(1)).isEqualTo(run % 2 == 0 ? 1 : 3000);
        }
      }
    }
  }

  @Test
  void aSearchOverAnExpressionFindsWhatAScanFinds() throws SQLException {
    run(
        one,
        "CREATE TABLE t (id int PRIMARY KEY, body text)",
        "CREATE INDEX t_words ON t USING gin (to_tsvector('simple', body))",
        "INSERT INTO t VALUES (1, 'red fox'), (2, 'fox red'), (3, 'redder'), (4, NULL), (5, ''),"
            + " (6, repeat('x', 300)), (7, 'a b c d e f g h i j k l'), (8, 'red')",
        "UPDATE t SET body = 'fox' WHERE id = 8",
        "SET enable_seqscan = off");
    String search = "FROM t WHERE to_tsvector('simple', %s) @@ to_tsquery('simple', '%s')";
    assertThat(plan(search.formatted("body", "red"))).doesNotContain("Filter");
    for (String query :
        List.of(
            "red",
            "red & fox",
            "red | fox",
            "red:*",
            "red:A",
            "red <-> fox",
            "fox & !red",
            "!red",
            "x".repeat(299),
            "x".repeat(301) + ":*",
            "a&b&c&d&e&f&g&h&i&j&k&l&m")) {
      for (String more : List.of("", " AND id % 2 = 0")) {
        String scanned = "SELECT count(*) " + search.formatted("body || ' '", query) + more;
        finds(rows(one, scanned).getFirst(), "t_words", search.formatted("body", query) + more);
      }
    }
  }

  @Test
  void errorsNameAnIndexedRoutine() throws SQLException {
    run(
        one,
        "BEGIN",
        "CREATE FUNCTION half(int) RETURNS int IMMUTABLE RETURN $1 / 2",
        "CREATE TABLE t (id int)",
        "CREATE UNIQUE INDEX ON t (half(id))");
    assertThatThrownBy(() -> run(one, "INSERT INTO t VALUES (2), (3)"))
        .hasMessageContaining("Key (half(id))=(1)");
  }

  @Test
  void trigramsOfCitextServeTheOperatorsOfText() throws SQLException {
    run(
        one,
        "BEGIN",
        "CREATE EXTENSION citext",
        "CREATE EXTENSION pg_trgm",
        "CREATE TABLE t (name citext)",
        "CREATE INDEX t_name ON t USING gin (name gin_trgm_ops)",
        "INSERT INTO t VALUES ('Jonathan'), ('JONATHAN'), ('Smith')",
        "SET LOCAL enable_seqscan = off");
    finds("2", "t_name", "FROM t WHERE name % 'jonathon'");
    finds("1", "t_name", "FROM t WHERE name::text LIKE '%nath%'");
  }

  @Test
  void theNearestRowsAreFoundThroughTheIndex() throws SQLException {
    run(
        one,
        "CREATE TABLE t (id int PRIMARY KEY, p point)",
        "INSERT INTO t SELECT i, CASE WHEN i > 2 THEN point(i * 37 % 101, i * 53 % 103) END FROM"
            + " generate_series(1, 10000) i",
        "CREATE INDEX t_p ON t USING gist (p)",
        "ANALYZE t");
    for (String search :
        List.of(
            "ORDER BY p <-> '(50,50)', id LIMIT 7",
            "WHERE id % 2 = 0 OR id > 9 ORDER BY point '(-900,3)' <-> p, id DESC LIMIT 3 OFFSET 2",
            "ORDER BY p <-> '(1e30,0)', id LIMIT 2")) {
      String query = "SELECT id FROM t " + search;
      assertThat(rows(one, "EXPLAIN " + query)).anyMatch(line -> line.contains("Nearest By"));
      run(other, "SET enable_indexscan = off");
      assertThat(rows(one, query)).isNotEmpty().isEqualTo(rows(other, query));
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"READ COMMITTED", "REPEATABLE READ", "SERIALIZABLE"})
  void ofTwoConflictingWritersOnlyOneCommits(String level) throws SQLException {
    String begin = "BEGIN ISOLATION LEVEL " + level;
    for (String timing : new String[] {"", "INITIALLY DEFERRED"}) {
      run(
          one,
          "DROP TABLE IF EXISTS t",
          "CREATE TABLE t (r int4range, EXCLUDE USING gist (r WITH &&) " + timing + ")");
      run(one, begin, "INSERT INTO t VALUES ('[1,5)')");
      run(other, begin, "INSERT INTO t VALUES ('[4,9)')");
      run(one, "COMMIT");
      fails(() -> run(other, "COMMIT"), "40001", "23P01");
      fails(() -> run(other, "INSERT INTO t VALUES ('[4,9)')"), "23P01");

      run(one, begin, "INSERT INTO t VALUES ('[100,105)')");
      run(other, begin, "INSERT INTO t VALUES ('[105,110)')");
      run(one, "COMMIT");
      run(other, "COMMIT");
      assertThat(rows(one, "SELECT r FROM t ORDER BY r"))
          .containsExactly("[1,5)", "[100,105)", "[105,110)");
    }
  }

  @ParameterizedTest
  @CsvSource({
    "READ COMMITTED, COMMIT, '', 23P01",
    "SERIALIZABLE, COMMIT, '', 23P01",
    "READ COMMITTED, COMMIT, ON CONFLICT DO NOTHING, 0",
    "READ COMMITTED, ROLLBACK, '', 1"
  })
  void theSecondWriterOfARangeWaits(String level, String end, String clause, String outcome)
      throws Exception {
    String insert = "INSERT INTO t VALUES ('[1,5)') " + clause;
    run(one, "CREATE TABLE t (r int4range, EXCLUDE USING gist (r WITH &&))", "BEGIN", insert);
    run(other, "BEGIN ISOLATION LEVEL " + level, "SELECT 1");
    try (ExecutorService thread = Executors.newSingleThreadExecutor()) {
      Future<String> second =
          thread.submit(() -> {
            try {
              return String.valueOf(rows(other, insert + " RETURNING r").size());
            } catch (SQLException error) {
              return error.getSQLState();
            }
          });
      TestCluster.awaitLockWait(one, second);
      run(one, end);
      assertThat(second.get()).isEqualTo(outcome);
    }
    run(other, "COMMIT");
    assertThat(rows(one, "SELECT r FROM t")).containsExactly("[1,5)");
  }

  @Test
  void anIndexIsBuiltBesideWriters() throws Exception {
    run(
        one,
        "CREATE TABLE t (id int PRIMARY KEY, tags int[], filler text)",
        "INSERT INTO t SELECT i, ARRAY[0, i], repeat('x', 1000) FROM generate_series(1, 5000) i");
    try (ExecutorService thread = Executors.newSingleThreadExecutor()) {
      Future<?> build =
          thread.submit(() -> {
            run(other, "CREATE INDEX CONCURRENTLY t_tags ON t USING gin (tags)");
            return null;
          });
      for (int id = 1; !build.isDone(); id += 2) {
        run(
            one,
            "UPDATE t SET tags = ARRAY[0, -id] WHERE id = " + id,
            "DELETE FROM t WHERE id = " + (id + 1));
      }
      build.get();
    }
    assertThat(rows(one, "CHECK TABLE t")).isEmpty();
    finds(rows(one, "SELECT count(*) FROM t").getFirst(), "t_tags", "FROM t WHERE tags @> '{0}'");
  }

  @Test
  void aRestoredTableKeepsItsEntriesAndItsConstraint() throws SQLException {
    // Without a primary key, a restore changes the keys of the rows.
    run(
        one,
        "CREATE TABLE t (tags text[], r int4range, EXCLUDE USING gist (r WITH &&))",
        "CREATE INDEX t_tags ON t USING gin (tags)",
        "INSERT INTO t VALUES ('{a,b}', '[1,5)'), ('{b}', '[5,9)')");
    try (var _ = NodeDestinations.mount("inverted", new SimulatedDestinations())) {
      run(
          one,
          "BACKUP DATABASE massif INTO 'inverted://backups'",
          "DROP TABLE t",
          "RESTORE TABLE massif.public.t FROM LATEST IN 'inverted://backups'");
    }
    assertThat(rows(one, "CHECK TABLE t")).isEmpty();
    finds("2", "t_tags", "FROM t WHERE tags @> '{b}'");
    fails(() -> run(one, "INSERT INTO t VALUES ('{}', '[2,3)')"), "23P01");
  }

  private void finds(String count, String index, String from) throws SQLException {
    assertThat(plan(from)).contains("Inverted Index Scan using " + index);
    assertThat(rows(one, "SELECT count(*) " + from)).containsExactly(count);
  }

  private String plan(String from) throws SQLException {
    return String.join("\n", rows(one, "EXPLAIN SELECT count(*) " + from));
  }

  private static void fails(ThrowingCallable statement, String... states) {
    assertThatThrownBy(statement)
        .isInstanceOfSatisfying(
            SQLException.class, error -> assertThat(error.getSQLState()).isIn((Object[]) states));
  }
}
