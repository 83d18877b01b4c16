package io.massifdb.distribution.xa;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.massifdb.distribution.harness.Cluster;
import io.massifdb.distribution.harness.Program;
import io.massifdb.testkit.ThrowawayPostgres;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/// Narayana moves money from three nodes to a PostgreSQL. The application and the nodes are killed
/// between the phases of its commits, and its recovery must then leave both sides with the same
/// transfers.
@Tag("slow")
class NarayanaRecoveryTest {
  static final int ACCOUNTS = 1000;
  private static final Duration PATIENCE = Duration.ofMinutes(2);

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  private Path directory;

  @AutoClose private ThrowawayPostgres postgres;
  @AutoClose private Cluster cluster;

  @BeforeEach
  void start() throws Exception {
    postgres = ThrowawayPostgres.start().orElse(null);
    assumeTrue(postgres != null, "PostgreSQL is not installed");
    cluster = Cluster.founded(directory, 3);
    for (String url : urls()) {
      try (Connection session = DriverManager.getConnection(url);
          Statement statement = session.createStatement()) {
        statement.execute("CREATE TABLE transfers (id int PRIMARY KEY)");
        statement.execute("CREATE TABLE accounts (id int PRIMARY KEY, balance int)");
        statement.execute(
            "INSERT INTO accounts SELECT i, 0 FROM generate_series(0, " + (ACCOUNTS - 1) + ") i");
      }
    }
  }

  @Test
  void recoveryFinishesWhatWasDecidedAndUndoesTheRest() throws Exception {
    stopAt(1, "prepare", 2);
    stopAt(2, "prepare", 2);
    stopAt(3, "commit", 1);
    stopAt(4, "commit", 2);
    stopAt(5, "commit", 2);
    assertThat(column(urls().getFirst(), "SELECT count(*) FROM pg_prepared_xacts"))
        .containsExactly(3);
    assertThat(column(urls().getLast(), "SELECT count(*) FROM pg_prepared_xacts"))
        .containsExactly(3);

    Cluster.FOUNDERS.forEach(cluster::kill);
    postgres.kill();
    postgres.restart();
    // The recovery goes without one of the nodes.
    cluster.start(List.of(2, 3));
    assertThat(recoveredTransfers()).containsExactly(3, 4, 5);
  }

  /// `-Dmassif.rounds=N` sets how often the application is killed.
  @Test
  @Tag("long")
  @Tag("chaos")
  void noTransferIsLostOrHalvedByKillsUnderLoad() throws Exception {
    Set<Integer> acknowledged = new TreeSet<>();
    for (int round = 0; round < Integer.getInteger("massif.rounds", 9); round++) {
      try (Program application = application("load", "" + 100_000 * (round + 1))) {
        awaitMoreTransfers(application, 30);
        int victim = 1 + round % 3;
        cluster.kill(victim);
        awaitMoreTransfers(application, 30);
        cluster.start(List.of(victim));
        application.close();
        acknowledged.addAll(acknowledgedBy(application));
      }
      assertThat(recoveredTransfers()).containsAll(acknowledged);
    }
    System.out.println("acknowledged transfers: " + acknowledged.size());
  }

  private static void awaitMoreTransfers(Program application, int more) throws IOException {
    int wanted = acknowledgedBy(application).size() + more;
    application.await(
        "more transfers", PATIENCE, () -> acknowledgedBy(application).size() >= wanted);
  }

  private static List<Integer> acknowledgedBy(Program application) throws IOException {
    return Pattern.compile("committed (\\d+)\n")
        .matcher(application.log())
        .results()
        .map(it -> Integer.valueOf(it.group(1)))
        .toList();
  }

  private void stopAt(int id, String step, int count) throws Exception {
    try (Program application = application("stop", "" + id, step, "" + count)) {
      application.awaitLine("stopped", PATIENCE);
    }
  }

  /// Runs the recovery, and returns the transfers that both sides then have.
  private List<Integer> recoveredTransfers() throws Exception {
    try (Program recovery = application("recover")) {
      recovery.await(PATIENCE).succeeded();
    }
    String transfers = "SELECT id FROM transfers ORDER BY id";
    List<Integer> ours = column(urls().getFirst(), transfers);
    assertThat(column(urls().getLast(), transfers)).isEqualTo(ours);
    String total = "SELECT sum(balance) FROM accounts";
    assertThat(column(urls().getFirst(), total)).containsExactly(-ours.size());
    assertThat(column(urls().getLast(), total)).containsExactly(ours.size());
    return ours;
  }

  private List<String> urls() {
    return List.of(
        cluster.url() + "?user=massif",
        "jdbc:postgresql://127.0.0.1:" + postgres.port() + "/massif?user=massif");
  }

  private Program application(String... arguments) throws IOException {
    List<String> command =
        new ArrayList<>(
            List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-cp",
                System.getProperty("java.class.path"),
                TransferApplication.class.getName(),
                directory.resolve("narayana").toString()));
    command.addAll(urls());
    command.addAll(List.of(arguments));
    return new Program(directory, Map.of(), command);
  }

  private static List<Integer> column(String url, String query) throws SQLException {
    List<Integer> values = new ArrayList<>();
    try (Connection session = DriverManager.getConnection(url);
        Statement statement = session.createStatement();
        ResultSet rows = statement.executeQuery(query)) {
      while (rows.next()) {
        values.add(rows.getInt(1));
      }
    }
    return values;
  }
}
