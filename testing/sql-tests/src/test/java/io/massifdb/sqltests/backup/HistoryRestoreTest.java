package io.massifdb.sqltests.backup;

import static io.massifdb.sqltests.TestCluster.rows;
import static io.massifdb.sqltests.TestCluster.run;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.massifdb.server.node.Node;
import io.massifdb.sqltests.TestCluster;
import io.massifdb.txnlayer.IsolationLevel;
import io.massifdb.txnlayer.Transaction;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLWarning;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/// Clones, and tables that come back from the history. In statements `@` stands for the name of the
/// test's database, which is also that of the role that owns it.
@Timeout(60)
class HistoryRestoreTest {
  @RegisterExtension static final TestCluster CLUSTER = new TestCluster(1);

  private static final AtomicInteger NUMBERS = new AtomicInteger();

  private final String name = "h" + NUMBERS.incrementAndGet();
  private Connection admin;
  private Connection owner;

  @BeforeEach
  void connect() throws SQLException {
    try (Connection first = CLUSTER.connect(0)) {
      sql(
          first,
          "CREATE ROLE @ LOGIN CREATEDB",
          "CREATE ROLE @_other LOGIN CREATEDB",
          "CREATE DATABASE @ OWNER @");
    }
    admin = open("massif", "@");
    owner = open("@", "@");
  }

  @AfterEach
  void close() throws SQLException {
    owner.close();
    admin.close();
  }

  @Test
  void aCloneHasEverythingAndOutlivesItsTemplate() throws SQLException {
    sql(
        owner,
        "CREATE SCHEMA s",
        "CREATE TYPE s.mood AS ENUM ('calm', 'wild')",
        "CREATE TABLE t (id serial PRIMARY KEY, m s.mood, ms s.mood[], r regclass, v text UNIQUE)",
        "CREATE TABLE p (k int, t int REFERENCES t) PARTITION BY LIST (k)",
        "CREATE TABLE p1 PARTITION OF p FOR VALUES IN (1)",
        "CREATE INDEX ON p (t)",
        "INSERT INTO t (m, ms, r, v) VALUES ('wild', '{calm}', 'p', 'a')",
        "INSERT INTO t (id, v) VALUES (50, 'b')",
        "INSERT INTO p VALUES (1, 1)",
        "CREATE MATERIALIZED VIEW mv AS SELECT count(*) FROM t",
        "CREATE VIEW w AS SELECT v FROM t",
        "CREATE SEQUENCE q START 7",
        "SELECT setval('q', 20, false), lo_from_bytea(4711, 'abc')",
        "COMMENT ON TABLE t IS 'kept'",
        "CREATE PUBLICATION pub FOR TABLE t",
        "GRANT SELECT ON w TO @_other",
        "ALTER DEFAULT PRIVILEGES GRANT SELECT ON TABLES TO @_other",
        "ALTER DATABASE @ SET work_mem = '9MB'",
        "REVOKE CONNECT ON DATABASE @ FROM PUBLIC",
        "CREATE TEMP TABLE scratch (a int)",
        "BEGIN",
        "INSERT INTO t (id, v) VALUES (60, 'uncommitted')");
    sql(admin, "CREATE DATABASE @_2 TEMPLATE @ OWNER @ CONNECTION LIMIT 5");
    sql(owner, "COMMIT");
    close();
    try (Connection clone = open("@", "@_2");
        Connection other = open("@_other", "@_2")) {
      sql(clone, "DROP DATABASE @", "CREATE TABLE later ()");
      assertThat(rows(clone, "TABLE t"))
          .containsExactly("1|wild|{calm}|p|a", "50|null|null|null|b");
      assertThat(rows(clone, "SELECT nextval('t_id_seq'), nextval('q'), (TABLE mv)"))
          .containsExactly("2|20|2");
      assertThat(
              rows(
                  clone,
                  "SELECT obj_description('t'::regclass), encode(lo_get(4711), 'escape'), tablename"
                      + " FROM pg_publication_tables"))
          .containsExactly("kept|abc|t");
      assertThat(
              rows(
                  clone,
                  "SELECT current_setting('work_mem') = '9MB', datconnlimit FROM pg_database WHERE"
                      + " datname = current_database()"))
          .containsExactly("f|5");
      assertThat(rows(clone, "CHECK TABLE t, p1")).isEmpty();
      refused(clone, "23503", "DELETE FROM t");
      assertThat(rows(other, "TABLE w")).containsExactlyInAnyOrder("a", "b");
      assertThat(rows(other, "TABLE later")).isEmpty();
      refused(other, "42501", "TABLE t");
    }
  }

  @Test
  void onlyOwnersCloneWhatIsNoTemplate() throws SQLException {
    String then = moment();
    try (Connection other = open("@_other", "@")) {
      refused(other, "42501", "CREATE DATABASE @_2 TEMPLATE @");
      sql(owner, "ALTER DATABASE @ IS_TEMPLATE true");
      refused(other, "42501", "CREATE DATABASE @_2 TEMPLATE @" + then);
      sql(other, "CREATE DATABASE @_2 TEMPLATE @", "CREATE DATABASE @_3 TEMPLATE template0");
      assertThat(rows(other, "SELECT datname FROM pg_database WHERE datistemplate"))
          .contains(name)
          .doesNotContain(name + "_2");
    }
    refused(admin, "42809", "DROP DATABASE @");
    refused(owner, "42P04", "CREATE DATABASE @_2 TEMPLATE @");
    refused(owner, "3D000", "CREATE DATABASE @_4 TEMPLATE nowhere");
    refused(owner, "22023", "CREATE DATABASE @_4 TEMPLATE @ AS OF SYSTEM TIME '2999-01-01'");
    refused(owner, "42601", "CREATE DATABASE @_4 TEMPLATE @ FAST true");
    sql(owner, "BEGIN");
    refused(owner, "25001", "CREATE DATABASE @_4 TEMPLATE @");
  }

  @Test
  void aCloneOfThePastHasTodaysRights() throws SQLException {
    sql(
        admin,
        "CREATE TABLE secret AS SELECT 1 a",
        "CREATE TABLE open AS SELECT 1 a",
        "GRANT SELECT ON secret, open TO @");
    String then = moment();
    sql(admin, "REVOKE SELECT ON secret FROM @", "UPDATE open SET a = 2");
    refused(owner, "42501", "CREATE DATABASE @_2 TEMPLATE @" + then);
    sql(admin, "GRANT pg_read_history TO @");
    sql(owner, "CREATE DATABASE @_2 TEMPLATE @" + then);
    try (Connection clone = open("@", "@_2")) {
      refused(clone, "42501", "TABLE secret");
      assertThat(rows(clone, "TABLE open")).containsExactly("1");
    }
    sql(
        admin,
        "ALTER TABLE open ENABLE ROW LEVEL SECURITY",
        "CREATE POLICY p ON open USING (a > 1)");
    refused(owner, "42501", "CREATE DATABASE @_3 TEMPLATE @" + then);
    close();
    try (Connection first = CLUSTER.connect(0)) {
      sql(
          first,
          "DROP DATABASE @",
          "CREATE DATABASE @ TEMPLATE @" + then,
          "RESTORE DATABASE @" + then + " WITH new_db_name = '@_3'");
    }
    for (String database : List.of("@", "@_3")) {
      try (Connection clone = open("@", database)) {
        assertThat(rows(clone, "TABLE open")).isEmpty();
      }
    }
  }

  @Test
  void aFormerMemberCannotReadThroughAClone() throws SQLException {
    sql(
        owner,
        "CREATE TABLE members AS SELECT '@_other'::name who",
        "CREATE TABLE docs AS SELECT 1 a",
        "ALTER TABLE docs ENABLE ROW LEVEL SECURITY",
        "CREATE POLICY p ON docs USING (current_user IN (TABLE members))",
        "GRANT SELECT ON docs, members TO PUBLIC");
    String then = moment();
    sql(owner, "DELETE FROM members");
    assertThat(warnings(owner, "CREATE DATABASE @_2 TEMPLATE @" + then)).contains("only its owner");
    assertThatThrownBy(() -> open("@_other", "@_2"))
        .hasFieldOrPropertyWithValue("SQLState", "42501");
  }

  @Test
  void aDroppedTableComesBackWithItsKeys() throws SQLException {
    sql(
        owner,
        "CREATE SEQUENCE shared",
        "CREATE TABLE up (id int PRIMARY KEY)",
        "CREATE TABLE t (id serial PRIMARY KEY, up int REFERENCES up, n int DEFAULT"
            + " nextval('shared') UNIQUE)",
        "CREATE TABLE down (t int REFERENCES t)",
        "CREATE TABLE loose (t int REFERENCES t)",
        "CREATE VIEW v AS TABLE t",
        "CREATE FUNCTION f() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN NEW.up := 1; RETURN NEW;"
            + " END'",
        "CREATE TRIGGER g BEFORE INSERT ON t FOR EACH ROW EXECUTE FUNCTION f()",
        "INSERT INTO up VALUES (1)",
        "INSERT INTO t DEFAULT VALUES",
        "INSERT INTO down VALUES (1)",
        "GRANT SELECT, UPDATE ON t TO @_other");
    String then = moment();
    sql(
        owner,
        "REVOKE UPDATE ON t FROM @_other",
        "DROP TABLE t CASCADE",
        "INSERT INTO loose VALUES (9)",
        "DELETE FROM up",
        "ALTER FUNCTION f RENAME TO renamed",
        "CREATE INDEX t_n_key ON up (id)");
    refused(owner, "23503", "RESTORE TABLE t" + then);
    refused(owner, "42P01", "TABLE t");
    sql(owner, "INSERT INTO up VALUES (1)");
    try (Connection other = open("@_other", "@")) {
      refused(other, "42501", "RESTORE TABLE t" + then);
      assertThat(warnings(owner, "RESTORE TABLE t" + then))
          .contains("loose_t_fkey", "NOT VALID", "view \"public.v\"", "t_n_key_restored");
      assertThat(rows(other, "TABLE t")).containsExactly("1|1|1");
      refused(other, "42501", "UPDATE t SET n = 0");
    }
    sql(owner, "RESTORE TABLE v" + then, "INSERT INTO t DEFAULT VALUES");
    assertThat(rows(owner, "SELECT * FROM v ORDER BY id")).containsExactly("1|1|1", "2|1|2");
    assertThat(rows(owner, "SELECT conname, convalidated FROM pg_constraint WHERE contype = 'f'"))
        .containsExactlyInAnyOrder("t_up_fkey|t", "down_t_fkey|t", "loose_t_fkey|f");
    refused(owner, "23503", "DELETE FROM up");
    refused(owner, "23503", "DELETE FROM t");
    refused(owner, "42P07", "RESTORE TABLE t" + then);
    refused(owner, "42P07", "RESTORE TABLE up" + then);
    assertThat(rows(owner, "CHECK TABLE t, down")).isEmpty();
  }

  @Test
  void aRoleThatLostItsRightsGetsNothingBack() throws SQLException {
    sql(
        admin,
        "CREATE SCHEMA s",
        "GRANT ALL ON SCHEMA s TO @",
        "CREATE TABLE up (id int PRIMARY KEY)",
        "GRANT REFERENCES ON up TO @");
    sql(
        owner,
        "CREATE TABLE taken ()",
        "CREATE TABLE s.t ()",
        "CREATE TABLE keyed (up int REFERENCES up)");
    String then = moment();
    sql(
        admin,
        "ALTER TABLE taken OWNER TO massif",
        "DROP TABLE taken, s.t, keyed",
        "REVOKE CREATE ON SCHEMA s FROM @",
        "REVOKE ALL ON up FROM @");
    for (String target : List.of("TABLE taken", "TABLE s.t", "TABLE keyed", "DATABASE @")) {
      refused(owner, "42501", "RESTORE " + target + then);
    }
    refused(owner, "42501", "RESTORE TABLE up" + then + " WITH new_table_name = 'mine'");
    sql(owner, "RESTORE TABLE keyed" + then + " WITH skip_missing_foreign_keys");
    sql(admin, "RESTORE TABLE taken" + then);
    refused(owner, "42501", "TABLE taken");
  }

  @Test
  void truncatedTablesKeepTheirNewRows() throws SQLException {
    sql(
        owner,
        "CREATE TYPE mood AS ENUM ('calm')",
        "CREATE TABLE t (id int GENERATED ALWAYS AS IDENTITY PRIMARY KEY, v text, m mood, gone int,"
            + " twice int GENERATED ALWAYS AS (2 * id) STORED)",
        "CREATE TABLE heap (t int REFERENCES t)",
        "INSERT INTO t (v, m) VALUES ('a', 'calm'), ('b', NULL)",
        "INSERT INTO heap VALUES (1), (1)",
        "CREATE FUNCTION f() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN NEW.v := ''fired''; RETURN"
            + " NEW; END'",
        "CREATE TRIGGER g BEFORE INSERT ON t FOR EACH ROW EXECUTE FUNCTION f()");
    String then = moment();
    sql(
        owner,
        "TRUNCATE t RESTART IDENTITY CASCADE",
        "INSERT INTO t DEFAULT VALUES",
        "INSERT INTO heap VALUES (NULL)",
        "ALTER TABLE t DROP gone, ADD n int DEFAULT 7",
        "CREATE INDEX ON t (v)",
        "ALTER TYPE mood RENAME VALUE 'calm' TO 'still'");
    refused(owner, "23505", "RESTORE TABLE t, heap" + then);
    sql(owner, "DELETE FROM t");
    refused(owner, "23503", "RESTORE TABLE heap" + then);
    assertThat(warnings(owner, "RESTORE TABLE heap, t" + then)).contains("\"gone\"");
    sql(owner, "INSERT INTO t DEFAULT VALUES");
    assertThat(rows(owner, "TABLE t"))
        .containsExactly("1|a|still|2|7", "2|b|null|4|7", "3|fired|null|6|7");
    assertThat(rows(owner, "TABLE heap")).containsExactlyInAnyOrder("1", "1", "null");
    assertThat(rows(owner, "CHECK TABLE t, heap")).isEmpty();
    refused(owner, "23505", "RESTORE TABLE heap" + then);
    sql(
        owner,
        "ALTER TABLE heap DROP CONSTRAINT heap_t_fkey, ALTER t TYPE numeric USING t / 100.0");
    refused(owner, "55000", "RESTORE TABLE heap" + then);
  }

  @Test
  void aRewriteIsNoTruncation() throws SQLException {
    sql(owner, "CREATE TABLE t (id int PRIMARY KEY)", "INSERT INTO t VALUES (1), (2)");
    String then = moment();
    sql(owner, "ALTER TABLE t ALTER id TYPE int USING id * 10");
    refused(owner, "42P07", "RESTORE TABLE t" + then);
    sql(owner, "TRUNCATE t");
    refused(owner, "55000", "RESTORE TABLE t" + then);
  }

  @Test
  void aTruncationIsFoundWhateverElseItsTransactionDid() throws SQLException {
    sql(owner, "CREATE TABLE t (id int PRIMARY KEY)");
    String empty = moment();
    sql(owner, "INSERT INTO t VALUES (1), (2)");
    refused(owner, "42P07", "RESTORE TABLE t" + empty);
    String then = moment();
    sql(owner, "TRUNCATE t; INSERT INTO t VALUES (3), (4); ALTER TABLE t ADD n int DEFAULT 7");
    assertThat(rows(owner, "SELECT operation FROM massif_table_changes('t') LIMIT 1"))
        .containsExactly("TRUNCATE");
    sql(owner, "ALTER TABLE t ALTER n TYPE int8", "ALTER TABLE t RENAME TO u");
    assertThat(warnings(owner, "RESTORE TABLE t" + then)).contains("\"public.u\"");
    assertThat(rows(owner, "TABLE u")).containsExactly("1|7", "2|7", "3|7", "4|7");
  }

  @Test
  void rowsStayAwayFromColumnsThatMeanSomethingElse() throws SQLException {
    for (String change :
        List.of(
            "ALTER a TYPE int USING a * 100",
            "ALTER b TYPE int USING b * 100",
            "ALTER b TYPE int8; ALTER TABLE t RENAME b TO c",
            "DROP b, ADD b int")) {
      for (String mistake : List.of("TRUNCATE t", "DROP TABLE part")) {
        refusedAfter(mistake, "ALTER TABLE t " + change);
      }
    }
    refusedAfter(
        "DROP TABLE part",
        "ALTER TABLE t RENAME a TO x; ALTER TABLE t RENAME b TO a; ALTER TABLE t RENAME x TO b");
    sql(owner, "CREATE TABLE heap AS SELECT 1 a");
    String then = moment();
    sql(owner, "TRUNCATE heap", "ALTER TABLE heap ADD id serial PRIMARY KEY");
    refused(owner, "55000", "RESTORE TABLE heap" + then);
  }

  private void refusedAfter(String mistake, String change) throws SQLException {
    sql(
        owner,
        "CREATE TABLE t (k int, a int, b int, PRIMARY KEY (k, a)) PARTITION BY LIST (k);"
            + " CREATE TABLE part PARTITION OF t DEFAULT; INSERT INTO t VALUES (1, 2, 3)");
    String then = moment();
    sql(owner, mistake, change);
    refused(owner, "55000", "RESTORE TABLE t" + then + " -- " + mistake + "; " + change);
    sql(owner, "DROP TABLE t");
  }

  @Test
  void aRenamedLabelKeepsItsMeaning() throws SQLException {
    sql(
        owner,
        "CREATE TYPE state AS ENUM ('open', 'it''s paid')",
        "CREATE TABLE plain AS SELECT 'open'::state s",
        "CREATE TABLE spelled (s state[] DEFAULT ARRAY['it''s paid'::state])",
        "CREATE TABLE filled AS SELECT 1 id",
        "ALTER TABLE filled ADD s state DEFAULT 'open'",
        "ALTER TABLE filled ALTER s DROP DEFAULT");
    String then = moment();
    sql(
        owner,
        "DROP TABLE plain, spelled",
        "TRUNCATE filled",
        "ALTER TYPE state RENAME VALUE 'open' TO 'due'",
        "ALTER TYPE state RENAME VALUE 'it''s paid' TO 'open'");
    refused(owner, "42710", "RESTORE TABLE spelled" + then);
    refused(owner, "42710", "RESTORE TABLE filled" + then + " WITH new_table_name = 'beside'");
    sql(owner, "RESTORE TABLE plain, filled" + then);
    assertThat(rows(owner, "(SELECT * FROM plain, filled, filled old" + then + ")"))
        .containsExactly("due|1|due|1|due");
    sql(owner, "ALTER TYPE state RENAME VALUE 'open' TO 'it''s paid'");
    sql(owner, "RESTORE TABLE spelled" + then);
  }

  @Test
  void typesMayHaveBeenRenamedButNotNarrowed() throws SQLException {
    sql(
        owner,
        "CREATE DOMAIN small AS int",
        "CREATE TYPE pair AS (a small)",
        "CREATE TABLE shape (a int)",
        "CREATE TABLE t (p pair, s shape)",
        "INSERT INTO t VALUES ('(5)', '(6)')");
    String then = moment();
    sql(
        owner,
        "DROP TABLE t",
        "ALTER TYPE pair RENAME TO couple",
        "ALTER DOMAIN small RENAME TO tiny",
        "ALTER DOMAIN tiny ADD CONSTRAINT c CHECK (VALUE < 3)");
    refused(owner, "42710", "RESTORE TABLE t" + then);
    sql(owner, "ALTER DOMAIN tiny DROP CONSTRAINT c", "RESTORE TABLE t" + then);
    assertThat(rows(owner, "SELECT *, pg_typeof(p), pg_typeof(s) FROM t"))
        .containsExactly("(5)|(6)|couple|shape");
  }

  @Test
  void aRestoreThatIsStoppedLeavesNothing() throws Exception {
    sql(owner, "CREATE TABLE dropped AS SELECT 1", "CREATE TABLE emptied AS SELECT 2");
    String restore = "RESTORE TABLE dropped, emptied" + moment();
    sql(owner, "DROP TABLE dropped", "TRUNCATE emptied", "SET statement_timeout = '300ms'");
    try (Connection blocker = open("@", "@");
        var threads = Executors.newSingleThreadExecutor()) {
      sql(blocker, "SET idle_in_transaction_session_timeout = '20s'", "BEGIN", "LOCK emptied");
      refused(owner, "57014", restore);
      sql(owner, "RESET statement_timeout");
      Future<?> cancelled = threads.submit(() -> refused(owner, "57014", restore));
      sql(admin, "CANCEL JOB " + waitingJob());
      cancelled.get();
      refused(owner, "42P01", "TABLE dropped");
      assertThat(rows(admin, "SELECT name FROM massif_internal.massif_history_holds")).isEmpty();

      Future<List<String>> paused = threads.submit(() -> rows(owner, restore));
      String job = waitingJob();
      sql(admin, "PAUSE JOB " + job, "RESUME JOB " + job);
      sql(blocker, "COMMIT");
      assertThat(paused.get().getFirst()).startsWith(job + "|succeeded|1|2|");
    }
    assertThat(rows(owner, "TABLE dropped UNION ALL TABLE emptied")).containsExactly("1", "2");
  }

  /// The id of the running job, once it waits for a lock.
  private String waitingJob() throws SQLException {
    while (rows(admin, "SELECT 1 FROM pg_locks WHERE NOT granted").isEmpty()) {
      run(admin, "SELECT pg_sleep(0.01)");
    }
    return rows(admin, "SELECT job_id FROM massif_internal.massif_jobs WHERE status = 'running'")
        .getFirst();
  }

  @Test
  void partitionsComeBackIntoTheirParent() throws SQLException {
    sql(
        owner,
        "CREATE TABLE p (id serial, day date, PRIMARY KEY (id, day)) PARTITION BY RANGE (day)",
        "CREATE TABLE p_early PARTITION OF p FOR VALUES FROM (MINVALUE) TO ('2020-01-01')",
        "CREATE TABLE rest PARTITION OF p DEFAULT",
        "CREATE INDEX by_day ON p (day)",
        "COMMENT ON INDEX by_day IS 'kept'",
        "CREATE FUNCTION f() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN RETURN NEW; END'",
        "CREATE TRIGGER g BEFORE INSERT ON p FOR EACH ROW EXECUTE FUNCTION f()",
        "INSERT INTO p (day) VALUES ('2019-01-01'), ('2021-01-01')");
    String then = moment();
    sql(
        owner,
        "DROP TABLE p_early",
        "TRUNCATE rest",
        "RESTORE TABLE p" + then,
        "RESTORE TABLE p" + then + " WITH new_table_name = 'old'");
    assertThat(
            rows(
                owner,
                "SELECT tableoid::regclass, id FROM p UNION ALL SELECT tableoid::regclass, id FROM"
                    + " old"))
        .containsExactlyInAnyOrder("p_early|1", "rest|2", "old_early|1", "old_rest|2");
    assertThat(rows(owner, "SELECT count(*) FROM pg_indexes WHERE tablename = 'p_early'"))
        .containsExactly("2");
    assertThat(
            rows(
                owner,
                "SELECT obj_description('old_by_day'::regclass), nextval('old_id_seq'),"
                    + " nextval('p_id_seq')"))
        .containsExactly("kept|3|3");
    sql(owner, "DROP TABLE p", "RESTORE TABLE p" + then);
    assertThat(rows(owner, "SELECT count(*) FROM p")).containsExactly("2");
  }

  @Test
  void aDroppedSchemaComesBackFromAnotherDatabase() throws SQLException {
    sql(
        owner,
        "CREATE SCHEMA s",
        "CREATE TYPE s.mood AS ENUM ('calm')",
        "CREATE TABLE up (id int PRIMARY KEY)",
        "CREATE TABLE s.t (m s.mood, up int REFERENCES up)",
        "CREATE VIEW s.v AS TABLE s.t",
        "INSERT INTO up VALUES (1)",
        "INSERT INTO s.t VALUES ('calm', 1)");
    String then = moment();
    sql(owner, "DROP SCHEMA s CASCADE", "TRUNCATE up");
    try (Connection first = CLUSTER.connect(0)) {
      refused(first, "23503", "RESTORE TABLE @.s.*" + then);
      sql(first, "RESTORE TABLE @.*" + then);
    }
    assertThat(rows(owner, "SELECT m, id FROM s.v JOIN up ON up = id")).containsExactly("calm|1");
  }

  @Test
  void streamsGetTheRowsThatComeBack() throws SQLException {
    sql(
        admin,
        "CREATE TABLE dropped (id int PRIMARY KEY)",
        "CREATE TABLE emptied (id int)",
        "ALTER TABLE emptied REPLICA IDENTITY FULL",
        "INSERT INTO dropped VALUES (1)",
        "INSERT INTO emptied VALUES (1), (2)",
        "CREATE PUBLICATION pub FOR TABLE dropped, emptied");
    String then = moment();
    sql(
        admin,
        "DROP TABLE dropped",
        "TRUNCATE emptied",
        "SELECT pg_create_logical_replication_slot('@', 'pgoutput')",
        "RESTORE TABLE dropped, emptied" + then,
        "RESTORE TABLE dropped" + then + " WITH new_table_name = 'beside'");
    assertThat(
            String.join(
                    "",
                    rows(
                        admin,
                        ("SELECT chr(get_byte(data, 0)) FROM"
                                + " pg_logical_slot_get_binary_changes('@', NULL, NULL,"
                                + " 'proto_version', '1', 'publication_names', 'pub')")
                            .replace("@", name)))
                .replace("R", ""))
        .isIn("BTIIIC", "BIITIC");
    sql(admin, "SELECT pg_drop_replication_slot('@')");
  }

  @Test
  @Timeout(value = 20, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
  void aTimeoutEndsACloneThatWaitsForTheCatalogLock() throws SQLException {
    Node node = requireNonNull(CLUSTER.running().nodes().getFirst().node());
    Transaction holder = node.transactions().begin(IsolationLevel.SERIALIZABLE, false);
    try {
      assertThat(node.catalog().write(holder, catalog -> catalog)).isEmpty();
      sql(owner, "SET statement_timeout = 1000");
      refused(owner, "57014", "CREATE DATABASE @_clone TEMPLATE @");
    } finally {
      holder.rollback();
    }
    sql(owner, "RESET statement_timeout", "CREATE DATABASE @_clone TEMPLATE @");
  }

  private Connection open(String user, String database) throws SQLException {
    return CLUSTER.connect(0, user.replace("@", name), database.replace("@", name));
  }

  private void sql(Connection connection, String... statements) throws SQLException {
    for (String statement : statements) {
      run(connection, statement.replace("@", name));
    }
  }

  /// The clause that reads the present state later.
  private String moment() throws SQLException {
    String now = rows(admin, "SELECT massif_cluster_time()").getFirst();
    run(admin, "SELECT pg_sleep(0.003)");
    return " AS OF SYSTEM TIME '" + now + "'";
  }

  private String warnings(Connection connection, String sql) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      statement.execute(sql.replace("@", name));
      List<String> messages = new ArrayList<>();
      for (SQLWarning it = statement.getWarnings(); it != null; it = it.getNextWarning()) {
        messages.add(it.getMessage());
      }
      return String.join("\n", messages);
    }
  }

  private void refused(Connection connection, String state, String statement) {
    assertThatThrownBy(() -> sql(connection, statement), "%s", statement)
        .hasFieldOrPropertyWithValue("SQLState", state);
  }
}
