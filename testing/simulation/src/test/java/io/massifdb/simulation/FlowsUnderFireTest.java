package io.massifdb.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.kvapi.seam.Transport;
import io.massifdb.rangestore.ReplicaStatus;
import io.massifdb.sqlengine.session.services.SqlServices;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/// A sort or a shuffled join of many frames gives each row once, whatever happens between two of
/// them.
@Tag("slow")
class FlowsUnderFireTest {
  private static final int ROWS = 3000;
  private static final String QUERY = "SELECT id, repeat('x', 900 + id % 2) FROM t ORDER BY -id";

  private static final String JOIN =
      "SELECT a.id, a.pad, b.pad FROM t a JOIN t b ON a.id = b.other ORDER BY -a.id";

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
    world.play(() -> script(trouble, QUERY, 4));
  }

  /// The gateway's first three messages open flows; then come its pulls.
  @ParameterizedTest
  @CsvSource({"CRASH,2", "CRASH,8", "SILENCE,11", "LEASES_MOVE,3"})
  void norAreTheyInAShuffle(Trouble trouble, int message) {
    world.play(() -> script(trouble, JOIN, message));
  }

  private void script(Trouble trouble, String query, int message) {
    SimulatedMachine gateway = cluster.machines().get(0);
    SimulatedMachine remote = cluster.machines().get(1);
    try (SimulatedClient client = world.connect(gateway, "client")) {
      client.query("CREATE TABLE t (id int PRIMARY KEY, other int, pad text)");
      client.query(
          "INSERT INTO t SELECT i, i, repeat('y', 400) FROM generate_series(1, " + ROWS + ") i");
      client.query("ALTER TABLE t SPLIT AT VALUES (2900)");
      client.query("SET flow_min_rows = 0");
      client.query("SET shuffle_min_rows = 0");
      client.query("SET enable_lookupjoin = off");
      moveLeasesTo(remote);
      world.sleep(Duration.ofSeconds(1));
      client.query("SELECT count(*) FROM t");
      assertThat(client.query("EXPLAIN " + JOIN).rows().toString()).contains("Shuffle");
      AtomicInteger messages = new AtomicInteger();
      cluster
          .network()
          .setListener((from, channel, _) -> {
            // At the fourth of a sort, two flows are opened and the first has delivered a frame.
            if (channel == Transport.Channel.FLOW
                && from.equals(gateway.id())
                && messages.incrementAndGet() == message) {
              world.spawn("trouble", () -> cause(trouble, gateway, remote));
            }
          });
      assertThat(client.query(query).rows())
          .extracting(row -> row.getFirst())
          .isEqualTo(IntStream.range(0, ROWS).mapToObj(i -> String.valueOf(ROWS - i)).toList());
      assertThat(messages.get()).isGreaterThanOrEqualTo(message);
      world.sleep(Duration.ofSeconds(20));
      for (SimulatedMachine machine : cluster.machines()) {
        if (machine.isRunning()) {
          SqlServices services = machine.sql().node().services();
          assertThat(services.flows().size()).isZero();
          assertThat(services.memory().usedBytes()).isZero();
          assertThat(services.spill().usedBytes()).isZero();
        }
      }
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
