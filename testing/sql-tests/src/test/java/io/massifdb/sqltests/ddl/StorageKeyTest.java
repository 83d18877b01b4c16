package io.massifdb.sqltests.ddl;

import static io.massifdb.sqltests.TestCluster.rows;
import static io.massifdb.sqltests.TestCluster.run;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.massifdb.sqltests.TestCluster;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A primary key that ALTER TABLE adds becomes the key under which the rows lie.
@Tag("slow")
class StorageKeyTest {
  @RegisterExtension static final TestCluster CLUSTER = new TestCluster(1);
  private Connection c;

  @BeforeEach
  void connect() throws SQLException {
    c = CLUSTER.connect(0);
    run(c, "DROP SCHEMA public CASCADE", "CREATE SCHEMA public");
  }

  @AfterEach
  void close() throws SQLException {
    c.close();
  }

  private void assertStoredByKey(String... tables) throws SQLException {
    assertThat(
            rows(
                c,
                "SELECT table_name FROM massif_internal.massif_storage_keys WHERE stored_by ="
                    + " 'primary key'"))
        .containsExactlyInAnyOrder(tables);
    for (String table : tables) {
      assertThat(rows(c, "CHECK TABLE " + table)).isEmpty();
    }
  }

  private void assertFails(String sql, String state, String text) {
    assertThatThrownBy(() -> run(c, sql))
        .hasMessageContaining(text)
        .isInstanceOfSatisfying(
            SQLException.class, it -> assertThat(it.getSQLState()).isEqualTo(state));
  }

  private void fill(int rows) throws SQLException {
    run(
        c,
        "CREATE TABLE t (id, v) AS SELECT g * 7919 % 10007, md5(g::text) FROM generate_series(1, "
            + rows
            + ") g");
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 20, 8000})
  void rowsAndIndexesFollow(int count) throws SQLException {
    fill(count);
    run(
        c,
        "ALTER TABLE t ADD gone int DEFAULT 1, ADD tags int[] DEFAULT '{1}'",
        "ALTER TABLE t DROP gone",
        "CREATE UNIQUE INDEX ON t (v)",
        "CREATE INDEX ON t (upper(v)) WHERE id > 9000",
        "CREATE INDEX ON t USING gin (tags)");
    List<String> before = rows(c, "SELECT * FROM t ORDER BY id");
    run(
        c,
        "BEGIN",
        "ALTER TABLE t ADD PRIMARY KEY (v)",
        "ROLLBACK",
        "ALTER TABLE t ADD PRIMARY KEY (id)");
    assertThat(rows(c, "SELECT * FROM t ORDER BY id")).isEqualTo(before);
    assertStoredByKey("t");
  }

  @ParameterizedTest
  @ValueSource(ints = {20, 8000})
  void duplicatesAndNullsAreRefused(int count) throws SQLException {
    fill(count);
    run(c, "INSERT INTO t VALUES (NULL, 'a'), (NULL, 'b')");
    assertFails(
        "ALTER TABLE t ADD PRIMARY KEY (id)",
        "23502",
        "column \"id\" of relation \"t\" contains null values");
    run(c, "INSERT INTO t VALUES (7919, md5('1'))");
    assertFails(
        "ALTER TABLE t ADD PRIMARY KEY (id)",
        "23505",
        "could not create unique index \"t_pkey\"\n  Detail: Key (id)=(7919) is duplicated.");
    assertStoredByKey();
  }

  @Test
  void aBlockWritesBeforeAndAfter() throws SQLException {
    fill(8000);
    run(c, "BEGIN", "ALTER TABLE t ADD PRIMARY KEY (id)");
    assertFails(
        "INSERT INTO t SELECT g * 7919 % 10007, md5(g::text) FROM generate_series(1, 8000) g",
        "23505", "t_pkey");
    run(
        c,
        "ROLLBACK",
        "BEGIN",
        "INSERT INTO t VALUES (-1, 'a')",
        "DELETE FROM t WHERE id = 7919",
        "ALTER TABLE t ADD PRIMARY KEY (id)",
        "UPDATE t SET id = -2 WHERE id = -1",
        "COMMIT");
    assertThat(rows(c, "SELECT count(*), min(id) FROM t")).containsExactly("8000|-2");
    assertStoredByKey("t");
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 3})
  void anOldSnapshotLosesNoRow(int count) throws SQLException {
    fill(count);
    try (Connection other = CLUSTER.connect(0)) {
      run(c, "BEGIN ISOLATION LEVEL REPEATABLE READ", "SELECT * FROM t");
      run(other, "INSERT INTO t VALUES (-1, 'late')");
      assertFails("ALTER TABLE t ADD PRIMARY KEY (id); COMMIT", "40001", "serialize");
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "ADD n serial PRIMARY KEY",
        "ALTER id TYPE text, ADD PRIMARY KEY (id), ADD UNIQUE (v)",
        "ADD PRIMARY KEY (id), ALTER id TYPE numeric",
        "ADD PRIMARY KEY (id) INCLUDE (v), ADD up int DEFAULT 7919 REFERENCES t",
        "ADD n int GENERATED ALWAYS AS (id + 1) STORED PRIMARY KEY",
        "ADD PRIMARY KEY (id); ALTER TABLE t DROP CONSTRAINT t_pkey, ADD PRIMARY KEY (v, id)",
        "ADD PRIMARY KEY (id); CREATE UNIQUE INDEX i ON t (v); ALTER TABLE t DROP CONSTRAINT"
            + " t_pkey, ADD PRIMARY KEY USING INDEX i",
        "ADD PRIMARY KEY (id); CREATE INDEX ON t ((id + 1)); ALTER TABLE t ALTER id TYPE numeric,"
            + " ALTER v TYPE char(40)"
      })
  void otherActionsMayAccompanyIt(String actions) throws SQLException {
    fill(20);
    run(c, ("ALTER TABLE t " + actions).split("; "));
    assertThat(rows(c, "SELECT count(DISTINCT v) FROM t")).containsExactly("20");
    assertStoredByKey("t");
  }

  @Test
  void noTriggerPolicyOrCheckSeesTheRowsMove() throws SQLException {
    run(
        c,
        "CREATE DOMAIN d AS int",
        "CREATE TABLE t (id numeric, v d)",
        "INSERT INTO t VALUES (1.50, -1)",
        "ALTER DOMAIN d ADD CHECK (VALUE > 0) NOT VALID",
        "CREATE FUNCTION f() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN RAISE division_by_zero;"
            + " END'",
        "CREATE TRIGGER f BEFORE INSERT OR DELETE ON t FOR EACH ROW EXECUTE FUNCTION f()",
        "CREATE ROLE keeper",
        "GRANT ALL ON SCHEMA public TO keeper",
        "ALTER TABLE t OWNER TO keeper, ENABLE ROW LEVEL SECURITY, FORCE ROW LEVEL SECURITY",
        "SET ROLE keeper",
        "ALTER TABLE t ADD PRIMARY KEY (id)",
        "RESET ROLE");
    assertThat(rows(c, "TABLE t")).containsExactly("1.50|-1");
    run(c, "ALTER TABLE t DROP CONSTRAINT t_pkey");
    assertThat(rows(c, "TABLE t")).containsExactly("1.50|-1");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "ALTER TABLE p ADD PRIMARY KEY (id)",
        "ALTER TABLE ONLY p ADD PRIMARY KEY (id); ALTER TABLE ONLY a ADD PRIMARY KEY (id); ALTER"
            + " INDEX p_pkey ATTACH PARTITION a_pkey"
      })
  void partitionsFollow(String statements) throws SQLException {
    run(
        c,
        "CREATE TABLE p (id int NOT NULL, v int) PARTITION BY LIST (id)",
        "CREATE TABLE a PARTITION OF p FOR VALUES IN (1)",
        "CREATE TABLE b (LIKE p)",
        "INSERT INTO a VALUES (1, 1)",
        "INSERT INTO b VALUES (2, 2)");
    run(c, statements.split("; "));
    run(
        c,
        "ALTER TABLE p ATTACH PARTITION b FOR VALUES IN (2)",
        "CREATE TABLE d PARTITION OF p DEFAULT",
        "CREATE TABLE child (id int REFERENCES p ON UPDATE CASCADE)",
        "INSERT INTO child VALUES (1)",
        "UPDATE p SET id = 3 WHERE v = 1",
        "INSERT INTO p VALUES (2, 0) ON CONFLICT (id) DO UPDATE SET v = 5");
    assertStoredByKey("a", "b", "d");
    run(
        c,
        "ALTER TABLE p DROP CONSTRAINT p_pkey CASCADE, ADD PRIMARY KEY (v, id)",
        "ALTER TABLE p ALTER v TYPE numeric");
    assertStoredByKey("a", "b", "d");
    assertThat(rows(c, "SELECT * FROM p ORDER BY id")).containsExactly("2|5", "3|1");
    assertThat(rows(c, "TABLE child")).containsExactly("3");
    run(c, "ALTER TABLE p DROP v");
    assertStoredByKey();
  }

  @Test
  void oneStatementConvertsAKeyThatIsAnIndex() throws SQLException {
    fill(20);
    run(
        c,
        "CREATE UNIQUE INDEX i ON t (id)",
        "ALTER TABLE t ADD PRIMARY KEY USING INDEX i",
        "CREATE TABLE child (id int REFERENCES t DEFERRABLE INITIALLY DEFERRED)",
        "CREATE TABLE late (id int)",
        "ALTER TABLE late ADD PRIMARY KEY (id) DEFERRABLE");
    assertThat(rows(c, "EXPLAIN UPDATE t SET v = '' WHERE id = 1").toString())
        .contains("using row number on t");
    assertFails(
        "ALTER TABLE t ALTER PRIMARY KEY USING COLUMNS (v)", "0A000", "present primary key");
    assertFails("ALTER TABLE late ALTER PRIMARY KEY USING COLUMNS (id)", "0A000", "deferrable");
    String convert = "ALTER TABLE public.t ALTER PRIMARY KEY USING COLUMNS (id)";
    assertThat(
            rows(
                c,
                "SELECT conversion FROM massif_internal.massif_storage_keys WHERE conversion IS NOT"
                    + " NULL"))
        .containsExactly(convert);
    List<String> oid = rows(c, "SELECT 'i'::regclass::oid");
    run(
        c,
        "BEGIN",
        "INSERT INTO child VALUES (7919), (-1)",
        convert,
        "INSERT INTO t VALUES (-1, '')",
        "COMMIT",
        convert);
    assertStoredByKey("t");
    assertThat(rows(c, "SELECT 'i'::regclass::oid")).isEqualTo(oid);
    assertFails("DELETE FROM t", "23503", "child");
  }
}
