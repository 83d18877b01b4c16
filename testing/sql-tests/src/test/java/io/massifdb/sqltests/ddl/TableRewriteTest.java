package io.massifdb.sqltests.ddl;

import static io.massifdb.sqltests.TestCluster.rows;
import static io.massifdb.sqltests.TestCluster.run;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.massifdb.sqlengine.session.services.SqlServices;
import io.massifdb.sqltests.TestCluster;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Schema changes that compute every row: in place for a small table, ingested for a large one.
@Tag("slow")
class TableRewriteTest {
  @RegisterExtension static final TestCluster CLUSTER = new TestCluster(2);

  private static final int SMALL = 20;
  private static final int LARGE = 1500;

  private static void create(Connection c, String table, String key, int count)
      throws SQLException {
    run(
        c,
        "CREATE TABLE %s (id int %s, n int, v text, pad text)".formatted(table, key),
        "INSERT INTO %s SELECT g, g * 3, 'V' || g, repeat('p', 200) FROM generate_series(1, %d) g"
            .formatted(table, count));
  }

  private static int primaryIndex(Connection c, String table) throws SQLException {
    long id = Long.parseLong(rows(c, "SELECT '%s'::regclass::oid".formatted(table)).getFirst());
    SqlServices services =
        Objects.requireNonNull(CLUSTER.running().nodes().getFirst().node()).services();
    return services.catalog().latest().table(id).orElseThrow().primary().id();
  }

  private static void assertFails(Connection c, String sql, String state) {
    assertThatThrownBy(() -> run(c, sql))
        .isInstanceOfSatisfying(
            SQLException.class, error -> assertThat(error.getSQLState()).isEqualTo(state));
  }

  /// The query must be selective, because the table may be analysed at any time, and then the
  /// planner scans it for a wide range. `CHECK TABLE` compares all entries with the rows.
  private static List<String> byIndex(Connection c, String index, String query)
      throws SQLException {
    assertThat(String.join("\n", rows(c, "EXPLAIN " + query))).contains(index);
    return rows(c, query);
  }

  private static void assertCount(Connection c, String from, int count) throws SQLException {
    assertThat(rows(c, "SELECT count(*) FROM " + from)).containsExactly("" + count);
  }

  @ParameterizedTest
  @ValueSource(ints = {SMALL, LARGE})
  void columnsGetTheirValuesAndIndexesFollow(int count) throws SQLException {
    String t = "a" + count;
    try (Connection c = CLUSTER.connect(0);
        Connection other = CLUSTER.connect(1)) {
      create(c, t, "", count);
      run(
          c,
          "CREATE UNIQUE INDEX %s_v ON %1$s (v)".formatted(t),
          "CREATE INDEX %s_n ON %1$s (n)".formatted(t),
          "ALTER TABLE %s ADD CHECK (id > 5) NOT VALID, ADD k int DEFAULT 7".formatted(t));
      int before = primaryIndex(c, t);
      run(c, "CREATE INDEX %s_e ON %1$s ((n + 1)) WHERE id %% 2 = 0".formatted(t));
      assertThat(primaryIndex(c, t)).isEqualTo(before);
      run(
          c,
          """
          ALTER TABLE %s ALTER n TYPE bigint USING n + id, ALTER k TYPE int8 USING NULL,
            ADD s serial, ADD i int GENERATED ALWAYS AS IDENTITY, ADD r float8 DEFAULT random(),
            ADD g bigint GENERATED ALWAYS AS (n * 2) STORED, ADD one int NOT NULL DEFAULT 1
          """
              .formatted(t));
      assertThat(primaryIndex(c, t) != before).isEqualTo(count == LARGE);
      assertThat(rows(c, "CHECK TABLE " + t)).isEmpty();
      assertCount(other, t + " WHERE n = id * 4 AND g = id * 8 AND k IS NULL AND one = 1", count);
      assertThat(rows(other, "SELECT count(DISTINCT s), max(i), count(DISTINCT r) > 9 FROM " + t))
          .containsExactly(count + "|" + count + "|t");
      assertThat(byIndex(other, t + "_v", "SELECT n FROM " + t + " WHERE v = 'V9'"))
          .containsExactly("36");
      assertThat(byIndex(other, t + "_n", "SELECT v FROM " + t + " WHERE n = 36"))
          .containsExactly("V9");
      String partial = "SELECT v FROM " + t + " WHERE n + 1 BETWEEN 37 AND 45 AND id % 2 = 0";
      assertThat(byIndex(other, t + "_e", partial)).containsExactly("V10");
      assertFails(other, "INSERT INTO " + t + " (id, v) VALUES (9, 'V9')", "23505");
    }
  }

  @Test
  void valuesOfOtherColumnsStayAsTheyAre() throws SQLException {
    try (Connection c = CLUSTER.connect(0)) {
      run(
          c,
          "CREATE TYPE mood AS ENUM ('low', 'high')",
          "CREATE TYPE pair AS (x int, y text)",
          "CREATE DOMAIN code AS varchar(5) NOT NULL CHECK (VALUE <> '')",
          """
          CREATE TABLE b (id numeric PRIMARY KEY, a char(4), b numeric(7, 3), c timestamptz(2),
            d interval, e jsonb, f json, g varchar(3)[], h mood, i pair, j code, k bytea, l real,
            m int GENERATED ALWAYS AS IDENTITY, n int GENERATED ALWAYS AS (m + 1) STORED,
            gone int, pad text)
          """,
          """
          INSERT INTO b (id, a, b, c, d, e, f, g, h, i, j, k, l, pad)
          SELECT g * 1.00, 'x', g / 7.0, now(), '1 mon 2 days', '{"a": 1}', '{ "a" : 1 }',
            '{a,NULL}', 'high', ROW(g, NULL)::pair, 'abc', '\\x00ff', 0.1, repeat('p', 200)
          FROM generate_series(1, 1500) g
          """,
          "ALTER TABLE b DROP gone");
      String all = "SELECT id, a, b, c, d, e, f, g, h, i, j, k, l, m, n, pad FROM b ORDER BY id";
      List<String> before = rows(c, all);
      int index = primaryIndex(c, "b");
      run(c, "ALTER TABLE b ADD u uuid DEFAULT gen_random_uuid() UNIQUE");
      assertThat(primaryIndex(c, "b")).isNotEqualTo(index);
      assertThat(rows(c, all)).isEqualTo(before);
    }
  }

  @Test
  void aRewriteIsAtomic() throws SQLException {
    try (Connection c = CLUSTER.connect(0)) {
      create(c, "c", "PRIMARY KEY", LARGE);
      assertFails(c, "ALTER TABLE c ALTER n TYPE smallint USING n * 10", "22003");
      assertFails(c, "ALTER TABLE c ADD s serial CHECK (s < 1500)", "23514");
      assertFails(c, "ALTER TABLE c ADD s int DEFAULT 9000 + random() REFERENCES c", "23503");
      assertFails(
          c,
          "ALTER TABLE c ADD s int NOT NULL GENERATED ALWAYS AS (nullif(id, 9)) STORED",
          "23502");
      assertFails(c, "CREATE UNIQUE INDEX ON c ((id % 1499))", "23505");
      run(c, "BEGIN", "DELETE FROM c WHERE id = 1", "SAVEPOINT s");
      run(c, "ALTER TABLE c ALTER n TYPE bigint USING -1", "ROLLBACK TO s");
      run(c, "ALTER TABLE c ALTER n TYPE bigint", "SAVEPOINT t");
      run(c, "ALTER TABLE c ALTER n TYPE text USING 'x'", "ROLLBACK TO t", "RELEASE s");
      run(
          c,
          "INSERT INTO c SELECT g, g * 3, '', repeat('p', 200) FROM generate_series(1501, 3000) g");
      run(c, "COMMIT", "BEGIN", "ALTER TABLE c ALTER n TYPE int USING 0", "ROLLBACK");
      assertThat(rows(c, "SELECT count(*), min(id) FROM c WHERE n = id * 3"))
          .containsExactly("2999|2");
      run(c, "ALTER TABLE c ADD CHECK (id > 5) NOT VALID", "ALTER TABLE c DROP CONSTRAINT c_pkey");
      assertCount(c, "c", 2999);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"SERIALIZABLE", "REPEATABLE READ", "READ COMMITTED"})
  void noAcknowledgedWriteIsLost(String level) throws Exception {
    String t = "d" + level.length();
    try (Connection c = CLUSTER.connect(0);
        Connection writer = CLUSTER.connect(1)) {
      create(c, t, "PRIMARY KEY", LARGE);
      AtomicBoolean done = new AtomicBoolean();
      CompletableFuture<Integer> inserted =
          CompletableFuture.supplyAsync(() -> insertUntil(done, writer, t));
      try {
        run(c, "SET default_transaction_isolation = '" + level + "'");
        retry(c, "ALTER TABLE " + t + " ALTER n TYPE bigint");
        retry(c, "CREATE INDEX ON " + t + " (lower(v))");
      } finally {
        done.set(true);
      }
      int count = LARGE + inserted.get();
      assertCount(c, t + " WHERE n = id * 3", count);
      assertThat(rows(c, "CHECK TABLE " + t)).isEmpty();
      assertThat(byIndex(c, "_lower_", "SELECT n FROM " + t + " WHERE lower(v) = 'v9'"))
          .containsExactly("27");
    }
  }

  private static int insertUntil(AtomicBoolean done, Connection c, String table) {
    int count = 0;
    while (!done.get()) {
      count++;
      retry(c, "INSERT INTO %s VALUES (%d, %d, 'W')".formatted(table, -count, -count * 3));
    }
    return count;
  }

  private static void retry(Connection c, String sql) {
    while (true) {
      try {
        run(c, sql);
        return;
      } catch (SQLException e) {
        assertThat(e.getSQLState()).as(e.getMessage()).isEqualTo("40001");
      }
    }
  }

  @Test
  void refreshReplacesTheRowsAtItsCommit() throws SQLException {
    try (Connection c = CLUSTER.connect(0);
        Connection other = CLUSTER.connect(1)) {
      create(c, "e", "PRIMARY KEY", LARGE);
      run(
          c,
          "CREATE MATERIALIZED VIEW m AS SELECT * FROM e",
          "CREATE UNIQUE INDEX m_v ON m (lower(v))");
      int first = primaryIndex(c, "m");
      run(c, "DELETE FROM e WHERE id <= 10", "BEGIN", "REFRESH MATERIALIZED VIEW m");
      assertCount(c, "m", LARGE - 10);
      assertFails(other, "SET lock_timeout = 100; TABLE m", "55P03");
      run(c, "SAVEPOINT s", "REFRESH MATERIALIZED VIEW m WITH NO DATA", "ROLLBACK TO s", "COMMIT");
      assertCount(other, "m", LARGE - 10);
      assertThat(rows(other, "CHECK TABLE m")).isEmpty();
      assertThat(byIndex(other, "m_v", "SELECT n FROM m WHERE lower(v) IN ('v10', 'v11')"))
          .containsExactly("33");
      int second = primaryIndex(c, "m");
      assertThat(second).isNotEqualTo(first);

      run(c, "UPDATE e SET v = 'v12' WHERE id = 11");
      assertFails(c, "REFRESH MATERIALIZED VIEW m", "23505");
      run(c, "DELETE FROM e WHERE id = 11", "BEGIN", "REFRESH MATERIALIZED VIEW CONCURRENTLY m");
      assertCount(other, "m", LARGE - 10);
      run(c, "COMMIT");
      assertThat(primaryIndex(c, "m")).isEqualTo(second);
      assertCount(other, "m", LARGE - 11);
    }
  }
}
