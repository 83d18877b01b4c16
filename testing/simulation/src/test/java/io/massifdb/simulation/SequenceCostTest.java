package io.massifdb.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.kvapi.RangeId;
import io.massifdb.server.node.NodeSettings;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Generated keys cost the system range one command for each window or cache of values.
@Tag("slow")
class SequenceCostTest {
  private final ThreeSessions s = new ThreeSessions(new ScriptedCluster(3, NodeSettings.DEFAULT));

  private long systemCommands() {
    return s.world.cluster().oracle().replicas().stream()
        .filter(it -> it.descriptor().id().equals(RangeId.SYSTEM))
        .findFirst()
        .orElseThrow()
        .appliedIndex();
  }

  /// Each of the three nodes inserts ten rows into each of the two tables.
  private long commandsOfSixtyInserts() {
    long before = systemCommands();
    for (int i = 0; i < 10; i++) {
      for (ThreeSessions.Client client : List.of(s.a, s.b, s.c)) {
        client.run("INSERT INTO orders (tenant) VALUES (1)", "INSERT INTO invoices VALUES (1)");
      }
    }
    return systemCommands() - before;
  }

  private long commandsOfAThousandInserts(String table) {
    long before = systemCommands();
    s.b.run("BEGIN");
    for (int i = 0; i < 1_000; i++) {
      s.b.run("INSERT INTO " + table + " (v) VALUES (1)");
    }
    s.b.run("COMMIT");
    long commands = systemCommands() - before;
    assertThat(s.c.rows("SELECT min(id), max(id) FROM " + table)).containsExactly("1|1000");
    return commands;
  }

  /// The bounds leave room for the range's periodic commands.
  @Test
  void aThousandInsertsTakeAFewCommandsUnlessTheSequenceIsTooSmallForAWindow() {
    s.play(() -> {
      s.a.run(
          "CREATE TABLE small (id serial PRIMARY KEY, v int)",
          "ALTER SEQUENCE small_id_seq MAXVALUE 1000",
          "CREATE TABLE usual (id serial PRIMARY KEY, v int)");
      assertThat(commandsOfAThousandInserts("small")).isBetween(1_000L, 1_050L);
      assertThat(commandsOfAThousandInserts("usual")).isBetween(5L, 25L);
    });
  }

  @Test
  void allNodesShareAWindowAndEachCacheTakesOneCommand() {
    s.play(() -> {
      s.a.run(
          "CREATE TABLE orders (tenant int, id bigserial, PRIMARY KEY (tenant, id))"
              + " PARTITION BY HASH (tenant)",
          "CREATE TABLE orders_0 PARTITION OF orders FOR VALUES WITH (MODULUS 1, REMAINDER 0)",
          "CREATE TABLE invoices (tenant int, id bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY)");
      assertThat(commandsOfSixtyInserts()).isBetween(4L, 10L);
      s.a.run(
          "ALTER SEQUENCE orders_id_seq CACHE 1000",
          "ALTER TABLE invoices ALTER COLUMN id SET CACHE 1000");
      assertThat(commandsOfSixtyInserts()).isBetween(6L, 12L);
    });
  }
}
