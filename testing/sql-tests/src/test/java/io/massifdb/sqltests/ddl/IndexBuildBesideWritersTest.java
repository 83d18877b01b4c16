package io.massifdb.sqltests.ddl;

import static io.massifdb.sqltests.TestCluster.run;
import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.sqltests.TestCluster;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The entries that an online build adds are no conflict for the transactions that remove them.
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("slow")
class IndexBuildBesideWritersTest {
  @RegisterExtension static final TestCluster CLUSTER = new TestCluster(3);

  private static final List<String> LEVELS =
      List.of("READ COMMITTED", "REPEATABLE READ", "SERIALIZABLE");

  /// A small table is indexed by transactions, a large one by ingestion.
  @ParameterizedTest
  @CsvSource({"INDEX, 1500", "UNIQUE INDEX, 1500", "INDEX, 20000", "UNIQUE INDEX, 20000"})
  void noWriterFails(String kind, int rows) throws Exception {
    AtomicBoolean built = new AtomicBoolean();
    try (ExecutorService threads = Executors.newCachedThreadPool();
        Connection builder = CLUSTER.connect(0)) {
      run(
          builder,
          "DROP TABLE IF EXISTS t",
          "CREATE TABLE t (id int PRIMARY KEY, v int, filler text)",
          "INSERT INTO t SELECT i, i, repeat('x', 100) FROM generate_series(1, " + rows + ") i");
      List<Future<Integer>> writers =
          IntStream.range(0, LEVELS.size())
              .mapToObj(writer -> threads.submit(() -> write(writer, built)))
              .toList();
      try {
        run(builder, "CREATE " + kind + " CONCURRENTLY ON t (v)");
      } finally {
        built.set(true);
      }
      for (Future<Integer> writer : writers) {
        assertThat(writer.get()).isPositive();
      }
      try (var check = builder.createStatement();
          ResultSet problems = check.executeQuery("CHECK TABLE t")) {
        assertThat(problems.next()).isFalse();
      }
    }
  }

  /// Each writer has rows of its own. Returns the number of commits.
  private static int write(int writer, AtomicBoolean built) throws SQLException {
    int commits = 0;
    try (Connection connection = CLUSTER.connect(writer)) {
      do {
        int id = 1 + writer * 500 + commits++ % 250 * 2;
        String update = "UPDATE t SET v = -v WHERE id = ";
        run(
            connection,
            "BEGIN ISOLATION LEVEL " + LEVELS.get(writer),
            update + (id + 1),
            "SELECT pg_sleep(0.1)",
            update + id,
            "COMMIT");
      } while (!built.get());
    }
    return commits;
  }
}
