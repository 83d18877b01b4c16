package io.massifdb.distribution.processes;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.massifdb.distribution.harness.Ports;
import io.massifdb.distribution.harness.Program;
import io.massifdb.testkit.ThrowawayPostgres;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/// Runs every recipe of the runbook for a standby, one after the other on two clusters. Each must
/// end with a check that finds no difference.
@Tag("slow")
class StandbyTest {
  private static final String PAGE = "docs/operations/standby.md";
  private static final Pattern RECIPE = Pattern.compile("(?m)^@(.*)\n");

  /// `massif` is served by this process. `then_check` stands for the check at the end of a recipe,
  /// and first makes the writes with which the test tries the recipe's result.
  private static final String PRELUDE =
      """
      massif() {
        local status
        { printf '%s\\n' "${@:2}" '' >&3; read -r status <&3; cat <&3; } 3<>"/dev/tcp/127.0.0.1/$COMMAND_PORT"
        return "$status"
      }
      writes=:
      then_check() { eval "$writes"; check; }
      app() { psql -XqAt -v ON_ERROR_STOP=1 -U app "$1/bank" -c "$2"; }
      order() { app "$PRIMARY" "INSERT INTO orders (what, amount) VALUES ('$1', 12.34)"; }
      report() {
        if app "$STANDBY" 'SELECT 1'; then echo '> the standby is open'; fi
        standby -c "SELECT '> ' || string_agg(id || ' ' || what, ', ' ORDER BY id) FROM orders"
      }
      """;

  /// `@Title` in the script stands for the block under that heading of the page.
  ///
  /// @param printed the lines of the output that begin with `>`
  private record Step(String name, String script, List<String> printed) {
    Step(String name, String script, String... printed) {
      this(name, script, List.of(printed));
    }
  }

  private static final List<Step> STEPS =
      List.of(
          new Step(
              "build",
              """
              psql -Xq "$PRIMARY/massif" -c 'CREATE ROLE app LOGIN' -c 'CREATE DATABASE bank'
              primary <<'SQL'
              CREATE TYPE channel AS ENUM ('web');
              CREATE TABLE orders (id serial PRIMARY KEY, what text, amount numeric, channel channel);
              ALTER TABLE orders OWNER TO app;
              CREATE TABLE events (year int, what varchar(9) CHECK (what IN ('a', 'b'))) PARTITION BY RANGE (year);
              CREATE TABLE events_2024 (LIKE events INCLUDING ALL);
              CREATE TABLE events_2025 PARTITION OF events FOR VALUES FROM (2025) TO (2026);
              CREATE TABLE events_2026 PARTITION OF events FOR VALUES FROM (2026) TO (2027);
              CREATE INDEX ON events (what);
              INSERT INTO events VALUES (2025, 'a'), (2026, 'a'), (2026, 'a');
              INSERT INTO events_2024 VALUES (2024, 'a');
              SQL
              primary -f src/test/resources/compare/texts.sql
              order copied
              @Prepare the primary
              writes='order streamed'
              @Build the standby
              report
              primary_first 'DROP SCHEMA texts CASCADE'
              """,
              "> 1 copied, 2 streamed"),
          new Step(
              "a table",
              """
              writes="primary -c \\"INSERT INTO notes (body) VALUES (nextval('invoice_numbers'))\\""
              @Add a table or a sequence
              standby -c "SELECT '> ' || body FROM notes"
              """,
              "> 1"),
          new Step("a column", "writes='order stated'\n@Add a column\n"),
          new Step(
              "a varying default", "writes='order varied'\n@Add a column with a varying default\n"),
          new Step(
              "a type",
              """
              @Change a column's type
              standby -c "SELECT DISTINCT '> ' || amount FROM orders"
              """,
              "> 1234"),
          new Step(
              "names",
              """
              writes="primary -c \\"UPDATE remarks SET remark = 'renamed'\\""
              @Rename
              """),
          new Step("drops", "writes='order narrow'\n@Drop a column or a table\n"),
          new Step(
              "constraints",
              """
              writes="primary -c 'UPDATE orders SET amount = -1 WHERE id = 1'"
              @Add or drop a constraint or an index
              """),
          new Step(
              "partitions",
              """
              writes="primary -c 'INSERT INTO events VALUES (2024), (2027)'"
              @Change partitions
              standby -c "SELECT '> ' || string_agg(year::text, ' ' ORDER BY year) FROM events"
              """,
              "> 2024 2024 2026 2026 2027"),
          new Step(
              "other objects",
              """
              writes="primary -c \\"UPDATE orders SET channel = 'phone'\\""
              @Change other objects
              """),
          new Step("roles", "@Change roles and passwords\n"),
          new Step(
              "rows that differ",
              """
              standby -c 'DELETE FROM events_2026'
              check || echo "> exit code $?"
              @Copy a table again
              """,
              "> exit code 1"),
          new Step(
              "a subscription that is stuck",
              """
              standby -c 'DELETE FROM events_2026'
              primary -c 'ALTER TABLE events_2026 REPLICA IDENTITY FULL' -c 'UPDATE events_2026 SET what = what'
              catch_up || echo '> stuck'
              @Copy a table again
              """,
              "> stuck"),
          new Step(
              "RESTORE after DROP",
              """
              moment=$(primary -c 'SELECT massif_cluster_time()')
              primary_first 'DROP TABLE events_2026'
              primary -c "RESTORE TABLE events_2026 AS OF SYSTEM TIME '$moment'"
              @Copy a table again
              """),
          new Step(
              "RESTORE after TRUNCATE",
              """
              moment=$(primary -c 'SELECT massif_cluster_time()')
              primary -c 'TRUNCATE events_2026' -c "RESTORE TABLE events_2026 AS OF SYSTEM TIME '$moment'"
              writes="primary -c 'INSERT INTO events VALUES (2026)'"
              @Copy a table again
              standby -c "SELECT '> ' || count(*) FROM events_2026"
              """,
              "> 3"),
          new Step(
              "a switchover that the check stops",
              """
              first=$PRIMARY
              standby -c 'ALTER DATABASE bank SET default_transaction_read_only = on'
              {
              @Switch over
              } || echo '> stopped'
              standby -c 'BEGIN READ WRITE' -c 'ALTER DATABASE bank RESET ALL' -c COMMIT
              [ "$PRIMARY" = "$first" ]
              order stayed
              check
              """,
              "> stopped"),
          new Step(
              "a switchover",
              """
              first=$PRIMARY
              writes='order switched'
              @Switch over
              [ "$STANDBY" = "$first" ]
              report
              """,
              "> 1 copied, 2 streamed, 3 stated, 4 varied, 5 narrow, 6 stayed, 7 switched"),
          new Step(
              "a failover and the way back",
              """
              standby -c 'ALTER SUBSCRIPTION standby DISABLE'
              order lost
              reachable=$PRIMARY PRIMARY=postgresql://127.0.0.1:$CLOSED_PORT
              @Fail over
              order failed-over
              STANDBY=$reachable
              @Come back after a failover
              psql -XAt "$STANDBY/bank_before_failover" -c "SELECT '> kept: ' || id FROM orders WHERE what = 'lost'"
              @Build the standby
              writes='order back'
              @Switch over
              report
              """,
              "> kept: 8",
              "> 1 copied, 2 streamed, 3 stated, 4 varied, 5 narrow, 6 stayed, 7 switched,"
                  + " 1000007 failed-over, 1000008 back"));

  @TempDir Path directory;
  private final Map<String, String> environment = new HashMap<>();
  private boolean hasFailed;

  @TestFactory
  Stream<DynamicTest> everyRecipeEndsWithAStandbyThatMatches() throws Exception {
    Optional<Path> psql = ThrowawayPostgres.program("psql");
    assumeTrue(psql.isPresent(), "SKIPPED: needs the client programs of PostgreSQL 15");
    Map<String, String> blocks = blocksByHeading();
    String functions = String.valueOf(blocks.remove("A standby cluster"));
    assertThat(
            STEPS.stream()
                .flatMap(step -> RECIPE.matcher(step.script()).results())
                .map(found -> found.group(1)))
        .hasSameElementsAs(blocks.keySet());

    StandbyPair pair = new StandbyPair();
    ServerSocket commands = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
    Thread.ofPlatform().daemon().start(() -> serve(commands));
    environment.put("PATH", psql.get().getParent() + ":" + System.getenv("PATH"));
    environment.put("PGUSER", "massif");
    environment.put("PRIMARY", pair.url(0));
    environment.put("STANDBY", pair.url(1));
    environment.put("STREAMER_PASSWORD", "secret");
    environment.put("CLOSED_PORT", Integer.toString(Ports.reserve(1)));
    environment.put("COMMAND_PORT", Integer.toString(commands.getLocalPort()));
    return STEPS.stream()
        .map(step -> DynamicTest.dynamicTest(step.name(), () -> play(step, functions, blocks)))
        .onClose(() -> {
          try (commands) {
            pair.close();
          } catch (IOException e) {
            throw new AssertionError(e);
          }
        });
  }

  /// The last block under each heading. The first of the page only names the clusters.
  private static Map<String, String> blocksByHeading() throws IOException {
    String page = Files.readString(Path.of("..", PAGE));
    List<CodeBlock> blocks =
        CodeBlock.of(PAGE).stream().filter(block -> block.language().equals("sh")).toList();
    Map<String, String> byHeading = new HashMap<>();
    for (CodeBlock block : blocks) {
      List<String> headings =
          page.substring(0, page.indexOf(block.code()))
              .lines()
              .filter(it -> it.startsWith("#"))
              .toList();
      byHeading.put(
          headings.getLast().replaceFirst("#+ ", ""),
          block.code().replaceFirst("check\n\\z", "then_check\n"));
    }
    assertThat(byHeading).hasSize(blocks.size() - 1);
    return byHeading;
  }

  private void play(Step step, String functions, Map<String, String> blocks) throws Exception {
    assumeTrue(!hasFailed, "an earlier recipe has failed");
    hasFailed = true;
    String script =
        functions
            + PRELUDE
            + RECIPE
                .matcher(step.script())
                .replaceAll(found -> Matcher.quoteReplacement(blocks.get(found.group(1))))
            + "echo \"$PRIMARY\"; echo \"$STANDBY\"\n";
    try (Program shell =
        new Program(
            directory, environment, List.of("bash", "-eu", "-o", "pipefail", "-c", script))) {
      List<String> lines = shell.await(Duration.ofMinutes(2)).succeeded().lines().toList();
      assertThat(lines.stream().filter(line -> line.startsWith("The standby ")).toList())
          .as("the verdicts of %s", lines)
          .last()
          .asString()
          .startsWith("The standby matches the primary");
      assertThat(lines.stream().filter(line -> line.startsWith("> ")))
          .containsExactlyElementsOf(step.printed());
      environment.put("PRIMARY", lines.get(lines.size() - 2));
      environment.put("STANDBY", lines.getLast());
    }
    hasFailed = false;
  }

  /// Reads a command's arguments up to an empty line, and answers with its exit code and output.
  private static void serve(ServerSocket commands) {
    while (!commands.isClosed()) {
      try (Socket shell = commands.accept()) {
        BufferedReader in =
            new BufferedReader(new InputStreamReader(shell.getInputStream(), UTF_8));
        List<String> arguments = new ArrayList<>();
        for (String line = in.readLine(); line != null && !line.isEmpty(); line = in.readLine()) {
          arguments.add(line);
        }
        Program.Result result = StandbyPair.compare(arguments);
        shell
            .getOutputStream()
            .write((result.status() + "\n" + result.out() + result.err()).getBytes(UTF_8));
      } catch (IOException _) {
        // The test has ended, or the shell notices the missing answer.
      }
    }
  }
}
