package io.massifdb.distribution;

import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.cluster.rpc.HostAndPort;
import io.massifdb.server.embedded.FreePorts;
import java.io.IOException;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import picocli.CommandLine;

/// A client that waits at the port of a new cluster gets the cluster's options in its first
/// session.
@Tag("slow")
@Timeout(120)
class FirstSessionTest {
  private static int freePort() throws IOException {
    return HostAndPort.parse(FreePorts.addresses(1).getFirst()).port();
  }

  /// Knocks without a pause, to be admitted as early as any client can be.
  private static FutureTask<String> firstSession(int port) {
    FutureTask<String> first =
        new FutureTask<>(() -> {
          while (!Thread.currentThread().isInterrupted()) {
            try (Connection c =
                    DriverManager.getConnection(
                        "jdbc:postgresql://127.0.0.1:" + port + "/massif", "massif", "");
                Statement statement = c.createStatement();
                ResultSet level = statement.executeQuery("SHOW transaction_isolation")) {
              level.next();
              String seen = c.getMetaData().getDatabaseMajorVersion() + " " + level.getString(1);
              statement.execute("CREATE TABLE seen ()");
              return seen;
            } catch (SQLException e) {
              assertThat(e.getSQLState()).matches("08...|57P03");
            }
          }
          throw new InterruptedException();
        });
    Thread.ofPlatform().daemon().start(first);
    return first;
  }

  @Test
  void ofTheDemo() throws Exception {
    int port = freePort();
    FutureTask<String> first = firstSession(port);
    try {
      String awaitClient =
          "DO $$ BEGIN WHILE to_regclass('seen') IS NULL LOOP PERFORM pg_sleep(0.05); COMMIT;"
              + " END LOOP; END $$";
      int status =
          new CommandLine(new Demo())
              .execute(
                  "--nodes=1",
                  "--sql-port=" + port,
                  "--http-port=0",
                  "--postgresql-version=15",
                  "--default-isolation=read-committed",
                  "-e",
                  awaitClient);
      assertThat(status).isZero();
      assertThat(first.get()).isEqualTo("15 read committed");
    } finally {
      first.cancel(true);
    }
  }

  @Test
  void ofAnEmbeddedDatabase() throws Exception {
    int port = freePort();
    FutureTask<String> first = firstSession(port);
    String url =
        "jdbc:massif:embedded:mem:first-session?postgresqlVersion=15"
            + "&defaultIsolation=read-committed&massif.sqlPort=";
    try (var _ = DriverManager.getConnection(url + port)) {
      assertThat(first.get()).isEqualTo("15 read committed");
    } finally {
      first.cancel(true);
    }
  }
}
