package io.massifdb.distribution.scale;

import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.distribution.harness.Client;
import io.massifdb.distribution.harness.Program;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/// Queries that compute for hours. Closing cancels them, and fails if one has ended before.
final class BusyQueries implements AutoCloseable {
  private static final String QUERY =
      """
      SELECT count(*) FROM generate_series(1, 1000000) a, generate_series(1, 1000000) b
      WHERE a + b = 7
      """;

  private final List<Program> clients = new ArrayList<>();

  void start(Client client, int count) throws IOException {
    for (int i = 0; i < count; i++) {
      clients.add(client.startPsql(QUERY));
    }
  }

  @Override
  public void close() throws Exception {
    try {
      for (Program client : clients) {
        assertThat(client.isAlive()).as("a busy query still runs: %s", client.log()).isTrue();
        client.interrupt();
      }
      for (Program client : clients) {
        client.await(Duration.ofSeconds(90));
      }
    } finally {
      clients.forEach(Program::close);
    }
  }
}
