package io.massifdb.sqltests.input;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.massifdb.expression.PostgresVersion;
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
  private final PostgresVersion version;
  private @Nullable EmbeddedCluster cluster;
  private @Nullable ThrowawayPostgres postgres;

  Servers() {
    this(PostgresVersion.V15);
  }

  Servers(PostgresVersion version) {
    this.version = version;
  }

  @Override
  public void beforeAll(ExtensionContext context) throws IOException {
    cluster = EmbeddedCluster.start(1, 0, 0, null);
    try (ByteClient client = massif()) {
      assertThat(client.query(version.statement()).error()).isEmpty();
    }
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
      postgres = ThrowawayPostgres.start(version.major()).orElse(null);
    }
    assumeTrue(postgres != null);
    return ByteClient.login(Objects.requireNonNull(postgres).port());
  }
}
