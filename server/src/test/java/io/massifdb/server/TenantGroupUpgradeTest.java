package io.massifdb.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.kvapi.FormatFeature;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Release 0.2.0 accepts any storage parameter with a warning, and its nodes could not find the
/// rows of a tenant group.
@Tag("slow")
@Timeout(120)
class TenantGroupUpgradeTest {
  @Test
  void theParametersAreKeptOnlyAfterFinalizing(@TempDir Path directory) throws Exception {
    Fixtures.unpack(Path.of("src/test/resources/fixtures/version-14.zip"), directory);
    try (TestNodes cluster = Fixtures.start(directory);
        Connection session = cluster.connect(1, "massif");
        Statement sql = session.createStatement()) {
      sql.execute("SET default_tenant_group = shop");
      for (String create :
          new String[] {
            "CREATE TABLE early (a int) PARTITION BY LIST (a) WITH (tenant_group = shop)",
            "CREATE TABLE early_default (a int) PARTITION BY LIST (a)",
            "CREATE TABLE early_local (a int) WITH (local_reads)"
          }) {
        sql.execute(create);
        assertThat((Throwable) sql.getWarnings()).hasMessageContaining("is not kept");
      }
      sql.execute("CREATE TABLE early_1 PARTITION OF early DEFAULT; INSERT INTO early VALUES (1)");
      String options = "SELECT count(reloptions) FROM pg_class WHERE relname LIKE 'early%'";
      assertThat(number(sql, options)).isZero();

      sql.execute("SET CLUSTER SETTING version = '" + FormatFeature.TENANT_GROUPS.version() + "'");
      sql.execute("ALTER TABLE early SET (tenant_group = shop)");

      assertThat(number(sql, options)).isOne();
      assertThat(number(sql, "SELECT sum(a) FROM early")).isOne();
    }
  }

  private static int number(Statement sql, String query) throws SQLException {
    try (ResultSet result = sql.executeQuery(query)) {
      assertThat(result.next()).isTrue();
      return result.getInt(1);
    }
  }
}
