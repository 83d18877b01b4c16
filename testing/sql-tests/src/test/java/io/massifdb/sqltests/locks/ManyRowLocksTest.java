package io.massifdb.sqltests.locks;

import static io.massifdb.sqltests.TestCluster.run;
import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.sqltests.TestCluster;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// At READ COMMITTED, a transaction over very many rows and writers of single rows all succeed.
@Timeout(value = 180, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("slow")
class ManyRowLocksTest {
  @RegisterExtension static final TestCluster CLUSTER = new TestCluster(1);

  /// More than a gateway lists one by one.
  private static final int ROWS = 120_000;

  @BeforeAll
  static void create() throws SQLException {
    try (Connection connection = CLUSTER.connect(0)) {
      run(
          connection,
          "CREATE TABLE t (id int PRIMARY KEY, n int)",
          "CREATE TABLE child (id int PRIMARY KEY REFERENCES t)",
          "INSERT INTO t SELECT generate_series(1, " + ROWS + "), 0");
    }
  }

  @ParameterizedTest
  @CsvSource({
    "UPDATE t SET n = n + 1 WHERE id % 10 > 0, 108000",
    "INSERT INTO child SELECT id FROM t, 0"
  })
  void besideSingleUpdates(String statement, long added) throws Exception {
    try (ExecutorService threads = Executors.newCachedThreadPool();
        Connection large = CLUSTER.connect(0);
        Connection small = CLUSTER.connect(0)) {
      run(large, "BEGIN ISOLATION LEVEL READ COMMITTED");
      long expected = sum(large) + added;
      Future<?> done =
          threads.submit(() -> {
            run(large, statement, "COMMIT");
            return null;
          });
      for (long i = 1; !done.isDone(); i++) {
        run(
            small,
            "BEGIN ISOLATION LEVEL READ COMMITTED",
            "UPDATE t SET n = n + 1 WHERE id = " + (ROWS - i % 1000),
            "COMMIT");
        expected++;
      }
      done.get();
      assertThat(sum(small)).isEqualTo(expected);
    }
  }

  private static long sum(Connection connection) throws SQLException {
    try (Statement statement = connection.createStatement();
        ResultSet rows = statement.executeQuery("SELECT sum(n) FROM t")) {
      rows.next();
      return rows.getLong(1);
    }
  }
}
