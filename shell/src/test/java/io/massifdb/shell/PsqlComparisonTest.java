package io.massifdb.shell;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.massifdb.testkit.ThrowawayPostgres;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The shell beside psql, both on PostgreSQL; the only test of the shell that needs it installed.
@Tag("slow")
class PsqlComparisonTest {
  private static final String RESET =
      "drop view if exists va; drop table if exists b, a, c; drop sequence if exists sq";
  private static Optional<ThrowawayPostgres> postgres = Optional.empty();

  @TempDir private Path folder;

  @BeforeAll
  static void start() {
    assumeTrue(Files.isExecutable(Path.of("/usr/bin/psql")), "psql is not installed");
    postgres = ThrowawayPostgres.start();
    assumeTrue(postgres.isPresent(), "PostgreSQL 15 is not installed");
  }

  @AfterAll
  static void stop() {
    postgres.ifPresent(ThrowawayPostgres::close);
  }

  private static List<String> connected(String... arguments) {
    List<String> all =
        new ArrayList<>(
            List.of(
                "-X",
                "-h",
                "127.0.0.1",
                "-p",
                Integer.toString(postgres.orElseThrow().port()),
                "-U",
                "massif",
                "-d",
                "massif"));
    all.addAll(List.of(arguments));
    return all;
  }

  private static TestServer.Run ours(String... arguments) {
    return TestServer.run(Map.of(), new byte[0], connected(arguments).toArray(new String[0]));
  }

  private void assertSame(String... arguments) throws IOException, InterruptedException {
    Path out = folder.resolve("psql.out");
    Path errors = folder.resolve("psql.err");
    List<String> command = connected(arguments);
    command.addFirst("psql");
    ours("-e", RESET);
    new ProcessBuilder(command)
        .redirectOutput(out.toFile())
        .redirectError(errors.toFile())
        .start()
        .waitFor();
    ours("-e", RESET);
    TestServer.Run ours = ours(arguments);
    assertThat(ours.out()).isEqualTo(Files.readString(out));
    assertThat(ours.errors()).isEqualTo(Files.readString(errors).replace("psql:", ""));
  }

  @ParameterizedTest
  @ValueSource(strings = {"like-psql.sql", "routines-like-psql.sql"})
  void aScriptLooksAsInPsql(String name) throws IOException, InterruptedException {
    Path script = folder.resolve(name);
    try (InputStream resource = getClass().getResourceAsStream(name)) {
      String text = new String(resource.readAllBytes(), UTF_8);
      Files.writeString(
          script, text.replace("shell-copy.csv", folder.resolve("copy.csv").toString()));
    }
    assertSame("-f", script.toString());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "-At",
        "-Ax",
        "-Atx",
        "-A -F ; -R #",
        "-Az0",
        "--csv",
        "--csv -x",
        "-H -T width=1",
        "-x",
        "-q -P null=N -P border=2",
        "--echo-queries"
      })
  void optionsDoWhatPsqlsDo(String options) throws IOException, InterruptedException {
    List<String> arguments = new ArrayList<>(List.of(options.split(" ")));
    arguments.addAll(List.of("-c", "select i, 'a,b' as t, null as n from generate_series(1, 2) i"));
    assertSame(arguments.toArray(new String[0]));
  }
}
