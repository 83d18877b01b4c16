package io.massifdb.sqltests.ddl;

import static io.massifdb.sqltests.TestCluster.rows;
import static io.massifdb.sqltests.TestCluster.run;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.layout.IndexLayout;
import io.massifdb.catalog.layout.TableLayout;
import io.massifdb.catalog.layout.VectorLayout;
import io.massifdb.execution.access.DataAccess;
import io.massifdb.execution.vectorindex.TreeHead;
import io.massifdb.expression.nearest.PointCodes;
import io.massifdb.kvapi.Key;
import io.massifdb.planner.plan.Locking;
import io.massifdb.sqlengine.session.services.SqlServices;
import io.massifdb.sqltests.TestCluster;
import io.massifdb.txnlayer.IsolationLevel;
import io.massifdb.txnlayer.Transaction;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/// CHECK TABLE and REINDEX, on damage that is written through the key-value layer.
class CheckTableTest {
  @RegisterExtension static final TestCluster CLUSTER = new TestCluster(1);

  private Connection sql;

  @BeforeEach
  void connect() throws SQLException {
    sql = CLUSTER.connect(0);
  }

  @AfterEach
  void close() throws SQLException {
    sql.close();
  }

  @Test
  void findsDamagedEntriesAndReindexRepairsThem() throws SQLException {
    run(
        sql,
        "CREATE TABLE e (id int PRIMARY KEY, u int UNIQUE, v int, w text)",
        "CREATE INDEX e_v ON e (v DESC) INCLUDE (w)",
        "INSERT INTO e VALUES (1, 10, 100, 'a'), (2, 20, 200, 'b'), (3, NULL, NULL, NULL)");
    String oids = "SELECT indexrelid FROM pg_index WHERE indrelid = 'e'::regclass ORDER BY 1";
    List<String> before = rows(sql, oids);
    assertThat(rows(sql, "CHECK TABLE e")).isEmpty();
    write(index("e", "e_u_key").key(row(1, 10, 100, "a")), null);
    plant("e", "e_u_key", 9, 90, 0, "");
    plant("e", "e_u_key", 7, 20, 0, "");
    plant("e", "e_v", 2, 20, 200, "x");
    plant("e", "e_v", 1, 10, 300, "a");
    assertThat(rows(sql, "CHECK TABLE e"))
        .containsExactly(
            "e|missing_entry|e_u_key|(id)=(1)|The index lacks the entry (u, id)=(10, 1).",
            "e|wrong_entry|e_u_key|(id)=(2)|The index has (u, id)=(20, 7) for (u, id)=(20, 2).",
            "e|ghost_entry|e_u_key|(id)=(9)|No row matches the entry (u, id)=(90, 9).",
            "e|ghost_entry|e_v|(id)=(1)|No row matches the entry (v, id, w)=(300, 1, a).",
            "e|wrong_entry|e_v|(id)=(2)|The index has (v, id, w)=(200, 2, x) for (v, id, w)=(200,"
                + " 2, b).");
    run(sql, "BEGIN", "REINDEX TABLE e");
    assertThat(problems("e")).isEmpty();
    run(sql, "ROLLBACK", "REINDEX INDEX e_v", "REINDEX INDEX e_pkey");
    assertThat(problems("e")).hasSize(3).allMatch(it -> it.contains("e_u_key"));
    run(sql, "REINDEX (VERBOSE) TABLE CONCURRENTLY e");
    assertThat(problems("e")).isEmpty();
    assertThat(rows(sql, oids)).isEqualTo(before);
    assertThat(rows(sql, "SELECT id FROM e WHERE u = 10")).containsExactly("1");
    fails("INSERT INTO e VALUES (4, 10)", "23505");
  }

  @Test
  void findsDamageInAVectorIndex() throws SQLException {
    run(
        sql,
        "CREATE EXTENSION vector",
        "CREATE TABLE near (id int PRIMARY KEY, v vector(2))",
        "CREATE INDEX near_v ON near USING hnsw (v vector_l2_ops)",
        "INSERT INTO near SELECT n, ARRAY[n, 0] FROM generate_series(1, 4) n",
        "ANALYZE near");
    assertThat(problems("near")).isEmpty();
    Key second = index("near", "near_pkey").key(row(2, null));
    plant("near", "near_pkey", 1, PointCodes.exact(new float[] {9, 9}));
    write(second, null);
    plant("near", "near_pkey", 5, PointCodes.exact(new float[] {5, 0}));
    assertThat(problems("near"))
        .containsExactly(
            "wrong_entry|near_v|(id)=(1)",
            "ghost_entry|near_v|(id)=(2)",
            "missing_entry|near_v|(id)=(5)");

    run(sql, "REINDEX INDEX near_v", "ANALYZE near");
    assertThat(problems("near")).isEmpty();
    VectorLayout layout = index("near", "near_v").vectors();
    Transaction reader = services().transactions().begin(IsolationLevel.SERIALIZABLE, true);
    TreeHead head = TreeHead.read(DataAccess.of(reader), layout, Locking.NONE);
    reader.rollback();
    Key third = index("near", "near_pkey").key(row(3, null));
    write(layout.keys().tree(head.generation()).entry(head.nextCell() - 1, third), null);
    assertThat(rows(sql, "CHECK TABLE near"))
        .containsExactly(
            "near|wrong_entry|near_v||Cell 2 has 3 members, but another size.",
            "near|wrong_entry|near_v||The tree has 3 rows and the cells [1], but counts 4 and [1].",
            "near|missing_entry|near_v|(id)=(3)|The row's cell does not list it.");

    // What a build that did not finish has left is removed.
    Key left = layout.keys().tree(head.generation() - 1).location(third);
    write(left, TreeHead.stored(7));
    run(sql, "ANALYZE near");
    reader = services().transactions().begin(IsolationLevel.SERIALIZABLE, true);
    assertThat(reader.reads().get(left)).isNull();
    reader.rollback();
  }

  @Test
  void reindexKeepsTheOldIndexWhileThereAreDuplicates() throws SQLException {
    run(sql, "CREATE TABLE d (id int PRIMARY KEY, u int UNIQUE)", "INSERT INTO d VALUES (1, 5)");
    plant("d", "d_pkey", 2, 5);
    assertThat(rows(sql, "CHECK TABLE d"))
        .containsExactly("d|duplicate_key|d_u_key|(id)=(2)|Row (id)=(1) has the key (u)=(5) too.");
    fails("REINDEX TABLE d", "23505");
    fails("INSERT INTO d VALUES (3, 5)", "23505");
    run(sql, "DELETE FROM d WHERE id = 2", "REINDEX TABLE d");
    assertThat(problems("d")).isEmpty();
  }

  @Test
  void findsViolatedConstraintsWithoutTrustingIndexes() throws SQLException {
    run(
        sql,
        "CREATE TABLE p (id int PRIMARY KEY, a int, b int, UNIQUE (a, b))",
        "CREATE TABLE c (id int PRIMARY KEY, n int NOT NULL CONSTRAINT positive CHECK (n > 0),"
            + " a int, b int, CONSTRAINT whole FOREIGN KEY (a, b) REFERENCES p (a, b) MATCH FULL,"
            + " up bigint CONSTRAINT tree REFERENCES c)",
        "INSERT INTO p VALUES (1, 1, 1)",
        "INSERT INTO c VALUES (1, 1, 1, 1, 1), (2, 50, NULL, NULL, NULL)",
        "ALTER TABLE c ADD CHECK (n < 10) NOT VALID");
    plant("p", "p_a_b_key", 8, 8, 8);
    plant("c", "c_pkey", 3, null, 8, 8, null);
    plant("c", "c_pkey", 4, -1, 1, null, 77);
    assertThat(problems("c, p"))
        .containsExactlyInAnyOrder(
            "not_null_violation|n|(id)=(3)",
            "check_violation|positive|(id)=(4)",
            "foreign_key_violation|whole|(id)=(3)",
            "foreign_key_violation|whole|(id)=(4)",
            "foreign_key_violation|tree|(id)=(4)",
            "ghost_entry|p_a_b_key|(id)=(8)");
  }

  @Test
  void findsOrphansOverlapsAndDuplicatesOfDeferrableKeys() throws SQLException {
    run(
        sql,
        "CREATE TABLE kp (code char(3) PRIMARY KEY, n real UNIQUE)",
        "CREATE TABLE kc (id int PRIMARY KEY, code text CONSTRAINT by_code REFERENCES kp, n float8"
            + " CONSTRAINT by_n REFERENCES kp (n))",
        "INSERT INTO kp VALUES ('a', 1)",
        "INSERT INTO kc VALUES (1, 'a ', 1)",
        "CREATE TABLE kd (id int PRIMARY KEY, u int CONSTRAINT once UNIQUE INITIALLY DEFERRED, live"
            + " bool, CONSTRAINT apart EXCLUDE USING gist (int4range(id, id + 2) WITH &&) WHERE"
            + " (live) INITIALLY DEFERRED)");
    plant("kc", "kc_pkey", 2, "b ", 1.25);
    run(
        sql,
        "BEGIN",
        "INSERT INTO kd VALUES (1, 7, false), (2, NULL, true), (3, NULL, true), (9, 7, true)");
    assertThat(problems("kc, kd"))
        .containsExactlyInAnyOrder(
            "foreign_key_violation|by_code|(id)=(2)",
            "foreign_key_violation|by_n|(id)=(2)",
            "duplicate_key|once|(id)=(1)",
            "duplicate_key|once|(id)=(9)",
            "exclusion_violation|apart|(id)=(2)",
            "exclusion_violation|apart|(id)=(3)");
    run(sql, "ROLLBACK");
  }

  @Test
  void reindexComputesExpressionsAgain() throws SQLException {
    run(
        sql,
        "CREATE TABLE x (id int PRIMARY KEY, s text)",
        "CREATE UNIQUE INDEX x_lower ON x (lower(s)) WHERE id > 1",
        "INSERT INTO x VALUES (1, 'A'), (2, 'A')");
    assertThat(problems("x")).isEmpty();
    plant("x", "x_pkey", 3, "B", "stale", true);
    plant("x", "x_lower", 3, "B", "stale", true);
    assertThat(problems("x"))
        .containsExactly("missing_entry|x_lower|(id)=(3)", "ghost_entry|x_lower|(id)=(3)");
    run(sql, "REINDEX INDEX x_lower");
    assertThat(problems("x")).isEmpty();
    assertThat(rows(sql, "SELECT id FROM x WHERE lower(s) = 'b' AND id > 1")).containsExactly("3");
  }

  @Test
  void reportsBytesThatCannotBeDecoded() throws SQLException {
    run(sql, "CREATE TABLE g (id int PRIMARY KEY, s text NOT NULL UNIQUE)");
    write(index("g", "g_pkey").key(row(1, "a")), new byte[] {9});
    write(index("g", "g_s_key").key(row(1, "a")), new byte[] {9});
    assertThat(problems("g"))
        .map(it -> it.substring(0, it.indexOf("|\\x")))
        .containsExactly("unreadable_row|g_pkey", "ghost_entry|g_s_key");
  }

  @Test
  void findsNothingInSoundTablesOfEveryShape() throws SQLException {
    run(
        sql,
        "CREATE SCHEMA shapes",
        "SET search_path = shapes",
        "CREATE TYPE mood AS ENUM ('a', 'c')",
        "CREATE TABLE \"No Key\" (n numeric, f float8, i interval, m mood, c char(3), k int,"
            + " j json, gone int NOT NULL, twice int GENERATED ALWAYS AS (k * 2) STORED UNIQUE)",
        "CREATE INDEX ON \"No Key\" (n, f DESC, i, m) INCLUDE (j)",
        "CREATE INDEX ON \"No Key\" USING hash (k)",
        "CREATE INDEX ON \"No Key\" ((j ->> 'a'), (f * 2)) WHERE m = 'a'",
        "CREATE UNIQUE INDEX ON \"No Key\" (c) NULLS NOT DISTINCT",
        "INSERT INTO \"No Key\" VALUES (1.50, '-0', '1 mon', 'a', 'x', 1, '{\"a\": 1}', 0),"
            + " (NULL, 'NaN', NULL, 'c', NULL, 2, NULL, 0)",
        "ALTER TYPE mood ADD VALUE 'b' BEFORE 'c'",
        "ALTER TABLE \"No Key\" DROP COLUMN gone",
        "ALTER TABLE \"No Key\" ADD COLUMN late int NOT NULL DEFAULT 4",
        "ALTER TABLE \"No Key\" ADD PRIMARY KEY (k, late)",
        "CREATE MATERIALIZED VIEW mv AS SELECT k FROM \"No Key\"",
        "CREATE INDEX ON mv ((k + 1))");
    assertThat(problems("\"No Key\", mv")).isEmpty();
    run(sql, "REINDEX SCHEMA shapes");
    assertThat(problems("\"No Key\", mv")).isEmpty();
    assertThat(rows(sql, "SELECT count(*) FROM mv")).containsExactly("2");
  }

  @Test
  void checksAndRebuildsATableLargerThanItsMemory() throws SQLException {
    run(
        sql,
        "CREATE TABLE big AS SELECT i AS id, md5(i::text) AS s, i AS up"
            + " FROM generate_series(1, 8000) i",
        "ALTER TABLE big ADD UNIQUE (id)",
        "ALTER TABLE big ADD FOREIGN KEY (up) REFERENCES big (id)",
        "CREATE INDEX big_s ON big (s)",
        "CREATE INDEX ON big (upper(s))",
        "SET work_mem = '64kB'",
        "SET query_memory_limit = '1MB'");
    TableDescriptor table = table("big");
    Object[] ghost = new Object[table.columns().size()];
    ghost[table.ordinal(table.column("s").orElseThrow().id())] = "8";
    ghost[table.ordinal(table.primary().columnIds().getFirst())] = 1L;
    write(index("big", "big_s").key(ghost), index("big", "big_s").value(ghost));
    assertThat(problems("big")).singleElement().asString().startsWith("ghost_entry|big_s|");
    run(sql, "SET statement_timeout = 1");
    fails("CHECK TABLE big", "57014");
    sql.close();
    connect();
    run(sql, "REINDEX TABLE big");
    assertThat(problems("big")).isEmpty();
  }

  @Test
  void seesOneSnapshotAndLosesNoEntryBesideAWriter() throws SQLException {
    run(
        sql,
        "CREATE TABLE busy (id int PRIMARY KEY, v int UNIQUE)",
        "INSERT INTO busy SELECT i, i FROM generate_series(1, 20) i");
    AtomicBoolean done = new AtomicBoolean();
    CompletableFuture<Void> writer =
        CompletableFuture.runAsync(
            () -> {
              try (Connection other = CLUSTER.connect(0)) {
                while (!done.get()) {
                  run(other, "UPDATE busy SET v = v + 20");
                }
              } catch (SQLException e) {
                throw new AssertionError(e);
              }
            },
            task -> Thread.ofPlatform().start(task));
    try {
      for (int i = 0; i < 20; i++) {
        run(sql, "BEGIN ISOLATION LEVEL READ COMMITTED");
        assertThat(problems("busy")).isEmpty();
        run(sql, "COMMIT");
        if (i % 5 == 2) {
          run(sql, "REINDEX TABLE busy");
        }
      }
    } finally {
      done.set(true);
    }
    writer.join();
  }

  @Test
  void needsTheOwnerAndATable() throws SQLException {
    run(
        sql,
        "CREATE TABLE o (id int UNIQUE)",
        "CREATE VIEW ov AS TABLE o",
        "CREATE ROLE other",
        "GRANT ALL ON o TO other",
        "REVOKE MAINTAIN ON o FROM other");
    fails("CHECK TABLE ov", "42809");
    fails("CHECK TABLE nosuch", "42P01");
    fails("REINDEX TABLE ov", "42809");
    fails("REINDEX INDEX o", "42809");
    fails("REINDEX INDEX nosuch", "42P01");
    fails("REINDEX DATABASE another", "0A000");
    fails("REINDEX (fast) TABLE o", "42601");
    run(sql, "REINDEX SYSTEM massif", "SET ROLE other");
    for (String statement :
        List.of(
            "CHECK TABLE o",
            "REINDEX TABLE o",
            "REINDEX INDEX o_id_key",
            "REINDEX SCHEMA public",
            "REINDEX DATABASE massif")) {
      fails(statement, "42501");
    }
    run(sql, "RESET ROLE", "ALTER TABLE o OWNER TO other", "SET ROLE other", "REINDEX TABLE o");
    assertThat(problems("o")).isEmpty();
  }

  /// Kind, object and row of each problem.
  private List<String> problems(String tables) throws SQLException {
    return rows(sql, "CHECK TABLE " + tables).stream()
        .map(row -> row.substring(row.indexOf('|') + 1, row.lastIndexOf('|')))
        .toList();
  }

  private void fails(String statement, String state) {
    assertThatThrownBy(() -> run(sql, statement), statement)
        .isInstanceOfSatisfying(
            SQLException.class, e -> assertThat(e.getSQLState()).as(statement).isEqualTo(state));
  }

  private static SqlServices services() {
    return CLUSTER.running().nodes().getFirst().node().services();
  }

  private static TableDescriptor table(String name) {
    return (TableDescriptor)
        services().catalog().latest().relations().stream()
            .filter(it -> it.name().equals(name))
            .findFirst()
            .orElseThrow();
  }

  private static IndexLayout index(String table, String name) {
    return TableLayout.of(table(table), "").index(table(table).index(name).orElseThrow().id());
  }

  private static Object[] row(Object... values) {
    return Arrays.stream(values)
        .map(it -> it instanceof Integer i ? (Object) (long) i : it)
        .toArray();
  }

  /// Writes the entry of a row to one index only.
  private static void plant(String table, String name, Object... values) {
    IndexLayout index = index(table, name);
    write(index.key(row(values)), index.value(row(values)));
  }

  /// A null value deletes.
  private static void write(Key key, byte[] value) {
    Transaction transaction = services().transactions().begin(IsolationLevel.SERIALIZABLE, false);
    transaction.statements().begin();
    if (value == null) {
      transaction.writes().delete(key, null);
    } else {
      transaction.writes().put(key, value, null);
    }
    transaction.commit();
  }
}
