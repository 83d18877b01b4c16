package io.massifdb.rangestore;

import io.massifdb.kvapi.BatchRequest;
import io.massifdb.kvapi.BatchResult;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.Keys;
import io.massifdb.kvapi.RangeDescriptor;
import io.massifdb.kvapi.RangeStatistics;
import io.massifdb.kvapi.Request;
import io.massifdb.kvapi.port.TimestampUnavailableException;
import io.massifdb.kvapi.seam.Clock;
import io.massifdb.rangestore.replica.Replica;
import io.massifdb.rangestore.replica.StoreServices;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Merges in the background: neighbours that together are small, as dropped tables leave them, but
 * never over a border that somebody made by hand or that a zone configuration needs, nor soon after
 * load; and takes merges back that somebody has left half done. Of ranges whose left side's lease
 * this store holds. Safe for all threads.
 */
final class MergeQueue {
  private static final Logger LOG = LoggerFactory.getLogger(MergeQueue.class);
  private static final Duration RECOVERY_INTERVAL = Duration.ofSeconds(1);
  private static final long BUDGET_MILLIS = 10_000;

  private final StoreServices services;
  private final Supplier<Collection<Replica>> replicas;
  private final boolean merges;
  private final Duration interval;
  private volatile Predicate<Key> isBorder = _ -> false;
  private volatile boolean closed;
  private volatile Clock.@Nullable Timer recoveryTimer;
  private volatile Clock.@Nullable Timer mergeTimer;

  /**
   * @param merges false: only what was left half done is taken back
   */
  MergeQueue(
      StoreServices services,
      Supplier<Collection<Replica>> replicas,
      boolean merges,
      Duration interval) {
    this.services = services;
    this.replicas = replicas;
    this.merges = merges;
    this.interval = interval;
  }

  void keepBorders(Predicate<Key> borders) {
    isBorder = borders;
  }

  void start() {
    scheduleRecovery();
    if (merges) {
      scheduleMerges();
    }
  }

  void close() {
    closed = true;
    cancel(recoveryTimer);
    cancel(mergeTimer);
  }

  private static void cancel(Clock.@Nullable Timer timer) {
    if (timer != null) {
      timer.cancel();
    }
  }

  // ---- what was left half done

  private void scheduleRecovery() {
    if (!closed) {
      recoveryTimer = services.clock().schedule(RECOVERY_INTERVAL, this::recoverAny);
    }
  }

  private void recoverAny() {
    List<Replica> half = replicas.get().stream().filter(Replica::isMerging).toList();
    if (half.isEmpty()) {
      scheduleRecovery();
    } else {
      services.scheduler().spawn("merge recovery", () -> recover(half));
    }
  }

  private void recover(List<Replica> half) {
    try {
      for (Replica replica : half) {
        replica.recoverMerge();
      }
    } catch (TimestampUnavailableException _) {
      // The next round comes soon enough.
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      return;
    }
    scheduleRecovery();
  }

  // ---- small neighbours

  private void scheduleMerges() {
    if (!closed) {
      mergeTimer =
          services
              .clock()
              .schedule(interval, () -> services.scheduler().spawn("merges", this::mergeSmall));
    }
  }

  private void mergeSmall() {
    Map<Key, Replica> byStart = new TreeMap<>();
    for (Replica replica : replicas.get()) {
      replica.descriptor().ifPresent(range -> byStart.put(range.span().start(), replica));
    }
    for (Replica left : byStart.values()) {
      RangeDescriptor range = left.descriptor().orElse(null);
      Replica right = range == null ? null : byStart.get(range.span().end());
      if (!closed && range != null && right != null && isWanted(left, range, right)) {
        BatchResult result =
            left.execute(
                new BatchRequest(
                    range.id(),
                    range.epoch(),
                    null,
                    List.of(new Request.Merge(range.span().start())),
                    BUDGET_MILLIS));
        if (UpkeepResults.isDone(result)) {
          LOG.info("merged: left={} right={}", range.id(), right.range());
        } else {
          String cause = UpkeepResults.cause(result);
          LOG.info("merge not done: left={} right={} cause={}", range.id(), right.range(), cause);
        }
      }
    }
    scheduleMerges();
  }

  private boolean isWanted(Replica left, RangeDescriptor range, Replica right) {
    return right.descriptor().isPresent()
        && range.span().start().compareTo(Keys.TABLES_START) >= 0
        && left.isLeaseholder()
        && !left.isMerging()
        && !right.isMerging()
        && !right.isKeptApart()
        && isSmall(left.size().statistics().plus(right.size().statistics()))
        && !isBorder.test(range.span().end())
        && !left.wasBusy()
        && !right.wasBusy();
  }

  private boolean isSmall(RangeStatistics together) {
    return !together.isEstimate()
        && together.totalBytes() <= SizeLimits.mergeBytes(services.settings());
  }
}
