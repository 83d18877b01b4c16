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

/// Nodes of release 0.2.0 cannot read the record of a prepared transaction.
@Tag("slow")
@Timeout(120)
class PreparedUpgradeTest {
  @Test
  void preparingNeedsTheFinalizedUpgrade(@TempDir Path directory) throws Exception {
    Fixtures.unpack(Path.of("src/test/resources/fixtures/version-14.zip"), directory);
    try (TestNodes cluster = Fixtures.start(directory);
        Connection sql = cluster.connect(1, "massif")) {
      run(sql, "CREATE TABLE early (id int PRIMARY KEY)");
      run(sql, "BEGIN; INSERT INTO early VALUES (1)");
      assertFails("55000", () -> run(sql, "PREPARE TRANSACTION 'early'"));
      assertThat(ask(sql, "SELECT count(*) FROM early")).isEqualTo("0");
      assertThat(ask(sql, "SELECT count(*) FROM pg_prepared_xacts")).isEqualTo("0");

      int version = FormatFeature.PREPARED_TRANSACTIONS.version();
      run(sql, "SET CLUSTER SETTING version = '" + version + "'");
      run(sql, "BEGIN; INSERT INTO early VALUES (1)");
      run(sql, "PREPARE TRANSACTION 'early'");
    }
    try (TestNodes cluster = Fixtures.start(directory);
        Connection sql = cluster.connect(2, "massif")) {
      run(sql, "COMMIT PREPARED 'early'");
      assertThat(ask(sql, "SELECT id FROM early")).isEqualTo("1");
    }
  }
}
