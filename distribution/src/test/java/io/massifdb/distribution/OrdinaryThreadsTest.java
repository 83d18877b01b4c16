package io.massifdb.distribution;

import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.server.embedded.EmbeddedCluster;
import io.massifdb.server.log.LineFormat;
import io.massifdb.server.log.LogLevels;
import io.massifdb.server.log.ProcessLog;
import io.massifdb.server.process.NodeProcess;
import io.massifdb.server.seam.inline.InlineScheduler;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// [InlineScheduler] uses private members of the JDK, which a later JDK may take away. Nodes must
/// then work on ordinary threads. A JVM without `--add-opens` stands for such a JDK.
class OrdinaryThreadsTest {
  private static final int NODES = 3;
  private static final int TRANSFERS = 10;

  @Test
  void nodesCommitWithoutTheInternalsOfTheJdk(@TempDir Path directory) throws Exception {
    ChildJvm child = ChildJvm.run(Transfers.class, directory, Duration.ofMinutes(2));
    assertThat(child.exitCode()).as(child.output()).isZero();
    assertThat(child.output().lines())
        .filteredOn(line -> line.endsWith("does not let virtual threads choose their executor"))
        .hasSize(NODES);
    assertThat(child.output().lines()).contains("balances: 70,130", "inline threads: 0");
  }

  /// Each node's client transfers between the same two rows, which lie in two ranges.
  static final class Transfers {
    static void main() {
      try {
        run();
        Runtime.getRuntime().halt(0);
      } catch (Exception e) {
        e.printStackTrace(System.out);
        Runtime.getRuntime().halt(1);
      }
    }

    private static void run() throws Exception {
      ProcessLog.configure(LogLevels.parse(NodeProcess.class.getName() + "=info"), LineFormat.TEXT);
      EmbeddedCluster cluster = EmbeddedCluster.start(NODES, 0, 0, null);
      try (Connection connection = connect(cluster.sqlPort(0));
          Statement statement = connection.createStatement();
          var clients = Executors.newFixedThreadPool(NODES)) {
        statement.execute("CREATE TABLE account (id int PRIMARY KEY, balance int)");
        statement.execute("ALTER TABLE account SPLIT AT VALUES (2)");
        statement.execute("INSERT INTO account VALUES (1, 100), (2, 100)");
        List<Callable<Void>> work =
            IntStream.range(0, NODES)
                .<Callable<Void>>mapToObj(node -> () -> transfer(cluster.sqlPort(node)))
                .toList();
        for (var client : clients.invokeAll(work)) {
          client.get();
        }
        ResultSet rows =
            statement.executeQuery(
                "SELECT string_agg(balance::text, ',' ORDER BY id) FROM account");
        rows.next();
        System.out.println("balances: " + rows.getString(1));
      }
      System.out.println("inline threads: " + inlineThreads());
    }

    /// Every second transaction rolls back.
    private static Void transfer(int port) throws SQLException {
      try (Connection connection = connect(port);
          Statement statement = connection.createStatement()) {
        for (int i = 0; i < 2 * TRANSFERS; i++) {
          statement.execute("BEGIN ISOLATION LEVEL READ COMMITTED");
          statement.execute("UPDATE account SET balance = balance - 1 WHERE id = 1");
          statement.execute("UPDATE account SET balance = balance + 1 WHERE id = 2");
          statement.execute(i % 2 == 0 ? "COMMIT" : "ROLLBACK");
        }
      }
      return null;
    }

    private static Connection connect(int port) throws SQLException {
      return DriverManager.getConnection(
          "jdbc:postgresql://127.0.0.1:" + port + "/massif?user=massif");
    }

    private static long inlineThreads() {
      return Thread.getAllStackTraces().keySet().stream()
          .filter(it -> it.getClass().getPackage().equals(InlineScheduler.class.getPackage()))
          .count();
    }
  }
}
