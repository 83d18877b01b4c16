package io.massifdb.server.driver;

import static io.massifdb.server.Sql.ask;
import static io.massifdb.server.Sql.nodeOf;
import static io.massifdb.server.Sql.run;
import static io.massifdb.testkit.Await.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.massifdb.server.Relay;
import io.massifdb.server.TestNodes;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

/// A node stops answering without closing any connection, as a dead host does. Unless a test sets a
/// socket timeout, a driver that does not notice waits for good.
@Tag("slow")
class SilentNodeTest {
  private static TestNodes nodes;

  @BeforeAll
  static void start(@TempDir Path directory) throws Throwable {
    nodes = new TestNodes(directory, 3).behindRelays().found();
    try (Connection c = DriverManager.getConnection(nodes.pinned(1))) {
      run(c, "CREATE TABLE t (a int PRIMARY KEY)");
    }
  }

  @AfterAll
  static void stop() throws IOException {
    nodes.close();
  }

  /// Each connection has a URL of its own, so that it learns nothing from another.
  private static Connection connect(Relay front, String properties) throws Exception {
    String hosts = front.address() + "," + nodes.relayTo(1).address();
    return DriverManager.getConnection(
        "jdbc:massif://" + hosts + "/massif?massif.loadBalance=false&" + properties);
  }

  private static void assertLost(String state, Executable call) {
    assertThatThrownBy(call::execute)
        .isInstanceOfSatisfying(
            SQLException.class, e -> assertThat(e.getSQLState()).isEqualTo(state));
  }

  @Test
  void whateverWaitsForADeadNodeEndsAsIfItsConnectionWereReset() throws Throwable {
    Relay front = nodes.relayTo(2);
    try (Connection reader = connect(front, "");
        Connection committer = connect(front, "");
        Connection writer = connect(front, "");
        Connection fetcher = connect(front, "");
        Connection lockHolder = connect(front, "");
        Connection optedOut = connect(front, "massif.silenceMillis=0&socketTimeout=3");
        Statement cursor = fetcher.createStatement()) {
      run(reader, "SET work_mem = '7MB'");
      run(lockHolder, "SELECT pg_advisory_lock(1)");
      for (Connection inTransaction : new Connection[] {committer, writer, fetcher, optedOut}) {
        inTransaction.setAutoCommit(false);
        assertThat(nodeOf(inTransaction)).isEqualTo(2);
      }
      run(committer, "INSERT INTO t VALUES (1)");
      cursor.setFetchSize(1);
      ResultSet rows = cursor.executeQuery("SELECT generate_series(1, 10)");
      assertThat(rows.next()).isTrue();

      front.fallSilent();
      nodes.advertised(2).fallSilent();
      nodes.process(2).close();
      try {
        assertThat(ask(reader, "SHOW work_mem")).isEqualTo("7MB");
        assertThat(nodeOf(reader)).isNotEqualTo(2);
        assertLost("08006", committer::commit);
        assertLost("08006", () -> run(writer, "INSERT INTO t VALUES (2)"));
        assertThatThrownBy(rows::next).isInstanceOf(SQLException.class);
        assertThatThrownBy(() -> nodeOf(optedOut))
            .hasRootCauseInstanceOf(SocketTimeoutException.class);

        // This call needs no answer, but fails on a session that the driver has ended.
        assertThat(lockHolder.getClientInfo()).isNotNull();
        assertLost("08006", () -> ask(lockHolder, "SELECT 1"));

        writer.rollback();
        run(writer, "INSERT INTO t VALUES (3)");
        writer.commit();
        assertThat(ask(reader, "SELECT array_agg(a) FROM t")).isEqualTo("{3}");
      } finally {
        nodes.start(2);
      }
    }
    eventually(() ->
        assertThat(Thread.getAllStackTraces().keySet())
            .noneMatch(thread -> thread.getName().startsWith("massif-watch")));
  }

  @Test
  void aLongStatementIsLeftAlone() throws Exception {
    Relay front = nodes.relayTo(2);
    try (Connection c = connect(front, "massif.silenceMillis=1")) {
      String process = ask(c, "SELECT pg_backend_pid()");
      assertThat(ask(c, "SELECT pg_backend_pid() FROM pg_sleep(2)")).isEqualTo(process);
      assertThat(front.received()).contains("massif.expect=2");
    }
  }

  /// The client itself may be the slow one.
  @Test
  void aNodeThatOnlyTheClientMissesIsWaitedFor() throws Exception {
    Relay front = nodes.relayTo(2);
    try (Connection c = connect(front, "massif.silenceMillis=1&socketTimeout=3")) {
      c.setAutoCommit(false);
      assertThat(nodeOf(c)).isEqualTo(2);
      front.fallSilent();
      assertThatThrownBy(() -> nodeOf(c)).hasRootCauseInstanceOf(SocketTimeoutException.class);
    }
  }
}
