package io.massifdb.sqltests.input;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.massifdb.server.embedded.EmbeddedCluster;
import io.massifdb.testkit.ThrowawayPostgres;
import java.io.IOException;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/// One node for the tests of a class, and a PostgreSQL if one of them asks for it.
final class Servers implements BeforeAllCallback, AfterAllCallback {
  private @Nullable EmbeddedCluster cluster;
  private @Nullable ThrowawayPostgres postgres;

  @Override
  public void beforeAll(ExtensionContext context) {
    cluster = EmbeddedCluster.start(1, 0, 0, null);
  }

  @Override
  public void afterAll(ExtensionContext context) {
    try (var _ = cluster;
        var _ = postgres) {
      cluster = null;
      postgres = null;
    }
  }

  int port() {
    return Objects.requireNonNull(cluster).sqlPort(0);
  }

  ByteClient massif(String... parameters) throws IOException {
    return ByteClient.login(port(), parameters);
  }

  /// Skips the test where PostgreSQL is not installed.
  ByteClient postgres() throws IOException {
    if (postgres == null) {
      postgres = ThrowawayPostgres.start().orElse(null);
    }
    assumeTrue(postgres != null);
    return ByteClient.login(Objects.requireNonNull(postgres).port());
  }
}
