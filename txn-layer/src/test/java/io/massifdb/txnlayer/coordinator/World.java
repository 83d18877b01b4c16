package io.massifdb.txnlayer.coordinator;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.massifdb.kvapi.CoordinatorStatus;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.Keys;
import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.RangeDescriptor;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.testkit.SeededRandom;
import io.massifdb.testkit.SimulatedScheduler;
import io.massifdb.testkit.Timeline;
import io.massifdb.testkit.VirtualClock;
import io.massifdb.txnlayer.IsolationLevel;
import io.massifdb.txnlayer.Transaction;
import io.massifdb.txnlayer.TransactionLimits;
import io.massifdb.txnlayer.routing.RangeCache;
import io.massifdb.txnlayer.routing.RangeSender;
import io.massifdb.txnlayer.routing.ReplicaChoice;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/// A gateway over model ranges in virtual time, from one seed.
final class World {
  final SeededRandom random;
  final Timeline timeline;
  final SimulatedScheduler scheduler;
  final VirtualClock clock;
  final ModelRanges ranges;
  final RangeSender sender;
  final TransactionRegistry registry = new TransactionRegistry();
  final GatewayTransactions transactions;

  /// Requests of the gateway itself to the oracle.
  int askedOracle;

  /// The oldest timestamp that the gateway last told the garbage collection to keep.
  Timestamp reported = Timestamp.MAX;

  private final AtomicLong issued = new AtomicLong(Timestamp.ofMillis(1_000).value());

  World(long seed) {
    this(seed, TransactionLimits.DEFAULT);
  }

  World(long seed, TransactionLimits limits) {
    this(seed, limits, ModelRanges.NODE, ReplicaChoice.own(ModelRanges.NODE));
  }

  /// Returns a world whose gateway takes all ranges to be in another region.
  static World distant(long seed, TransactionLimits limits) {
    ReplicaChoice far =
        new ReplicaChoice() {
          @Override
          public @Nullable NodeId nearest(RangeDescriptor range, @Nullable NodeId leaseholder) {
            return null;
          }

          @Override
          public long distanceNanos(NodeId node) {
            return RangeSender.DISTANT_NANOS;
          }
        };
    return new World(seed, limits, new NodeId(2), far);
  }

  private World(long seed, TransactionLimits limits, NodeId self, ReplicaChoice choice) {
    random = new SeededRandom(seed);
    timeline = new Timeline(random.split("timeline"));
    scheduler = new SimulatedScheduler(timeline, "n1");
    clock = new VirtualClock(timeline, scheduler);
    ranges = new ModelRanges(clock, this::allocate);
    sender =
        new RangeSender(
            self,
            ranges,
            clock,
            scheduler,
            random.split("sender"),
            new RangeCache(ranges.system()),
            choice);
    transactions =
        new GatewayTransactions(
            self,
            sender,
            _ -> {
              askedOracle++;
              return allocate();
            },
            clock,
            scheduler,
            registry,
            new SnapshotHandover(
                _ -> reported = registry.oldestNeeded().orElse(Timestamp.MAX),
                (_, id) ->
                    registry.isAlive(id) ? CoordinatorStatus.ALIVE : CoordinatorStatus.ENDED),
            limits.withBudgets(Duration.ofSeconds(2), Duration.ofSeconds(2)),
            _ -> true);
    ranges.service = transactions.withDelegatedCommits(ranges::execute);
  }

  /// The model's oracle: every allocation is a millisecond later.
  Timestamp allocate() {
    return new Timestamp(issued.addAndGet(Timestamp.ofMillis(1).value()));
  }

  /// Timestamps issued so far.
  long allocations() {
    return issued.get() / Timestamp.ofMillis(1).value();
  }

  /// From here on the gateway does not take the oracle to be on its own node.
  void forgetWhereTheOracleIs() {
    RangeCache cache = sender.cache();
    cache.noteLeaseholder(cache.system().descriptor(), null);
  }

  Transaction begin() {
    return transactions.begin(IsolationLevel.SERIALIZABLE, false);
  }

  Transaction begin(IsolationLevel isolation) {
    return transactions.begin(isolation, false);
  }

  /// Waits until nothing is left in the background.
  void settle() {
    try {
      while (transactions.cleanupsRunning() > 0) {
        clock.sleep(Duration.ofMillis(1));
      }
    } catch (InterruptedException e) {
      throw new AssertionError(e);
    }
  }

  static Key key(String name) {
    return Keys.append(Keys.TABLES_START, name.getBytes(UTF_8));
  }

  static byte[] bytes(String text) {
    return text.getBytes(UTF_8);
  }

  static @Nullable String text(byte @Nullable [] bytes) {
    return bytes == null ? null : new String(bytes, UTF_8);
  }

  void write(String key, String value) {
    Transaction transaction = begin();
    transaction.writes().put(key(key), bytes(value), null);
    transaction.commit();
    settle();
  }

  @Nullable String read(String key) {
    Transaction transaction = begin();
    String value = text(transaction.reads().get(key(key)));
    transaction.rollback();
    return value;
  }
}
