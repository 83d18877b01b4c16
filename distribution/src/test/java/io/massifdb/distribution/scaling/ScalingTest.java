package io.massifdb.distribution.scaling;

import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.benchmarks.tpcc.Kind;
import io.massifdb.benchmarks.tpcc.Layout;
import io.massifdb.benchmarks.tpcc.Scale;
import io.massifdb.benchmarks.tpcc.Session;
import io.massifdb.benchmarks.tpcc.Terminal;
import io.massifdb.benchmarks.tpcc.Transaction;
import io.massifdb.simulation.MeteredCluster;
import io.massifdb.simulation.NodeCounters;
import io.massifdb.simulation.Simulate;
import java.io.PrintWriter;
import java.io.Writer;
import java.sql.Connection;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class ScalingTest {
  private static final int NODES = 4;
  private static final Experiment COPIED = new Experiment(1, Layout.COPIED, 1, 100, 1, 0, 5 << 20);

  @Test
  void pinnedWarehousesShareTheWorkAndCommitInOneRange() throws Exception {
    MeteredCluster cluster = new MeteredCluster(COPIED.seed(), NODES, COPIED.rangeBytes());
    Measurement measured =
        cluster.run(() -> {
          Measurement result = new ScalingRun(cluster, COPIED, NODES).measure();
          localTransactionsUseOneRange(cluster);
          return result;
        });

    assertThat(measured.transactions()).isEqualTo(NODES * 92);
    assertThat(measured.rate()).isBetween(90.0, 105.0);
    // 21 of 23 transactions write, and an eighth of those in two ranges.
    assertThat(measured.inAll(Count.PROPOSED)).isBetween(0.95, 1.4);
    assertThat(measured.inAll(Count.APPLIED) / measured.inAll(Count.PROPOSED)).isBetween(2.9, 3.1);
    assertThat(measured.busiest(Count.TIMESTAMPS)).isBetween(1.0, 2.0);
    assertThat(measured.busiest(Count.ORACLE_MESSAGES)).isBetween(1.0, 3.0);
    for (Count count : List.of(Count.REQUESTS, Count.STATEMENTS)) {
      assertThat(measured.inAll(count)).isBetween(10.0, 40.0);
      assertThat(measured.busiest(count) / measured.inAll(count)).isBetween(0.25, 0.32);
    }
    assertThat(new Report(measured, measured).summary())
        .containsPattern("\\| range requests .*\\| 1.000 \\|.* n\\d.*: .*tpcc_")
        .containsPattern("\\| messages .* n\\d \\(oracle\\): ");
  }

  /// A terminal that knows of only one warehouse makes no remote transactions.
  private static void localTransactionsUseOneRange(MeteredCluster cluster) throws Exception {
    Connection connection = SimulatedSockets.connect(cluster, 0);
    Layout.COPIED.enter(connection, 1);
    Session session = new Session(connection);
    Terminal terminal = new Terminal(Scale.of(1, Experiment.SHRINK), 0, new SplittableRandom(1));
    List<NodeCounters> before = cluster.counters();
    long begun = cluster.nanos();
    int writers = 0;
    for (int i = 0; i < Terminal.deckSize(); i++) {
      Transaction transaction = terminal.next();
      boolean reads = List.of(Kind.ORDER_STATUS, Kind.STOCK_LEVEL).contains(transaction.kind());
      writers += session.run(transaction) && !reads ? 1 : 0;
    }
    NodeCounters home =
        new Window(before, cluster.counters(), Duration.ofNanos(cluster.nanos() - begun)).of(0);
    // The node may also lead ranges of the system, which have a little work of their own.
    assertThat(home.requests().values().stream().filter(count -> count > 20)).hasSize(1);
    assertThat(home.proposed()).isBetween((long) writers, writers + 8L);
  }

  @Test
  void sizesThatMakeNoSenseAreRefused() {
    for (String option : List.of("--nodes=3,2", "--warehouses=5", "--rate=0", "--range-mib=0")) {
      PrintWriter nowhere = new PrintWriter(Writer.nullWriter());
      assertThat(Simulate.commandLine().setErr(nowhere).execute("scaling", option)).isEqualTo(2);
    }
  }
}
