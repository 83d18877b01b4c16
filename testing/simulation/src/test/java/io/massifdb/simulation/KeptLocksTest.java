package io.massifdb.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.kvapi.RangeId;
import io.massifdb.server.node.NodeSettings;
import io.massifdb.simulation.ThreeSessions.Client;
import io.massifdb.testkit.SeededRandom;
import io.massifdb.testkit.SimulatedNetwork;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntConsumer;
import java.util.function.IntUnaryOperator;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// What advisory locks cost, and that a node which keeps their queues in its memory hides nothing.
@Tag("slow")
class KeptLocksTest {
  private static final int CLIENTS = 8;
  private static final int LOCKS_EACH = 25;
  private static final Duration HOLD = Duration.ofNanos(200_000);

  private final ThreeSessions s = new ThreeSessions(new ScriptedCluster(3, NodeSettings.DEFAULT));

  /// For each key, whether each of its holders is exclusive.
  private final Map<Integer, List<Boolean>> holders = new HashMap<>();

  private long longestWaitNanos;

  private long systemCommands() {
    return s.world.cluster().oracle().replicas().stream()
        .filter(it -> it.descriptor().id().equals(RangeId.SYSTEM))
        .findFirst()
        .orElseThrow()
        .appliedIndex();
  }

  private static void makeBusy(Client client) {
    client.run("SELECT pg_advisory_lock(-1), pg_advisory_unlock(-1) FROM generate_series(1, 20)");
  }

  private static boolean gets(Client client, String call) {
    return client.rows("SELECT pg_try_advisory_" + call).equals(List.of("t"));
  }

  private void hold(int key, boolean exclusive) {
    List<Boolean> all = holders.computeIfAbsent(key, _ -> new ArrayList<>());
    all.add(exclusive);
    assertThat(all.size() > 1 && all.contains(true)).as("two holders of %d", key).isFalse();
    s.world.sleep(HOLD);
    all.remove(Boolean.valueOf(exclusive));
  }

  private void lockOnce(Client client, int key, boolean ofSession, String suffix) {
    long since = s.world.nanos();
    String call = "_lock" + suffix + "(" + key + ")";
    client.run(ofSession ? "SELECT pg_advisory" + call : "BEGIN; SELECT pg_advisory_xact" + call);
    longestWaitNanos = Math.max(longestWaitNanos, s.world.nanos() - since);
    hold(key, suffix.isEmpty());
    client.run(ofSession ? "SELECT pg_advisory_unlock" + suffix + "(" + key + ")" : "COMMIT");
  }

  private void inParallel(int count, IntConsumer work) {
    AtomicInteger running = new AtomicInteger(count);
    IntStream.range(0, count)
        .forEach(i ->
            s.world.spawn(
                "locker",
                () -> {
                  work.accept(i);
                  running.decrementAndGet();
                }));
    while (running.get() > 0) {
      s.world.sleep(Duration.ofMillis(1));
    }
  }

  /// Returns the commands of the system range for each lock.
  private double cost(List<Client> clients, IntUnaryOperator keyOf, String suffix) {
    inParallel(clients.size(), i -> makeBusy(clients.get(i)));
    long before = systemCommands();
    inParallel(
        clients.size(),
        i -> {
          for (int n = 0; n < LOCKS_EACH; n++) {
            lockOnce(clients.get(i), keyOf.applyAsInt(i), n % 2 == 0, suffix);
          }
        });
    return (double) (systemCommands() - before) / (clients.size() * LOCKS_EACH);
  }

  @Test
  void busyNodesNeedFewCommands() {
    s.play(() -> {
      long before = systemCommands();
      lockOnce(s.b, 1, true, "");
      assertThat(systemCommands() - before).as("on an idle node").isEqualTo(2);

      List<Client> together = IntStream.range(0, CLIENTS).mapToObj(_ -> s.another(1)).toList();
      List<Client> spread = IntStream.range(0, CLIENTS).mapToObj(i -> s.another(i % 3)).toList();
      AtomicInteger keys = new AtomicInteger(100);
      IntUnaryOperator fresh = _ -> keys.incrementAndGet();
      SoftAssertions costs = new SoftAssertions();
      costs.assertThat(cost(List.of(s.b), fresh, "")).as("one client").isLessThan(1.2);
      costs.assertThat(cost(together, i -> 10 + i, "")).as("own keys").isLessThan(0.05);
      costs.assertThat(cost(together, fresh, "")).as("new keys").isLessThan(0.4);
      costs.assertThat(cost(together, _ -> 1, "")).as("one key").isLessThan(0.05);
      costs.assertThat(cost(spread, i -> 20 + i, "")).as("own keys, spread").isLessThan(0.1);
      costs.assertThat(cost(spread, fresh, "")).as("new keys, spread").isLessThan(0.95);
      costs.assertThat(cost(spread, _ -> 2, "_shared")).as("shared, spread").isLessThan(0.1);
      costs.assertThat(cost(spread, _ -> 3, "")).as("one key, spread").isLessThan(0.4);
      costs.assertThat(longestWaitNanos / 1_000_000).as("no node starves").isLessThan(70);
      costs.assertAll();
    });
  }

  /// The node sweeps its leftovers from the stored queues meanwhile.
  @Test
  void aLockThatStaysInUseCostsNoCommands() {
    s.play(() -> {
      makeBusy(s.a);
      s.a.run("SELECT pg_advisory_lock(1)");
      long before = systemCommands();
      for (int i = 0; i < 80; i++) {
        s.world.sleep(Duration.ofMillis(50));
        s.a.run("SELECT pg_advisory_unlock(1), pg_advisory_lock(1)");
      }
      assertThat(systemCommands() - before).as("the cluster's own commands").isLessThan(30);
      assertThat(gets(s.b, "xact_lock(1)")).isFalse();
    });
  }

  @Test
  void otherNodesSeeWhatIsHeldAndWhatIsFree() {
    s.play(() -> {
      makeBusy(s.a);
      s.a.run("SELECT pg_advisory_lock(1)");
      assertThat(gets(s.b, "xact_lock_shared(1)")).isFalse();

      makeBusy(s.a);
      s.a.run("SELECT pg_advisory_lock(2), pg_advisory_lock_shared(2), pg_advisory_unlock(2)");
      assertThat(gets(s.b, "xact_lock_shared(2)")).isTrue();
      assertThat(gets(s.b, "xact_lock(2)")).isFalse();

      makeBusy(s.a);
      s.a.run("SELECT pg_advisory_xact_lock(3)");
      assertThat(gets(s.b, "xact_lock(3)")).isTrue();

      s.b.run("SELECT pg_advisory_lock_shared(4)");
      makeBusy(s.a);
      s.a.run("SELECT pg_advisory_lock_shared(4)");
      assertThat(gets(s.a, "xact_lock(4)")).isFalse();

      makeBusy(s.b);
      s.b.run("SELECT pg_advisory_lock(5)");
      Supplier<String> forLock = s.a.start("SELECT pg_advisory_lock(5)");
      assertThat(s.watcher.rows("SELECT pg_blocking_pids(" + s.a.pid + ")")).containsExactly("{B}");
      assertThat(s.b.outcome("SELECT pg_advisory_lock(1)")).startsWith("40P01");
      s.b.run("SELECT pg_advisory_unlock_all()");
      assertThat(forLock.get()).isEqualTo("ok");
    });
  }

  @Test
  void theLocksInAFailedNodesMemoryLastAsLongAsItsLease() {
    s.play(() -> {
      List<SimulatedMachine> machines = s.world.cluster().machines();
      int index = (machines.indexOf(s.world.cluster().oracle()) + 1) % 3;
      Client holder = s.another(index);
      Client other = s.another((index + 1) % 3);
      makeBusy(holder);
      holder.run("SELECT pg_advisory_xact_lock(1)", "SELECT pg_advisory_lock(1)");
      s.world.cluster().network().isolate(machines.get(index).id());
      long since = s.world.nanos();
      for (int i = 0; i < 10; i++) {
        assertThat(gets(other, "xact_lock(1)")).isFalse();
      }
      assertThat(Duration.ofNanos(s.world.nanos() - since)).isLessThan(Duration.ofSeconds(2));
      other.run("SELECT pg_advisory_lock(1)");
      assertThat(holder.outcome("SHOW lock_timeout")).matches("(57P01|08...).*");
    });
  }

  @Test
  void noLockHasTwoHoldersWhileMessagesAreLostAndRepeated() {
    s.play(() -> {
      List<Client> clients = IntStream.range(0, CLIENTS).mapToObj(i -> s.another(i % 3)).toList();
      SeededRandom random = new SeededRandom(1);
      s.world
          .cluster()
          .network()
          .setUsual(
              new SimulatedNetwork.Link(Duration.ZERO, Duration.ofNanos(500_000), 0.001, 0.05));
      inParallel(
          CLIENTS,
          i -> {
            for (int n = 0; n < 50; n++) {
              int key = random.nextInt(2);
              if (random.chance(0.98)) {
                String suffix = random.chance(0.3) ? "_shared" : "";
                lockOnce(clients.get(i), key, random.chance(0.5), suffix);
              } else if (gets(clients.get(i), "lock(" + key + ")")) {
                hold(key, true);
                clients.get(i).run("SELECT pg_advisory_unlock_all()");
              }
            }
          });
      s.world.cluster().network().setUsual(SimulatedNetwork.Link.LAN);
      s.world.sleep(Duration.ofSeconds(5));
      assertThat(gets(s.a, "lock(0)") && gets(s.b, "lock(1)")).isTrue();
    });
  }
}
