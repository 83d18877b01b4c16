package io.massifdb.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.rangestore.ReplicaStatus;
import io.massifdb.server.lifecycle.Drain;
import io.massifdb.server.lifecycle.Sessions;
import io.massifdb.server.node.Node;
import io.massifdb.server.node.NodeSettings;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// A node that stops in order and starts again holds up no client of the others.
@Tag("slow")
class OrderlyRestartTest {
  private static final Duration STALL_MAX = Duration.ofMillis(500);

  /// A new JVM on a busy machine gets a turn only this often.
  private static final Duration COLD_TURN = Duration.ofMillis(300);

  private final ScriptedCluster world = new ScriptedCluster(3, NodeSettings.DEFAULT);
  private int gateway = 3;
  private boolean over;
  private int commits;
  private long longestNanos;

  /// The clients have left the node before it stops.
  private static final class NoSessions implements Sessions {
    @Override
    public void drain(boolean now) {}

    @Override
    public void closeIdleSessions(boolean letDriversMove) {}

    @Override
    public int sessions() {
      return 0;
    }

    @Override
    public void terminateSessions() {}

    @Override
    public void abortSessions() {}
  }

  private void play(Runnable script) {
    world.play(() -> {
      world.cluster().machines().forEach(it -> it.sql().node().directory().serve(""));
      try (SimulatedClient admin = connect(1)) {
        admin.query("CREATE TABLE t (id int PRIMARY KEY, v int)");
        admin.query("INSERT INTO t SELECT generate_series(0, 8), 0");
        admin.query("ALTER TABLE t SPLIT AT VALUES (1), (2), (3), (4), (5), (6), (7), (8)");
      }
      script.run();
      over = true;
    });
  }

  private SimulatedMachine machine(int node) {
    return world.cluster().machines().get(node - 1);
  }

  private SimulatedClient connect(int node) {
    return world.connect(machine(node), "client");
  }

  private long leasesOf(int node) {
    return machine(node).replicas().stream().filter(ReplicaStatus::isLeaseholder).count();
  }

  /// Takes the steps of a process that gets SIGTERM.
  private void stop(int number) {
    Node node = machine(number).sql().node();
    try (Drain drain = new Drain(node, new NoSessions(), world.clock(), world.scheduler())) {
      assertThat(drain.run(Duration.ofSeconds(10), Duration.ofSeconds(2)))
          .isEqualTo(Drain.Outcome.DRAINED);
    } catch (InterruptedException e) {
      throw new AssertionError(e);
    }
    node.leave();
    machine(number).crash();
  }

  private Duration timed(Runnable work) {
    long since = world.nanos();
    work.run();
    return Duration.ofNanos(world.nanos() - since);
  }

  @Test
  void aSchemaChangeThatHoldsItsTableDoesNotWaitForANodeThatHasLeft() {
    play(() -> {
      SimulatedClient migration = connect(2);
      migration.query("BEGIN");
      migration.query("ALTER TABLE t ADD COLUMN w int");
      stop(1);
      // The simulation leaves a stopped node silent, where a real one refuses the connection. This
      // lets node 2 find the system range's new leaseholder first, and needs no catalog lease to
      // end.
      assertThat(timed(() -> connect(2).query("NOTIFY moved"))).isLessThan(STALL_MAX);
      assertThat(timed(() -> migration.query("COMMIT"))).isLessThan(STALL_MAX);
      assertThat(timed(() -> migration.query("ALTER TABLE t DROP COLUMN w"))).isLessThan(STALL_MAX);
    });
  }

  @Test
  void aNodeKeepsTheLeaseUnderWhichATransactionMayStillCommit() {
    play(() -> {
      SimulatedClient straggler = connect(1);
      straggler.query("BEGIN");
      straggler.query("UPDATE t SET v = 1 WHERE id = 1");
      stop(1);
      assertThat(timed(() -> connect(2).query("ALTER TABLE t ADD COLUMN w int")))
          .isGreaterThan(STALL_MAX);
    });
  }

  @Test
  void aRollingRestartKeepsLeasesOffColdNodes() {
    play(() -> {
      world.sleep(Duration.ofSeconds(25));
      world.spawn("client", this::update);
      for (int node = 1; node <= 3; node++) {
        gateway = node == 3 ? 1 : 3;
        world.sleep(Duration.ofSeconds(1));
        stop(node);
        assertThat(node == 1 ? 0 : leasesOf(node - 1)).as("the node before %s", node).isZero();
        world.sleep(Duration.ofSeconds(2));
        startCold(node);
        assertThat(Duration.ofNanos(longestNanos)).as("node %s", node).isLessThan(STALL_MAX);
        assertThat(leasesOf(node)).as("node %s", node).isZero();
      }
      assertThat(commits).isGreaterThan(20);
      world.sleep(Duration.ofSeconds(25));
      assertThat(leasesOf(3)).isPositive();
    });
  }

  private void startCold(int node) {
    SimulatedMachine machine = machine(node);
    machine.start(false);
    for (int turn = 0; turn < 60; turn++) {
      world.sleep(Duration.ofMillis(1));
      machine.pause();
      world.sleep(COLD_TURN);
      machine.resume();
    }
    while (!machine.sql().isServing()) {
      world.sleep(Duration.ofMillis(10));
    }
    machine.sql().node().directory().serve("");
  }

  /// The load is too light for a home, so only the balance of counts moves its leases.
  private void update() {
    while (!over) {
      try (SimulatedClient client = connect(gateway)) {
        Duration took =
            timed(() -> {
              client.query("BEGIN");
              for (int row = 0; row < 3; row++) {
                client.query("UPDATE t SET v = v + 1 WHERE id = $1", commits % 3 * 3 + row);
              }
              client.query("COMMIT");
            });
        longestNanos = Math.max(longestNanos, took.toNanos());
        commits++;
      }
      world.sleep(Duration.ofSeconds(2));
    }
  }
}
