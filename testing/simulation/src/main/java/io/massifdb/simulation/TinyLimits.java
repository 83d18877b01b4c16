package io.massifdb.simulation;

import io.massifdb.changefeed.feed.FeedServices;
import io.massifdb.cluster.allocator.AllocatorSettings;
import io.massifdb.cluster.repair.RepairSettings;
import io.massifdb.kvapi.admission.AdmissionSettings;
import io.massifdb.rangestore.HistorySettings;
import io.massifdb.rangestore.MvccSettings;
import io.massifdb.rangestore.changes.StoreHistory;
import io.massifdb.rangestore.intents.IntentLimits;
import io.massifdb.rangestore.intents.RunLimits;
import io.massifdb.rangestore.log.LogSettings;
import io.massifdb.rangestore.loop.LoopSettings;
import io.massifdb.rangestore.mvcc.RowCacheSettings;
import io.massifdb.rangestore.replication.LeaseSettings;
import io.massifdb.server.node.NodeSettings;
import io.massifdb.simulation.fault.Focus;
import io.massifdb.simulation.fault.Focus.TinyLimit;
import io.massifdb.testkit.SeededRandom;
import io.massifdb.txnlayer.TransactionLimits;
import io.massifdb.txnlayer.changes.ChangeReader;
import io.massifdb.txnlayer.oracle.OracleSettings;
import java.time.Duration;
import java.util.Set;

/// The settings of a run's nodes: the usual ones, with some limits so small that a run of seconds
/// meets them. A coordinator that is gone must be found out while there are still faults, so the
/// silence after which it counts as gone is short in most runs.
final class TinyLimits {
  private static final Duration SPLIT_CHECK = Duration.ofSeconds(2);

  /// Where versions go after seconds, so does what is known of a commit: whoever seeks it for long
  /// holds its locks in vain.
  private static final Duration OUTCOME_BUDGET = Duration.ofSeconds(2);

  static final long RESERVE_BYTES = 2L << 20;

  private TinyLimits() {}

  /// In every run, the caches compare their answers with the engine.
  static NodeSettings draw(SeededRandom random, Focus focus) {
    NodeSettings settings = withOracleCalls(limits(random, focus), random, focus);
    if (focus.limits().contains(TinyLimit.RESERVE)) {
      settings = withTinyReserve(settings);
    }
    return settings.withRows(settings.rows().withChecks());
  }

  /// The logs must fit into the reserve, as those of the usual size fit into a real one.
  private static NodeSettings withTinyReserve(NodeSettings settings) {
    return settings
        .withDefault(RepairSettings.RESERVE_MAX, RESERVE_BYTES)
        .withLog(new LogSettings(64 << 10, 32 << 10, 256 << 10, 4, 2))
        .withLoop(
            settings.loop().withLimits(512 << 10, 128 << 10, Duration.ofSeconds(1), 16 << 10));
  }

  /// A pool's combiner calls the oracle at most every 1 to 16 ms.
  static NodeSettings withOracleCalls(NodeSettings settings, SeededRandom random, Focus focus) {
    return focus.limits().contains(TinyLimit.ORACLE_CALLS)
        ? settings
            .withDefault(OracleSettings.COMBINE_DRAWS, "on")
            .withDefault(OracleSettings.CALLS_MAX, 1_000L >> random.split("oracle").nextInt(5))
        : settings;
  }

  private static NodeSettings limits(SeededRandom random, Focus focus) {
    if (focus.faults().equals(Focus.HEALTHY.faults())) {
      return NodeSettings.DEFAULT.withAdmission(AdmissionSettings.forProcessors(2));
    }
    Set<TinyLimit> wanted = focus.limits();
    NodeSettings settings =
        NodeSettings.DEFAULT.withAdmission(
            admission(random.split("admission"), wanted.contains(TinyLimit.ADMISSION)));
    if (wanted.contains(TinyLimit.CHECK_INTERVAL)) {
      settings = settings.withDefault(RepairSettings.CHECK_INTERVAL, Duration.ofSeconds(1));
    }
    if (random.chance(0.7) || wanted.contains(TinyLimit.RECORD_TIMEOUT)) {
      settings = settings.withRecordTimeout(Duration.ofMillis(300L + random.nextInt(1_700)));
    }
    if (random.chance(0.3) || wanted.contains(TinyLimit.TIMESTAMP_CACHE)) {
      settings = settings.withTimestampCacheEntries(2 + random.nextInt(60));
    }
    if (random.chance(0.4) || wanted.contains(TinyLimit.TRANSACTIONS)) {
      settings = settings.withTransactions(transactions(random, settings.transactions()));
    }
    if (random.chance(0.4) || wanted.contains(TinyLimit.VERSIONS)) {
      settings =
          settings
              .withMvcc(mvcc(random))
              .withSnapshotLease(Duration.ofMillis(200L + random.nextInt(3_000)))
              .withTransactions(
                  settings
                      .transactions()
                      .withBudgets(settings.transactions().requestBudget(), OUTCOME_BUDGET));
    }
    SeededRandom intents = random.split("intents");
    if (intents.chance(0.5) || wanted.contains(TinyLimit.WRITE_BUFFER)) {
      settings = settings.withMvcc(settings.mvcc().withIntents(intents(intents)));
    }
    if (wanted.contains(TinyLimit.WRITE_BUFFER)) {
      long bytes = 300L + intents.nextInt(2_000);
      TransactionLimits small = settings.transactions().withBuffer(bytes);
      // With short pages, a statement writes while it still scans.
      SeededRandom pages = random.split("pages");
      settings =
          settings.withTransactions(
              pages.chance(0.6) ? small.withPages(40L << pages.nextInt(5)) : small);
    }
    SeededRandom history = random.split("history");
    if (history.chance(0.7) || wanted.contains(TinyLimit.VERSIONS)) {
      settings = settings.withMvcc(settings.mvcc().withHistory(history(history)));
    }
    settings = changes(random.split("changes"), settings);
    if (random.chance(0.7)) {
      settings = settings.withRows(rows(random));
    }
    if (random.chance(0.4) || wanted.contains(TinyLimit.LOG_FILES)) {
      settings = settings.withLog(log(random, settings.log()));
    }
    if (random.chance(0.4) || wanted.contains(TinyLimit.LOGS)) {
      settings = settings.withLoop(loop(random, settings.loop()));
    }
    if (random.chance(0.4) || wanted.contains(TinyLimit.RANGES)) {
      settings = ranges(random, settings);
    }
    if (random.chance(0.5) || wanted.contains(TinyLimit.ALLOCATOR)) {
      settings = settings.withAllocator(allocator(random));
    }
    if (random.split("leases").chance(0.1) || wanted.contains(TinyLimit.READ_INDEX)) {
      LeaseSettings leases =
          new LeaseSettings(LeaseSettings.Mode.READ_INDEX, LeaseSettings.DEFAULT.driftPercent());
      settings = settings.withLoop(settings.loop().withLease(leases));
    }
    return random.chance(0.3) || wanted.contains(TinyLimit.CATALOG_LEASE)
        ? settings.withCatalogLease(Duration.ofMillis(1_000L + random.nextInt(2_500)))
        : settings;
  }

  /// Never taken from the machine, whose processors must not change a run. In some runs each step
  /// of an operator takes time, so that statements give way, queue and are refused.
  private static AdmissionSettings admission(SeededRandom random, boolean wanted) {
    if (!random.chance(0.4) && !wanted) {
      return AdmissionSettings.forProcessors(2);
    }
    Duration step = Duration.ofNanos(50_000L << random.nextInt(4));
    return new AdmissionSettings(
        1 + random.nextInt(2), step.multipliedBy(1 + random.nextInt(3)), random.nextInt(4), step);
  }

  private static TransactionLimits transactions(SeededRandom random, TransactionLimits limits) {
    TransactionLimits tiny = limits;
    if (random.chance(0.5)) {
      tiny = tiny.withBuffer(50L + random.nextInt(400));
    }
    if (random.chance(0.5)) {
      tiny = tiny.withStagedKeys(1 + random.nextInt(3));
    }
    if (random.chance(0.5)) {
      tiny = tiny.withPages(20L << random.nextInt(5));
    }
    SeededRandom locks = random.split("locks");
    if (locks.chance(0.7)) {
      tiny = tiny.withListedLocks(2 + locks.nextInt(20));
    }
    return random.chance(0.5) ? tiny.withReadSpans(1 + random.nextInt(4)) : tiny;
  }

  /// A transaction of a few rows is treated as large: coarse indexes, pages, workers, lost locks.
  private static IntentLimits intents(SeededRandom random) {
    return new IntentLimits(
        1 + random.nextInt(8),
        2 + random.nextInt(10),
        random.nextInt(3),
        1 << random.nextInt(8),
        8 << random.nextInt(6),
        runs(random.split("runs")));
  }

  /// Runs of two to eight intents, of which a range sometimes holds only a few.
  private static RunLimits runs(SeededRandom random) {
    return new RunLimits(
        2, 2 + random.nextInt(7), 128 << random.nextInt(6), random.chance(0.2) ? 4 : 1_000);
  }

  /// Dead versions move while transactions that need them still run, a few per command.
  private static HistorySettings history(SeededRandom random) {
    return new HistorySettings(
        Duration.ofMillis(100L + random.nextInt(900)),
        1 + random.nextInt(20),
        1 << random.nextInt(7));
  }

  /// Readers of changes follow closely, in pages and windows of a few rows, with short logs.
  private static NodeSettings changes(SeededRandom random, NodeSettings settings) {
    return settings
        .withDefault(FeedServices.LAG, Duration.ofMillis(10L << random.nextInt(6)))
        .withDefault(FeedServices.SORT_BYTES, 2_000L << random.nextInt(10))
        .withDefault(FeedServices.WINDOW_BYTES, 2_000L << random.nextInt(10))
        .withDefault(ChangeReader.PAGE_BYTES, 200L << random.nextInt(10))
        .withDefault(StoreHistory.LOG_BYTES, 500L << random.nextInt(12));
  }

  private static MvccSettings mvcc(SeededRandom random) {
    Duration ttl = Duration.ofMillis(500L + random.nextInt(3_000));
    return new MvccSettings(
        ttl,
        ttl,
        Duration.ofMillis(200L + random.nextInt(800)),
        Duration.ofMillis(300L + random.nextInt(2_000)),
        Duration.ofMillis(random.nextInt(3_000)),
        Duration.ofMillis(100L + random.nextInt(900)),
        IntentLimits.DEFAULT,
        HistorySettings.DEFAULT);
  }

  /// Blocks of one row to a few, so that tiny tables have many, and sometimes no room for them.
  private static RowCacheSettings rows(SeededRandom random) {
    long bytes = random.chance(0.3) ? 1_000L << random.nextInt(6) : 1 << 20;
    return new RowCacheSettings(bytes, 1 + random.nextInt(8), Duration.ofMillis(500));
  }

  private static LogSettings log(SeededRandom random, LogSettings usual) {
    return new LogSettings(
        10_000L << random.nextInt(5),
        usual.gatherBytes(),
        1_000L << random.nextInt(8),
        2 + random.nextInt(4),
        random.nextInt(3));
  }

  /// Makes a replica that was away for long catch up by a snapshot.
  private static LoopSettings loop(SeededRandom random, LoopSettings usual) {
    return usual.withLimits(
        2_000L << random.nextInt(6),
        5_000L << random.nextInt(6),
        Duration.ofMillis(100L + random.nextInt(2_000)),
        200 << random.nextInt(8));
  }

  /// Nodes count as dead soon, so that replicas move while there are faults.
  private static AllocatorSettings allocator(SeededRandom random) {
    return AllocatorSettings.DEFAULT
        .withInterval(Duration.ofMillis(300L + random.nextInt(1_500)))
        .withDeadAfter(Duration.ofMillis(1_000L + random.nextInt(5_000)));
  }

  /// Ranges are split by size and merged again by themselves.
  private static NodeSettings ranges(SeededRandom random, NodeSettings settings) {
    long split = 2_000L << random.nextInt(5);
    return settings.withSplitCheckInterval(SPLIT_CHECK).withRangeSplitBytes(split);
  }
}
