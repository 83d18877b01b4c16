package io.massifdb.simulation;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.kvapi.seam.Transport.Channel;
import io.massifdb.server.node.NodeSettings;
import io.massifdb.testkit.SeededRandom;
import io.massifdb.testkit.SimulatedScheduler;
import io.massifdb.testkit.Timeline;
import io.massifdb.testkit.VirtualClock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Messages between nodes as the cluster grows; a call and its answer count as one. Prints the
/// figures of the page on large clusters. Other sizes: `-Dmassif.growth.nodes=3,9,27`.
@Tag("slow")
class GrowthTest {
  private static final Duration LIMIT = Duration.ofMinutes(5);
  private static final int ROWS = 2700;
  private static final String READ = "SELECT n FROM t WHERE id = $1";
  private static final String UPDATE = "UPDATE t SET n = n + 1 WHERE id = $1";

  private final Map<Channel, Double> messages = new EnumMap<>(Channel.class);
  private final SoftAssertions softly = new SoftAssertions();
  private final SeededRandom random = new SeededRandom(1);
  private final SeededRandom keys = random.split("keys");
  private final Timeline timeline = new Timeline(random.split("timeline"));
  private final SimulatedScheduler scheduler = new SimulatedScheduler(timeline, "test");
  private final VirtualClock clock = new VirtualClock(timeline, scheduler);

  static IntStream sizes() {
    return Arrays.stream(System.getProperty("massif.growth.nodes", "3,9").split(","))
        .mapToInt(Integer::parseInt);
  }

  @ParameterizedTest
  @MethodSource("sizes")
  void statementsCostTheSameAndIdlenessGrowsWithThePeers(int size) {
    NodeSettings usual = NodeSettings.DEFAULT;
    SimulatedCluster cluster =
        new SimulatedCluster(
            timeline,
            random.split("cluster"),
            size,
            usual.withAllocator(usual.allocator().withInterval(Duration.ofMillis(200))));
    cluster.boot();
    assertThat(timeline.runUntil(cluster::isServing, LIMIT)).isTrue();
    boolean[] ended = {false};
    scheduler.spawn(
        "script",
        () -> {
          script(cluster, size);
          ended[0] = true;
        });
    assertThat(timeline.runUntil(() -> ended[0] || scheduler.failure() != null, LIMIT)).isTrue();
    scheduler.rethrowFailure();
    softly.assertAll();
  }

  private void sleep(Duration time) {
    try {
      clock.sleep(time);
    } catch (InterruptedException e) {
      throw new AssertionError(e);
    }
  }

  private void script(SimulatedCluster cluster, int size) {
    List<SimulatedClient> clients = connect(cluster, 1);
    SimulatedClient first = clients.getFirst();
    first.query("CREATE TABLE t (id int PRIMARY KEY, n int)");
    first.query("INSERT INTO t SELECT i, 0 FROM generate_series(1, %d) i".formatted(ROWS));
    first.query(
        IntStream.range(0, 3 * size)
            .mapToObj(range -> "(" + (1 + range * ROWS / (3 * size)) + ")")
            .collect(joining(", ", "ALTER TABLE t SPLIT AT VALUES ", "")));
    sleep(Duration.ofSeconds(25)); // the allocator notices the ranges and spreads them
    clients.forEach(client -> client.query("SELECT count(*) FROM t")); // learns where they are
    cluster.network().setListener((_, channel, _) -> messages.merge(channel, 1.0, Double::sum));

    int peers = size - 1;
    count(size, "idle, a node and second", 15.0 * size, () -> sleep(Duration.ofSeconds(15)));
    softly.assertThat(of(Channel.RAFT)).isLessThan(20.0 * peers + 20);
    softly.assertThat(of(Channel.WALL_CLOCK)).isLessThan(peers + 1);
    softly.assertThat(others(Channel.RAFT, Channel.WALL_CLOCK)).isLessThan(10);

    count(size, "read", 60.0 * size, () -> run(clients, READ, 60));
    softly.assertThat(of(Channel.KV)).isBetween(0.0, 1.05);
    softly.assertThat(of(Channel.ORACLE)).isBetween(0.0, 1.05);
    softly.assertThat(others(Channel.KV, Channel.ORACLE, Channel.RAFT)).isLessThan(0.5);

    count(size, "update", 60.0 * size, () -> run(clients, UPDATE, 60));
    softly.assertThat(of(Channel.KV)).isBetween(0.0, 1.05);
    softly.assertThat(of(Channel.ORACLE)).isBetween(0.0, 1.05);
    softly.assertThat(of(Channel.RAFT)).isBetween(1.0, 7.0);
    softly.assertThat(others(Channel.KV, Channel.ORACLE, Channel.RAFT)).isLessThan(0.5);

    // Sessions allocate for their scans, ranges for reads by key: both share the node's requests.
    List<SimulatedClient> crowd = connect(cluster, 24);
    count(size, "read, 24 clients a node", 24.0 * 5 * size, () -> run(crowd, READ, 5));
    softly.assertThat(of(Channel.ORACLE)).isLessThan(0.35);

    count(size, "CREATE TABLE", 1, () -> first.query("CREATE TABLE u (id int PRIMARY KEY)"));
    softly.assertThat(of(Channel.CATALOG)).isBetween(1.0, 2.0 * peers);
  }

  private List<SimulatedClient> connect(SimulatedCluster cluster, int perNode) {
    List<SimulatedClient> clients = new ArrayList<>();
    for (SimulatedMachine machine : cluster.machines()) {
      for (int i = 0; i < perNode; i++) {
        clients.add(
            SimulatedClient.connect(
                timeline, clock, "client", Objects.requireNonNull(machine.sql())));
      }
    }
    return clients;
  }

  private void run(List<SimulatedClient> clients, String sql, int times) {
    int[] running = {clients.size()};
    for (SimulatedClient client : clients) {
      scheduler.spawn(
          "client",
          () -> {
            for (int i = 0; i < times; i++) {
              assertThat(client.query(sql, 1 + keys.nextInt(ROWS)).tag()).endsWith(" 1");
            }
            running[0]--;
          });
    }
    while (running[0] > 0) {
      sleep(Duration.ofMillis(1));
    }
  }

  private void count(int size, String what, double units, Runnable work) {
    messages.clear();
    work.run();
    messages.replaceAll((_, count) -> count / units);
    System.out.println(
        messages.entrySet().stream()
            .map(each -> String.format(Locale.ROOT, "%s %.2f", each.getKey(), each.getValue()))
            .collect(joining(", ", size + " nodes, " + what + ": ", "")));
  }

  private double of(Channel channel) {
    return messages.getOrDefault(channel, 0.0);
  }

  private double others(Channel... known) {
    return Arrays.stream(Channel.values())
        .filter(channel -> !List.of(known).contains(channel))
        .mapToDouble(this::of)
        .sum();
  }
}
