package io.massifdb.distribution;

import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.distribution.FuzzedServers.Report;
import io.massifdb.fuzzer.Fuzz;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/// Generated statements of a fixed seed, answered by an embedded node and by PostgreSQL alike.
///
/// `-Dmassif.fuzz.queries=K` runs more, and [FuzzedServers] has further properties. `./massif fuzz`
/// runs them on servers that are there already.
@Tag("slow")
@Timeout(value = 1, unit = TimeUnit.HOURS)
class GeneratedStatementsTest {
  @RegisterExtension
  static final FuzzedServers SERVERS = new FuzzedServers(1, FuzzedServers.CHOSEN_VERSION);

  @Test
  void areAnsweredAsByPostgresql() {
    compareWithPostgresql("300");
  }

  /// The third hundred has the plain tables, on which write programs run.
  @Test
  void changeRowsAsInPostgresql() {
    compareWithPostgresql("300", "--dml");
  }

  @Test
  void tellEqualValuesApartOnlyAfterGrouping() {
    compareWithPostgresql("40", "--forms", "EQUAL_VALUES");
  }

  @Test
  void searchWithExtensionsAsInPostgresql() {
    compareWithPostgresql("100", "--forms", "SEARCH");
  }

  @Test
  void treatTablesThatInheritAsInPostgresql() {
    compareWithPostgresql("60", "--forms", "INHERITANCE");
  }

  @Test
  void compareMixedTypesAndUseSystemColumnsAsInPostgresql() {
    compareWithPostgresql("150", "--forms", "MIXED_COMPARISONS,SYSTEM_COLUMNS");
  }

  @Test
  void areAnsweredAsByPostgresqlInADatabaseWithALocale() throws SQLException {
    compare(SERVERS.inNewDatabase("english", "LOCALE_PROVIDER icu ICU_LOCALE 'en-US'"), "300");
  }

  private static void compareWithPostgresql(String cases, String... options) {
    compare(SERVERS, cases, options);
  }

  private static void compare(FuzzedServers servers, String cases, String... options) {
    String queries = "--queries=" + System.getProperty("massif.fuzz.queries", cases);
    Report report =
        servers.generate(
            Stream.concat(Stream.of(queries), Stream.of(options)).toArray(String[]::new));
    assertThat(report.exit()).as(report.text()).isZero();
  }

  /// The same asked in two ways, and under other plans.
  @Test
  void areAnsweredAlikeHoweverAsked() {
    ByteArrayOutputStream report = new ByteArrayOutputStream();
    int exit =
        Fuzz.run(
            new PrintStream(report, true, StandardCharsets.UTF_8),
            "--url=" + SERVERS.massifUrl(),
            "--seed=" + Long.getLong("massif.fuzz.seed", 1),
            "--queries=" + Integer.getInteger("massif.fuzz.queries", 60));
    assertThat(exit).as(report.toString(StandardCharsets.UTF_8)).isZero();
  }
}
