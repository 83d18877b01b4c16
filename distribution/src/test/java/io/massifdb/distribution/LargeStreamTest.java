package io.massifdb.distribution;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.postgresql.PGConnection;
import org.postgresql.replication.PGReplicationStream;

/// A large transaction streams beside other load, through nodes with 384 MiB of heap.
@Tag("long")
@Tag("streams")
@Timeout(600)
class LargeStreamTest {
  private static final int ROWS = Integer.getInteger("massif.rows", 1_000_000);

  @TempDir Path directory;

  @Test
  void aMillionRowsComeWholeAndInOrder() throws Exception {
    try (StreamedBank bank = new StreamedBank(directory)) {
      bank.run("CREATE TABLE large (id int PRIMARY KEY, note text)");
      bank.run("SELECT pg_create_logical_replication_slot('s', 'pgoutput')");
      bank.run(
          "INSERT INTO large SELECT g, repeat('x', 100) FROM generate_series(1, " + ROWS + ") g");
      long began = System.nanoTime();
      long transfers = bank.commits();
      String url =
          "jdbc:postgresql://127.0.0.1:%d/massif?replication=database&preferQueryMode=simple&assumeMinServerVersion=15"
              .formatted(bank.sqlPort(2));
      try (Connection session = DriverManager.getConnection(url, "massif", "")) {
        PGReplicationStream stream =
            session
                .unwrap(PGConnection.class)
                .getReplicationAPI()
                .replicationStream()
                .logical()
                .withSlotName("s")
                .withSlotOption("proto_version", 1)
                .withSlotOption("publication_names", "everything")
                .start();
        int rows = 0;
        while (rows < 10) {
          rows = readTransaction(stream);
        }
        assertThat(rows).isEqualTo(ROWS);
      }
      System.out.printf(
          "%d rows streamed in %.1f s beside %d transfers%n",
          ROWS, (System.nanoTime() - began) / 1e9, bank.commits() - transfers);
    }
  }

  private static int readTransaction(PGReplicationStream stream) throws SQLException {
    int rows = 0;
    long last = 0;
    for (byte kind = stream.read().get(); kind != 'C'; kind = stream.read().get()) {
      if (kind != 'B' && kind != 'R') {
        assertThat(stream.getLastReceiveLSN().asLong()).isGreaterThan(last);
        last = stream.getLastReceiveLSN().asLong();
        rows++;
      }
    }
    return rows;
  }
}
