package io.massifdb.distribution;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.massifdb.fuzzer.Fuzz;
import io.massifdb.server.embedded.EmbeddedCluster;
import io.massifdb.testkit.ThrowawayPostgres;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// Schemas of a fixed seed that cross features, on an embedded node and on PostgreSQL.
///
/// `-Dmassif.fuzz.seed=N -Dmassif.fuzz.schemas=K` runs others, and `-Dmassif.fuzz.batch=B` begins
/// with the schema of that number.
@Tag("slow")
class GeneratedSchemasTest {
  private static ThrowawayPostgres postgres;
  private static EmbeddedCluster cluster;

  private record Report(int exit, String text) {}

  @BeforeAll
  static void start() throws SQLException {
    Optional<ThrowawayPostgres> started = ThrowawayPostgres.start();
    assumeTrue(started.isPresent(), "PostgreSQL 15 is not installed");
    postgres = started.orElseThrow();
    cluster = EmbeddedCluster.start(1, 0, 0, null);
    // PostgreSQL starts at most one subscriber in this interval, which is 5 s by default.
    inPostgres("massif", "ALTER SYSTEM SET wal_retrieve_retry_interval = '100ms'");
    inPostgres("massif", "SELECT pg_reload_conf()");
  }

  @AfterAll
  static void stop() {
    try (var _ = postgres;
        var _ = cluster) {
      // Either is missing if the start has failed.
    }
  }

  @Test
  @Timeout(value = 2, unit = TimeUnit.HOURS)
  void behaveAsInPostgresql() {
    Report report =
        fuzz(
            System.out::print,
            "--seed=" + System.getProperty("massif.fuzz.seed", "1"),
            "--batch=" + System.getProperty("massif.fuzz.batch", "0"),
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
            "read the past");
  }

  /// Only PostgreSQL's new databases have a type with the name of the first generated table.
  @Test
  void aDifferenceIsReportedAsAShortScript() throws SQLException {
    inPostgres("template1", "CREATE DOMAIN t1 AS int");
    try {
      Report report = fuzz(_ -> {}, "--schemas=1", "--sample=0", "--shrink-attempts=40");
      assertThat(report.exit()).isOne();
      assertThat(report.text())
          .contains("DIFFERENT: CREATE TABLE: no failure 42710")
          .containsPattern("\nCREATE TABLE t1 \\([^,]*\\);\n")
          .doesNotContain("CREATE FUNCTION");
    } finally {
      inPostgres("template1", "DROP DOMAIN t1");
    }
  }

  /// @param echo gets each difference at once, so that a run that is cut short does not lose them
  private static Report fuzz(Consumer<String> echo, String... options) {
    ByteArrayOutputStream text =
        new ByteArrayOutputStream() {
          @Override
          public synchronized void write(byte[] bytes, int offset, int length) {
            super.write(bytes, offset, length);
            echo.accept(new String(bytes, offset, length, StandardCharsets.UTF_8));
          }
        };
    Stream<String> common =
        Stream.of(
            "--url=jdbc:massif://127.0.0.1:" + cluster.sqlPort(0) + "/massif?user=massif",
            "--postgres-url=" + postgresUrl("massif"),
            "--pg-dump=" + ThrowawayPostgres.program("pg_dump").orElseThrow());
    int exit =
        Fuzz.run(
            new PrintStream(text, true, StandardCharsets.UTF_8),
            Stream.concat(common, Stream.of(options)).toArray(String[]::new));
    return new Report(exit, text.toString(StandardCharsets.UTF_8));
  }

  private static String postgresUrl(String database) {
    return "jdbc:postgresql://127.0.0.1:" + postgres.port() + "/" + database + "?user=massif";
  }

  private static void inPostgres(String database, String sql) throws SQLException {
    try (Connection connection = DriverManager.getConnection(postgresUrl(database));
        Statement statement = connection.createStatement()) {
      statement.execute(sql);
    }
  }
}
