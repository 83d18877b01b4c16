package io.massifdb.sqltests.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.massifdb.expression.PostgresVersion;
import io.massifdb.server.embedded.EmbeddedCluster;
import io.massifdb.testkit.ThrowawayPostgres;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// The client programs of PostgreSQL 18 take a database from MassifDB to PostgreSQL 18, and back.
@Tag("slow")
class ToolsOf18Test {
  private static final Path SCHEMA = Path.of("src/test/resources/catalog/schema.sql");
  private static final Path NEWER_OBJECTS = Path.of("src/test/resources/objects-of-18.sql");

  /// Each runs plain and verbose, with and without the system's objects.
  private static final String BACKSLASH_COMMANDS =
      """
      d da dA dAc dAf dAo dAp db dc dconfig dC dd ddp dD dE des det deu dew df dfa dfn dfp dft dfw
      dF dFd dFp dFt dg di dl dL dm dn do dO dp dP dPi dPt drds drg dRp dRs ds dt dT du dv dx dX dy l z\
      """;

  private static final String STATISTICS =
      """
      SELECT reltuples, attname, null_frac, n_distinct, most_common_vals::text
      FROM pg_stats JOIN pg_class ON relname = tablename WHERE tablename = 'reading' AND attname = 'kind'\
      """;
  private static final String ROWS = "SELECT count(*), sum(twice), max(kind) FROM reading";

  @TempDir Path folder;

  private ThrowawayPostgres postgres;
  private EmbeddedCluster cluster;
  private int massif;

  @BeforeEach
  void start() {
    Optional<ThrowawayPostgres> started = ThrowawayPostgres.start(18);
    assumeTrue(started.isPresent(), "SKIPPED: needs PostgreSQL 18");
    postgres = started.get();
    cluster = EmbeddedCluster.start(1, 0, 0, null);
    massif = cluster.sqlPort(0);
  }

  @AfterEach
  void stop() {
    try (var _ = postgres;
        var _ = cluster) {}
  }

  @ParameterizedTest
  @EnumSource
  void aDumpOfPostgresql18LoadsWithItsStatistics(PostgresVersion version) throws Exception {
    query(massif, version.statement());
    fill(postgres.port());
    String archive = folder.resolve("archive").toString();
    load(massif, withoutOwnRole(call("pg_dumpall", postgres.port(), "--roles-only")));
    call("pg_dump", postgres.port(), "--statistics", "-Fc", "-f", archive);
    call("pg_restore", massif, "--exit-on-error", "--jobs=2", "-d", "massif", archive);
    assertThat(query(massif, ROWS)).isEqualTo(query(postgres.port(), ROWS));
    assertThat(query(massif, STATISTICS))
        .contains("|kind|")
        .isEqualTo(query(postgres.port(), STATISTICS));
  }

  @Test
  void aDumpAtVersion18LoadsIntoPostgresql18() throws Exception {
    query(massif, PostgresVersion.V18.statement());
    fill(massif);
    load(postgres.port(), withoutOwnRole(call("pg_dumpall", massif, "--statistics")));
    assertThat(query(postgres.port(), ROWS)).isEqualTo(query(massif, ROWS));
    assertThat(query(postgres.port(), STATISTICS))
        .contains("|kind|")
        .isEqualTo(query(massif, STATISTICS));
    // The schema shop has a domain over a domain, which MassifDB prints otherwise.
    String[] options = {"--exclude-schema=shop", "--schema-only", "--restrict-key=k"};
    assertThat(statements(call("pg_dump", massif, options)))
        .isEqualTo(statements(call("pg_dump", postgres.port(), options)));
  }

  @Test
  void theBackslashCommandsOfPsql18Work() throws Exception {
    query(massif, PostgresVersion.V18.statement());
    fill(massif);
    StringBuilder script =
        new StringBuilder("\\d+ shop.*\n\\d+ public.*\n\\sv named\n\\conninfo\n");
    for (String command : BACKSLASH_COMMANDS.split("\\s")) {
      for (String mode :
          command.equals("d") || command.equals("dF") ? List.of("", "+") : List.of("", "+", "S")) {
        script.append("\\").append(command).append(mode).append('\n');
      }
    }
    // Some commands lack a mode or fail when they find nothing, so only the server's errors count.
    Path file = Files.writeString(folder.resolve("commands.sql"), script);
    String output =
        call(
            "psql",
            massif,
            "-X",
            "-d",
            "dbname=massif max_protocol_version=3.2",
            "-f",
            file.toString());
    assertThat(output.lines().filter(line -> line.contains("ERROR:"))).isEmpty();
    assertThat(output)
        .contains("generated always as (amount * 2)", "WITHOUT OVERLAPS", "Not-null constraints");
  }

  private void fill(int port) throws IOException, InterruptedException {
    load(port, Files.readString(SCHEMA) + ";\n" + Files.readString(NEWER_OBJECTS));
  }

  /// Both servers begin with the role and the database `massif`.
  private static String withoutOwnRole(String script) {
    return script.replaceAll("(?m)^CREATE (ROLE|DATABASE) massif\\b.*", "");
  }

  private static List<String> statements(String dump) {
    return dump.lines().filter(line -> !line.startsWith("--")).toList();
  }

  private void load(int port, String script) throws IOException, InterruptedException {
    Path file = Files.writeString(folder.resolve("script.sql"), script);
    call("psql", port, "-Xq", "-v", "ON_ERROR_STOP=1", "-f", file.toString());
  }

  private String query(int port, String sql) throws IOException, InterruptedException {
    return call("psql", port, "-XAt", "-c", sql);
  }

  private String call(String program, int port, String... arguments)
      throws IOException, InterruptedException {
    List<String> command =
        new ArrayList<>(List.of(postgres.programs().resolve(program).toString()));
    command.addAll(List.of("-h", "127.0.0.1", "-U", "massif", "-p", Integer.toString(port)));
    command.addAll(List.of(arguments));
    Path log = folder.resolve("log");
    Process process =
        new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(log.toFile()).start();
    int status = process.waitFor();
    String output = Files.readString(log);
    assertThat(status).as(output).isZero();
    return output;
  }
}
