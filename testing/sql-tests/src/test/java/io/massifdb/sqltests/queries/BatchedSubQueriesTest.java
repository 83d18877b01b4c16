package io.massifdb.sqltests.queries;

import static io.massifdb.sqltests.TestCluster.rows;
import static io.massifdb.sqltests.TestCluster.run;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.massifdb.sqltests.TestCluster;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Sub-queries that are no joins read for many outer rows at once, and mean what they meant.
class BatchedSubQueriesTest {
  @RegisterExtension static final TestCluster CLUSTER = new TestCluster(1);

  private static final Pattern REQUESTS = Pattern.compile("Requests: (\\d+)");
  private static final String LATEST =
      "(SELECT v FROM item WHERE owner = o.id ORDER BY n DESC LIMIT 1)";

  private static Connection sql;

  /// Owner i has the items 1 to 3, with the values 10 i + 1 to 10 i + 3.
  @BeforeAll
  static void load() throws SQLException {
    sql = CLUSTER.connect(0);
    run(
        sql,
        "CREATE TABLE o (id int PRIMARY KEY, x int)",
        "CREATE TABLE item (owner int, n int, v int, note text, PRIMARY KEY (owner, n))",
        "CREATE INDEX ON item (v)",
        "INSERT INTO o SELECT i, 0 FROM generate_series(1, 300) i",
        "INSERT INTO item SELECT id, n, 10 * id + n, id FROM o, generate_series(1, 3) n",
        "ALTER TABLE item SPLIT AT VALUES (150, 2)");
  }

  @AfterAll
  static void disconnect() throws SQLException {
    sql.close();
  }

  private static long requests(String statement) throws SQLException {
    return REQUESTS
        .matcher(String.join("\n", rows(sql, "EXPLAIN ANALYZE " + statement)))
        .results()
        .mapToLong(found -> Long.parseLong(found.group(1)))
        .sum();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      textBlock =
          """
          (SELECT v FROM item WHERE owner = o.id ORDER BY n DESC LIMIT 1); 10 * id + 3
          (SELECT v FROM item WHERE owner = o.id ORDER BY n OFFSET 2 LIMIT 1); 10 * id + 3
          (SELECT v FROM item WHERE owner = o.id AND note::int > 0 ORDER BY -v LIMIT 1); 10 * id + 3
          (SELECT note FROM item WHERE v > 10 * o.id ORDER BY v LIMIT 1); id::text
          (SELECT count(*) FROM item WHERE v BETWEEN 10 * o.id AND 10 * o.id + 2); 2
          ARRAY(SELECT n FROM item WHERE owner = o.id ORDER BY n DESC LIMIT 2); ARRAY[3, 2]
          CASE WHEN id % 2 = 0 THEN (SELECT v / (1 - o.id % 2) FROM item WHERE owner = o.id AND n = 1) END; CASE WHEN id % 2 = 0 THEN 10 * id + 1 END
          id < 9 OR (SELECT 100 / (o.id / 9) + v FROM item WHERE owner = o.id LIMIT 1) > 0; true
          EXISTS (SELECT FROM item WHERE owner = o.id + 100 OFFSET 2); id <= 200
          (SELECT sum(v) FROM (SELECT v FROM item WHERE owner = o.id AND n = 1 UNION SELECT x FROM o p WHERE p.id = o.id) u); 10 * id + 1
          (SELECT (SELECT j.n FROM item j WHERE j.v > i.v ORDER BY j.v LIMIT 1) FROM item i WHERE owner = o.id ORDER BY i.n LIMIT 1); 2
          (SELECT owner FROM item WHERE owner = o.id ORDER BY random() LIMIT 1); id
          """)
  void aValueForEachRowTakesFewRequests(String value, String expected) throws SQLException {
    String query = "SELECT id, " + value + " FROM o ORDER BY 1";
    assertThat(rows(sql, query))
        .isEqualTo(rows(sql, "SELECT id, " + expected + " FROM o ORDER BY 1"));
    assertThat(requests(query)).isBetween(2L, 30L);
  }

  /// As long as it finds no rows, as in a trial, it goes on.
  @Test
  void aRecursionThatEndsByWhatItReads() throws SQLException {
    String query =
        """
        SELECT (WITH RECURSIVE r(n) AS (SELECT 1 UNION ALL SELECT r.n + 1 FROM r WHERE NOT EXISTS
          (SELECT FROM item WHERE owner = o.id AND v = 10 * o.id + r.n - 1 LIMIT 1))
          SELECT max(n) FROM r) FROM o\
        """;
    assertThat(rows(sql, query)).hasSize(300).containsOnly("2");
    assertThat(requests(query)).isLessThan(30);
  }

  @Test
  void lateralKeepsItsOrder() throws SQLException {
    String query =
        "SELECT v FROM o, LATERAL (SELECT v FROM item WHERE owner = o.id ORDER BY n DESC LIMIT 2)"
            + " l";
    assertThat(rows(sql, query))
        .isEqualTo(rows(sql, "SELECT v FROM item WHERE n > 1 ORDER BY owner, n DESC"));
    assertThat(requests(query)).isLessThan(10);
  }

  @Test
  void anUpdateSeesEarlierWritesAndNotItsOwn() throws SQLException {
    run(sql, "BEGIN", "DELETE FROM item WHERE n = 3 AND owner % 2 = 0");
    try {
      assertThat(requests("UPDATE o SET x = " + LATEST)).isLessThan(15);
      run(sql, "UPDATE o SET x = (SELECT x FROM o p WHERE p.id < o.id ORDER BY id DESC LIMIT 1)");
      assertThat(rows(sql, "SELECT count(*) FROM o WHERE x = 10 * (id - 1) + 3 - id % 2"))
          .containsExactly("299");
    } finally {
      run(sql, "ROLLBACK");
    }
  }

  @Test
  void repeatedValuesRunOnce() throws SQLException {
    String query = "SELECT (SELECT count(*) FROM item WHERE n + 0 > o.x) FROM o";
    assertThat(rows(sql, query)).hasSize(300).containsOnly("900");
    assertThat(requests(query)).isLessThan(6);
    assertThat(rows(sql, "SELECT (SELECT d::text FROM o LIMIT 1) FROM (VALUES (1.0), (1.00)) v(d)"))
        .containsExactly("1.0", "1.00");
  }

  @Test
  void onlyWantedRowsRaiseErrors() throws SQLException {
    for (String failing : List.of("v / (o.id - 5)", "count(*) OVER () / (o.id - 5)")) {
      String query =
          "SELECT id FROM o WHERE (SELECT %s FROM item WHERE owner = o.id LIMIT 1) <= 0 LIMIT "
              .formatted(failing);
      assertThat(rows(sql, query + 4)).containsExactly("1", "2", "3", "4");
      assertThatThrownBy(() -> rows(sql, query + 5)).hasMessageContaining("division by zero");
    }
  }

  @Test
  void volatileFunctionsAreCalledOnceForEachRowInOrder() throws SQLException {
    run(sql, "CREATE SEQUENCE s");
    String query = "SELECT (SELECT nextval('s') FROM item WHERE owner = o.x + 1 LIMIT 1) FROM o";
    assertThat(rows(sql, query)).isEqualTo(rows(sql, "SELECT id FROM o ORDER BY id"));
    assertThat(rows(sql, "SELECT currval('s')")).containsExactly("300");
  }

  @Test
  void aMaterializedQueryOutsideIsComputedOnce() throws SQLException {
    run(sql, "CREATE SEQUENCE once");
    assertThat(
            rows(
                sql,
                "WITH m AS MATERIALIZED (SELECT nextval('once') AS k FROM o WHERE id < 3)"
                    + " SELECT (SELECT n FROM item, m WHERE owner = o.id AND n = k"
                    + " ORDER BY n DESC LIMIT 1) FROM o"))
        .hasSize(300)
        .containsOnly("2");
  }

  @Test
  void whatWasReadInABatchIsValidatedAtTheCommit() throws SQLException {
    try (Connection other = CLUSTER.connect(0)) {
      run(sql, "CREATE TABLE sums (v int)", "BEGIN", "SELECT " + LATEST + " FROM o");
      run(other, "BEGIN", "SELECT * FROM sums", "INSERT INTO item VALUES (77, 4)", "COMMIT");
      try {
        assertThatThrownBy(() -> run(sql, "INSERT INTO sums VALUES (1)", "COMMIT"))
            .isInstanceOfSatisfying(
                SQLException.class, e -> assertThat(e.getSQLState()).isEqualTo("40001"));
      } finally {
        run(sql, "ROLLBACK", "DELETE FROM item WHERE n = 4");
      }
    }
  }

  @Test
  void wideRowsComeInSeveralPages() throws SQLException {
    run(
        sql,
        "CREATE TABLE wide (owner int, n int, body text, PRIMARY KEY (owner, n))",
        "INSERT INTO wide SELECT owner, n, repeat('x', 40000) FROM item WHERE owner <= 60");
    assertThat(
            rows(
                sql,
                "SELECT length((SELECT string_agg(body, '') FROM (SELECT body FROM wide"
                    + " WHERE owner = o.id LIMIT 5) w)) FROM o WHERE id <= 60"))
        .hasSize(60)
        .containsOnly("120000");
  }

  @Test
  void forManyOuterRowsTheFirstRowsAreFoundByRank() throws SQLException {
    run(
        sql,
        "CREATE TABLE many AS SELECT i AS id FROM generate_series(1, 2100) i",
        "CREATE TABLE event AS SELECT nullif(i % 2000, 7) AS owner, nullif(i, 9) AS at"
            + " FROM generate_series(1, 5000) i",
        "CREATE INDEX ON event (owner)",
        "ANALYZE many",
        "ANALYZE event");
    String events = "SELECT at FROM event WHERE owner = id ORDER BY ";
    for (String rest :
        List.of(
            "(%s at LIMIT 1) FROM many",
            "(%s at DESC LIMIT 1) FROM many",
            "(%s at NULLS FIRST LIMIT 1) FROM many",
            "(%s at DESC NULLS LAST OFFSET 2 LIMIT 1) FROM many",
            "(SELECT sum(at) FROM (%s at DESC LIMIT 2) e) FROM many",
            "array_agg(at) FROM many, LATERAL (%s at DESC LIMIT 2) e GROUP BY id",
            "array_agg(at) FROM many LEFT JOIN LATERAL (%s at OFFSET 1 LIMIT 5) e ON true GROUP BY"
                + " id")) {
      String query = "SELECT id, " + rest.formatted(events) + " ORDER BY id";
      assertThat(rows(sql, "EXPLAIN " + query)).as(query).noneMatch(line -> line.contains("Apply"));
      List<String> ranked = rows(sql, query);
      run(sql, "SET enable_decorrelation = off");
      assertThat(ranked).as(query).isEqualTo(rows(sql, query));
      run(sql, "RESET enable_decorrelation");
    }
    assertThat(rows(sql, "EXPLAIN SELECT ARRAY(" + events + "at LIMIT 2) FROM many"))
        .as("an array keeps its order")
        .anyMatch(line -> line.contains("Apply"));
  }
}
