package io.massifdb.sqltests.transactions;

import static io.massifdb.sqltests.TestCluster.run;
import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.sqltests.TestCluster;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// One row that everybody increments, in autocommit: nobody sees an error at any isolation level,
/// no increment is lost, and more clients do not make it slower.
class ContendedCounterTest {
  @RegisterExtension static final TestCluster CLUSTER = TestCluster.shared();

  @BeforeAll
  static void fill() throws SQLException {
    try (Connection connection = CLUSTER.connect(0)) {
      run(connection, "CREATE TABLE counter (id int PRIMARY KEY, n int NOT NULL)");
      run(connection, "INSERT INTO counter VALUES (1, 0)");
    }
  }

  private static int count() throws SQLException {
    try (Connection connection = CLUSTER.connect(1);
        Statement statement = connection.createStatement();
        ResultSet rows = statement.executeQuery("SELECT n FROM counter")) {
      rows.next();
      return rows.getInt(1);
    }
  }

  /// Increments per second.
  private static double increment(int clients, int each, String isolation) throws Exception {
    int before = count();
    List<Connection> connections = new ArrayList<>();
    for (int i = 0; i < clients; i++) {
      Connection connection = CLUSTER.connect(i % 3);
      run(connection, "SET default_transaction_isolation = '" + isolation + "'");
      connections.add(connection);
    }
    long started = System.nanoTime();
    try (ExecutorService threads = Executors.newFixedThreadPool(clients)) {
      List<Future<?>> running = new ArrayList<>();
      for (Connection connection : connections) {
        running.add(
            threads.submit(() -> {
              for (int k = 0; k < each; k++) {
                run(connection, "UPDATE counter SET n = n + 1 WHERE id = 1");
              }
              return null;
            }));
      }
      for (Future<?> client : running) {
        client.get();
      }
    }
    double seconds = (System.nanoTime() - started) / 1e9;
    for (Connection connection : connections) {
      connection.close();
    }
    assertThat(count()).isEqualTo(before + clients * each);
    return clients * each / seconds;
  }

  @ParameterizedTest
  @ValueSource(strings = {"serializable", "repeatable read", "read committed"})
  void finishesWithoutAnyError(String isolation) throws Exception {
    increment(32, 6, isolation);
  }

  /// A measurement: on a machine with other work it says little, so it is asked for by name.
  @Test
  @EnabledIfSystemProperty(
      named = "massif.contention",
      matches = "true",
      disabledReason = "SKIPPED: throughput under contention; -Dmassif.contention=true measures it")
  void isAsFastWithThirtyTwoClientsAsWithEight() throws Exception {
    increment(8, 20, "serializable");
    StringBuilder measured = new StringBuilder();
    for (int round = 0; round < 3; round++) {
      double few = increment(8, 40, "serializable");
      double many = increment(32, 10, "serializable");
      measured.append(String.format("%.0f/s with 8, %.0f/s with 32%n", few, many));
      if (many >= 0.8 * few) {
        System.out.print(measured);
        return;
      }
    }
    assertThat(measured.toString()).as("throughput at 32 is at least 80 % of that at 8").isEmpty();
  }
}
