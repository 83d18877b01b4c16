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

/// Queries may call the functions of PostgreSQL 16 to 18 at once. What the previous release could
/// not read is stored only after the upgrade is finalized.
@Timeout(120)
@Tag("slow")
class NewFunctionsBeforeFinalizingTest {
  private static final List<String> WORKING =
      List.of(
          "CREATE TABLE drawn (id uuid PRIMARY KEY, n int, ns int[])",
          "INSERT INTO drawn VALUES (uuidv7(), random(1, 9), array_sort('{2,1}'::int[]))",
          "SELECT max(drawn) FROM drawn WHERE n::bytea <> '' AND to_bin(n) <> ''",
          "CREATE EXTENSION IF NOT EXISTS ltree",
          "CREATE TABLE paths AS SELECT 'a.b'::ltree AS path",
          "CREATE FUNCTION uuidv4() RETURNS uuid LANGUAGE sql AS 'SELECT gen_random_uuid()'",
          "ALTER TABLE drawn ALTER id SET DEFAULT uuidv4()");

  private static final List<String> WAITING =
      List.of(
          "ALTER TABLE drawn ALTER id SET DEFAULT uuidv7()",
          "ALTER TABLE drawn ALTER n SET DEFAULT random(1, 9)",
          "CREATE INDEX ON drawn ((n::bytea))",
          "CREATE VIEW as_call AS SELECT bytea(n) FROM drawn",
          "CREATE VIEW greatest_row AS SELECT max(drawn)::text FROM drawn",
          "CREATE VIEW by_name AS SELECT regexp_like(string => 'a', pattern => 'a')",
          "CREATE VIEW who AS SELECT system_user",
          "CREATE DOMAIN sorted_numbers AS int[] CHECK (VALUE = array_sort(VALUE))",
          "CREATE OPERATOR #%# (RIGHTARG = int, FUNCTION = to_bin)",
          "CREATE AGGREGATE last_bytes (bytea) (SFUNC = bytea_larger, STYPE = bytea)",
          "INSERT INTO paths VALUES ('a-b')",
          "UPDATE paths SET path = path || 'c-d'::text",
          "INSERT INTO paths SELECT text2ltree(repeat('a', 256))",
          "CREATE TABLE embedded (e pg_catalog.vector(2))",
          "CREATE VIEW embedded_view AS SELECT '[1]'::pg_catalog.halfvec::text AS e",
          "CREATE INDEX ON drawn ((n::bit(4) OPERATOR(pg_catalog.<~>) B'0000'))",
          "CREATE EXTENSION vector");

  @TempDir private Path directory;

  @Test
  void definitionsAndLabelsWaitUntilTheUpgradeIsFinalized() throws Exception {
    Fixtures.unpack(Path.of("src/test/resources/fixtures/version-14.zip"), directory);
    try (TestNodes cluster = Fixtures.start(directory);
        Connection session = cluster.connect(1, "massif");
        Statement sql = session.createStatement()) {
      for (String statement : WORKING) {
        sql.execute(statement);
      }
      for (String statement : WAITING) {
        assertThatThrownBy(() -> sql.execute(statement), statement)
            .hasMessageContaining("until the upgrade is finalized");
      }

      sql.execute("SET CLUSTER SETTING version = '" + StoreFormat.CURRENT + "'");
      for (int node = 1; node <= Fixtures.NODES; node++) {
        assertThat(cluster.node(node).version().confirmActive(FormatFeature.POSTGRESQL_18))
            .isTrue();
      }
      for (String statement : WAITING) {
        sql.execute(statement);
      }
    }
  }
}
