package io.massifdb.sqlengine.state.plancache;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.massifdb.server.embedded.EmbeddedCluster;
import java.io.StringReader;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.postgresql.PGConnection;

/// Statements with parameters read few rows where their values allow it, and are seldom planned.
@Tag("slow")
class ValuePlansTest {
  private static final int ROWS = 20_000;

  /// Far below a scan of the table.
  private static final int FEW = 300;

  private static @Nullable EmbeddedCluster cluster;
  private Connection connection;
  private Connection observer;

  @BeforeAll
  static void start() throws SQLException {
    cluster = EmbeddedCluster.start(1, 0, 0, null);
    try (Connection setup = connect("");
        Statement statement = setup.createStatement()) {
      // Twenty tasks are open. Tenant 1 has all rows but a hundred, which belong to five others.
      statement.execute(
          """
          CREATE TABLE task (id int PRIMARY KEY, state varchar(10), tenant int, owner int,
                             at timestamptz, title text, urgent bool, note text);
          CREATE INDEX ON task (state);
          CREATE INDEX ON task (tenant);
          CREATE INDEX ON task (owner);
          CREATE INDEX ON task (at);
          CREATE INDEX ON task (title);
          CREATE TABLE person (id int PRIMARY KEY, name text);
          CREATE ROLE app;
          GRANT SELECT ON task TO app;
          ALTER TABLE task ENABLE ROW LEVEL SECURITY;
          CREATE POLICY own ON task USING (tenant = current_setting('app.tenant')::int)
          """);
      statement.execute(
          """
          INSERT INTO task
          SELECT i, CASE WHEN i %% 1000 = 0 THEN 'open' ELSE 'done' END,
                 CASE WHEN i %% 200 = 7 THEN 2 + i / 200 %% 5 ELSE 1 END, i %% 2000,
                 now() - (%d - i) * interval '1 hour', 'task_' || i, i %% 500 = 0, 'note ' || i %% 7
          FROM generate_series(1, %d) i
          """
              .formatted(ROWS, ROWS));
      statement.execute("INSERT INTO person SELECT i, 'p' || i FROM generate_series(0, 1999) i");
      statement.execute("ANALYZE");
    }
  }

  @AfterAll
  static void stop() {
    if (cluster != null) {
      cluster.close();
    }
  }

  private static Connection connect(String options) throws SQLException {
    int port = Objects.requireNonNull(cluster).sqlPort(0);
    return DriverManager.getConnection(
        "jdbc:postgresql://127.0.0.1:" + port + "/massif?prepareThreshold=1" + options,
        "massif",
        "");
  }

  @BeforeEach
  void open() throws SQLException {
    connection = connect("");
    observer = connect("");
  }

  @AfterEach
  void close() throws SQLException {
    connection.close();
    observer.close();
  }

  private void execute(String sql) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      statement.execute(sql);
    }
  }

  /// The first column.
  private List<String> query(String sql, @Nullable Object... values) throws SQLException {
    try (PreparedStatement statement = connection.prepareStatement(sql)) {
      for (int i = 0; i < values.length; i++) {
        statement.setObject(i + 1, values[i]);
      }
      List<String> found = new ArrayList<>();
      try (ResultSet rows = statement.executeQuery()) {
        while (rows.next()) {
          found.add(rows.getString(1));
        }
      }
      return found;
    }
  }

  private long observed(String sql) throws SQLException {
    try (Statement statement = observer.createStatement();
        ResultSet rows = statement.executeQuery(sql)) {
      rows.next();
      return rows.getLong(1);
    }
  }

  private long readSoFar() throws SQLException {
    return observed(
        "SELECT (SELECT sum(seq_tup_read) FROM pg_stat_user_tables)"
            + " + (SELECT sum(idx_tup_read) FROM pg_stat_user_indexes)");
  }

  /// The rows and index entries that a query reads to give so many rows.
  private long read(int expected, String sql, @Nullable Object... values) throws SQLException {
    long before = readSoFar();
    assertThat(query(sql, values)).hasSize(expected);
    return readSoFar() - before;
  }

  /// How often the statements with this alias in their text were planned.
  private long plans(String alias) throws SQLException {
    return observed("SELECT sum(plans) FROM pg_stat_statements WHERE query LIKE '%" + alias + "%'");
  }

  @Test
  void aRareValueTakesTheIndexAndACommonOneTheScan() throws SQLException {
    String sql = "SELECT note FROM task WHERE state = ?";
    for (int round = 0; round < 2; round++) {
      assertThat(read(ROWS - 20, sql, "done")).isEqualTo(ROWS);
      assertThat(read(20, sql, "open")).isLessThan(FEW);
      assertThat(read(0, sql, "lost")).isLessThan(FEW);
    }
  }

  @Test
  void aBoundDecidesBetweenIndexAndScan() throws SQLException {
    String sql = "SELECT note FROM task WHERE owner >= ?";
    assertThat(read(ROWS, sql, 0)).isEqualTo(ROWS);
    assertThat(read(20, sql, 1998)).isLessThan(FEW);
    String between = "SELECT note FROM task WHERE owner BETWEEN ? AND ?";
    assertThat(read(30, between, 5, 7)).isLessThan(FEW);
    assertThat(read(ROWS, between, 0, 5000)).isEqualTo(ROWS);
  }

  @Test
  void aPageWalksAnIndexOnlyForAPatternThatManyRowsMatch() throws SQLException {
    for (String operator : List.of("LIKE", "ILIKE")) {
      String sql = "SELECT id FROM task WHERE note " + operator + " ? ORDER BY at LIMIT 3";
      assertThat(read(3, sql, "%te 3")).isLessThan(FEW);
      assertThat(query("EXPLAIN " + sql, "%te 3")).anyMatch(it -> it.contains("task_at_idx"));
      assertThat(query("EXPLAIN " + sql, "%nothing%")).noneMatch(it -> it.contains("task_at_idx"));
      assertThat(query(sql, "%nothing%")).isEmpty();
      assertThat(query(sql, (Object) null)).isEmpty();
      // The estimate must not raise the error of a pattern that no row meets.
      assertThat(query("SELECT id FROM task WHERE id = 0 AND note " + operator + " ?", "%n\\"))
          .isEmpty();
    }
  }

  @Test
  void theTimeCountsAsAValue() throws SQLException {
    assertThat(read(24, "SELECT note FROM task WHERE at > now() - interval '1 day'"))
        .isLessThan(FEW);
  }

  @Test
  void optionalConditionsTakeTheirIndexes() throws SQLException {
    String sql =
        "SELECT note FROM task WHERE (?::int IS NULL OR owner = ?::int)"
            + " AND (?::text IS NULL OR title = ?::text)";
    for (int round = 0; round < 2; round++) {
      assertThat(read(10, sql, 5, 5, null, null)).isLessThan(FEW);
      assertThat(read(ROWS, sql, null, null, null, null)).isEqualTo(ROWS);
      assertThat(read(1, sql, null, null, "task_9", "task_9")).isLessThan(FEW);
      assertThat(read(0, sql, 5, 5, "task_9", "task_9")).isLessThan(FEW);
    }
  }

  @Test
  void otherFormsOfOptionalConditions() throws SQLException {
    for (String condition :
        List.of(
            "owner = coalesce($1, owner)",
            "CASE WHEN $1 IS NULL THEN true ELSE owner = $1 END",
            "coalesce($1, -1) = -1 OR owner = $1",
            "$1 IS NULL OR owner IN (SELECT id FROM person WHERE id = $1)",
            "id IN (SELECT id FROM task WHERE $1 IS NULL OR owner = $1)")) {
      execute("PREPARE optional (int) AS SELECT note FROM task WHERE " + condition);
      assertThat(read(10, "EXECUTE optional (5)")).as(condition).isLessThan(FEW);
      assertThat(query("EXECUTE optional (NULL)")).as(condition).hasSize(ROWS);
      assertThat(read(10, "EXECUTE optional (6)")).as(condition).isLessThan(FEW);
      execute("DEALLOCATE optional");
    }
  }

  @Test
  void theLengthOfAnArrayDecides() throws SQLException {
    String sql = "SELECT note FROM task WHERE owner = ANY (?)";
    assertThat(read(20, sql, new int[] {1, 2})).isLessThan(FEW);
    assertThat(read(15_000, sql, IntStream.range(0, 1500).toArray())).isEqualTo(ROWS);
    assertThat(read(0, sql, new int[0])).isZero();
  }

  @Test
  void theLimitDecidesBetweenAnOrderedIndexAndASort() throws SQLException {
    String sql = "SELECT note FROM task WHERE note = 'note 1' ORDER BY title LIMIT ? OFFSET ?";
    for (int round = 0; round < 2; round++) {
      assertThat(read(2, sql, 2, 0)).isLessThan(FEW);
      assertThat(read(2000, sql, 2000, 0)).isEqualTo(ROWS);
      assertThat(read(2, sql, 2, 2000)).isEqualTo(ROWS);
      assertThat(query(sql, null, null)).hasSize(2858);
    }
    String all = "SELECT note FROM task ORDER BY title LIMIT ?";
    assertThat(read(15_000, all, 15_000)).isEqualTo(ROWS);
  }

  @Test
  void aLongArrayOfKeysIsJoinedByAScan() throws SQLException {
    String sql = "SELECT t.note FROM person p JOIN task t ON t.owner = p.id WHERE p.id = ANY (?)";
    assertThat(read(20, sql, new int[] {1, 2})).isLessThan(FEW);
    assertThat(read(15_000, sql, IntStream.range(0, 1500).toArray())).isLessThan(ROWS + 2001);
  }

  @Test
  void patternsWithAPrefixShareAPlanThatTakesTheIndex() throws SQLException {
    String sql = "SELECT note AS prefixed FROM task WHERE title LIKE ?";
    for (int i = 100; i < 120; i++) {
      assertThat(read(111, sql, "task\\_" + i + "%")).isLessThan(FEW);
    }
    assertThat(plans("prefixed")).isBetween(1L, 5L);
    assertThat(read(20, sql, "%000")).isEqualTo(ROWS);
    assertThat(read(ROWS, sql, "task%")).isEqualTo(ROWS);
    assertThat(query(sql, (Object) null)).isEmpty();
    assertThat(query(sql, "")).isEmpty();
    assertThat(query(sql, Character.toString(Character.MAX_CODE_POINT) + "%")).isEmpty();
    assertThat(read(1, sql, "task\\_19999")).isLessThan(FEW);
    assertThat(read(0, "SELECT note FROM task WHERE state LIKE ? || '%'", "x")).isLessThan(FEW);
  }

  @Test
  void aPartialIndexServesOnlyTheValuesThatSatisfyItsPredicate() throws SQLException {
    execute("CREATE TABLE job (id int PRIMARY KEY, state varchar(9), tries int, n int)");
    execute("CREATE INDEX ON job (n) WHERE state IN ('new', 'held')");
    execute("CREATE INDEX ON job (n) WHERE tries > 2990");
    execute(
        "INSERT INTO job SELECT i, CASE i % 300 WHEN 0 THEN 'new' WHEN 1 THEN 'held'"
            + " WHEN 2 THEN 'lost' ELSE 'done' END, i, i FROM generate_series(1, 3000) i");
    execute("ANALYZE job");
    for (String mode : List.of("extended", "simple")) {
      connection.close();
      connection = connect("&preferQueryMode=" + mode);
      for (int round = 0; round < 2; round++) {
        String byState = "SELECT tries FROM job WHERE state = ?";
        assertThat(read(10, byState, "lost")).isEqualTo(3000);
        assertThat(read(2970, byState, "done")).isEqualTo(3000);
        assertThat(read(10, byState, "new")).isLessThan(FEW);
        assertThat(read(10, byState, "held")).isLessThan(FEW);
        String byTries = "SELECT state FROM job WHERE tries >= ?";
        assertThat(read(10, byTries, 2991)).isLessThan(FEW);
        assertThat(read(11, byTries, 2990)).isEqualTo(3000);
      }
    }
  }

  @Test
  void aPolicyGetsThePlanOfItsTenant() throws SQLException {
    execute("SET ROLE app");
    String sql = "SELECT note FROM task WHERE note <> ?";
    for (int round = 0; round < 2; round++) {
      execute("SET app.tenant = '1'");
      assertThat(read(ROWS - 100, sql, "")).isEqualTo(ROWS);
      execute("SET app.tenant = '3'");
      assertThat(read(20, sql, "")).isLessThan(FEW);
      assertThat(read(20, "SELECT note FROM task")).isLessThan(FEW);
    }
    execute("SET app.tenant = 'none'");
    assertThatThrownBy(() -> query(sql, "")).hasMessageContaining("invalid input syntax");
    execute("RESET ROLE");
    assertThat(query(sql, "")).hasSize(ROWS);
  }

  @Test
  void aTableThatTheValuesRuleOutStillNeedsItsPrivilege() throws SQLException {
    execute("SET ROLE app");
    execute("SET app.tenant = '3'");
    assertThatThrownBy(
            () -> query("SELECT id FROM task WHERE ? OR owner IN (SELECT id FROM person)", true))
        .hasMessageContaining("permission denied for table person");
  }

  @Test
  void forUpdateIsRefusedInAReadOnlyTransactionWhateverTheValues() throws SQLException {
    execute("SET default_transaction_read_only = on");
    assertThatThrownBy(() -> query("SELECT id FROM task WHERE ? AND owner = 1 FOR UPDATE", false))
        .hasMessageContaining("read-only transaction");
  }

  @Test
  void noRoutineIsCalledForAPlan() throws SQLException {
    execute("CREATE SEQUENCE calls");
    execute(
        "CREATE FUNCTION counted(n int) RETURNS int STABLE LANGUAGE plpgsql"
            + " AS 'BEGIN PERFORM nextval(''calls''); RETURN n; END'");
    query("EXPLAIN SELECT note FROM task WHERE owner > counted(?) OR counted(?) = 1", 1, 1);
    assertThat(query("SELECT nextval('calls')")).containsExactly("1");
  }

  @Test
  void anErrorOfAValueIsRaisedOnlyIfARowNeedsIt() throws SQLException {
    String sql = "SELECT id FROM task WHERE owner = 3 AND CASE WHEN id < ? THEN 1 / ? = 1 END";
    assertThat(query(sql, 0, 0)).isEmpty();
    assertThat(query(sql, 4, 1)).containsExactly("3");
    assertThatThrownBy(() -> query(sql, 4, 0)).hasMessageContaining("division by zero");
  }

  @Test
  void simpleQueriesOfOneShapeGetThePlansOfTheirConstants() throws SQLException {
    connection.close();
    connection = connect("&preferQueryMode=simple");
    String sql = "SELECT note AS shaped FROM task WHERE tenant = ";
    for (int round = 0; round < 3; round++) {
      assertThat(read(ROWS - 100, sql + 1)).isEqualTo(ROWS);
      for (int tenant = 2; tenant <= 6; tenant++) {
        assertThat(read(20, sql + tenant)).isLessThan(FEW);
      }
    }
    assertThat(plans("shaped")).isBetween(1L, 5L);
  }

  @Test
  void statementsOfRoutinesGetThePlansOfTheirVariables() throws SQLException {
    execute(
        """
        CREATE FUNCTION notes(wanted text, who int) RETURNS SETOF text LANGUAGE plpgsql AS $$
        BEGIN
          RETURN QUERY SELECT note FROM task WHERE state = wanted AND (who IS NULL OR owner = who);
        END $$
        """);
    String sql = "SELECT * FROM notes(?, ?::int)";
    for (int round = 0; round < 2; round++) {
      assertThat(read(ROWS - 20, sql, "done", null)).isEqualTo(ROWS);
      assertThat(read(20, sql, "open", null)).isLessThan(FEW);
      assertThat(read(10, sql, "done", 5)).isLessThan(FEW);
    }
  }

  @Test
  void changesAndCursorsGetThePlansOfTheirValues() throws SQLException {
    connection.setAutoCommit(false);
    String update = "UPDATE task SET note = note WHERE ?::int IS NULL OR owner = ? RETURNING id";
    assertThat(read(10, update, 5, 5)).isLessThan(FEW);
    try (PreparedStatement declare =
        connection.prepareStatement("DECLARE c CURSOR FOR SELECT note FROM task WHERE state = ?")) {
      declare.setString(1, "open");
      declare.execute();
    }
    assertThat(read(20, "FETCH ALL FROM c")).isLessThan(FEW);
    connection.rollback();
  }

  @Test
  void variantsFollowChangesOfTheSchema() throws SQLException {
    execute("CREATE TABLE moving (id int PRIMARY KEY, a int, b int)");
    execute("INSERT INTO moving SELECT i, i, i FROM generate_series(1, 2000) i");
    execute("ANALYZE moving");
    String sql = "SELECT b FROM moving WHERE ?::int IS NULL OR a = ?";
    assertThat(read(1, sql, 5, 5)).isEqualTo(2000);
    connection.setAutoCommit(false);
    execute("CREATE INDEX moving_a ON moving (a)");
    assertThat(read(1, sql, 5, 5)).isLessThan(FEW);
    connection.rollback();
    connection.setAutoCommit(true);
    assertThat(read(1, sql, 6, 6)).isEqualTo(2000);
    execute("CREATE INDEX moving_a ON moving (a)");
    assertThat(read(1, sql, 7, 7)).isLessThan(FEW);
    execute("DROP INDEX moving_a");
    assertThat(query(sql, 8, 8)).containsExactly("8");
  }

  @Test
  void anOptionalConditionPrunesPartitions() throws SQLException {
    execute("CREATE TABLE parted (k int, n int, PRIMARY KEY (k, n)) PARTITION BY LIST (k)");
    execute("CREATE TABLE parted_0 PARTITION OF parted FOR VALUES IN (0)");
    execute("CREATE TABLE parted_1 PARTITION OF parted FOR VALUES IN (1)");
    execute("INSERT INTO parted SELECT i % 2, i FROM generate_series(1, 200) i");
    String sql = "SELECT n FROM parted WHERE ?::int IS NULL OR k = ?::int";
    assertThat(read(100, sql, 0, 0)).isEqualTo(100);
    assertThat(query(sql, 1, 1)).hasSize(100).contains("1");
    assertThat(query(sql, null, null)).hasSize(200);
  }

  @Test
  void similarValuesShareAPlan() throws SQLException {
    for (int i = 0; i < 200; i++) {
      query("SELECT note AS similar_values FROM task WHERE owner BETWEEN ? AND ?", i, i + 3);
      query("SELECT note AS by_key FROM task WHERE id = ? AND (? OR state = ?)", i, i < 9, "open");
    }
    assertThat(plans("similar_values")).isBetween(1L, 4L);
    assertThat(plans("by_key")).isEqualTo(1);
  }

  @Test
  void planCacheModeForcesEitherKind() throws SQLException {
    String sql = "SELECT note AS forced FROM task WHERE state = ?";
    execute("SET plan_cache_mode = force_generic_plan");
    assertThat(read(20, sql, "open")).isEqualTo(ROWS);
    assertThat(plans("forced")).isEqualTo(1);
    execute("SET plan_cache_mode = force_custom_plan");
    for (int i = 0; i < 5; i++) {
      assertThat(read(20, sql, "open")).isLessThan(FEW);
    }
    assertThat(plans("forced")).isEqualTo(6);
  }

  @Test
  void explainShowsThePlanAndTheRowsOfTheValues() throws SQLException {
    execute("PREPARE shown AS SELECT note FROM task WHERE tenant = $1");
    assertThat(query("EXPLAIN EXECUTE shown (3)").toString())
        .contains("Index Scan using task_tenant_idx on task  (rows=20)");
    assertThat(query("EXPLAIN EXECUTE shown (1)").toString())
        .contains("Table Scan on task  (rows=19900)");
  }

  /// More combinations than a statement keeps variants, in random order.
  @Test
  void variantsAnswerAsTheGenericPlanDoes() throws SQLException {
    execute(
        """
        PREPARE search (int, text, int, bool, int, int, text) AS
        SELECT count(*) || ' ' || coalesce(sum(t.id), 0)
        FROM task t LEFT JOIN person p ON p.id = t.owner AND ($5 IS NULL OR p.id > $5)
        WHERE t.id <= 1200 AND ($1 IS NULL OR owner < $1) AND state = coalesce($2, state)
          AND NOT ($3 > 0 AND tenant <> $3) AND (urgent = $4 OR $4 IS NULL)
          AND CASE WHEN $6 = 1 THEN p.id IS NULL WHEN $6 = 2 THEN p.id IS NOT NULL ELSE true END
          AND ($7 IS NULL OR title LIKE $7)
        """);
    List<List<String>> choices =
        List.of(
            List.of("NULL", "3", "900"),
            List.of("NULL", "'open'", "'done'"),
            List.of("NULL", "0", "1", "2"),
            List.of("NULL", "true", "false"),
            List.of("NULL", "500"),
            List.of("NULL", "1", "2"),
            List.of("NULL", "'task\\_1%'", "'%7'"));
    Random random = new Random(1);
    for (int i = 0; i < 3 * PlanVariants.VARIANTS_MAX; i++) {
      String sql =
          choices.stream()
              .map(it -> it.get(random.nextInt(it.size())))
              .collect(Collectors.joining(", ", "EXECUTE search (", ")"));
      execute("SET plan_cache_mode = force_generic_plan");
      List<String> expected = query(sql);
      execute("RESET plan_cache_mode");
      assertThat(query(sql)).as(sql).isEqualTo(expected);
    }
  }

  /// A table of keys, and a statement and a routine that join three of them to an empty table.
  private List<String> joinsWithEmptyTable(String name) throws SQLException {
    execute("CREATE TABLE %s (id int PRIMARY KEY, n int)".formatted(name));
    String join =
        "SELECT g.n FROM person p JOIN %s g ON g.id = p.id + 1 WHERE p.id BETWEEN 1 AND 20"
            .formatted(name);
    execute(
        "CREATE FUNCTION %s() RETURNS SETOF int LANGUAGE plpgsql AS 'BEGIN RETURN QUERY %s; END'"
            .formatted(name, join));
    return List.of(join, "SELECT * FROM " + name + "()");
  }

  @Test
  void plansFollowATableThatGrowsAfterItsAnalysis() throws SQLException {
    List<String> statements = joinsWithEmptyTable("analysed_empty");
    execute("ANALYZE analysed_empty");
    for (String sql : statements) {
      assertThat(query(sql)).isEmpty();
    }
    connection.setAutoCommit(false);
    execute("INSERT INTO analysed_empty SELECT i, i FROM generate_series(1, 10000) i");
    for (int committed = 0; committed < 2; committed++) {
      for (String sql : statements) {
        assertThat(read(20, sql)).as(sql).isLessThan(FEW);
      }
      connection.commit();
    }
  }

  @Test
  void plansFollowATableThatWasNeverAnalysed() throws Exception {
    List<String> statements = joinsWithEmptyTable("never_analysed");
    for (String sql : statements) {
      assertThat(query(sql)).isEmpty();
    }
    String lines =
        IntStream.range(0, 10_000).mapToObj(i -> i + "\t1\n").collect(Collectors.joining());
    connection
        .unwrap(PGConnection.class)
        .getCopyAPI()
        .copyIn("COPY never_analysed FROM STDIN", new StringReader(lines));
    for (String sql : statements) {
      assertThat(read(20, sql)).as(sql).isLessThan(FEW);
    }
    assertThat(query("EXPLAIN TABLE never_analysed").getFirst()).doesNotContain("(rows=1000)");
  }

  @Test
  void rowsThatWereRolledBackDoNotCount() throws SQLException {
    execute("CREATE TABLE undone (id int PRIMARY KEY)");
    connection.setAutoCommit(false);
    execute("INSERT INTO undone SELECT generate_series(1, 5000)");
    assertThat(query("EXPLAIN TABLE undone").getFirst()).doesNotContain("(rows=1000)");
    connection.rollback();
    assertThat(query("EXPLAIN TABLE undone").getFirst()).contains("(rows=1000)");
  }

  @Test
  void anAnalysisThatFindsAsManyRowsStillRenewsPlans() throws SQLException {
    execute("CREATE TABLE shifting (id int PRIMARY KEY, a int, b int)");
    execute("CREATE INDEX ON shifting (a)");
    execute("INSERT INTO shifting SELECT i, 1, i FROM generate_series(1, 3000) i");
    execute("ANALYZE shifting");
    String sql = "SELECT b FROM shifting WHERE a = 1";
    assertThat(read(3000, sql)).isEqualTo(3000);
    execute("UPDATE shifting SET a = id");
    execute("ANALYZE shifting");
    assertThat(read(1, sql)).isLessThan(FEW);
  }
}
