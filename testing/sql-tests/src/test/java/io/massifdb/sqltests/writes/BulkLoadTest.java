package io.massifdb.sqltests.writes;

import static io.massifdb.sqltests.TestCluster.rows;
import static io.massifdb.sqltests.TestCluster.run;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.massifdb.sqltests.TestCluster;
import java.io.StringReader;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.postgresql.PGConnection;
import org.postgresql.copy.CopyIn;

/// Loads and index builds that are large enough to be ingested.
@Tag("slow")
class BulkLoadTest {
  @RegisterExtension static final TestCluster CLUSTER = new TestCluster(2);

  /// 10,000 rows in no order.
  private static final String ROWS =
      "SELECT g * 7919 % 10007, md5(g::text) FROM generate_series(1, 10000) g";

  private static void assertDuplicate(ThrowingCallable call) {
    assertThatThrownBy(call)
        .isInstanceOfSatisfying(
            SQLException.class, error -> assertThat(error.getSQLState()).isEqualTo("23505"));
  }

  private static void assertIndexed(Connection c, String table, int count) throws SQLException {
    String digest = "SELECT count(*), sum(hashed) FROM (SELECT id * ascii(v) AS hashed FROM ";
    String byIndex = digest + table + " WHERE v >= '' ORDER BY v LIMIT 99999) s";
    assertThat(String.join("\n", rows(c, "EXPLAIN " + byIndex))).contains(table + "_v");
    var indexed = rows(c, byIndex);
    assertThat(indexed).isEqualTo(rows(c, digest + table + ") s"));
    assertThat(indexed.getFirst()).startsWith(count + "|");
  }

  @Test
  void aLoadIsSeenByItsTransactionAndByOthersAfterTheCommit() throws SQLException {
    try (Connection c = CLUSTER.connect(0);
        Connection other = CLUSTER.connect(1)) {
      run(c, "BEGIN", "CREATE TABLE a (id int PRIMARY KEY, v text)", "CREATE INDEX a_v ON a (v)");
      run(c, "SET LOCAL work_mem = 256", "INSERT INTO a " + ROWS);
      run(c, "UPDATE a SET v = 'x' WHERE id = 7919", "DELETE FROM a WHERE id = 5831");
      run(c, "SAVEPOINT s");
      assertDuplicate(() -> run(c, "INSERT INTO a VALUES (7919, 'again')"));
      run(c, "ROLLBACK TO s", "COMMIT");
      assertIndexed(other, "a", 9999);
    }
  }

  @Test
  void aLoadThatIsRolledBackNeverShows() throws SQLException {
    try (Connection c = CLUSTER.connect(0)) {
      run(c, "CREATE TABLE b (id int PRIMARY KEY, v text)", "INSERT INTO b VALUES (-1, 'kept')");
      run(c, "BEGIN", "TRUNCATE b", "INSERT INTO b " + ROWS, "ROLLBACK");
      assertThat(rows(c, "SELECT v FROM b")).containsExactly("kept");
      run(c, "BEGIN", "SAVEPOINT s", "TRUNCATE b", "INSERT INTO b " + ROWS, "ROLLBACK TO s");
      run(c, "TRUNCATE b", "SAVEPOINT t", "INSERT INTO b " + ROWS, "ROLLBACK TO t", "COMMIT");
      assertThat(rows(c, "SELECT count(*) FROM b")).containsExactly("0");
    }
  }

  @Test
  void duplicatesAreFoundWhereverTheyStand() throws SQLException {
    try (Connection c = CLUSTER.connect(0)) {
      String ordered = "SELECT g, md5(g::text) FROM generate_series(1, 10000) g";
      for (String source :
          new String[] {ordered + " UNION ALL SELECT 1, md5('1')", ROWS + " UNION ALL " + ROWS}) {
        run(c, "BEGIN", "CREATE TABLE c (id int PRIMARY KEY, v text)");
        assertDuplicate(() -> run(c, "INSERT INTO c " + source));
        run(c, "ROLLBACK");
      }
      run(c, "CREATE TABLE c (id, v) AS " + ROWS + " UNION ALL SELECT 7919, ''");
      assertDuplicate(() -> run(c, "ALTER TABLE c ADD PRIMARY KEY (id)"));
      run(c, "BEGIN");
      assertDuplicate(() -> run(c, "CREATE UNIQUE INDEX ON c (id)"));
      run(c, "ROLLBACK", "BEGIN", "CREATE UNIQUE INDEX c_v ON c (v) INCLUDE (id)", "COMMIT");
      assertIndexed(c, "c", 10001);
    }
  }

  @Test
  void copyShowsProgressAndAChangeOfTheKeyKeepsAllRows() throws Exception {
    try (Connection c = CLUSTER.connect(0);
        Connection other = CLUSTER.connect(1)) {
      StringBuilder text = new StringBuilder();
      for (int i = 0; i < 10000; i++) {
        text.append(i).append("\tvalue of the row with the number ").append(i).append('\n');
      }
      run(c, "BEGIN", "CREATE TABLE d (id int PRIMARY KEY, v text UNIQUE, n serial)");
      CopyIn copy = c.unwrap(PGConnection.class).getCopyAPI().copyIn("COPY d (id, v) FROM STDIN");
      assertThat(rows(other, "SELECT command FROM pg_stat_progress_copy"))
          .containsExactly("COPY FROM");
      byte[] bytes = text.toString().getBytes(java.nio.charset.StandardCharsets.UTF_8);
      copy.writeToCopy(bytes, 0, bytes.length);
      assertThat(copy.endCopy()).isEqualTo(10000);
      run(c, "COMMIT", "ALTER TABLE d ALTER id TYPE bigint USING 20000 - id");
      assertThat(rows(other, "SELECT min(id), count(DISTINCT n) FROM d"))
          .containsExactly("10001|10000");
      assertIndexed(other, "d", 10000);
      assertDuplicate(() ->
          c.unwrap(PGConnection.class)
              .getCopyAPI()
              .copyIn("COPY d (id, v) FROM STDIN", new StringReader("20000\tx\n")));
    }
  }

  @Test
  void anIndexThatIsBuiltBesideAWriterMatchesItsTable() throws Exception {
    try (Connection c = CLUSTER.connect(0);
        Connection writer = CLUSTER.connect(1)) {
      run(c, "BEGIN", "CREATE TABLE e (id int PRIMARY KEY, v text)", "INSERT INTO e " + ROWS);
      run(c, "COMMIT", "ALTER TABLE e SPLIT AT VALUES (5000)");
      AtomicBoolean done = new AtomicBoolean();
      CompletableFuture<Void> writing =
          CompletableFuture.runAsync(() -> {
            try {
              for (int id = 1; !done.get(); id++) {
                run(writer, "UPDATE e SET v = 'x' || v WHERE id = " + id % 50);
              }
            } catch (SQLException e) {
              throw new AssertionError(e);
            }
          });
      try {
        run(c, "CREATE UNIQUE INDEX e_v ON e (v)");
      } finally {
        done.set(true);
      }
      writing.get();
      assertIndexed(c, "e", 10000);
    }
  }
}
