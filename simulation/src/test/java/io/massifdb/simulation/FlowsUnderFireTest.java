package io.massifdb.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.kvapi.seam.Transport;
import io.massifdb.rangestore.ReplicaStatus;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A sort in flows of many frames gives each row once, whatever happens between two of them. */
class FlowsUnderFireTest {
  private static final int ROWS = 3000;
  private static final String QUERY = "SELECT id, repeat('x', 900 + id % 2) FROM t ORDER BY -id";

  enum Trouble {
    CRASH,
    SILENCE,
    LEASES_MOVE,
    SPLIT
  }

  private final ScriptedCluster world = new ScriptedCluster();
  private final SimulatedCluster cluster = world.cluster();

  @ParameterizedTest
  @EnumSource
  void rowsAreNeitherLostNorDoubled(Trouble trouble) {
    world.play(() -> script(trouble));
  }

  private void script(Trouble trouble) {
    SimulatedMachine gateway = cluster.machines().get(0);
    SimulatedMachine remote = cluster.machines().get(1);
    try (SimulatedClient client = world.connect(gateway, "client")) {
      client.query("CREATE TABLE t (id int PRIMARY KEY)");
      client.query("INSERT INTO t SELECT generate_series(1, " + ROWS + ")");
      client.query("ALTER TABLE t SPLIT AT VALUES (2900)");
      client.query("SET flow_min_rows = 0");
      moveLeasesTo(remote);
      world.sleep(Duration.ofSeconds(1));
      client.query("SELECT count(*) FROM t");
      AtomicInteger messages = new AtomicInteger();
      cluster
          .network()
          .setListener((from, channel, _) -> {
            // Two flows are opened, and the first has delivered a frame.
            if (channel == Transport.Channel.FLOW
                && from.equals(gateway.id())
                && messages.incrementAndGet() == 4) {
              world.spawn("trouble", () -> cause(trouble, gateway, remote));
            }
          });
      assertThat(client.query(QUERY).rows())
          .extracting(row -> row.getFirst())
          .isEqualTo(IntStream.range(0, ROWS).mapToObj(i -> String.valueOf(ROWS - i)).toList());
      assertThat(messages.get()).isGreaterThanOrEqualTo(4);
    }
  }

  private void cause(Trouble trouble, SimulatedMachine gateway, SimulatedMachine remote) {
    switch (trouble) {
      case CRASH -> remote.crash();
      case SILENCE -> cluster.network().silence(remote.id(), Transport.Channel.FLOW);
      case LEASES_MOVE -> moveLeasesTo(gateway);
      case SPLIT -> {
        try (SimulatedClient other = world.connect(remote, "other")) {
          other.query("ALTER TABLE t SPLIT AT VALUES (1500)");
        }
      }
    }
  }

  private void moveLeasesTo(SimulatedMachine target) {
    for (SimulatedMachine machine : cluster.machines()) {
      machine.replicas().stream()
          .filter(ReplicaStatus::isLeaseholder)
          .forEach(status -> machine.transfer(status.descriptor(), target.id()));
    }
  }
}
