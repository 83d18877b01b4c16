package io.massifdb.distribution.processes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.massifdb.server.embedded.EmbeddedCluster;
import io.massifdb.testkit.ThrowawayPostgres;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Runs the commands of the runbook for a standby, in one shell, on two clusters.
@Tag("slow")
class StandbyTest {
  /// `@n` stands for the page's block with that index.
  private static final String STORY =
      """
      @1
      app() { psql -XqAt -U app "$1/bank" -c "$2"; }
      order() { app "$PRIMARY" "INSERT INTO orders (what) VALUES ('$1')"; }
      report() {
        catch_up
        if app "$STANDBY" 'SELECT 1'; then echo '> the standby is open'; fi
        standby -c "SELECT '> $1: ' || string_agg(id || ' ' || what, ', ' ORDER BY id) FROM orders"
      }
      psql -Xq "$PRIMARY/massif" -c 'CREATE ROLE app LOGIN' -c 'CREATE DATABASE bank'
      primary -c 'CREATE TABLE orders (id serial PRIMARY KEY, what text); ALTER TABLE orders OWNER TO app'
      order copied
      @2
      @3
      order streamed
      @4
      primary -c "INSERT INTO notes (body) VALUES ('new')"
      report built
      @5
      order switched
      report switched
      standby -c 'ALTER SUBSCRIPTION standby DISABLE'
      order lost
      reachable=$PRIMARY PRIMARY=postgresql://127.0.0.1:$CLOSED_PORT
      @6
      order failed-over
      STANDBY=$reachable
      @7
      psql -XAt "$STANDBY/bank_before_failover" -c "SELECT '> kept: ' || id FROM orders WHERE what = 'lost'"
      @3
      @5
      order back
      report back
      standby -c "SELECT '> note: ' || body FROM notes" -c 'DROP SUBSCRIPTION standby'
      """;

  @TempDir Path directory;

  @Test
  void thePageSwitchesOverFailsOverAndComesBack() throws Exception {
    Optional<Path> psql = ThrowawayPostgres.program("psql");
    assumeTrue(psql.isPresent(), "SKIPPED: needs the client programs of PostgreSQL 15");
    List<CodeBlock> blocks = CodeBlock.of("docs/operations/standby.md");
    // The first block only names the clusters.
    assertThat(blocks).hasSize(8);
    String script = STORY;
    for (int i = 1; i < blocks.size(); i++) {
      script = script.replace("@" + i + "\n", blocks.get(i).code());
    }

    try (EmbeddedCluster first = EmbeddedCluster.start(1, 0, 0, null);
        EmbeddedCluster second = EmbeddedCluster.start(1, 0, 0, null);
        Program shell =
            new Program(
                directory,
                Map.of(
                    "PATH",
                    psql.get().getParent() + ":" + System.getenv("PATH"),
                    "PGUSER",
                    "massif",
                    "PRIMARY",
                    "postgresql://127.0.0.1:" + first.sqlPort(0),
                    "STANDBY",
                    "postgresql://127.0.0.1:" + second.sqlPort(0),
                    "STREAMER_PASSWORD",
                    "secret",
                    "CLOSED_PORT",
                    Integer.toString(Ports.reserve(1))),
                List.of("bash", "-eu", "-o", "pipefail", "-c", script))) {
      String printed = shell.await(Duration.ofMinutes(2)).succeeded();
      assertThat(printed.lines().filter(line -> line.startsWith("> ")))
          .containsExactly(
              "> built: 1 copied, 2 streamed",
              "> switched: 1 copied, 2 streamed, 3 switched",
              "> kept: 4",
              "> back: 1 copied, 2 streamed, 3 switched, 1000003 failed-over, 1000004 back",
              "> note: new");
    }
  }
}
