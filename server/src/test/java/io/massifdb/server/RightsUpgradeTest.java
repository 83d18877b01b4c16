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

/// A node of release 0.2.0 would ignore the options of a membership, and so give its member more.
@Tag("slow")
@Timeout(120)
class RightsUpgradeTest {
  private static final List<String> NEWER =
      List.of(
          "GRANT up_team TO up_ann WITH SET FALSE",
          "GRANT up_team TO up_ann WITH INHERIT FALSE",
          "GRANT MAINTAIN ON up_t TO up_ann",
          "ALTER DEFAULT PRIVILEGES GRANT MAINTAIN ON TABLES TO up_ann");

  @Test
  void theNewerRightsNeedAFinalizedUpgrade(@TempDir Path directory) throws Exception {
    Fixtures.unpack(Path.of("src/test/resources/fixtures/version-14.zip"), directory);
    try (TestNodes cluster = Fixtures.start(directory);
        Connection session = cluster.connect(1, "massif");
        Statement sql = session.createStatement()) {
      sql.execute(
          """
          CREATE ROLE up_team; CREATE ROLE up_ann IN ROLE up_team; CREATE TABLE up_t (id int PRIMARY KEY);
          GRANT up_team TO up_ann WITH ADMIN TRUE; ALTER ROLE up_ann NOINHERIT; ALTER ROLE up_ann INHERIT;
          GRANT ALL ON up_t TO up_ann; REVOKE ALL ON up_t FROM up_ann, CURRENT_USER\
          """);
      for (String grant : NEWER) {
        assertThatThrownBy(() -> sql.execute(grant), "%s", grant).hasMessageContaining("version");
      }

      sql.execute("SET CLUSTER SETTING version = '" + FormatFeature.POSTGRESQL_18.version() + "'");

      for (String grant : NEWER) {
        sql.execute(grant);
      }
    }
  }
}
