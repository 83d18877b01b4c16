package io.massifdb.server;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.massifdb.kvapi.FormatFeature;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.Statement;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// A node of release 0.2.0 could not bind a stored body with the newer forms of MERGE and
/// RETURNING.
@Tag("slow")
@Timeout(120)
class ChangesUpgradeTest {
  private static final String MERGE = "MERGE INTO up_t USING (SELECT 1 AS k) s ON id = k ";

  private static final List<String> OLDER =
      List.of(
          "UPDATE up_t SET id = 1 RETURNING new.id",
          "UPDATE up_t AS old SET id = 1 RETURNING old.id",
          MERGE + "WHEN NOT MATCHED BY TARGET THEN INSERT VALUES (k)");

  private static final List<String> NEWER =
      List.of(
          "UPDATE up_t SET id = 1 RETURNING old.id",
          "DELETE FROM up_t RETURNING old",
          "DELETE FROM up_t RETURNING WITH (NEW AS n) 1",
          MERGE + "WHEN MATCHED THEN DELETE RETURNING id",
          MERGE + "WHEN NOT MATCHED BY SOURCE THEN DELETE",
          MERGE.replace("up_t", "up_v") + "WHEN MATCHED THEN DELETE",
          "WITH m AS (" + MERGE + "WHEN MATCHED THEN DELETE) SELECT 1");

  @Test
  void storedBodiesNeedAFinalizedUpgrade(@TempDir Path directory) throws Exception {
    Fixtures.unpack(Path.of("src/test/resources/fixtures/version-14.zip"), directory);
    try (TestNodes cluster = Fixtures.start(directory);
        Connection session = cluster.connect(1, "massif");
        Statement sql = session.createStatement()) {
      sql.execute("CREATE TABLE up_t (id int PRIMARY KEY); CREATE VIEW up_v AS TABLE up_t");
      for (String change : OLDER) {
        sql.execute(procedure(change));
      }
      for (String change : NEWER) {
        assertThatThrownBy(() -> sql.execute(procedure(change)), "%s", change)
            .hasMessageContaining("version");
        sql.execute(change);
      }

      sql.execute("SET CLUSTER SETTING version = '" + FormatFeature.POSTGRESQL_18.version() + "'");

      for (String change : NEWER) {
        sql.execute(procedure(change));
        sql.execute("CALL up_p(NULL)");
      }
    }
  }

  private static String procedure(String change) {
    return "CREATE OR REPLACE PROCEDURE up_p(new up_t) BEGIN ATOMIC " + change + "; END";
  }
}
