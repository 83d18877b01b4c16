package io.massifdb.simulation;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// How many Raft commands a DDL statement costs.
class DdlCommandsTest {
  private final ThreeSessions sessions = new ThreeSessions();

  /// Locks take one command to be entered and one to be released, and a strong one on a table a
  /// third. A free name takes none.
  @ParameterizedTest
  @ValueSource(strings = {"READ COMMITTED", "SERIALIZABLE"})
  void aStatementCommitsInOneCommandBesideThoseOfItsLocks(String level) {
    sessions.play(() -> {
      sessions.a.run("SET default_transaction_isolation = '" + level + "'");
      assertThat(commands("CREATE TABLE t%d (id int, v int)")).isEqualTo(1);
      sessions.b.run("TABLE t0", "TABLE t5");
      assertThat(
              List.of(
                  commands("CREATE INDEX ON t%d (v)"),
                  commands("ALTER TABLE t%d ADD PRIMARY KEY (id)"),
                  commands("ALTER TABLE t%d ADD FOREIGN KEY (v) REFERENCES t")))
          .containsExactly(4L, 4L, 4L);
    });
  }

  @Test
  void theNewTablesOfAMigrationNeedNoCommandsForTheirLocks() {
    sessions.play(() -> {
      ReservedLocksTest.makeBusy(sessions.a);
      sessions.a.run("CREATE TABLE parent (id int PRIMARY KEY)");
      assertThat(
              List.of(
                  commands("CREATE TABLE t%d (id int, v int)"),
                  commands("CREATE INDEX ON t%d (v)"),
                  commands("ALTER TABLE t%d ADD PRIMARY KEY (id)"),
                  commands("ALTER TABLE t%d ADD FOREIGN KEY (v) REFERENCES parent"),
                  commands("ALTER TABLE t%d ADD note text"),
                  commands("DROP TABLE t%d")))
          .containsOnly(1L);
    });
  }

  /// The least of several runs, since leases are renewed meanwhile.
  private long commands(String pattern) {
    long least = Long.MAX_VALUE;
    for (int i = 0; i < 6; i++) {
      long before = settledCommands();
      sessions.a.run(pattern.replace("%d", Integer.toString(i)));
      least = Math.min(least, settledCommands() - before);
    }
    return least;
  }

  private long settledCommands() {
    sessions.world.sleep(Duration.ofMillis(60));
    return sessions.world.cluster().machines().stream()
        .map(it -> requireNonNull(requireNonNull(it.sql()).node()).services().metrics().text())
        .flatMap(text -> new String(text, StandardCharsets.UTF_8).lines())
        .filter(line -> line.startsWith("massif_raft_proposals_total"))
        .mapToLong(line -> (long) Double.parseDouble(line.substring(line.lastIndexOf(' '))))
        .sum();
  }
}
