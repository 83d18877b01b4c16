package io.massifdb.distribution;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.massifdb.fuzzer.Fuzz;
import io.massifdb.server.embedded.EmbeddedCluster;
import io.massifdb.testkit.ThrowawayPostgres;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Generated statements of a fixed seed, answered by an embedded node and by PostgreSQL alike.
///
/// `-Dmassif.fuzz.seed=N -Dmassif.fuzz.queries=K` runs others; `./massif fuzz` runs them on servers
/// that are there already.
@Tag("slow")
class GeneratedStatementsTest {
  /// The cases share it, since the fuzzer begins each batch with an empty schema.
  private static Optional<ThrowawayPostgres> started = Optional.empty();

  @BeforeAll
  static void start() {
    started = ThrowawayPostgres.start();
  }

  @AfterAll
  static void stop() {
    started.ifPresent(ThrowawayPostgres::close);
  }

  @Test
  void areAnsweredAsByPostgresql() {
    compareWithPostgresql("300");
  }

  @Test
  void changeRowsAsInPostgresql() {
    compareWithPostgresql("200", "--dml");
  }

  @Test
  void tellEqualValuesApartOnlyAfterGrouping() {
    compareWithPostgresql("40", "--forms", "EQUAL_VALUES");
  }

  private static void compareWithPostgresql(String cases, String... options) {
    assumeTrue(started.isPresent(), "PostgreSQL 15 is not installed");
    ThrowawayPostgres postgres = started.orElseThrow();
    ByteArrayOutputStream report = new ByteArrayOutputStream();
    try (EmbeddedCluster cluster = EmbeddedCluster.start(1, 0, 0, null);
        PrintStream out = new PrintStream(report, true, StandardCharsets.UTF_8)) {
      Stream<String> common =
          Stream.of(
              "--url",
              "jdbc:massif://127.0.0.1:" + cluster.sqlPort(0) + "/massif?user=massif",
              "--postgres-url",
              "jdbc:postgresql://127.0.0.1:" + postgres.port() + "/massif?user=massif",
              "--seed",
              System.getProperty("massif.fuzz.seed", "1"),
              "--queries",
              System.getProperty("massif.fuzz.queries", cases));
      int exit = Fuzz.run(out, Stream.concat(common, Stream.of(options)).toArray(String[]::new));
      check(exit, report);
    }
  }

  /// The same asked in two ways, and under other plans: needs no PostgreSQL.
  @Test
  void areAnsweredAlikeHoweverAsked() {
    ByteArrayOutputStream report = new ByteArrayOutputStream();
    try (EmbeddedCluster cluster = EmbeddedCluster.start(1, 0, 0, null);
        PrintStream out = new PrintStream(report, true, StandardCharsets.UTF_8)) {
      int exit =
          Fuzz.run(
              out,
              "--url",
              "jdbc:massif://127.0.0.1:" + cluster.sqlPort(0) + "/massif?user=massif",
              "--seed",
              System.getProperty("massif.fuzz.seed", "1"),
              "--queries",
              System.getProperty("massif.fuzz.queries", "60"));
      check(exit, report);
    }
  }

  private static void check(int exit, ByteArrayOutputStream report) {
    String text = report.toString(StandardCharsets.UTF_8);
    System.out.print(text.substring(Math.max(0, text.lastIndexOf("seed "))));
    assertThat(exit).as(text).isZero();
  }
}
