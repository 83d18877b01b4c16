package io.massifdb.distribution;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.massifdb.testkit.ThrowawayPostgres;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// A PostgreSQL 15 subscriber follows a cluster under load while nodes are killed.
@Tag("long")
@Tag("streams")
@Timeout(400)
class SubscriberTest {
  private static final String ALL_ROWS =
      """
      SELECT 'account ' || id || ' ' || balance FROM accounts UNION ALL
      SELECT 'ledger ' || id || ' ' || note FROM ledger ORDER BY 1\
      """;

  @TempDir Path directory;

  @Test
  void theSubscriberEndsWithTheSameRowsAndNeverShowsHalfATransfer() throws Exception {
    try (ThrowawayPostgres postgres = ThrowawayPostgres.start().orElse(null)) {
      assumeTrue(postgres != null, "SKIPPED: needs PostgreSQL 15");
      String url = "jdbc:postgresql://127.0.0.1:" + postgres.port() + "/massif";
      try (StreamedBank bank = new StreamedBank(directory);
          Connection subscriber = DriverManager.getConnection(url, "massif", "");
          java.sql.Statement statement = subscriber.createStatement()) {
        statement.execute(StreamedBank.TABLES);
        statement.execute("ALTER SYSTEM SET wal_retrieve_retry_interval = '1s'");
        statement.execute("SELECT pg_reload_conf()");
        statement.execute(
            "CREATE SUBSCRIPTION bank CONNECTION 'host=127.0.0.1,127.0.0.1,127.0.0.1 port=%s user=massif dbname=massif' PUBLICATION everything WITH (binary = true, streaming = true)"
                .formatted(
                    IntStream.rangeClosed(1, StreamedBank.NODES)
                        .mapToObj(node -> Integer.toString(bank.sqlPort(node)))
                        .collect(Collectors.joining(","))));
        bank.await(
            "the tables are copied",
            () ->
                number(url, "SELECT count(*) FROM pg_subscription_rel WHERE srsubstate = 'r'")
                    == 2);
        bank.injectFaults(
            StreamedBank.NODES,
            () -> {
              assertThat(number(url, "SELECT sum(balance) FROM accounts"))
                  .isEqualTo(1000L * StreamedBank.ACCOUNTS);
              return number(url, "SELECT max(id) FROM ledger");
            });
        bank.stopLoad();
        List<String> source = bank.rows(ALL_ROWS);
        bank.await("the rows are the same", () -> StreamedBank.rows(url, ALL_ROWS).equals(source));
        System.out.printf("%d rows are equal after %d transfers%n", source.size(), bank.commits());
        statement.execute("DROP SUBSCRIPTION bank");
        assertThat(bank.rows("SELECT slot_name FROM pg_replication_slots")).isEmpty();
      }
    }
  }

  private static long number(String url, String sql) throws SQLException {
    return Long.parseLong(StreamedBank.rows(url, sql).getFirst());
  }
}
