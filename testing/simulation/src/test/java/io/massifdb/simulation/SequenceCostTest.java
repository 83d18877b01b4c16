package io.massifdb.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.kvapi.RangeId;
import io.massifdb.server.node.NodeSettings;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Generated keys load the system range with each row, unless their sequence has a cache.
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

  @Test
  void aCacheLeavesOneCommandForEachSessionAndSequence() {
    s.play(() -> {
      s.a.run(
          "CREATE TABLE orders (tenant int, id bigserial, PRIMARY KEY (tenant, id))"
              + " PARTITION BY HASH (tenant)",
          "CREATE TABLE orders_0 PARTITION OF orders FOR VALUES WITH (MODULUS 1, REMAINDER 0)",
          "CREATE TABLE invoices (tenant int, id bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY)");
      assertThat(commandsOfSixtyInserts()).isBetween(60L, 66L);
      s.a.run(
          "ALTER SEQUENCE orders_id_seq CACHE 1000",
          "ALTER TABLE invoices ALTER COLUMN id SET CACHE 1000");
      assertThat(commandsOfSixtyInserts()).isBetween(6L, 12L);
    });
  }
}
