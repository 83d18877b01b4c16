package io.massifdb.distribution;

import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.distribution.harness.Cluster;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// A second cluster follows the first under load, while nodes of both are killed.
@Tag("long")
@Tag("streams")
@Timeout(600)
class StandbyKillsTest {
  private static final Duration PATIENCE = Duration.ofMinutes(2);
  private static final String ALL_ROWS =
      """
      SELECT 'account ' || id || ' ' || balance FROM accounts UNION ALL
      SELECT 'ledger ' || id || ' ' || note FROM ledger ORDER BY 1\
      """;
  private static final String NEWEST = "SELECT max(id) FROM ledger";

  @TempDir Path directory;
  private volatile boolean ended;

  @Test
  void theStandbyEndsWithTheSameRowsAndNeverShowsHalfATransfer() throws Exception {
    try (Cluster standby = Cluster.founded(Files.createDirectory(directory.resolve("standby")), 3);
        StreamedBank bank = new StreamedBank(Files.createDirectory(directory.resolve("bank")))) {
      subscribe(standby, bank);
      FutureTask<Integer> audits = new FutureTask<>(() -> audit(standby));
      Thread.ofPlatform().daemon().start(audits);
      try {
        int down = killTheNodeOfTheJob(standby, bank);
        standby.start(List.of(down));
        bank.injectFaults(StreamedBank.NODES, () -> number(standby, NEWEST));
        var _ = killTheNodeOfTheJob(standby, bank);

        bank.stopLoad();
        List<String> source = bank.rows(ALL_ROWS);
        standby.await(
            "the rows are the same",
            PATIENCE,
            () -> StreamedBank.rows(standby.url(), ALL_ROWS).equals(source));
        System.out.printf("%d rows are equal after %d transfers%n", source.size(), bank.commits());
      } finally {
        ended = true;
      }
      assertThat(audits.get()).as("audits that succeeded").isGreaterThan(20);
      assertThat(StreamedBank.rows(standby.url(), "CHECK TABLE accounts, ledger")).isEmpty();
      run(standby, "DROP SUBSCRIPTION bank");
      assertThat(bank.rows("SELECT slot_name FROM pg_replication_slots")).isEmpty();
    }
  }

  /// A transaction that arrived twice would be a conflict, which disables this subscription.
  private static void subscribe(Cluster standby, StreamedBank bank) throws Exception {
    String nodes =
        IntStream.rangeClosed(1, StreamedBank.NODES)
            .mapToObj(node -> "127.0.0.1:" + bank.sqlPort(node))
            .collect(Collectors.joining(","));
    run(standby, StreamedBank.TABLES);
    run(
        standby,
        "CREATE SUBSCRIPTION bank CONNECTION 'postgresql://massif@%s/massif' PUBLICATION everything WITH (disable_on_error)"
            .formatted(nodes));
    standby.await(
        "the tables are copied",
        PATIENCE,
        () ->
            number(standby, "SELECT count(*) FROM pg_subscription_rel WHERE srsubstate = 'r'")
                == 2);
  }

  /// Returns that node, once the standby has later transfers.
  private static int killTheNodeOfTheJob(Cluster standby, StreamedBank bank) throws Exception {
    String nodeOfJob = "SELECT coalesce(pid >> 20, 0) FROM pg_stat_subscription";
    int[] node = new int[1];
    standby.await(
        "a worker runs", PATIENCE, () -> (node[0] = (int) number(standby, nodeOfJob)) > 0);
    standby.kill(node[0]);
    bank.awaitCommits(20);
    long newest = Long.parseLong(bank.rows(NEWEST).getFirst());
    standby.await(
        "another node takes over",
        PATIENCE,
        () -> number(standby, NEWEST) >= newest && number(standby, nodeOfJob) != node[0]);
    return node[0];
  }

  /// Returns how often it has read the total.
  private int audit(Cluster standby) throws InterruptedException {
    int audits = 0;
    for (; !ended; Thread.sleep(100)) {
      try {
        assertThat(number(standby, "SELECT sum(balance) FROM accounts"))
            .isEqualTo(1000L * StreamedBank.ACCOUNTS);
        audits++;
      } catch (SQLException _) {
        // The node of this connection was killed.
      }
    }
    return audits;
  }

  private static void run(Cluster cluster, String sql) throws SQLException {
    try (Connection session = DriverManager.getConnection(cluster.url(), "massif", "");
        Statement statement = session.createStatement()) {
      statement.execute(sql);
    }
  }

  /// Repeats the query after 40001, as any client must: a kill can end a survivor's catalog lease.
  private static long number(Cluster cluster, String sql) throws SQLException {
    for (int attempt = 1; ; attempt++) {
      try {
        return Long.parseLong(StreamedBank.rows(cluster.url(), sql).getFirst());
      } catch (SQLException e) {
        if (attempt == 3 || !"40001".equals(e.getSQLState())) {
          throw e;
        }
      }
    }
  }
}
