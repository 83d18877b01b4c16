package io.massifdb.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.massifdb.cluster.version.StoreFormat;
import io.massifdb.kvapi.FormatFeature;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.Statement;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// The constraints of PostgreSQL 17 and 18 wait for the end of an upgrade, and the statements of
/// the previous release do not.
@Timeout(120)
@Tag("slow")
class ConstraintsBeforeFinalizingTest {
  private static final List<String> WORKING =
      List.of(
          "CREATE TABLE rooms (id int CONSTRAINT nn NOT NULL, k int4range, r int4range, v int,"
              + " UNIQUE (id))",
          "ALTER TABLE rooms ADD COLUMN w int CONSTRAINT nn NOT NULL",
          "ALTER TABLE rooms ADD CONSTRAINT rooms_id_not_null CHECK (id IS NOT NULL)",
          "CREATE TABLE floors (LIKE rooms) PARTITION BY LIST (id)",
          "CREATE TABLE ground PARTITION OF floors DEFAULT",
          "ALTER TABLE floors ALTER v SET NOT NULL",
          "ALTER TABLE floors RENAME TO storeys",
          "CREATE DOMAIN needed AS int CONSTRAINT nn NOT NULL",
          "ALTER DOMAIN needed RENAME TO wanted",
          "CREATE TYPE words AS RANGE (subtype = text, collation = \"C\")");

  private static final List<String> WAITING =
      List.of(
          "ALTER TABLE rooms ADD NOT NULL v NOT VALID",
          "ALTER TABLE rooms ADD CONSTRAINT given NOT NULL k",
          "ALTER TABLE rooms RENAME CONSTRAINT rooms_w_not_null TO w_given",
          "ALTER TABLE rooms ADD CHECK (v > 0) NOT ENFORCED",
          "ALTER TABLE rooms ADD FOREIGN KEY (v) REFERENCES rooms (id) NOT ENFORCED",
          "ALTER TABLE rooms ADD UNIQUE (k, r WITHOUT OVERLAPS)",
          "ALTER TABLE storeys ADD EXCLUDE (id WITH =)",
          "ALTER DOMAIN wanted RENAME CONSTRAINT wanted_not_null TO given");

  @TempDir private Path directory;

  @Test
  void onlyNewConstraintsAreRefusedUntilTheUpgradeIsFinalized() throws Exception {
    Fixtures.unpack(Path.of("src/test/resources/fixtures/version-14.zip"), directory);
    try (TestNodes cluster = Fixtures.start(directory);
        Connection session = cluster.connect(1, "massif");
        Statement sql = session.createStatement()) {
      for (String statement : WORKING) {
        sql.execute(statement);
      }
      sql.execute("ALTER DOMAIN wanted ADD CHECK (VALUE > 0) NOT VALID");
      assertThat((Throwable) sql.getWarnings()).hasMessageContaining("will show as validated");
      for (String statement : WAITING) {
        assertThatThrownBy(() -> sql.execute(statement), statement)
            .hasMessageContaining("until the upgrade is finalized");
      }
      sql.execute("SET CLUSTER SETTING version = '" + StoreFormat.CURRENT + "'");
      assertThat(cluster.node(1).version().confirmActive(FormatFeature.POSTGRESQL_18)).isTrue();
      for (String statement : WAITING) {
        sql.execute(statement);
      }
    }
  }
}
