package io.massifdb.rangestore;

import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.RangeId;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.port.GarbageHorizon;
import io.massifdb.kvapi.port.KeptHistory;
import io.massifdb.kvapi.port.TimestampUnavailableException;
import io.massifdb.kvapi.task.PeriodicTask;
import io.massifdb.rangestore.lease.TimestampCache;
import io.massifdb.rangestore.replica.GcThresholds;
import io.massifdb.rangestore.replica.Replica;
import io.massifdb.rangestore.services.StoreServices;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Runs a store's periodic work. It advances the target for closed timestamps while ranges are
/// written, and ages the timestamp caches. In the ranges whose leases it holds, it collects garbage
/// and moves old versions. Thread-safe.
final class StoreUpkeep {
  private static final Duration ORACLE_BUDGET = Duration.ofSeconds(2);

  private static final Logger LOG = LoggerFactory.getLogger(StoreUpkeep.class);
  private static final int STEPS_PER_TTL = 4;

  private final StoreServices services;
  private final GarbageHorizon horizon;
  private final MvccSettings settings;
  private final Supplier<Collection<Replica>> replicas;
  private final HistoryUpkeep history;
  private final PeriodicTask closings;
  private final PeriodicTask collections;
  private final PeriodicTask agings;

  /// The length of the present pause between two garbage collections.
  private volatile Duration collectionPause = Duration.ZERO;

  StoreUpkeep(
      StoreServices services,
      GarbageHorizon horizon,
      MvccSettings settings,
      Duration readsKept,
      Compactions compactions,
      Supplier<Collection<Replica>> replicas) {
    this.services = services;
    this.horizon = horizon;
    this.settings = settings;
    this.replicas = replicas;
    history = new HistoryUpkeep(services, settings.history(), compactions, replicas);
    closings =
        new PeriodicTask(
            "closed-timestamps",
            services.clock(),
            settings::closingInterval,
            this::closing,
            e -> LOG.warn("closing timestamps failed; the next round tries again", e));
    collections =
        new PeriodicTask(
            "garbage-collection",
            services.clock(),
            this::nextCollectionPause,
            this::collection,
            e -> LOG.warn("garbage collection failed; the next round tries again", e));
    agings =
        new PeriodicTask(
            "timestamp-caches",
            services.clock(),
            () -> readsKept,
            this::ageTimestampCaches,
            e -> LOG.warn("aging the timestamp caches failed; the next round tries again", e));
  }

  void start() {
    closings.startOn((_, run) -> run.run()); // It never blocks, so the timer's thread runs it.
    collections.startOn(services.scheduler()::spawnBackground);
    agings.startOn(services.scheduler()::spawnBackground);
    history.start();
  }

  void close() {
    closings.close();
    collections.close();
    agings.close();
    history.close();
  }

  private void closing() {
    if (services.closing().takeActivity()) {
      services.scheduler().spawn("closed timestamps", this::advanceTarget);
    }
  }

  private void advanceTarget() {
    try {
      services.closing().advance(ORACLE_BUDGET);
    } catch (TimestampUnavailableException _) {
      // Closed timestamps stall meanwhile, and followers redirect readers to the leaseholders.
    }
  }

  private void ageTimestampCaches() {
    replicas.get().forEach(replica -> replica.timestampCache().ifPresent(TimestampCache::age));
  }

  private Duration gcTtl() {
    return services.settings().get(StoreSettings.GC_TTL);
  }

  /// Ends the pause of garbage collection if `gc.ttl` was lowered during it.
  void followLowerTtl() {
    if (collectionInterval().compareTo(collectionPause) < 0) {
      collectionPause = Duration.ZERO;
      collections.wake();
    }
  }

  private Duration nextCollectionPause() {
    Duration pause = collectionInterval();
    collectionPause = pause;
    return pause;
  }

  private Duration collectionInterval() {
    return services
        .settings()
        .stored(StoreSettings.GC_TTL)
        .map(ttl -> ttl.dividedBy(STEPS_PER_TTL))
        .filter(step -> step.compareTo(settings.gcInterval()) < 0)
        .orElse(settings.gcInterval());
  }

  private void collection() throws InterruptedException {
    try {
      collect();
    } catch (TimestampUnavailableException _) {
      // The next round retries.
    }
  }

  private void collect() throws InterruptedException {
    List<Replica> own =
        replicas.get().stream()
            .filter(replica -> !replica.range().equals(RangeId.SYSTEM) && replica.isLeaseholder())
            .toList();
    // A restarted node does not know yet whether the cluster's TTL is longer than its own flag.
    Timestamp oldest =
        own.isEmpty() || !services.settings().isLoaded()
            ? null
            : horizon.oldestNeeded(ORACLE_BUDGET);
    if (oldest == null) {
      return;
    }
    // Allocated after the horizon query, so that later transactions begin above it.
    Timestamp now = services.timestamps().allocate(ORACLE_BUDGET);
    // Strictly below: a transaction that began at the threshold cannot commit.
    Timestamp unneeded = new Timestamp(oldest.value() - 1);
    KeptHistory kept = services.history().keepers().kept(now, ORACLE_BUDGET);
    if (kept == null) {
      return;
    }
    for (Replica replica : own) {
      if (collections.isClosed()) {
        return;
      }
      KeySpan span = replica.descriptor().orElseThrow().span();
      GcThresholds thresholds =
          new GcThresholds(
              Timestamp.min(unneeded, kept.oldest(span, gcTtl())),
              Timestamp.min(unneeded, now.minusMillis(settings.recordTtl().toMillis())),
              now.minusMillis(settings.abandonedAge().toMillis()),
              kept.ttl(span, gcTtl()).toMillis() / STEPS_PER_TTL,
              span,
              now);
      long deleted = replica.collectGarbage(thresholds);
      if (deleted > 0) {
        LOG.info("garbage collected: range={} versions={}", replica.range(), deleted);
      }
    }
  }
}
