package io.massifdb.distribution;

import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.distribution.FuzzedServers.Report;
import java.sql.SQLException;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/// Schemas of a fixed seed that cross features, on an embedded node and on PostgreSQL.
///
/// `-Dmassif.fuzz.schemas=K` runs more. [FuzzedServers] has further properties.
@Tag("slow")
class GeneratedSchemasTest {
  @RegisterExtension
  static final FuzzedServers SERVERS = new FuzzedServers(1, FuzzedServers.CHOSEN_VERSION);

  @Test
  @Timeout(value = 2, unit = TimeUnit.HOURS)
  void behaveAsInPostgresql() {
    Report report =
        SERVERS.generate(
            "--schemas=" + System.getProperty("massif.fuzz.schemas", "40"),
            "--sample=10",
            "--shrink-attempts=40");
    assertThat(report.exit()).as(report.text()).isZero();
    assertThat(report.text())
        .contains(
            "equal dump",
            "equal backup",
            "equal clone",
            "equal subscriber",
            "equal standby",
            "jobs of a TTL",
            "read the past");
  }

  /// Only PostgreSQL's new databases have a type with the name of the first generated table.
  @Test
  void aDifferenceIsReportedAsAShortScript() throws SQLException {
    FuzzedServers.execute(SERVERS.postgresUrl("template1"), "CREATE DOMAIN t1 AS int");
    try {
      Report report = SERVERS.fuzz("--schemas=1", "--sample=0", "--shrink-attempts=40");
      assertThat(report.exit()).isOne();
      assertThat(report.text())
          .contains("DIFFERENT: CREATE TABLE: no failure 42710")
          .containsPattern("\nCREATE TABLE t1 \\([^,]*\\);\n")
          .doesNotContain("CREATE FUNCTION");
    } finally {
      FuzzedServers.execute(SERVERS.postgresUrl("template1"), "DROP DOMAIN t1");
    }
  }
}
