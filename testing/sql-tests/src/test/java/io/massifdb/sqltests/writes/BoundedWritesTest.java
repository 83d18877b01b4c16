package io.massifdb.sqltests.writes;

import static io.massifdb.sqltests.TestCluster.rows;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.massifdb.sqltests.TestCluster;
import java.io.IOException;
import java.io.StringReader;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.postgresql.PGConnection;

/// Statements that write more rows than their memory holds. `-Dmassif.rows=300000` runs them large.
@Tag("slow")
final class BoundedWritesTest {
  @RegisterExtension static final TestCluster CLUSTER = new TestCluster(1);

  private static final int ROWS = Integer.getInteger("massif.rows", 3_000);

  private Connection connection;

  @BeforeEach
  void connect(TestInfo test) throws SQLException {
    connection = CLUSTER.connect(0);
    String schema = test.getTestMethod().orElseThrow().getName();
    run("CREATE SCHEMA " + schema, "SET search_path = " + schema);
    if (ROWS < 100_000) {
      run("SET work_mem = '64kB'", "SET query_memory_limit = '2MB'");
    } else {
      run("SET work_mem = '4MB'", "SET query_memory_limit = '32MB'");
    }
  }

  @AfterEach
  void disconnect() throws SQLException {
    connection.close();
  }

  @Test
  void onConflict() throws SQLException {
    run(
        "CREATE TABLE t (id int PRIMARY KEY, u text UNIQUE, n int)",
        "INSERT INTO t SELECT g, md5(g::text), 0 FROM generate_series(1, #, 2) g",
        "INSERT INTO t SELECT g, md5(g::text), 1 FROM ~ ON CONFLICT (u) DO UPDATE SET n = t.n + 2");
    assertEquals(ROWS + "|" + ROWS / 2 * 3, value("SELECT count(*), sum(n) FROM t"));
    // The first update leaves the row as it was, and lies on disk when the second one comes.
    assertFails(
        "21000",
        "INSERT INTO t SELECT g % # + 1 FROM generate_series(0, #) g"
            + " ON CONFLICT (id) DO UPDATE SET n = t.n");
    run("INSERT INTO t SELECT -(g % 1500) FROM ~ ON CONFLICT DO NOTHING");
    assertEquals("1500", value("SELECT count(*) FROM t WHERE id <= 0"));
  }

  @Test
  void mergeAndChangingCtes() throws SQLException {
    run(
        "CREATE TABLE t (id int PRIMARY KEY, n int, pad text)",
        "CREATE INDEX ON t (n)",
        "INSERT INTO t SELECT g, 0 FROM generate_series(1, #, 2) g",
        "MERGE INTO t USING (SELECT g, repeat('x', 1500000 / #) AS pad FROM ~) s ON id = g"
            + " WHEN MATCHED THEN UPDATE SET n = 1, pad = s.pad"
            + " WHEN NOT MATCHED THEN INSERT VALUES (g, 2, s.pad)");
    assertEquals(ROWS + "|" + ROWS / 2 * 3, value("SELECT count(*), sum(n) FROM t"));
    assertFails(
        "21000",
        "MERGE INTO t USING generate_series(0, #) g ON id = g % # + 1 WHEN MATCHED THEN DELETE");
    assertEquals(
        ROWS / 2 + "|" + ROWS / 2,
        value(
            "WITH a AS (UPDATE t SET n = 7 WHERE id % 2 = 0 RETURNING *),"
                + " b AS (DELETE FROM t RETURNING *)"
                + " SELECT (SELECT count(*) FROM a), (SELECT count(*) FROM b)"));
    assertEquals(ROWS / 2 + "|7", value("SELECT count(*), min(n) FROM t WHERE n >= 0"));
  }

  @Test
  void undo() throws SQLException {
    run(
        "CREATE TABLE t (id int PRIMARY KEY, n int, pad text)",
        "INSERT INTO t SELECT g, g, repeat('x', 100) FROM ~");
    String past = "t old AS OF SYSTEM TIME '" + value("SELECT massif_cluster_time()") + "'";
    run(
        "DELETE FROM t WHERE id % 10 > 0",
        "UPDATE t SET n = 0",
        "INSERT INTO t SELECT * FROM " + past + " WHERE id NOT IN (SELECT id FROM t)",
        "UPDATE t SET n = old.n, pad = old.pad FROM " + past + " WHERE old.id = t.id");
    assertEquals(
        ROWS + "|" + ROWS, value("SELECT count(*), count(*) FILTER (WHERE n = id) FROM t"));
  }

  @Test
  void referentialActions() throws SQLException {
    run(
        "CREATE TABLE p (id int PRIMARY KEY)",
        "CREATE TABLE c (id int PRIMARY KEY REFERENCES p ON UPDATE CASCADE ON DELETE CASCADE)",
        "CREATE TABLE n (c bigint REFERENCES c ON UPDATE CASCADE ON DELETE SET NULL)",
        "CREATE TABLE r (p int REFERENCES p)",
        "INSERT INTO p SELECT g FROM ~",
        "INSERT INTO c SELECT g FROM ~",
        "INSERT INTO n SELECT g FROM ~",
        "UPDATE p SET id = id + 1");
    assertEquals(ROWS + "|2", value("SELECT count(DISTINCT c), min(c) FROM n"));
    run("INSERT INTO r VALUES (2000)");
    String error = assertFails("23503", "DELETE FROM p WHERE id <= 2500");
    assertTrue(error.contains("Key (id)=(2000) is still referenced"), error);
    run("DELETE FROM p WHERE id <> 2000");
    assertEquals(
        ROWS + "|1|1", value("SELECT count(*), count(c), (SELECT count(*) FROM c) FROM n"));
  }

  @Test
  void deferredKeysOfTwoColumns() throws SQLException {
    run(
        "CREATE TABLE p (a int, b text, PRIMARY KEY (a, b))",
        "CREATE TABLE c (a int, b text, FOREIGN KEY (a, b) REFERENCES p INITIALLY DEFERRED)",
        "BEGIN",
        "INSERT INTO c SELECT g, 'x' FROM ~",
        "INSERT INTO c SELECT g, 'x' FROM generate_series(1, 300) g",
        "INSERT INTO p SELECT g, 'x' FROM ~",
        "COMMIT",
        "BEGIN",
        "DELETE FROM p",
        "INSERT INTO p SELECT g, 'x' FROM ~ WHERE g <> 2000");
    String error = assertFails("23503", "COMMIT");
    assertTrue(error.contains("(2000, x)"), error);
    assertEquals(String.valueOf(ROWS), value("SELECT count(*) FROM p"));
  }

  @Test
  void copyMayNameAParentBeforeItsRow() throws SQLException, IOException {
    run("CREATE TABLE t (id int PRIMARY KEY, parent int REFERENCES t)");
    SQLException orphan = assertThrows(SQLException.class, () -> copyChildrenOf(-1));
    assertEquals("23503", orphan.getSQLState());
    assertEquals(ROWS, copyChildrenOf(ROWS));
  }

  @Test
  void aCascadeOfManyLevels() throws SQLException {
    run(
        "CREATE TABLE t (id int PRIMARY KEY, parent int REFERENCES t ON DELETE CASCADE)",
        "CREATE INDEX ON t (parent)",
        "INSERT INTO t SELECT g, nullif(g - 1, 0) FROM generate_series(1, # / 10) g",
        "DELETE FROM t WHERE id = 2");
    assertEquals("1", value("SELECT count(*) FROM t"));
  }

  private long copyChildrenOf(int parent) throws SQLException, IOException {
    String text =
        IntStream.rangeClosed(1, ROWS)
            .mapToObj(id -> id + "\t" + (id > 1500 && parent < 0 ? 1 : parent) + "\n")
            .collect(Collectors.joining());
    return connection
        .unwrap(PGConnection.class)
        .getCopyAPI()
        .copyIn("COPY t FROM STDIN", new StringReader(text));
  }

  /// `#` is the number of rows, `~` a table of so many.
  private static String sized(String sql) {
    return sql.replace("~", "generate_series(1, #) g").replace("#", String.valueOf(ROWS));
  }

  private void run(String... statements) throws SQLException {
    for (String sql : statements) {
      TestCluster.run(connection, sized(sql));
    }
  }

  private String value(String sql) throws SQLException {
    return rows(connection, sized(sql)).getFirst();
  }

  private String assertFails(String state, String sql) {
    SQLException error = assertThrows(SQLException.class, () -> run(sql));
    assertEquals(state, error.getSQLState(), error.getMessage());
    return error.getMessage();
  }
}
