package io.massifdb.sqltests.embeddings;

import static io.massifdb.sqltests.TestCluster.rows;
import static io.massifdb.sqltests.TestCluster.run;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.massifdb.sqltests.TestCluster;
import io.massifdb.testkit.Await;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Vector indexes through SQL. Small cells give a tree of several levels over few rows.
class VectorIndexTest {
  @RegisterExtension static final TestCluster CLUSTER = new TestCluster(1);

  private static final int ROWS = 1500;

  /// A search that reads every cell, or rows that are still pending, reads at least [#ROWS].
  private static final long ENTRIES_OF_A_NARROW_SEARCH = ROWS * 3L / 4;

  private static final String SMALL_CELLS = " WITH (max_cell_size = 8)";
  private static final AtomicInteger SCHEMAS = new AtomicInteger();

  /// A point on a curved surface in 40 dimensions, so that near rows share cells.
  private static final String AT =
      """
      CREATE FUNCTION at(n int) RETURNS vector LANGUAGE sql IMMUTABLE AS $$
        SELECT array_agg(sin(i * (n % 41) * 0.01 + i) + cos(i * (n / 41) * 0.013) ORDER BY i)::vector
        FROM generate_series(1, 40) i $$
      """;

  private String schema;
  private Connection sql;

  @BeforeAll
  static void createSource() throws SQLException {
    try (Connection first = CLUSTER.connect(0)) {
      run(
          first,
          "CREATE EXTENSION vector",
          AT,
          "CREATE TABLE source AS SELECT n AS id, n % 100 AS kind, at(n)::vector(40) AS v FROM"
              + " generate_series(1, "
              + ROWS
              + ") n",
          "CREATE ROLE reader LOGIN");
    }
  }

  @BeforeEach
  void connect() throws SQLException {
    schema = "s" + SCHEMAS.incrementAndGet();
    sql = open("massif");
    run(
        sql,
        "CREATE SCHEMA " + schema,
        "GRANT USAGE ON SCHEMA " + schema + " TO reader",
        "CREATE TABLE item (id int PRIMARY KEY, kind int, v vector(40))",
        "INSERT INTO item SELECT * FROM source");
  }

  private Connection open(String user) throws SQLException {
    Connection connection = CLUSTER.connect(0, user, "massif");
    run(connection, "SET search_path = " + schema + ", public");
    return connection;
  }

  @AfterEach
  void close() throws SQLException {
    sql.close();
  }

  private void index() throws SQLException {
    run(
        sql,
        "CREATE INDEX near ON item USING hnsw (v vector_l2_ops)" + SMALL_CELLS,
        "ANALYZE item");
  }

  private static String plan(Connection connection, String query) throws SQLException {
    return String.join("\n", rows(connection, "EXPLAIN " + query));
  }

  /// Asserts that the query uses a vector index, and answers as it does without.
  private static List<String> searched(Connection connection, String query) throws SQLException {
    assertThat(plan(connection, query)).contains("Vector Index Scan");
    List<String> found = rows(connection, query);
    run(connection, "SET enable_indexscan = off");
    assertThat(plan(connection, query)).doesNotContain("Vector Index Scan");
    assertThat(found).as(query).isEqualTo(rows(connection, query));
    run(connection, "RESET enable_indexscan");
    return found;
  }

  private String point(int n) throws SQLException {
    return "'" + rows(sql, "SELECT at(" + n + ")").getFirst() + "'";
  }

  private String nearest(int n, int limit) throws SQLException {
    return "SELECT id FROM item ORDER BY v <-> " + point(n) + " LIMIT " + limit;
  }

  private void assertSound(String table) throws SQLException {
    assertThat(rows(sql, "CHECK TABLE " + table)).isEmpty();
  }

  private void fails(String statement, String state) {
    assertThatThrownBy(() -> run(sql, statement))
        .isInstanceOfSatisfying(
            SQLException.class,
            e -> assertThat(e.getSQLState()).as(e.getMessage()).isEqualTo(state));
  }

  /// Returns how many entries of the index `near` the query reads.
  private long entriesRead(String query) throws SQLException {
    String read =
        "SELECT idx_tup_read FROM pg_stat_user_indexes WHERE indexrelid = 'near'::regclass";
    long before = Long.parseLong(rows(sql, read).getFirst());
    rows(sql, query);
    return Long.parseLong(rows(sql, read).getFirst()) - before;
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      value = {
        "hnsw (v vector_l2_ops); v <-> Q",
        "ivfflat (v); Q::vector <-> v",
        "ivfflat (v vector_ip_ops); v <#> Q",
        "hnsw (v vector_cosine_ops); v <=> Q",
        "hnsw (v vector_l1_ops); v <+> Q",
        "hnsw ((v::halfvec(40)) halfvec_cosine_ops); v::halfvec(40) <=> Q",
        "hnsw ((subvector(v, 1, 3)::vector(3)) vector_l2_ops); subvector(v, 1, 3)::vector(3) <->"
            + " '[1,2,0]'",
        "hnsw ((binary_quantize(v)::bit(40)) bit_hamming_ops); binary_quantize(v)::bit(40) <~>"
            + " binary_quantize(Q::vector)",
        "hnsw ((binary_quantize(v)::bit(40)) bit_jaccard_ops); binary_quantize(v)::bit(40) <%>"
            + " binary_quantize(Q::vector)"
      })
  void everyClassFindsTheNearestRows(String index, String distance) throws SQLException {
    run(sql, "CREATE INDEX near ON item USING " + index + SMALL_CELLS);
    String query = "SELECT " + distance.replace("Q", point(700)) + " FROM item ORDER BY 1 LIMIT 5";
    assertThat(searched(sql, query)).hasSize(5);
    assertThat(entriesRead(query)).isPositive();
    assertSound("item");
  }

  @Test
  void aNarrowSearchReadsPartOfTheTreeAndKeepsItsRecall() throws SQLException {
    run(sql, "CREATE TABLE grown (LIKE item INCLUDING ALL)");
    index();
    run(sql, "CREATE INDEX ON grown USING hnsw (v vector_l2_ops)" + SMALL_CELLS);
    for (int part = 0; part < 5; part++) {
      run(sql, "INSERT INTO grown SELECT * FROM source WHERE id / 301 = " + part, "ANALYZE grown");
    }
    run(sql, "SET hnsw.ef_search = 1");
    assertThat(entriesRead(nearest(700, 10))).isBetween(10L, ENTRIES_OF_A_NARROW_SEARCH);
    for (String table : List.of("item", "grown")) {
      String recall =
          """
          SELECT count(*) FROM source q,
            LATERAL (SELECT id FROM %s ORDER BY v <-> q.v LIMIT 10) found
          WHERE q.id %% 50 = 0
            AND found.id IN (SELECT id FROM source ORDER BY v <-> q.v LIMIT 10)
          """
              .formatted(table);
      assertThat(plan(sql, recall)).contains("Vector Index Scan");
      assertThat(Integer.parseInt(rows(sql, recall).getFirst()))
          .as(table)
          .isGreaterThanOrEqualTo(285);
      assertSound(table);
    }
  }

  @Test
  void aTransactionSeesItsOwnChangesAndOthersDoNot() throws SQLException {
    index();
    try (Connection other = open("massif")) {
      List<String> before = searched(other, nearest(700, 3));
      run(
          sql,
          "BEGIN",
          "INSERT INTO item VALUES (-1, 0, at(700))",
          "DELETE FROM item WHERE id = 700",
          "UPDATE item SET v = at(5) WHERE id = " + before.get(1),
          "UPDATE item SET id = -id WHERE id = " + before.get(2),
          "SAVEPOINT s",
          "INSERT INTO item VALUES (-2, 0, at(700))",
          "ROLLBACK TO s");
      assertThat(searched(sql, nearest(700, 2))).containsExactly("-1", "-" + before.get(2));
      assertSound("item");
      assertThat(searched(other, nearest(700, 3))).isEqualTo(before);
      run(other, "BEGIN ISOLATION LEVEL REPEATABLE READ", "SELECT count(*) FROM item");
      run(sql, "COMMIT", "ANALYZE item");
      assertThat(searched(other, nearest(700, 3))).isEqualTo(before);
      assertThat(searched(sql, nearest(700, 2))).containsExactly("-1", "-" + before.get(2));
    }
  }

  @Test
  void rowsThatHaveMovedAwayDoNotCrowdOutTheNearest() throws SQLException {
    index();
    run(sql, "BEGIN", "UPDATE item SET v = at(5) WHERE id IN (" + nearest(700, 60) + ")");
    assertThat(searched(sql, nearest(700, 5))).hasSize(5);
    run(sql, "ROLLBACK");
  }

  @Test
  void filtersJoinsAndLocksGetTheirRowsInOrder() throws SQLException {
    index();
    run(
        sql,
        "CREATE TABLE kinds AS SELECT n AS kind, n % 3 = 0 AS shown FROM generate_series(0, 99) n",
        "ALTER TABLE kinds ADD PRIMARY KEY (kind)",
        "CREATE FUNCTION rare(int) RETURNS bool STABLE LANGUAGE plpgsql AS 'BEGIN RETURN $1 % 500 ="
            + " 0; END'",
        "ANALYZE kinds");
    String order = " ORDER BY v <-> " + point(700);
    assertThat(searched(sql, "SELECT id FROM item WHERE kind < 20" + order + " LIMIT 8"))
        .hasSize(8);
    assertThat(searched(sql, "SELECT id FROM item WHERE rare(id)" + order + " LIMIT 8")).hasSize(3);
    for (String query :
        List.of(
            "SELECT id FROM item" + order + ", id LIMIT 4 OFFSET 3",
            "SELECT id FROM item" + order + " LIMIT 4 OFFSET 3 FOR UPDATE SKIP LOCKED",
            "SELECT id FROM item JOIN kinds USING (kind) WHERE shown" + order + " LIMIT 4 OFFSET 3",
            "SELECT id, rank() OVER (" + order + ") FROM item" + order + " LIMIT 4",
            "SELECT id FROM item ORDER BY v <-> (SELECT v FROM source WHERE id = 9) LIMIT 4")) {
      assertThat(searched(sql, query)).hasSize(4);
    }
  }

  @Test
  void queriesThatNeedTheExactOrderDoNotUseTheIndex() throws SQLException {
    index();
    String distance = "v <-> " + point(700);
    for (String query :
        List.of(
            "SELECT min(" + distance + ") FROM item",
            "SELECT id FROM item ORDER BY " + distance,
            "SELECT id FROM item ORDER BY " + distance + " DESC LIMIT 3",
            "SELECT id FROM item ORDER BY " + distance + " NULLS FIRST LIMIT 3",
            "SELECT id FROM item ORDER BY v <=> " + point(700) + " LIMIT 3",
            "SELECT " + distance + ", count(*) FROM item GROUP BY 1 ORDER BY 1 LIMIT 3")) {
      assertThat(plan(sql, query)).as(query).doesNotContain("Vector Index Scan");
    }
  }

  @Test
  void rowsWithoutADistanceComeLast() throws SQLException {
    run(
        sql,
        "CREATE INDEX near ON item USING hnsw (v vector_cosine_ops)" + SMALL_CELLS,
        "INSERT INTO item VALUES (-1, 0, NULL), (-2, 0, array_fill(0, ARRAY[40])::vector)");
    assertThat(
            searched(
                sql, "SELECT id FROM item ORDER BY v <=> " + point(1) + " LIMIT 5 OFFSET " + ROWS))
        .containsExactly("-2", "-1");
    assertThat(
            rows(
                sql,
                "SELECT id FROM item ORDER BY v <=> (SELECT v FROM item WHERE id = -1) LIMIT 3"))
        .hasSize(3);
    fails("SELECT id FROM item ORDER BY v <=> '[1,2]' LIMIT 3", "22000");
    assertSound("item");
  }

  @Test
  void equalAndHugeVectorsKeepTheTreeSound() throws SQLException {
    index();
    run(
        sql,
        "UPDATE item SET v = at(1) WHERE id <= 600",
        "UPDATE item SET v = array_fill(3e38 * (1 - id % 2 * 2), ARRAY[40])::vector WHERE id >"
            + " 1400",
        "ANALYZE item");
    assertSound("item");
    assertThat(searched(sql, "SELECT v <-> at(1) FROM item ORDER BY 1 LIMIT 20")).containsOnly("0");
    run(sql, "REINDEX INDEX near");
    assertSound("item");
    run(
        sql,
        "DELETE FROM item",
        "ANALYZE item",
        "INSERT INTO item SELECT * FROM source",
        "ANALYZE item");
    assertSound("item");
    assertThat(searched(sql, nearest(700, 3))).hasSize(3);
  }

  /// Points without clusters make a narrow search miss many rows, which wider rounds then find.
  @Test
  void pagesOfOneSearchNeitherOverlapNorLeaveGaps() throws SQLException {
    run(
        sql,
        "UPDATE item SET v = ARRAY(SELECT hashint4(id * 40 + i) FROM generate_series(1, 40) i)");
    index();
    run(sql, "SET hnsw.ef_search = 1");
    List<String> paged = new ArrayList<>();
    for (int offset = 0; offset < 100; offset += 20) {
      paged.addAll(rows(sql, nearest(700, 20) + " OFFSET " + offset));
    }
    assertThat(paged).containsExactlyInAnyOrderElementsOf(rows(sql, nearest(700, 100)));
  }

  @Test
  void aTreeMayBeginWithRowsThatHaveGone() throws SQLException {
    run(
        sql,
        "TRUNCATE item",
        "CREATE INDEX near ON item USING hnsw (v vector_l2_ops)",
        "INSERT INTO item VALUES (1, 1, at(1)); DELETE FROM item",
        "ANALYZE item");
    assertSound("item");
  }

  @Test
  void aPolicyHidesRowsAndTheLimitIsStillFilled() throws SQLException {
    index();
    run(
        sql,
        "CREATE TABLE allowed AS SELECT 7 AS kind",
        "GRANT SELECT ON item, allowed TO reader",
        "ALTER TABLE item ENABLE ROW LEVEL SECURITY",
        "CREATE POLICY p ON item USING (kind % 10 = 7)");
    try (Connection reader = open("reader")) {
      String order = " ORDER BY v <-> " + point(700) + " LIMIT 10";
      assertThat(rows(reader, "SELECT id FROM item" + order))
          .hasSize(10)
          .allMatch(id -> id.endsWith("7"));
      run(sql, "ALTER POLICY p ON item USING (kind >= 50)");
      assertThat(searched(reader, "SELECT id FROM item" + order)).hasSize(10);
      // This would divide by zero for a hidden row.
      assertThat(searched(reader, "SELECT id FROM item WHERE 100 / (kind / 50) > 0" + order))
          .hasSize(10);
      run(sql, "ALTER POLICY p ON item USING (kind IN (SELECT kind FROM allowed))");
      assertThat(rows(reader, "SELECT kind FROM item" + order)).hasSize(10).containsOnly("7");
    }
  }

  @Test
  void concurrentInsertsDoNotAbortEachOther() throws Exception {
    index();
    List<Connection> writers = new ArrayList<>();
    try {
      for (int i = 0; i < 4; i++) {
        writers.add(open("massif"));
      }
      for (int round = 0; round < 5; round++) {
        for (int i = 0; i < writers.size(); i++) {
          run(
              writers.get(i),
              "BEGIN",
              "INSERT INTO item SELECT %d + n, 0, at(700 + n) FROM generate_series(1, 10) n"
                  .formatted(10_000 + 1000 * round + 100 * i));
        }
        // The cells into which these rows will go are split meanwhile.
        run(sql, "ANALYZE item");
        for (Connection writer : writers) {
          run(writer, "COMMIT");
        }
      }
    } finally {
      for (Connection writer : writers) {
        writer.close();
      }
    }
    assertThat(searched(sql, "SELECT v <-> at(701) FROM item ORDER BY 1 LIMIT 21"))
        .containsOnly("0");
    assertSound("item");
  }

  @Test
  void aSerializableSearchConflictsWithNewVectorsButNotWithTheUpkeep() throws SQLException {
    index();
    try (Connection other = open("massif")) {
      run(other, "INSERT INTO item SELECT -n, 0, at(n) FROM generate_series(1, 50) n");
      run(sql, "BEGIN");
      rows(sql, nearest(700, 1));
      run(other, "ANALYZE item", "UPDATE item SET kind = 1 WHERE id = 5");
      run(sql, "INSERT INTO item VALUES (5001, 0, at(5001))", "COMMIT");

      run(sql, "BEGIN");
      run(other, "BEGIN");
      rows(sql, nearest(6000, 1));
      rows(other, nearest(6000, 1));
      run(sql, "INSERT INTO item VALUES (6000, 0, at(6000))");
      run(other, "INSERT INTO item VALUES (6001, 0, at(6000))", "COMMIT");
      fails("COMMIT", "40001");
    }
  }

  /// The three batches hold only additions, both kinds, and only removals.
  @Test
  void onePassFilesManyAdditionsAndRemovals() throws SQLException {
    run(
        sql,
        "CREATE INDEX near ON item USING hnsw (v vector_l2_ops)",
        "DELETE FROM item; INSERT INTO item SELECT -id, kind, v FROM source WHERE id <= 1300",
        "ANALYZE item");
    assertThat(entriesRead(nearest(700, 10))).isBetween(1300L, 1350L);
    run(sql, "SET hnsw.ef_search = 1");
    assertThat(entriesRead(nearest(700, 10))).isBetween(1L, ENTRIES_OF_A_NARROW_SEARCH);
    assertSound("item");
  }

  @Test
  void theUpkeepFilesEntriesByItself() throws Exception {
    run(
        sql,
        "TRUNCATE item",
        "CREATE INDEX near ON item USING hnsw (v vector_l2_ops)" + SMALL_CELLS,
        "INSERT INTO item SELECT * FROM source",
        "SET hnsw.ef_search = 1");
    String query = nearest(700, 10);
    Await.eventually(
        () -> assertThat(entriesRead(query)).isBetween(1L, ENTRIES_OF_A_NARROW_SEARCH));
    assertSound("item");
  }

  @Test
  void partitionsAndPartialIndexesHaveTreesOfTheirOwn() throws SQLException {
    run(
        sql,
        "CREATE TABLE parted (LIKE item) PARTITION BY RANGE (kind)",
        "CREATE TABLE low PARTITION OF parted FOR VALUES FROM (0) TO (50)",
        "CREATE TABLE high PARTITION OF parted DEFAULT",
        "CREATE INDEX ON parted USING hnsw (v vector_l2_ops)" + SMALL_CELLS,
        "INSERT INTO parted SELECT * FROM source",
        "UPDATE parted SET kind = 99 - kind WHERE id % 7 = 0",
        "CREATE INDEX near ON item USING hnsw (v vector_l2_ops)" + SMALL_CELLS + " WHERE kind < 50",
        "UPDATE item SET kind = 99 - kind WHERE id % 7 = 0",
        "ANALYZE parted, item");
    String order = " ORDER BY v <-> " + point(700) + " LIMIT 7";
    assertThat(searched(sql, "SELECT id FROM parted" + order)).hasSize(7);
    assertThat(searched(sql, "SELECT id FROM parted WHERE kind < 50" + order))
        .isEqualTo(searched(sql, "SELECT id FROM item WHERE kind < 50" + order));
    assertThat(plan(sql, "SELECT id FROM item" + order)).doesNotContain("Vector Index Scan");
    assertSound("parted, item");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "REINDEX INDEX CONCURRENTLY near",
        "BEGIN; REINDEX INDEX near; COMMIT",
        "ALTER TABLE item ALTER kind TYPE bigint",
        "ALTER TABLE item ALTER v TYPE vector(40) USING v + v - v",
        "ALTER TABLE item DROP CONSTRAINT item_pkey, ADD PRIMARY KEY (kind, id)",
        "ALTER TABLE item ADD later float8 DEFAULT random()",
        "ALTER TABLE item SET (local_reads = true)",
        "ALTER INDEX near SET (max_cell_size = 4)",
        "BEGIN; TRUNCATE item; INSERT INTO item SELECT * FROM source; COMMIT"
      })
  void theIndexOutlivesDdl(String ddl) throws SQLException {
    index();
    run(sql, "DELETE FROM item WHERE id % 5 = 1");
    run(sql, ddl.split("; "));
    assertSound("item");
    run(sql, "UPDATE item SET v = at(id + 1) WHERE id % 5 = 2 AND id < 500", "ANALYZE item");
    assertSound("item");
    assertThat(searched(sql, nearest(700, 5))).hasSize(5);
    assertThat(entriesRead(nearest(700, 5))).isPositive();
  }

  /// A restore shifts the hidden keys of a table without a primary key.
  @Test
  void backupsAndClonesKeepTheTreeAndThePendingEntries(@TempDir Path folder) throws SQLException {
    run(
        sql,
        "ALTER TABLE item DROP CONSTRAINT item_pkey",
        "CREATE TABLE keyless AS TABLE item",
        "DROP TABLE item",
        "ALTER TABLE keyless RENAME TO item");
    index();
    String query = nearest(700, 5);
    run(sql, "DELETE FROM item WHERE id = 700; INSERT INTO item VALUES (-1, 0, at(700))");
    run(sql, "CREATE DATABASE cloned TEMPLATE massif");
    run(
        sql,
        "UPDATE item SET v = at(700) WHERE id = -1",
        "BACKUP DATABASE cloned INTO '" + folder + "'",
        "RESTORE DATABASE cloned FROM LATEST IN '" + folder + "' WITH new_db_name = 'restored'");
    for (String copy : List.of("cloned", "restored")) {
      try (Connection there = CLUSTER.connect(0, "massif", copy)) {
        run(there, "SET search_path = " + schema + ", public");
        assertThat(rows(there, "CHECK TABLE item")).isEmpty();
        assertThat(searched(there, query)).startsWith("-1").isEqualTo(rows(sql, query));
        run(there, "DELETE FROM item WHERE id % 2 = 0", "ANALYZE item");
        assertThat(rows(there, "CHECK TABLE item")).isEmpty();
      }
    }
  }

  @Test
  void definitionsAreCheckedAndShownAsInPgvector() throws SQLException {
    run(
        sql,
        "CREATE TABLE odd (any_size vector, wide vector(4001), v vector(3), n int)",
        "CREATE FUNCTION same(vector) RETURNS vector IMMUTABLE LANGUAGE sql AS 'SELECT $1'");
    fails("CREATE INDEX ON odd USING hnsw (any_size vector_l2_ops)", "22023");
    fails("CREATE INDEX ON odd USING hnsw (wide vector_l2_ops)", "54000");
    fails("CREATE INDEX ON odd USING hnsw (v)", "42704");
    fails("CREATE INDEX ON odd USING ivfflat (v vector_l1_ops)", "42704");
    fails("CREATE INDEX ON odd USING hnsw (n vector_l2_ops)", "42804");
    fails("CREATE UNIQUE INDEX ON odd USING hnsw (v vector_l2_ops)", "0A000");
    fails("CREATE INDEX ON odd USING hnsw (v vector_l2_ops, v vector_ip_ops)", "0A000");
    fails("CREATE INDEX ON odd USING hnsw (v vector_l2_ops) INCLUDE (n)", "0A000");
    fails("CREATE INDEX ON odd USING hnsw ((same(v)::vector(3)) vector_l2_ops)", "0A000");
    fails("ALTER TABLE odd ADD EXCLUDE USING hnsw (v vector_l2_ops WITH =)", "0A000");
    fails("SET hnsw.ef_search = 0", "22023");
    for (String wrong : List.of("lists = 4", "max_cell_size = 0", "m = 64", "mm = 1")) {
      fails("CREATE INDEX ON odd USING hnsw (v vector_l2_ops) WITH (" + wrong + ")", "22023");
    }
    fails("SET hnsw.ef_serch = 10", "42602");
    try (Statement statement = sql.createStatement()) {
      statement.execute("CREATE INDEX odd_v ON odd USING hnsw (v vector_ip_ops) WITH (m = 24)");
      assertThat(statement.getWarnings().getMessage())
          .isEqualTo("storage parameter \"m\" has no effect");
    }
    assertThat(rows(sql, "SELECT pg_get_indexdef('odd_v'::regclass)"))
        .containsExactly(
            "CREATE INDEX odd_v ON " + schema + ".odd USING hnsw (v vector_ip_ops) WITH (m='24')");
    fails("ALTER INDEX odd_v SET (ef_construction = 40)", "22023");
    fails("ALTER TABLE odd ALTER v TYPE vector", "22023");
    fails("ALTER TABLE odd ALTER v TYPE halfvec(3)", "42804");
  }
}
