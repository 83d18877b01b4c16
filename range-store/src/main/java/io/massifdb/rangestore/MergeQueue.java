package io.massifdb.rangestore;

import io.massifdb.kvapi.BatchRequest;
import io.massifdb.kvapi.BatchResult;
import io.massifdb.kvapi.GroupKeys;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.RangeDescriptor;
import io.massifdb.kvapi.RangeId;
import io.massifdb.kvapi.RangeStatistics;
import io.massifdb.kvapi.Request;
import io.massifdb.kvapi.port.TimestampUnavailableException;
import io.massifdb.kvapi.task.Backoff;
import io.massifdb.kvapi.task.PeriodicTask;
import io.massifdb.rangestore.replica.MergeFit;
import io.massifdb.rangestore.replica.Replica;
import io.massifdb.rangestore.services.StoreServices;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Merges adjacent ranges when this store holds the left one's lease. It merges small, quiet
/// ranges, such as those of dropped tables, and those found by [CrossedBoundaries]. It keeps manual
/// split points and those that a zone configuration needs. It also rolls back unfinished merges.
/// Thread-safe.
final class MergeQueue {
  private static final Logger LOG = LoggerFactory.getLogger(MergeQueue.class);
  private static final Duration RECOVERY_INTERVAL = Duration.ofSeconds(1);
  private static final long BUDGET_MILLIS = 10_000;

  /// A range that was just split off has to elect its leader before it can merge.
  private static final Backoff LEASE_POLL = Backoff.constant("merge-lease", Duration.ofMillis(50));

  private static final int LEASE_POLLS_MAX = 40;

  /// A range that was just split off or has a new leaseholder has measured no load yet.
  private static final Duration GROUP_WATCH = Duration.ofSeconds(30);

  private final StoreServices services;
  private final Supplier<Collection<Replica>> replicas;
  private final CrossedBoundaries crossedBoundaries;
  private final boolean merges;
  private final PeriodicTask recovery;
  private final PeriodicTask merging;
  private volatile Predicate<Key> isBoundary = _ -> false;

  /// Since when each edge of a tenant group has been seen between small, quiet ranges. Confined to
  /// the thread that merges.
  private Map<Key, Long> quietEdges = Map.of();

  /// @param merges if false, the queue only rolls back unfinished merges
  MergeQueue(
      StoreServices services,
      Supplier<Collection<Replica>> replicas,
      boolean merges,
      Duration interval) {
    this.services = services;
    this.replicas = replicas;
    this.merges = merges;
    recovery =
        new PeriodicTask(
            "merge-recovery",
            services.clock(),
            () -> RECOVERY_INTERVAL,
            this::recover,
            e -> LOG.warn("merge recovery failed and will be retried", e));
    merging =
        new PeriodicTask(
            "merges",
            services.clock(),
            () -> interval,
            this::mergeAll,
            e -> LOG.warn("merge check failed and will be retried", e));
    crossedBoundaries = new CrossedBoundaries(services.settings(), services.clock());
  }

  void keepBoundaries(Predicate<Key> boundaries) {
    isBoundary = boundaries;
  }

  void start() {
    recovery.startOn(services.scheduler()::spawn);
    if (merges) {
      merging.startOn(services.scheduler()::spawn);
    }
  }

  void close() {
    recovery.close();
    merging.close();
  }

  // ---- unfinished merges

  private void recover() throws InterruptedException {
    try {
      for (Replica replica : replicas.get().stream().filter(Replica::isMerging).toList()) {
        replica.recoverMerge();
      }
    } catch (TimestampUnavailableException _) {
      // The next round retries.
    }
  }

  // ---- new merges

  private void mergeAll() throws InterruptedException {
    List<Replica> ordered = List.copyOf(byStart().values());
    Map<Key, Long> stillQuiet = new HashMap<>();
    for (int i = 1; i < ordered.size() && !merging.isClosed(); i++) {
      Neighbours pair = Neighbours.of(ordered.get(i - 1), ordered.get(i));
      if (pair != null && mayMerge(pair)) {
        consider(pair, stillQuiet);
      }
    }
    quietEdges = stillQuiet;
  }

  private Map<Key, Replica> byStart() {
    Map<Key, Replica> byStart = new TreeMap<>();
    for (Replica replica : replicas.get()) {
      replica.descriptor().ifPresent(range -> byStart.put(range.span().start(), replica));
    }
    return byStart;
  }

  private boolean mayMerge(Neighbours pair) {
    return MergeFit.fits(pair.leftRange(), pair.rightRange())
        && pair.left().isLeaseholder()
        && !pair.left().isMerging()
        && !pair.right().isMerging()
        && !pair.right().hasManualSplitPoint()
        && !isBoundary.test(pair.boundary());
  }

  private void consider(Neighbours pair, Map<Key, Long> stillQuiet) throws InterruptedException {
    if (isSmall(pair.statistics()) && !pair.left().wasBusy() && !pair.right().wasBusy()) {
      if (!GroupKeys.isEdge(pair.boundary()) || wasWatched(pair.boundary(), stillQuiet)) {
        merge(pair);
      }
      return;
    }
    KeySpan wanted = crossedBoundaries.spanToJoin(pair);
    if (wanted != null) {
      join(pair, wanted);
    }
  }

  private boolean wasWatched(Key edge, Map<Key, Long> stillQuiet) {
    long now = services.clock().monotonicNanos();
    long since = quietEdges.getOrDefault(edge, now);
    stillQuiet.put(edge, since);
    return now - since >= GROUP_WATCH.toNanos();
  }

  private boolean isSmall(RangeStatistics together) {
    return !together.isEstimate()
        && together.totalBytes() <= SizeLimits.mergeBytes(services.settings());
  }

  /// Splits before it merges, so that no range is ever too large. If the merge then fails, a later
  /// round finds the same boundary between smaller ranges.
  private void join(Neighbours pair, KeySpan wanted) throws InterruptedException {
    LOG.info(
        "most commits span two ranges, trying to merge them: left={} right={}",
        pair.left().range(),
        pair.right().range());
    if (!cut(pair.right(), pair.rightRange(), wanted.end())
        || !cut(pair.left(), pair.leftRange(), wanted.start())) {
      return;
    }
    for (int poll = 0; poll < LEASE_POLLS_MAX && !merging.isClosed(); poll++) {
      Replica left = byStart().get(wanted.start());
      Neighbours parts = left == null ? null : Neighbours.of(left, pair.right());
      if (parts != null && mayMerge(parts)) {
        merge(parts);
        return;
      }
      LEASE_POLL.pause(services.clock());
    }
  }

  private static boolean cut(Replica replica, RangeDescriptor range, Key at) {
    return at.equals(range.span().start())
        || at.equals(range.span().end())
        || execute(replica, range, new Request.Split(at, false)).isDone();
  }

  private static void merge(Neighbours pair) {
    RangeId left = pair.left().range();
    RangeId right = pair.right().range();
    BatchResult result =
        execute(pair.left(), pair.leftRange(), new Request.Merge(pair.span().start()));
    if (result.isDone()) {
      LOG.info("merged: left={} right={}", left, right);
    } else {
      LOG.info(
          "merge not done: left={} right={} cause={}", left, right, UpkeepResults.cause(result));
    }
  }

  private static BatchResult execute(Replica replica, RangeDescriptor range, Request request) {
    return replica.execute(
        new BatchRequest(range.id(), range.epoch(), null, List.of(request), BUDGET_MILLIS));
  }
}
