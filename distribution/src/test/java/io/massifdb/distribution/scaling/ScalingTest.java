package io.massifdb.distribution.scaling;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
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
import java.sql.ResultSet;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

@Tag("slow")
class ScalingTest {
  private static final int NODES = 4;
  private static final Experiment GROUPED =
      new Experiment(1, Layout.GROUPED, 1, false, 100, 1, Duration.ofMinutes(2), 5 << 20);

  private static final Logger PRODUCT = (Logger) LoggerFactory.getLogger("io.massifdb");

  /// Simulated threads must not wait for the console, which other threads use too.
  @BeforeAll
  static void silenceTheNodes() {
    PRODUCT.setAdditive(false);
  }

  @AfterAll
  static void restoreTheLog() {
    PRODUCT.setAdditive(true);
  }

  @Test
  void groupedWarehousesShareTheWorkAndCommitInOneRange() throws Exception {
    MeteredCluster cluster = new MeteredCluster(GROUPED.seed(), NODES, GROUPED.rangeBytes());
    Measurement measured =
        cluster.run(() -> {
          Measurement result = new ScalingRun(cluster, GROUPED, NODES).measure();
          localTransactionsUseOneRange(cluster);
          return result;
        });

    assertThat(measured.settled().isAtRest()).isTrue();
    assertThat(measured.transactions()).isEqualTo(NODES * 92);
    assertThat(measured.rate()).isBetween(90.0, 105.0);
    // 21 of 23 transactions write, and an eighth of those in two ranges.
    assertThat(measured.inAll(Count.PROPOSED)).isBetween(0.95, 1.4);
    // Commands that are under way when the last transaction ends are applied afterwards.
    Window untilIdle =
        new Window(measured.busy().before(), measured.idle().before(), Duration.ZERO);
    assertThat(inAll(untilIdle, Count.APPLIED) / inAll(untilIdle, Count.PROPOSED))
        .isBetween(2.9, 3.1);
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

  private static double inAll(Window window, Count count) {
    return IntStream.range(0, NODES).mapToLong(node -> count.of(window.of(node))).sum();
  }

  /// A terminal that knows of only one warehouse makes no remote transactions.
  private static void localTransactionsUseOneRange(MeteredCluster cluster) throws Exception {
    int node = nodeOfFirstWarehouse(cluster);
    Connection connection = SimulatedSockets.connect(cluster, node);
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
        new Window(before, cluster.counters(), Duration.ofNanos(cluster.nanos() - begun)).of(node);
    // The node may also lead ranges of the system, which have a little work of their own.
    assertThat(home.requests().values().stream().filter(count -> count > 20)).hasSize(1);
    assertThat(home.proposed()).isBetween((long) writers, writers + 8L);
  }

  private static int nodeOfFirstWarehouse(MeteredCluster cluster) throws Exception {
    try (Connection connection = SimulatedSockets.connect(cluster, 0);
        Statement statement = connection.createStatement();
        ResultSet found =
            statement.executeQuery("SELECT node_id FROM massif_tenant_node('tpcc', '1')")) {
      assertThat(found.next()).isTrue();
      return found.getInt(1) - 1;
    }
  }

  @Test
  @Tag("long")
  void theBusiestOfNineNodesDoesLessThanHalfTheWorkOfOneInThree() throws Exception {
    Measurement three = ScalingRun.of(GROUPED, 3);
    Measurement nine = ScalingRun.of(GROUPED, 9);
    assertThat(nine.busiest(Count.SUM) / three.busiest(Count.SUM)).isLessThanOrEqualTo(0.45);
  }

  @Test
  void sizesThatMakeNoSenseAreRefused() {
    for (String option : List.of("--nodes=3,2", "--warehouses=5", "--rate=0", "--range-mib=0")) {
      PrintWriter nowhere = new PrintWriter(Writer.nullWriter());
      assertThat(Simulate.commandLine().setErr(nowhere).execute("scaling", option)).isEqualTo(2);
    }
  }
}
