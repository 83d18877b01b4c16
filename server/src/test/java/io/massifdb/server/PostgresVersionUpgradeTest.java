package io.massifdb.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.massifdb.expression.PostgresVersion;
import io.massifdb.kvapi.FormatFeature;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.Statement;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.postgresql.PGConnection;

/// A node of release 0.2.0 would go on to report 15, and give CREATEROLE its former reach.
@Tag("slow")
@Timeout(120)
class PostgresVersionUpgradeTest {
  @Test
  void version18NeedsAFinalizedUpgrade(@TempDir Path directory) throws Exception {
    Fixtures.unpack(Path.of("src/test/resources/fixtures/version-14.zip"), directory);
    try (TestNodes cluster = Fixtures.start(directory);
        Connection session = cluster.connect(1, "massif");
        Statement sql = session.createStatement()) {
      assertThatThrownBy(() -> sql.execute(PostgresVersion.V18.statement()))
          .hasMessageContaining("finaliz");

      sql.execute("SET CLUSTER SETTING version = '" + FormatFeature.POSTGRESQL_18.version() + "'");
      sql.execute(PostgresVersion.V18.statement());

      assertThat(session.unwrap(PGConnection.class).getParameterStatus("server_version"))
          .startsWith("18.");
    }
  }
}
