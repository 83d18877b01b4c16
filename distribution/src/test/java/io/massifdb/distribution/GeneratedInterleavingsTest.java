package io.massifdb.distribution;

import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.distribution.FuzzedServers.Report;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/// Interleavings of a fixed seed, on three embedded nodes and on PostgreSQL.
///
/// `-Dmassif.fuzz.interleavings=K` runs more. [FuzzedServers] has further properties.
@Tag("slow")
class GeneratedInterleavingsTest {
  @RegisterExtension
  static final FuzzedServers SERVERS = new FuzzedServers(3, FuzzedServers.CHOSEN_VERSION);

  @Test
  @Timeout(value = 1, unit = TimeUnit.HOURS)
  void endAsInPostgresql() {
    Report report =
        SERVERS.generate(
            "--interleavings=" + System.getProperty("massif.fuzz.interleavings", "100"),
            "--shrink-attempts=20");
    assertThat(report.text()).doesNotContain("DIFFERENT");
    assertThat(report.exit()).isZero();
    if (FuzzedServers.CHOSEN_VERSION == 15
        && System.getProperties().stringPropertyNames().stream()
            .noneMatch(it -> it.startsWith("massif.fuzz."))) {
      // MassifDB refuses the second row of an INSERT before it waits for the first.
      assertThat(report.text()).contains("only one server waits before it refuses a row: 1\n");
    }
    assertThat(report.text())
        .contains("cases in which PostgreSQL waits", "cases at serializable", "steps cut");
  }

  /// Only PostgreSQL loses the rows of the table that this case alters.
  @Test
  void lostRowsAreReportedAsAShortScript() throws SQLException {
    try (Connection connection = DriverManager.getConnection(SERVERS.postgresUrl());
        Statement statement = connection.createStatement()) {
      statement.execute(
          """
          CREATE FUNCTION lose() RETURNS event_trigger LANGUAGE plpgsql
            AS 'BEGIN DELETE FROM fuzz.item; END';
          CREATE EVENT TRIGGER lose ON ddl_command_end WHEN TAG IN ('ALTER TABLE')
            EXECUTE FUNCTION lose()
          """);
      try {
        Report report = SERVERS.fuzz("--seed=1", "--batch=3", "--interleavings=1");
        assertThat(report.exit()).isOne();
        assertThat(report.text()).contains("DIFFERENT: final rows: 1", "2 only in MassifDB");
        assertThat(report.text().lines().filter(line -> line.matches("[A-D]: .*")))
            .singleElement()
            .asString()
            .startsWith("A: ALTER TABLE item");
      } finally {
        statement.execute("DROP FUNCTION lose CASCADE");
      }
    }
  }

  @Test
  void badUsageIsRefused() {
    assertThat(SERVERS.fuzz("--interleavings=0").exit()).isEqualTo(2);
    assertThat(SERVERS.fuzz("--interleavings=1", "--dml").exit()).isEqualTo(2);
  }
}
