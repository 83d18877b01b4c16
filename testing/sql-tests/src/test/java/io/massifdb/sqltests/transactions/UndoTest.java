package io.massifdb.sqltests.transactions;

import static io.massifdb.sqltests.TestCluster.rows;
import static io.massifdb.sqltests.TestCluster.run;
import static io.massifdb.testkit.Await.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.massifdb.sqltests.TestCluster;
import java.io.StringWriter;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.postgresql.PGConnection;

/// Statements of the present that read a table AS OF SYSTEM TIME. In their texts `@` stands for the
/// clause of the last moment that a test has marked.
class UndoTest {
  @RegisterExtension static final TestCluster CLUSTER = TestCluster.shared();

  private static final List<String> ORIGINAL = List.of("1|a", "2|b", "3|c");

  private Connection one;
  private String clause = "";

  @BeforeEach
  void fill() throws SQLException {
    one = CLUSTER.connect(0);
    run(
        one,
        "DROP SCHEMA IF EXISTS u CASCADE; CREATE SCHEMA u; SET search_path = u",
        "CREATE TABLE t (id int PRIMARY KEY, v text)",
        "INSERT INTO t VALUES (1, 'a'), (2, 'b'), (3, 'c')");
    mark();
  }

  @AfterEach
  void close() throws SQLException {
    one.close();
  }

  private void mark() throws SQLException {
    String now = rows(one, "SELECT massif_cluster_time()").getFirst();
    clause = " AS OF SYSTEM TIME '" + now + "' ";
  }

  private void execute(String... statements) throws SQLException {
    for (String sql : statements) {
      run(one, sql.replace("@", clause));
    }
  }

  private List<String> ask(String sql) throws SQLException {
    return rows(one, sql.replace("@", clause));
  }

  private void fails(String state, String sql) {
    assertThatThrownBy(() -> execute(sql), "%s", sql)
        .hasFieldOrPropertyWithValue("SQLState", state);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "DELETE FROM t; INSERT INTO t SELECT * FROM t @",
        "TRUNCATE t; INSERT INTO t TABLE t @",
        "DELETE FROM t WHERE id > 1; INSERT INTO t SELECT * FROM t @ WHERE id NOT IN (SELECT id"
            + " FROM t)",
        "DELETE FROM t WHERE id = 2; INSERT INTO t SELECT (o).* FROM t o @ ON CONFLICT DO NOTHING",
        "UPDATE t SET v = 'x'; UPDATE t SET v = old.v FROM t @ AS old WHERE old.id = t.id",
        "UPDATE t SET v = 'x'; UPDATE t SET v = (SELECT v FROM t AS old @ WHERE old.id = t.id)",
        "UPDATE t SET v = 'x' WHERE id = 2; UPDATE t SET v = (SELECT v FROM t @ WHERE id = 2) WHERE"
            + " id = 2",
        "INSERT INTO t VALUES (4, 'a'); DELETE FROM t USING t old @ WHERE old.v = t.v AND old.id <"
            + " t.id",
        "INSERT INTO t VALUES (4, 'a'); DELETE FROM t WHERE NOT EXISTS (SELECT FROM t o @ WHERE"
            + " o.id = t.id)",
        "DELETE FROM t; WITH old AS (SELECT * FROM t @) INSERT INTO t SELECT * FROM old",
        "DELETE FROM t; WITH k (id) AS (VALUES (1), (2), (3)) INSERT INTO t SELECT * FROM k NATURAL"
            + " JOIN t @",
        "DROP TABLE t; CREATE TABLE t AS SELECT * FROM t @",
        "DROP TABLE t; SELECT * INTO t FROM t @",
        "DELETE FROM t; PREPARE p (int) AS INSERT INTO t SELECT * FROM t @ WHERE id >= $1; EXECUTE"
            + " p (1)",
        "DELETE FROM t; EXPLAIN ANALYZE INSERT INTO t SELECT * FROM t @",
        "DELETE FROM t WHERE id = 1; UPDATE t SET v = 'x';"
            + " MERGE INTO t USING t @ o ON o.id = t.id WHEN MATCHED THEN UPDATE SET v = o.v"
            + " WHEN NOT MATCHED THEN INSERT VALUES (o.id, o.v)"
      })
  void aMistakeIsUndoneAloneAndInABlock(String script) throws SQLException {
    String[] statements = script.split("; ", -1);
    execute("BEGIN");
    execute(statements);
    assertThat(ask("TABLE t ORDER BY id")).isEqualTo(ORIGINAL);
    execute("ROLLBACK", "DEALLOCATE ALL");
    execute(statements);
    assertThat(ask("TABLE t ORDER BY id")).isEqualTo(ORIGINAL);
  }

  @Test
  void theClauseCoversOneTableUnlessItStandsAloneInAQuery() throws SQLException {
    execute("DELETE FROM t WHERE id = 2");
    String first = clause;
    assertThat(ask("SELECT id FROM t @ WHERE id NOT IN (SELECT id FROM t)")).isEmpty();
    assertThat(ask("(SELECT id FROM t @ WHERE id NOT IN (SELECT id FROM t))")).containsExactly("2");
    assertThat(ask("SELECT o.id, n FROM (TABLE t @) o LEFT JOIN t n USING (id) WHERE o.id = 2"))
        .containsExactly("2|null");
    assertThat(ask("(SELECT o FROM (VALUES (7)) k (id) LEFT JOIN t o @ USING (id))"))
        .containsExactly("null");
    mark();
    execute("DELETE FROM t");
    assertThat(ask("TABLE t" + first + "EXCEPT TABLE t @")).containsExactly("2|b");
    assertThat(ask("(SELECT count(*) FROM t @)")).containsExactly("2");
    assertThat(ask("(SELECT count(*) FROM pg_class @ WHERE oid = 't'::regclass)"))
        .containsExactly("1");
  }

  @Test
  void conditionsReachTheIndexesOfThatTime() throws SQLException {
    for (String condition : List.of("id = 2", "id IN (2, 7)", "2::int8 <= id AND v < 'c'")) {
      String query = "(SELECT v FROM t @ WHERE " + condition + ")";
      assertThat(ask(query)).containsExactly("b");
      assertThat(String.join("", ask("EXPLAIN " + query))).containsPattern("WHERE .*id");
    }
  }

  @Test
  void thePastHasItsOwnColumnsAndTypes() throws SQLException {
    execute(
        "CREATE TYPE mood AS ENUM ('sad', 'fine'); CREATE TYPE gone AS ENUM ('x')",
        "CREATE DOMAIN amount AS int",
        "CREATE TABLE w (id int GENERATED ALWAYS AS IDENTITY PRIMARY KEY, m mood, ms mood[], g"
            + " gone, a amount, n int, d int)",
        "INSERT INTO w VALUES (DEFAULT, 'sad', '{sad}', 'x', -1, 5, 6)");
    mark();
    execute(
        "DELETE FROM w",
        "ALTER TYPE mood RENAME VALUE 'sad' TO 'blue'; ALTER TYPE mood ADD VALUE 'low' BEFORE"
            + " 'blue'",
        "DROP TYPE gone CASCADE",
        "ALTER DOMAIN amount ADD CHECK (VALUE > 0)",
        "ALTER TABLE w DROP d, ALTER n TYPE text, ADD e int DEFAULT 9",
        "ALTER TABLE w RENAME n TO k; CREATE INDEX ON w (k)");
    assertThat(ask("(TABLE w @)")).containsExactly("1|blue|{blue}|x|-1|5|6");
    fails("23514", "INSERT INTO w (a) SELECT a FROM w @");
    fails("42703", "INSERT INTO w (e) SELECT e FROM w @");
    assertThat(
            ask(
                "INSERT INTO w (id, m, ms, k) OVERRIDING SYSTEM VALUE SELECT id, m, ms, n FROM w @"
                    + " WHERE m > 'low' RETURNING *"))
        .containsExactly("1|blue|{blue}|null|5|9");
  }

  @Test
  void compositeValuesKeepTheirTypeWhileItsFieldsDo() throws SQLException {
    execute(
        "CREATE TYPE mood AS ENUM ('sad'); CREATE TYPE pair AS (m mood, n int)",
        "CREATE TYPE moods AS RANGE (subtype = mood)",
        "CREATE TABLE w (p pair, ps pair[], r moods)",
        "INSERT INTO w VALUES ('(sad,1)', ARRAY['(sad,2)'::pair], '[sad,sad]')");
    mark();
    execute("DROP TABLE w", "ALTER TYPE mood RENAME VALUE 'sad' TO 'blue'");
    assertThat(ask("(SELECT p, ps[1], r FROM w @)"))
        .containsExactly("(blue,1)|(blue,2)|[blue,blue]");
    execute("ALTER TYPE pair DROP ATTRIBUTE n");
    assertThat(ask("(SELECT p, pg_typeof(p) FROM w @)")).containsExactly("(sad,1)|text");
  }

  @Test
  void aCopyDependsOnNoDroppedExtensionOrCollation() throws SQLException {
    execute(
        "CREATE EXTENSION citext; CREATE COLLATION own (provider = icu, locale = 'de')",
        "CREATE TABLE w (c citext, k text COLLATE own); INSERT INTO w VALUES ('Ab', 'Cd')");
    mark();
    execute(
        "DROP TABLE w; DROP EXTENSION citext; DROP COLLATION own", "CREATE TABLE w AS TABLE w @");
    assertThat(ask("TABLE w")).containsExactly("Ab|Cd");
    assertThat(
            ask(
                "SELECT data_type, collation_name FROM information_schema.columns"
                    + " WHERE table_schema = 'u' AND table_name = 'w'"))
        .containsExactly("text|null", "text|null");
  }

  @Test
  void partitionsAndViewsAreThoseOfThatTime() throws SQLException {
    execute(
        "CREATE TABLE p (id int PRIMARY KEY, v text) PARTITION BY LIST (id)",
        "CREATE TABLE p1 PARTITION OF p FOR VALUES IN (1)",
        "CREATE TABLE p2 PARTITION OF p FOR VALUES IN (2)",
        "INSERT INTO p VALUES (1, 'a'), (2, 'b')",
        "CREATE FUNCTION counted() RETURNS int8 STABLE LANGUAGE plpgsql"
            + " AS 'BEGIN RETURN (SELECT count(*) FROM t); END'",
        "CREATE VIEW seen AS SELECT id, counted() FROM p",
        "CREATE SEQUENCE s; CREATE VIEW drawing AS SELECT nextval('s')");
    mark();
    execute(
        "DELETE FROM t; DROP VIEW seen",
        "DROP TABLE p1; ALTER TABLE p DETACH PARTITION p2",
        "ALTER TABLE t ADD CHECK (id > 0); CREATE TABLE rest PARTITION OF p DEFAULT",
        "INSERT INTO p SELECT * FROM p @");
    assertThat(ask("TABLE rest ORDER BY 1")).containsExactly("1|a", "2|b");
    assertThat(ask("(TABLE seen @ ORDER BY 1)")).containsExactly("1|3", "2|3");
    assertThat(ask("(TABLE ONLY p @)")).isEmpty();
    fails("25006", "(TABLE drawing @)");
    fails("42809", "(TABLE s @)");
    fails("42P01", "(TABLE rest @)");
  }

  @Test
  void copyReadsThePast() throws Exception {
    execute("DROP TABLE t");
    for (String source : List.of("t @", "t (id, v) @", "t @ (id, v)", "(SELECT * FROM t @)")) {
      StringWriter text = new StringWriter();
      one.unwrap(PGConnection.class)
          .getCopyAPI()
          .copyOut("COPY " + source.replace("@", clause) + " TO STDOUT (DELIMITER '|')", text);
      assertThat(text.toString().lines()).containsExactlyElementsOf(ORIGINAL);
    }
  }

  @Test
  void routinesAndCursorsReadThePast() throws SQLException {
    execute(
        "DELETE FROM t",
        """
        DO $$ DECLARE r record; n int := (SELECT count(*) FROM t @); BEGIN
          FOR r IN (SELECT id FROM t @ WHERE id <= n) LOOP
            INSERT INTO t SELECT * FROM t @ WHERE id = r.id;
            COMMIT;
          END LOOP;
        END $$\
        """);
    assertThat(ask("TABLE t ORDER BY id")).isEqualTo(ORIGINAL);
    execute("BEGIN", "DECLARE c CURSOR WITH HOLD FOR (TABLE t @ ORDER BY id)", "DELETE FROM t");
    assertThat(ask("FETCH 1 FROM c")).containsExactly("1|a");
    execute("COMMIT");
    assertThat(ask("FETCH ALL FROM c")).containsExactly("2|b", "3|c");
  }

  @Test
  void anIntervalCountsFromEachRun() throws SQLException {
    String count = "(SELECT count(*) FROM t AS OF SYSTEM TIME '-1ms')";
    execute(
        "CREATE FUNCTION inlined() RETURNS SETOF int8 STABLE LANGUAGE sql AS $$" + count + "$$");
    execute(
        "CREATE FUNCTION kept() RETURNS int8 LANGUAGE plpgsql AS $$BEGIN RETURN "
            + count
            + "; END$$");
    try (PreparedStatement prepared = one.prepareStatement(count)) {
      for (int rows = 4; rows < 12; rows++) {
        execute("INSERT INTO t VALUES (" + rows + ")");
        mark();
        try (var result = prepared.executeQuery()) {
          assertThat(result.next()).isTrue();
          assertThat(result.getInt(1)).isEqualTo(rows);
        }
        assertThat(ask("SELECT *, kept() FROM inlined()")).containsExactly(rows + "|" + rows);
      }
    }
  }

  @Test
  void aStatementThatIsPlannedAgainKeepsItsMoment() throws Exception {
    execute("CREATE TABLE counted (n int8)");
    String waiting =
        "SELECT 1 FROM pg_locks WHERE relation = 'u.counted'::regclass AND NOT granted";
    try (Connection other = CLUSTER.connect(0);
        var threads = Executors.newVirtualThreadPerTaskExecutor()) {
      run(other, "BEGIN", "ALTER TABLE u.counted ADD added int", "INSERT INTO u.t VALUES (4)");
      var insert =
          threads.submit(() ->
              ask(
                  "INSERT INTO counted SELECT count(*) FROM t AS OF SYSTEM TIME '-1us' RETURNING"
                      + " *"));
      await("the insert waits for the table")
          .until(() -> insert.isDone() || !rows(other, waiting).isEmpty());
      run(other, "COMMIT");
      assertThat(insert.get()).containsExactly("3|null");
    }
  }

  @Test
  void thePastReadTakesNoLocksAndCausesNoConflict() throws SQLException {
    execute("CREATE TABLE copied (LIKE t)", "BEGIN", "INSERT INTO copied TABLE t @");
    try (Connection other = CLUSTER.connect(1)) {
      run(other, "SET lock_timeout = '10s'", "UPDATE u.t SET v = 'x'", "BEGIN", "LOCK u.t");
      execute("INSERT INTO copied TABLE t @");
      run(other, "SELECT count(*) FROM u.copied", "DROP TABLE u.t", "COMMIT");
    }
    execute("COMMIT");
    assertThat(ask("SELECT count(*) FROM copied WHERE v <> 'x'")).containsExactly("6");
  }

  @Test
  void ownWritesStayUnseenEvenWhereTheyHaveLeftTheGateway() throws SQLException {
    execute("BEGIN", "INSERT INTO t SELECT n, repeat('x', 9000) FROM generate_series(4, 2000) n");
    mark();
    execute("DELETE FROM t WHERE id NOT IN (SELECT id FROM t @)", "COMMIT");
    assertThat(ask("TABLE t ORDER BY id")).isEqualTo(ORIGINAL);
  }

  @Test
  void whatCannotBeRightIsRefused() throws SQLException {
    for (String sql :
        List.of(
            "CREATE VIEW d AS SELECT * FROM (TABLE t @) o",
            "CREATE MATERIALIZED VIEW d AS TABLE t @",
            "CREATE POLICY d ON t USING (id IN (SELECT id FROM t @))",
            "CREATE FUNCTION d() RETURNS int8 RETURN (SELECT count(*) FROM t @)",
            "INSERT INTO t SELECT a.* FROM t a JOIN t b ON false @",
            "INSERT INTO t SELECT * FROM (TABLE t) o @",
            "INSERT INTO t @ VALUES (9)",
            "DELETE FROM t @",
            "COPY t @ FROM STDIN",
            "WITH w AS (TABLE t) INSERT INTO t TABLE w @",
            "(SELECT * FROM t @ FOR UPDATE)",
            "DO $$BEGIN PERFORM * FROM t @; END$$",
            "DECLARE c CURSOR WITH HOLD FOR TABLE t @")) {
      fails("0A000", sql);
    }
    fails("22023", "INSERT INTO t TABLE t AS OF SYSTEM TIME '2999-01-01'");
    execute("BEGIN @");
    fails("0A000", "(TABLE t @)");
    execute("ROLLBACK");
  }
}
