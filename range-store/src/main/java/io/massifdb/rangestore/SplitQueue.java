package io.massifdb.rangestore;

import io.massifdb.kvapi.BatchRequest;
import io.massifdb.kvapi.BatchResult;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.Keys;
import io.massifdb.kvapi.RangeDescriptor;
import io.massifdb.kvapi.RangeId;
import io.massifdb.kvapi.Request;
import io.massifdb.kvapi.port.TimestampUnavailableException;
import io.massifdb.kvapi.task.PeriodicTask;
import io.massifdb.rangestore.replica.Replica;
import io.massifdb.rangestore.services.StoreServices;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Recounts and splits the ranges whose leases this store holds. The command that takes a range
/// over its limit enqueues it. A timer also enqueues ranges with estimated sizes or failed
/// attempts. Thread-safe.
final class SplitQueue {
  private static final Logger LOG = LoggerFactory.getLogger(SplitQueue.class);
  private static final long BUDGET_MILLIS = 10_000;
  private static final long RETRY_NANOS = Duration.ofMillis(500).toNanos();
  private static final int WORKERS_MAX = 2;
  private static final Duration PAUSE = Duration.ofMillis(1);

  /// Writers are slowed once a range exceeds its limit by this factor.
  private static final int BACKPRESSURE_FACTOR = 2;

  /// A range is rescanned when its size has changed by this fraction, so the total scan cost is
  /// linear.
  private static final int RESCAN_PART = 8;

  /// The last check of a range. It is valid until the range's span changes.
  private sealed interface Check {
    long spanEpoch();

    /// There was nothing to split off at `bytes`.
    record Passed(long spanEpoch, long bytes) implements Check {}

    record Failed(long spanEpoch, long atNanos) implements Check {}
  }

  private final StoreServices services;
  private final Supplier<Collection<Replica>> replicas;

  private final PeriodicTask sweeps;
  private final Map<RangeId, Check> checks = new ConcurrentHashMap<>();
  private final ReentrantLock lock = new ReentrantLock();
  private final Deque<Replica> waiting = new ArrayDeque<>();
  private final Set<RangeId> waitingOrRunning = new HashSet<>();
  private int workers;
  private volatile long checkedForBytes;

  SplitQueue(
      StoreServices services,
      Supplier<Collection<Replica>> replicas,
      StoreConfiguration configuration) {
    this.services = services;
    this.replicas = replicas;
    checkedForBytes = configuration.splitBytes();

    sweeps =
        new PeriodicTask(
            "size-checks",
            services.clock(),
            configuration::splitCheckInterval,
            this::sweep,
            e -> LOG.warn("size check failed and will be retried", e));
  }

  void start() {
    sweeps.startOn((_, run) -> run.run()); // A sweep never blocks, so the timer's thread runs it.
  }

  void close() {
    sweeps.close();
  }

  private long splitBytes() {
    return SizeLimits.splitBytes(services.settings());
  }

  private long sizeOf(Replica replica) {
    return SizeLimits.sizeOf(replica.size().statistics(), services.settings());
  }

  private void sweep() {
    if (checkedForBytes != splitBytes()) {
      checkedForBytes = splitBytes();
      checks.clear();
    }
    Set<RangeId> led = new HashSet<>();
    for (Replica replica : replicas.get()) {
      if (replica.isLeaseholder()) {
        led.add(replica.range());
        if (replica.size().statistics().isEstimate() || isDue(replica)) {
          add(replica);
        }
      }
    }
    checks.keySet().retainAll(led);
  }

  /// Called when the replica applies a command or gets the lease. Does not block.
  void consider(Replica replica) {
    if (isDue(replica) && replica.isLeaseholder()) {
      add(replica);
    }
  }

  boolean isNearlyFull(Replica replica) {
    return sizeOf(replica) > SizeLimits.filledBytes(services.settings())
        && replica.isLeaseholder()
        && replica.descriptor().filter(SplitQueue::isOfTables).isPresent();
  }

  private static boolean isOfTables(RangeDescriptor range) {
    return range.span().start().compareTo(Keys.TABLES_START) >= 0;
  }

  /// Whether a range of tables is far above its limit, and a split can help.
  boolean isOverdue(Replica replica) {
    if (sizeOf(replica) / BACKPRESSURE_FACTOR <= splitBytes()) {
      return false;
    }
    RangeDescriptor range = replica.descriptor().orElse(null);
    return range != null
        && isOfTables(range)
        && replica.isLeaseholder()
        && !(lastCheck(range) instanceof Check.Passed passed && passed.bytes > splitBytes());
  }

  private @Nullable Check lastCheck(RangeDescriptor range) {
    Check check = checks.get(range.id());
    return check != null && check.spanEpoch() == range.epoch().span() ? check : null;
  }

  private boolean isDue(Replica replica) {
    long bytes = sizeOf(replica);
    if (bytes <= splitBytes() && !replica.size().statistics().isEstimate()) {
      return false;
    }
    if (bytes > splitBytes() && !services.settings().isLoaded()) {
      return false; // The cluster's limit may be higher than this node's.
    }
    RangeDescriptor range = replica.descriptor().orElse(null);
    return range != null
        && switch (lastCheck(range)) {
          case null -> true;
          case Check.Failed failed ->
              services.clock().monotonicNanos() - failed.atNanos >= RETRY_NANOS;
          case Check.Passed passed ->
              bytes > splitBytes()
                  && (passed.bytes <= splitBytes()
                      || Math.abs(bytes - passed.bytes) > passed.bytes / RESCAN_PART);
        };
  }

  private void add(Replica replica) {
    lock.lock();
    try {
      if (sweeps.isClosed() || !waitingOrRunning.add(replica.range())) {
        return;
      }
      if (sizeOf(replica) > splitBytes()) {
        waiting.addFirst(replica);
      } else {
        waiting.addLast(replica);
      }
      if (workers == WORKERS_MAX) {
        return;
      }
      workers++;
    } finally {
      lock.unlock();
    }
    services.scheduler().spawn("splits", this::work);
  }

  private void work() {
    for (Replica replica = next(); replica != null; replica = next()) {
      try {
        // New leases bring many checks at once, and requests need these threads in between.
        services.clock().sleep(PAUSE);
        check(replica);
      } catch (InterruptedException _) {
        Thread.currentThread().interrupt();
        close();
      } finally {
        done(replica);
      }
      consider(replica); // it may have grown meanwhile, or still be too large after one split
    }
  }

  /// Returns the next replica, or null if the worker must exit.
  private @Nullable Replica next() {
    lock.lock();
    try {
      Replica next = sweeps.isClosed() ? null : waiting.pollFirst();
      if (next == null) {
        workers--;
      }
      return next;
    } finally {
      lock.unlock();
    }
  }

  private void done(Replica replica) {
    lock.lock();
    try {
      waitingOrRunning.remove(replica.range());
    } finally {
      lock.unlock();
    }
  }

  private void check(Replica replica) throws InterruptedException {
    RangeDescriptor range = replica.descriptor().orElse(null);
    if (range == null) {
      return;
    }
    try {
      if (recountAndSplit(replica, range)) {
        return;
      }
    } catch (TimestampUnavailableException _) {
      // The check is retried soon.
    } catch (RuntimeException e) {
      if (!sweeps.isClosed()) {
        LOG.warn("size check failed and will be retried: range={}", range.id(), e);
      }
    }
    checks.put(
        range.id(), new Check.Failed(range.epoch().span(), services.clock().monotonicNanos()));
  }

  /// Returns false if the check must be retried.
  private boolean recountAndSplit(Replica replica, RangeDescriptor range)
      throws InterruptedException {
    if (!replica.isLeaseholder()
        || replica.isMerging()
        || (replica.size().statistics().isEstimate() && !replica.size().recount())) {
      return false;
    }
    long bytes = sizeOf(replica);
    Key at =
        bytes <= splitBytes()
            ? null
            : new SplitDecider(services.engine(), services.clock(), splitBytes())
                .splitKey(
                    range.span(),
                    replica.size().statistics().totalBytes(),
                    replica.sampledCommits());
    if (at == null) {
      checks.put(range.id(), new Check.Passed(range.epoch().span(), bytes));
      return true;
    }
    List<Request> split = List.of(new Request.Split(at, false));
    BatchResult result =
        replica.execute(new BatchRequest(range.id(), range.epoch(), null, split, BUDGET_MILLIS));
    if (!result.isDone()) {
      LOG.info("split not done: range={} cause={}", range.id(), UpkeepResults.cause(result));
      return false;
    }
    LOG.info("split by size: range={} bytes={}", range.id(), bytes);
    return true;
  }
}
