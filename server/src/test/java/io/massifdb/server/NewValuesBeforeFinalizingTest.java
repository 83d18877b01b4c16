package io.massifdb.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.massifdb.cluster.version.StoreFormat;
import io.massifdb.kvapi.FormatFeature;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.postgresql.PGConnection;

/// `xmin`, infinite intervals, the provider `builtin` and searches under a nondeterministic
/// collation stay away from the previous release until the upgrade is finalized.
@Timeout(120)
@Tag("slow")
class NewValuesBeforeFinalizingTest {
  private static final List<String> SETUP =
      List.of(
          "CREATE TABLE stays (id int PRIMARY KEY, since timestamp, until timestamp, i interval)",
          "INSERT INTO stays VALUES (1, '2020-01-01', 'infinity', '1 day')",
          "CREATE TABLE lengths (i interval)",
          "CREATE TABLE paths (p jsonpath, doc jsonb)",
          "INSERT INTO paths VALUES ('$[0x1]', JSON_ARRAY(1, 2))",
          "SELECT JSON_ARRAYAGG(JSON_VALUE(doc, p)) FROM paths WHERE JSON_EXISTS(doc, '$[1]')",
          "CREATE VIEW recast AS SELECT json(doc) FROM paths",
          "CREATE COLLATION any_case (provider = icu, locale = 'und-u-ks-level2',"
              + " deterministic = false)",
          "CREATE TABLE labels (s text COLLATE any_case, plain text)",
          "INSERT INTO labels VALUES ('ABC', 'ß')",
          "CREATE TABLE by_length (i interval) PARTITION BY RANGE (i)",
          "CREATE COLLATION pg_c_utf8 (provider = icu, locale = 'und')",
          "CREATE TABLE own (s text COLLATE pg_c_utf8)");

  /// These are stored with plain digits and an alias, so they need not wait.
  private static final List<String> SPELLED =
      List.of(
          "CREATE VIEW spelled AS SELECT 0xFF AS a, b FROM (SELECT '0xFF'::int AS b)",
          "CREATE DOMAIN octet AS int DEFAULT 0xFF CHECK (VALUE <= 0xFF)",
          "CREATE TABLE octets (a int DEFAULT 0xFF CHECK (a <= '0xFF'), b int DEFAULT '0xFF',"
              + " c int GENERATED ALWAYS AS (a & 0xFF) STORED) PARTITION BY RANGE ((a + 0xFF))",
          "CREATE TABLE octets_1 PARTITION OF octets FOR VALUES FROM (0) TO (0xFF)",
          "ALTER TABLE octets ADD d int DEFAULT 0xFF",
          "CREATE INDEX ON octets ((b + 0xFF)) WHERE b < 0xFF",
          "CREATE POLICY few ON octets USING (a IN (SELECT * FROM (VALUES (0xFF))))",
          "CREATE TRIGGER same BEFORE UPDATE ON octets_1 FOR EACH ROW WHEN (NEW.a = 0xFF)"
              + " EXECUTE FUNCTION suppress_redundant_updates_trigger()",
          "CREATE FUNCTION masked(n int DEFAULT 0xFF) RETURNS int RETURN n & 0xFF",
          "CREATE PROCEDURE fill() BEGIN ATOMIC INSERT INTO octets SELECT * FROM (SELECT 0xFF);"
              + " END");

  private static final List<String> WAITING =
      List.of(
          "INSERT INTO lengths VALUES ('infinity')",
          "INSERT INTO lengths SELECT until - since FROM stays",
          "INSERT INTO lengths VALUES (timestamp 'infinity' - timestamp '2020-01-01')",
          "UPDATE stays SET i = until - since WHERE id = 1",
          "SELECT count(*) FROM stays WHERE age(until, since) > i",
          "SELECT max(i * 'infinity') FROM stays",
          "SELECT '{infinity}'::interval[]",
          "CREATE INDEX ON stays ((until - since))",
          "ALTER TABLE lengths ALTER i SET DEFAULT 'infinity'",
          "ALTER TABLE lengths ADD j interval DEFAULT '-infinity'",
          "INSERT INTO paths VALUES ('$.integer()')",
          "ALTER TABLE paths ALTER p SET DEFAULT '$.date()'",
          "ALTER TABLE paths ADD CHECK (doc IS JSON)",
          "CREATE INDEX ON paths (JSON_VALUE(doc, '$[0]'))",
          "CREATE VIEW gathered AS SELECT JSON_ARRAYAGG(doc NULL ON NULL) FROM paths",
          "CREATE VIEW listed AS SELECT * FROM JSON_TABLE('1', '$' COLUMNS (a int))",
          "CREATE FUNCTION serialized(j json) RETURNS text RETURN JSON_SERIALIZE(j)",
          "CREATE VIEW endless AS SELECT interval 'infinity'",
          "CREATE TABLE lasting PARTITION OF by_length FOR VALUES FROM ('0') TO ('infinity')",
          "CREATE DOMAIN bounded AS interval CHECK (VALUE < 'infinity')",
          "CREATE TABLE keyed (s text COLLATE pg_unicode_fast)",
          "CREATE INDEX ON labels (plain COLLATE unicode)",
          "CREATE TABLE sorted (s text COLLATE unicode)",
          "CREATE COLLATION fast (provider = builtin, locale = 'PG_UNICODE_FAST')",
          "CREATE VIEW loud AS SELECT length(upper(plain COLLATE pg_unicode_fast)) FROM labels",
          "CREATE VIEW found AS SELECT s LIKE 'a%' FROM labels",
          "SELECT xmin FROM stays",
          "CREATE VIEW placed AS SELECT ctid::text FROM stays",
          "CREATE TABLE places (t tid)",
          "CREATE VIEW here AS SELECT since AT LOCAL FROM stays");

  /// One row with the interval `infinity`.
  private static final byte[] BINARY_COPY =
      HexFormat.of()
          .parseHex(
              "5047434f50590aff0d0a000000000000000000"
                  + "000100000010"
                  + "7fffffffffffffff7fffffff7fffffff"
                  + "ffff");

  @TempDir private Path directory;

  @Test
  void theyAreRefusedUntilTheUpgradeIsFinalized() throws Exception {
    Fixtures.unpack(Path.of("src/test/resources/fixtures/version-14.zip"), directory);
    try (TestNodes cluster = Fixtures.start(directory);
        Connection session = cluster.connect(1, "massif");
        Statement sql = session.createStatement()) {
      for (String statement : SETUP) {
        sql.execute(statement);
      }
      for (String statement : SPELLED) {
        sql.execute(statement);
      }
      assertThat(cluster.node(1).services().catalog().latest().relations())
          .map(Object::toString)
          .anyMatch(it -> it.contains("255"))
          .noneMatch(it -> it.contains("0xFF"));

      for (String statement : WAITING) {
        assertThatThrownBy(() -> sql.execute(statement), statement)
            .hasMessageContaining("until the upgrade is finalized");
      }
      assertThatThrownBy(() -> copy(session)).hasMessageContaining("until the upgrade");
      try (ResultSet found =
          sql.executeQuery(
              "SELECT FROM labels WHERE s LIKE 'a%'"
                  + " AND upper(plain COLLATE pg_unicode_fast) = 'SS'")) {
        assertThat(found.next()).isTrue();
      }

      sql.execute("SET CLUSTER SETTING version = '" + StoreFormat.CURRENT + "'");
      for (int node = 1; node <= Fixtures.NODES; node++) {
        assertThat(cluster.node(node).version().confirmActive(FormatFeature.POSTGRESQL_18))
            .isTrue();
      }
      assertThat(copy(session)).isOne();
      for (String statement : WAITING) {
        sql.execute(statement);
      }
    }
  }

  private static long copy(Connection session) throws SQLException, IOException {
    return session
        .unwrap(PGConnection.class)
        .getCopyAPI()
        .copyIn("COPY lengths FROM STDIN (FORMAT binary)", new ByteArrayInputStream(BINARY_COPY));
  }
}
