package io.massifdb.server;

import static io.massifdb.server.Sql.ask;
import static io.massifdb.server.Sql.assertFails;
import static io.massifdb.server.Sql.run;
import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.kvapi.FormatFeature;
import java.nio.file.Path;
import java.sql.Connection;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Nodes of release 0.2.0 would lose a table's TTL, and fail on its jobs.
@Tag("slow")
@Timeout(120)
class TtlUpgradeTest {
  @Test
  void aTtlNeedsTheFinalizedUpgrade(@TempDir Path directory) throws Exception {
    Fixtures.unpack(Path.of("src/test/resources/fixtures/version-14.zip"), directory);
    try (TestNodes cluster = Fixtures.start(directory);
        Connection sql = cluster.connect(1, "massif")) {
      String create = "CREATE TABLE early (e timestamptz) WITH (ttl_expiration_expression = 'e')";
      assertFails("55000", () -> run(sql, create));

      run(sql, "SET CLUSTER SETTING version = '" + FormatFeature.ROW_TTL.version() + "'");
      run(sql, create);

      assertThat(ask(sql, "SELECT state FROM massif_internal.massif_row_ttl"))
          .isEqualTo("scheduled");
    }
  }
}
