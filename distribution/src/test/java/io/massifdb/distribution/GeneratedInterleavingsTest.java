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
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// Interleavings of a fixed seed, on three embedded nodes and on PostgreSQL.
///
/// `-Dmassif.fuzz.seed=N -Dmassif.fuzz.interleavings=K` runs others.
@Tag("slow")
class GeneratedInterleavingsTest {
  private static final int NODES = 3;

  private static ThrowawayPostgres postgres;
  private static EmbeddedCluster cluster;

  private record Report(int exit, String text) {}

  @BeforeAll
  static void start() {
    Optional<ThrowawayPostgres> started = ThrowawayPostgres.start();
    assumeTrue(started.isPresent(), "PostgreSQL 15 is not installed");
    postgres = started.orElseThrow();
    cluster = EmbeddedCluster.start(NODES, 0, 0, null);
  }

  @AfterAll
  static void stop() {
    try (var _ = postgres;
        var _ = cluster) {
      // Either is missing if the start has failed.
    }
  }

  @Test
  @Timeout(value = 1, unit = TimeUnit.HOURS)
  void endAsInPostgresql() {
    Report report =
        fuzz(
            "--seed=" + System.getProperty("massif.fuzz.seed", "1"),
            "--interleavings=" + System.getProperty("massif.fuzz.interleavings", "100"),
            "--shrink-attempts=20");
    System.out.print(report.text());
    assertThat(report.text())
        .doesNotContainPattern("DIFFERENT: (final rows|40001|40P01|invariant)");
    if (System.getProperty("massif.fuzz.seed") == null
        && System.getProperty("massif.fuzz.interleavings") == null) {
      // MassifDB refuses the second row of an INSERT before it waits for the first.
      assertThat(report.text().lines().filter(line -> line.startsWith("----")))
          .containsExactly("---- seed 1 batch 85: waits: INSERT waits only in PostgreSQL");
    }
    assertThat(report.text())
        .contains("cases in which PostgreSQL waits", "cases at serializable", "steps cut");
  }

  /// Only PostgreSQL loses the rows of the table that this case alters.
  @Test
  void lostRowsAreReportedAsAShortScript() throws SQLException {
    try (Connection connection = DriverManager.getConnection(postgresUrl());
        Statement statement = connection.createStatement()) {
      statement.execute(
          """
          CREATE FUNCTION lose() RETURNS event_trigger LANGUAGE plpgsql
            AS 'BEGIN DELETE FROM fuzz.item; END';
          CREATE EVENT TRIGGER lose ON ddl_command_end WHEN TAG IN ('ALTER TABLE')
            EXECUTE FUNCTION lose()
          """);
      try {
        Report report = fuzz("--seed=1", "--batch=3", "--interleavings=1");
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
    assertThat(fuzz("--interleavings=0").exit()).isEqualTo(2);
    assertThat(fuzz("--interleavings=1", "--dml").exit()).isEqualTo(2);
  }

  private static Report fuzz(String... options) {
    ByteArrayOutputStream text = new ByteArrayOutputStream();
    String hosts =
        IntStream.range(0, NODES)
            .mapToObj(node -> "127.0.0.1:" + cluster.sqlPort(node))
            .collect(Collectors.joining(","));
    Stream<String> common =
        Stream.of(
            "--url=jdbc:massif://" + hosts + "/massif?user=massif",
            "--postgres-url=" + postgresUrl());
    int exit =
        Fuzz.run(
            new PrintStream(text, true, StandardCharsets.UTF_8),
            Stream.concat(common, Stream.of(options)).toArray(String[]::new));
    return new Report(exit, text.toString(StandardCharsets.UTF_8));
  }

  private static String postgresUrl() {
    return "jdbc:postgresql://127.0.0.1:" + postgres.port() + "/massif?user=massif";
  }
}
