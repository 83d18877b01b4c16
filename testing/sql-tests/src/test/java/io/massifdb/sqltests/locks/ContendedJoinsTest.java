package io.massifdb.sqltests.locks;

import static io.massifdb.sqltests.TestCluster.run;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import io.massifdb.sqltests.TestCluster;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/// Statements that lock above joins neither fail nor lose an update at READ COMMITTED.
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class ContendedJoinsTest {
  @RegisterExtension static final TestCluster CLUSTER = TestCluster.shared();

  private static final int CLIENTS = 4;
  private static final int ROUNDS = 8;

  /// Each adds one to the counter.
  private static final List<String> INCREMENTS =
      List.of(
          "UPDATE counter SET n = n + amount FROM step WHERE step.kind = counter.kind",
          "UPDATE counter SET n = n + 1, id = id + 1 WHERE kind IN (SELECT kind FROM step)",
          "UPDATE counter SET n = n + (SELECT amount FROM step WHERE step.kind = counter.kind)",
          "UPDATE counter SET n = old.n + 1 FROM (SELECT kind, n FROM counter FOR UPDATE) old WHERE"
              + " old.kind = counter.kind",
          "UPDATE counter SET n = n + 1 WHERE kind = (SELECT kind FROM counter LIMIT 1 FOR UPDATE)",
          "UPDATE counter SET n = n + 1 WHERE random() < 2",
          "MERGE INTO counter USING step ON step.kind = counter.kind WHEN MATCHED THEN UPDATE SET n"
              + " = n + amount",
          "DECLARE c CURSOR FOR SELECT n FROM counter JOIN step USING (kind) FOR UPDATE OF counter;"
              + " FETCH c; UPDATE counter SET n = n + 1 WHERE CURRENT OF c",
          "DO $$ DECLARE seen int; BEGIN FOR seen IN SELECT n FROM counter JOIN step USING (kind)"
              + " FOR UPDATE OF counter LOOP UPDATE counter SET n = seen + 1; END LOOP; END $$");

  @Test
  void everyIncrementCounts() throws Exception {
    try (ExecutorService threads = Executors.newCachedThreadPool();
        Connection connection = CLUSTER.connect(0);
        Statement statement = connection.createStatement()) {
      run(
          connection,
          "CREATE TABLE counter (id int PRIMARY KEY, kind int, n int)",
          "CREATE INDEX ON counter (kind)",
          "CREATE TABLE step (kind int PRIMARY KEY, amount int)",
          "INSERT INTO counter VALUES (1, 1, 0)",
          "INSERT INTO step VALUES (1, 1)");
      int added = 0;
      for (Future<Integer> each :
          IntStream.range(0, CLIENTS).mapToObj(id -> threads.submit(() -> add(id))).toList()) {
        added += each.get();
      }
      ResultSet rows = statement.executeQuery("SELECT n FROM counter");
      assertThat(rows.next()).isTrue();
      assertThat(rows.getInt(1)).isEqualTo(added);
    }
  }

  private static int add(int client) throws SQLException {
    int count = ROUNDS * INCREMENTS.size();
    try (Connection connection = CLUSTER.connect(client % 3)) {
      for (int i = 0; i < count; i++) {
        String increment = INCREMENTS.get((i + 2 * client) % INCREMENTS.size());
        // The server would hide a conflict of the first statement.
        run(connection, "BEGIN ISOLATION LEVEL READ COMMITTED", "TABLE step");
        assertThatCode(() -> run(connection, increment)).as(increment).doesNotThrowAnyException();
        run(connection, "COMMIT");
      }
    }
    return count;
  }
}
