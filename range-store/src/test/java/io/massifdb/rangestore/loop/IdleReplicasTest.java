package io.massifdb.rangestore.loop;

import static io.massifdb.testkit.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.OperatingSystemMXBean;
import io.massifdb.kvapi.Answer;
import io.massifdb.kvapi.BatchRequest;
import io.massifdb.kvapi.BatchResult;
import io.massifdb.kvapi.CoordinatorStatus;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.Keys;
import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.RangeDescriptor;
import io.massifdb.kvapi.RangeEpoch;
import io.massifdb.kvapi.RangeId;
import io.massifdb.kvapi.ReplicaDescriptor;
import io.massifdb.kvapi.Request;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.TransactionHeader;
import io.massifdb.kvapi.port.HistoryKeepers;
import io.massifdb.kvapi.seam.Scheduler;
import io.massifdb.kvapi.seam.WriteBatch;
import io.massifdb.kvapi.settings.ClusterSettings;
import io.massifdb.rangestore.NoPrograms;
import io.massifdb.rangestore.Store;
import io.massifdb.rangestore.StoreConfiguration;
import io.massifdb.rangestore.StorePorts;
import io.massifdb.rangestore.StoreSeams;
import io.massifdb.rangestore.ThreadTask;
import io.massifdb.rangestore.engine.RocksEngine;
import io.massifdb.rangestore.engine.RocksSettings;
import io.massifdb.rangestore.log.FileDisk;
import io.massifdb.rangestore.state.FirstState;
import io.massifdb.testkit.SeededRandom;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// As [IdleRangesTest], with whole stores: replicas with their caches, and what a store does by the
/// clock (sizes, garbage, closed timestamps); empty ranges would be merged, so that is off.
/// `-Dmassif.idle.replicas=5000` measures and prints, else it is skipped.
class IdleReplicasTest {
  private static final int NODES = 3;
  private static final Duration SETTLING = Duration.ofSeconds(20);
  private static final Duration MEASURED = Duration.ofSeconds(30);
  private static final double MOST_OF_A_CORE = 0.02;

  @TempDir Path folder;

  private final OperatingSystemMXBean system =
      (OperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean();
  private final AtomicLong oracle = new AtomicLong(1000);
  private final LocalNetwork network = new LocalNetwork();
  private final TreeMap<Key, RangeDescriptor> ranges = new TreeMap<>();
  private final List<Store> stores = new ArrayList<>();
  private final List<AutoCloseable> beneath = new ArrayList<>();

  /// Work of its own kind is a virtual thread, as on a node.
  private record Threads(RealSeams loops) implements Scheduler {
    @Override
    public Task spawn(String name, Runnable body) {
      Thread thread = Thread.ofVirtual().name(name).start(body);
      return new ThreadTask(thread);
    }

    @Override
    public Task spawnLoop(String name, Runnable body) {
      return loops.spawnLoop(name, body);
    }
  }

  private void describe(int count) {
    List<ReplicaDescriptor> replicas = new ArrayList<>();
    for (int node = 1; node <= NODES; node++) {
      replicas.add(new ReplicaDescriptor(new NodeId(node), node, false));
    }
    List<Key> starts = new ArrayList<>(List.of(Key.MIN, Keys.DIRECTORY_START, Keys.CATALOG_START));
    starts.add(Keys.TABLES_START);
    byte[] tables = Keys.TABLES_START.bytes();
    for (int i = starts.size(); i < count; i++) {
      byte[] start = Arrays.copyOf(tables, tables.length + 2);
      start[tables.length] = (byte) (i >>> 8);
      start[tables.length + 1] = (byte) i;
      starts.add(new Key(start));
    }
    for (int i = 0; i < count; i++) {
      Key end = i + 1 < count ? starts.get(i + 1) : Key.MAX;
      ranges.put(
          starts.get(i),
          new RangeDescriptor(
              new RangeId(i + 1L),
              new KeySpan(starts.get(i), end),
              replicas,
              NODES + 1L,
              new RangeEpoch(1, 1)));
    }
  }

  private Store open(int number) throws IOException {
    NodeId id = new NodeId(number);
    Path own = folder.resolve(id.toString());
    RocksEngine engine =
        RocksEngine.open(own.resolve("engine"), new RocksSettings(16 << 20, 16 << 20, 1));
    WriteBatch first = new WriteBatch();
    for (RangeDescriptor range : ranges.values()) {
      FirstState.write(range, first);
      RaftLoop.writeFirstState(range, number, first);
    }
    engine.write(first);
    engine.flush();
    StoreConfiguration defaults = StoreConfiguration.defaults(id);
    StoreConfiguration unmerged =
        new StoreConfiguration(
            id,
            defaults.replicas(),
            defaults.loop(),
            defaults.log(),
            defaults.splitBytes(),
            /* merges= */ false,
            defaults.splitCheckInterval(),
            defaults.mvcc(),
            defaults.rows(),
            ClusterSettings.standalone());
    RealSeams seams = new RealSeams();
    beneath.add(engine);
    beneath.add(seams);
    return Store.open(
        unmerged,
        new StoreSeams(
            engine,
            new FileDisk(own),
            seams,
            new SeededRandom(number),
            new Threads(seams),
            network.join(id)),
        new StorePorts(
            this::send,
            (node, request, _) -> stores.get(node.value() - 1).execute(request),
            _ -> new Timestamp(oracle.incrementAndGet()),
            _ -> Set.of(),
            (_, _) -> CoordinatorStatus.ALIVE,
            new NoPrograms(),
            _ -> Timestamp.MAX,
            HistoryKeepers.NONE),
        (message, cause) -> {
          throw new AssertionError(message, cause);
        });
  }

  /// To whichever store leads the range of the first key.
  private List<Answer> send(
      @Nullable TransactionHeader header, List<Request> requests, Duration budget) {
    RangeDescriptor range = ranges.floorEntry(requests.getFirst().span().start()).getValue();
    BatchRequest request =
        new BatchRequest(range.id(), range.epoch(), header, requests, budget.toMillis());
    for (Store store : stores) {
      if (store.execute(request) instanceof BatchResult.Answers answers) {
        return answers.answers();
      }
    }
    Answer[] unknown = new Answer[requests.size()];
    Arrays.fill(unknown, new Answer.Unknown("nobody answered"));
    return List.of(unknown);
  }

  @Test
  void idleReplicasCostNextToNothing() throws Exception {
    int count = Integer.getInteger("massif.idle.replicas", 0);
    Assumptions.assumeTrue(count > 0, "-Dmassif.idle.replicas=5000 measures");
    long before = heapBytes();
    describe(count);
    for (int node = 1; node <= NODES; node++) {
      stores.add(open(node));
    }
    try {
      stores.forEach(Store::start);
      long began = System.nanoTime();
      await("all ranges have a lease", Duration.ofMinutes(2))
          .pollInterval(Duration.ofMillis(500))
          .until(() -> leases() >= count);
      double elected = (System.nanoTime() - began) / 1e9;
      Thread.sleep(SETTLING);
      measure(count, before, elected);
    } finally {
      stores.forEach(Store::close);
      for (AutoCloseable each : beneath) {
        each.close();
      }
    }
  }

  private long leases() {
    return ranges.values().stream()
        .filter(range -> stores.stream().anyMatch(s -> s.leaseTerm(range.id()).isPresent()))
        .count();
  }

  /// The whole process, collections of garbage and RocksDB's threads too.
  private void measure(int count, long before, double elected) throws InterruptedException {
    long heap = heapBytes() - before;
    long cpu = system.getProcessCpuTime();
    Thread.sleep(MEASURED);
    double share = (system.getProcessCpuTime() - cpu) / (double) MEASURED.toNanos() / NODES;
    System.err.printf(
        Locale.ROOT,
        "%d ranges, %d replicas: all led after %.1f s; heap %.1f MiB, %d bytes per replica;"
            + " %.3f %% of a core for each node%n",
        count,
        count * NODES,
        elected,
        heap / 1048576.0,
        heap / count / NODES,
        share * 100);
    assertThat(share).isLessThan(MOST_OF_A_CORE);
    assertThat(leases()).isEqualTo(count);
  }

  private static long heapBytes() throws InterruptedException {
    for (int i = 0; i < 3; i++) {
      System.gc();
      Thread.sleep(100);
    }
    return Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory();
  }
}
