package io.massifdb.sqltests.sessions;

import static io.massifdb.sqltests.TestCluster.run;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.massifdb.sqltests.TestCluster;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.postgresql.PGConnection;
import org.postgresql.PGNotification;

/// LISTEN and NOTIFY between sessions of different nodes.
class NotificationsTest {
  private static final int PATIENCE_MILLIS = 20_000;
  @RegisterExtension static final TestCluster CLUSTER = TestCluster.shared();

  /// Runs a block as clients do: again when it could not be serialized or met a deadlock.
  private static void commit(Connection connection, String... statements) throws SQLException {
    while (true) {
      run(connection, "BEGIN");
      try {
        run(connection, statements);
        run(connection, "COMMIT");
        return;
      } catch (SQLException e) {
        run(connection, "ROLLBACK");
        if (!"40001".equals(e.getSQLState()) && !"40P01".equals(e.getSQLState())) {
          throw e;
        }
      }
    }
  }

  /// Waits for this many, without asking the server anything.
  private static List<String> heard(Connection connection, int count) throws SQLException {
    List<String> texts = new ArrayList<>();
    while (texts.size() < count) {
      PGNotification[] came =
          connection.unwrap(PGConnection.class).getNotifications(PATIENCE_MILLIS);
      if (came == null || came.length == 0) {
        break;
      }
      for (PGNotification notification : came) {
        texts.add(notification.getName() + ":" + notification.getParameter());
      }
    }
    return texts;
  }

  @Test
  void commitsAreHeardOnEveryNodeAndRollbacksAreNot() throws SQLException {
    try (Connection sender = CLUSTER.connect(0);
        Connection near = CLUSTER.connect(0);
        Connection far = CLUSTER.connect(1);
        Connection deaf = CLUSTER.connect(2)) {
      run(near, "LISTEN news");
      run(far, "LISTEN news", "LISTEN weather");
      run(deaf, "LISTEN news", "UNLISTEN news", "LISTEN weather");
      run(sender, "BEGIN", "NOTIFY news, 'never'", "ROLLBACK");
      commit(
          sender,
          "NOTIFY news, 'a'",
          "SAVEPOINT s",
          "NOTIFY news, 'undone'",
          "ROLLBACK TO s",
          "NOTIFY news, 'b'",
          "NOTIFY news, 'a'");
      run(sender, "SELECT pg_notify('weather', 'rain')");
      assertThat(heard(near, 2)).containsExactly("news:a", "news:b");
      assertThat(heard(far, 3)).containsExactly("news:a", "news:b", "weather:rain");
      assertThat(heard(deaf, 1)).containsExactly("weather:rain");
    }
  }

  @Test
  void whoListensInATransactionHearsWhenItEnds() throws SQLException {
    try (Connection sender = CLUSTER.connect(1);
        Connection listener = CLUSTER.connect(2)) {
      listener.setAutoCommit(false);
      run(listener, "LISTEN later");
      run(sender, "NOTIFY later, 'too early'");
      listener.commit();
      run(sender, "NOTIFY later, 'first'");
      assertThat(heard(listener, 1)).containsExactly("later:first");
      run(listener, "SELECT 1");
      run(sender, "NOTIFY later, 'second'");
      assertThat(listener.unwrap(PGConnection.class).getNotifications(500)).isNullOrEmpty();
      listener.commit();
      assertThat(heard(listener, 1)).containsExactly("later:second");
    }
  }

  @Test
  void aSessionHearsItselfBeforeItsNextStatement() throws SQLException {
    try (Connection own = CLUSTER.connect(0)) {
      run(own, "LISTEN self", "NOTIFY self, 'x'");
      PGNotification[] came = own.unwrap(PGConnection.class).getNotifications();
      assertThat(came).hasSize(1);
      assertThat(came[0].getPID()).isEqualTo(own.unwrap(PGConnection.class).getBackendPID());
    }
  }

  @Test
  void allHearTheSameOrderAndItIsThatOfTheRows() throws Exception {
    try (Connection one = CLUSTER.connect(1);
        Connection two = CLUSTER.connect(2);
        ExecutorService senders = Executors.newFixedThreadPool(3)) {
      run(one, "CREATE TABLE counted (id int PRIMARY KEY, n int)");
      run(one, "INSERT INTO counted VALUES (1, 0)", "LISTEN counted");
      run(two, "LISTEN counted");
      List<Future<?>> running = new ArrayList<>();
      for (int node = 0; node < 3; node++) {
        int at = node;
        running.add(senders.submit(() -> count(at, 10)));
      }
      for (Future<?> sender : running) {
        sender.get();
      }
      List<String> expected = new ArrayList<>();
      for (int i = 1; i <= 30; i++) {
        expected.add("counted:" + i);
      }
      assertThat(heard(one, 30)).isEqualTo(expected);
      assertThat(heard(two, 30)).isEqualTo(expected);
    }
  }

  /// Counts up and tells the new number in the same transaction.
  private static @Nullable Void count(int node, int times) throws SQLException {
    try (Connection connection = CLUSTER.connect(node)) {
      for (int i = 0; i < times; i++) {
        commit(
            connection,
            "WITH next AS (UPDATE counted SET n = n + 1 WHERE id = 1 RETURNING n)"
                + " SELECT pg_notify('counted', n::text) FROM next");
      }
    }
    return null;
  }

  @Test
  @Tag("slow")
  void aListenerThatStaysInATransactionCommitsAndThenEnds() throws SQLException {
    try (Connection sender = CLUSTER.connect(0);
        Connection listener = CLUSTER.connect(0);
        Statement commit = listener.createStatement()) {
      run(listener, "LISTEN flood", "BEGIN", "SELECT 1");
      // A sender that listens returns only when its node has received what it sent.
      run(sender, "LISTEN other");
      for (int batch = 0; batch < 22; batch++) {
        run(
            sender,
            "SELECT pg_notify('flood', g || repeat(' ', 7892)) FROM generate_series(101, 500) g");
      }
      commit.execute("COMMIT");
      assertThatThrownBy(() -> heard(listener, 8800))
          .hasFieldOrPropertyWithValue("SQLState", "54000")
          .hasMessageContaining("has missed notifications");
    }
  }
}
