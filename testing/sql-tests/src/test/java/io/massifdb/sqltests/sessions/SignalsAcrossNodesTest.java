package io.massifdb.sqltests.sessions;

import static io.massifdb.sqltests.TestCluster.run;
import static io.massifdb.testkit.Await.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.massifdb.sqltests.TestCluster;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.concurrent.CompletableFuture;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/// pg_stat_activity, pg_cancel_backend and pg_terminate_backend for sessions of another node.
class SignalsAcrossNodesTest {
  @RegisterExtension static final TestCluster CLUSTER = new TestCluster(2);

  private static String ask(Connection connection, String sql) throws SQLException {
    try (Statement statement = connection.createStatement();
        ResultSet result = statement.executeQuery(sql)) {
      assertThat(result.next()).isTrue();
      return String.valueOf(result.getString(1));
    }
  }

  private static String pid(Connection connection) throws SQLException {
    return ask(connection, "SELECT pg_backend_pid()");
  }

  private static void assertState(String state, ThrowingCallable call) {
    assertThatThrownBy(call)
        .isInstanceOfSatisfying(
            SQLException.class, error -> assertThat(error.getSQLState()).isEqualTo(state));
  }

  @Test
  void aStatementOfAnotherNodeIsCancelled() throws Exception {
    try (Connection here = CLUSTER.connect(0);
        Connection there = CLUSTER.connect(1)) {
      String pid = pid(there);
      CompletableFuture<String> failure = sleeping(there);
      awaitSleep(here, pid);
      assertThat(ask(here, "SELECT pg_cancel_backend(" + pid + ")")).isEqualTo("t");
      assertThat(failure.get()).isEqualTo("57014");
      assertThat(ask(there, "SELECT 1")).isEqualTo("1");
      assertThat(ask(here, "SELECT state FROM pg_stat_activity WHERE pid = " + pid))
          .isEqualTo("idle");
    }
  }

  private static CompletableFuture<String> sleeping(Connection connection) {
    CompletableFuture<String> state = new CompletableFuture<>();
    Thread.ofVirtual()
        .start(() -> {
          try {
            run(connection, "SELECT pg_sleep(60)");
            state.complete("");
          } catch (SQLException e) {
            state.complete(e.getSQLState());
          }
        });
    return state;
  }

  private static void awaitSleep(Connection connection, String pid) {
    String active =
        "SELECT count(*) FROM pg_stat_activity WHERE state = 'active' AND pid = "
            + pid
            + " AND query LIKE '%pg_sleep%'";
    await("the session runs pg_sleep").until(() -> ask(connection, active).equals("1"));
  }

  @Test
  void aSessionOfAnotherNodeIsEnded() throws Exception {
    try (Connection here = CLUSTER.connect(0);
        Connection idle = CLUSTER.connect(1);
        Connection busy = CLUSTER.connect(1)) {
      String idlePid = pid(idle);
      assertThat(ask(here, "SELECT pg_terminate_backend(" + idlePid + ", 10000)")).isEqualTo("t");
      assertThat(ask(here, "SELECT count(*) FROM pg_stat_activity WHERE pid = " + idlePid))
          .isEqualTo("0");
      assertState("57P01", () -> run(idle, "SELECT 1"));
      String busyPid = pid(busy);
      CompletableFuture<String> failure = sleeping(busy);
      awaitSleep(here, busyPid);
      assertThat(ask(here, "SELECT pg_terminate_backend(" + busyPid + ")")).isEqualTo("t");
      assertThat(failure.get()).isEqualTo("57P01");
      assertThat(ask(here, "SELECT pg_terminate_backend(" + busyPid + ", 100)")).isEqualTo("f");
    }
  }

  @Test
  void whoMaySignalWhom() throws Exception {
    try (Connection administrator = CLUSTER.connect(0)) {
      run(
          administrator,
          "CREATE ROLE signal_a LOGIN",
          "CREATE ROLE signal_b LOGIN",
          "CREATE ROLE signal_c LOGIN IN ROLE signal_b");
      try (Connection a = CLUSTER.connect(0, "signal_a", "massif");
          Connection b = CLUSTER.connect(1, "signal_b", "massif");
          Connection c = CLUSTER.connect(0, "signal_c", "massif")) {
        String pid = pid(b);
        assertState("42501", () -> ask(a, "SELECT pg_cancel_backend(" + pid + ")"));
        assertState(
            "42501", () -> ask(a, "SELECT pg_terminate_backend(" + pid(administrator) + ")"));
        assertThat(ask(a, "SELECT query FROM pg_stat_activity WHERE pid = " + pid))
            .isEqualTo("<insufficient privilege>");
        assertThat(ask(c, "SELECT pg_terminate_backend(" + pid + ", 10000)")).isEqualTo("t");
      }
    }
  }
}
