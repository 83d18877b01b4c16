package io.massifdb.server.node;

import io.massifdb.cluster.allocator.AllocatorSettings;
import io.massifdb.kvapi.admission.AdmissionSettings;
import io.massifdb.kvapi.settings.ClusterSetting;
import io.massifdb.kvapi.settings.SettingOverride;
import io.massifdb.rangestore.MvccSettings;
import io.massifdb.rangestore.StoreSettings;
import io.massifdb.rangestore.log.LogSettings;
import io.massifdb.rangestore.loop.LoopSettings;
import io.massifdb.rangestore.mvcc.RowCacheSettings;
import io.massifdb.txnlayer.TransactionLimits;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/// @param rangeSplitBytes a range above this is split
/// @param splitCheckInterval how often sizes are looked at
/// @param queryMemoryBytes what all queries of the node may hold together
/// @param recordTimeout silence after which a transaction's gateway counts as gone; the same on all
///   nodes
/// @param transactions bounds of each transaction at its gateway
/// @param timestampCacheEntries reads remembered per range before the low-water mark rises
/// @param log sizes of the Raft log's files
/// @param loop times and limits of its groups
/// @param mvcc how long old versions are kept and how far behind ranges close
/// @param rows how much of what scans read stays in memory
/// @param allocator when and how replicas and leases move
/// @param catalogLease how long a dead node keeps its advisory locks, at most. After a fifth of it
///   the node may be evicted. It must be the same on all nodes
/// @param snapshotLease how long the snapshots of a gateway that is silent are protected from the
///   garbage collection; the same on all nodes
/// @param admission how long statements share the processors
/// @param slowStatementMillis the default of `log_min_duration_statement`
/// @param overrides this node's defaults of cluster settings
public record NodeSettings(
    long rangeSplitBytes,
    Duration splitCheckInterval,
    long queryMemoryBytes,
    Duration recordTimeout,
    TransactionLimits transactions,
    int timestampCacheEntries,
    LogSettings log,
    LoopSettings loop,
    MvccSettings mvcc,
    RowCacheSettings rows,
    AllocatorSettings allocator,
    Duration catalogLease,
    Duration snapshotLease,
    AdmissionSettings admission,
    long slowStatementMillis,
    List<SettingOverride<?>> overrides) {

  public static final NodeSettings DEFAULT =
      new NodeSettings(
          StoreSettings.SPLIT_SIZE.defaultValue(),
          Duration.ofSeconds(10),
          256L << 20,
          Duration.ofSeconds(5),
          TransactionLimits.DEFAULT,
          65_536,
          LogSettings.DEFAULT,
          LoopSettings.DEFAULT,
          MvccSettings.DEFAULT,
          RowCacheSettings.DEFAULT,
          AllocatorSettings.DEFAULT,
          Duration.ofSeconds(10),
          Duration.ofSeconds(10),
          AdmissionSettings.forProcessors(Runtime.getRuntime().availableProcessors()),
          -1,
          List.of());

  public NodeSettings withRangeSplitBytes(long bytes) {
    return with(it -> it.rangeSplitBytes = bytes);
  }

  public NodeSettings withSplitCheckInterval(Duration interval) {
    return with(it -> it.splitCheckInterval = interval);
  }

  public NodeSettings withQueryMemoryBytes(long bytes) {
    return with(it -> it.queryMemoryBytes = bytes);
  }

  /// Gateways trust a heartbeat for three twentieths of the timeout and send five in it.
  public NodeSettings withRecordTimeout(Duration timeout) {
    return with(it -> {
      it.recordTimeout = timeout;
      it.transactions =
          transactions.withHeartbeat(timeout.dividedBy(5), timeout.multipliedBy(3).dividedBy(20));
    });
  }

  public NodeSettings withTransactions(TransactionLimits limits) {
    return with(it -> it.transactions = limits);
  }

  public NodeSettings withTimestampCacheEntries(int entries) {
    return with(it -> it.timestampCacheEntries = entries);
  }

  public NodeSettings withLog(LogSettings settings) {
    return with(it -> it.log = settings);
  }

  public NodeSettings withLoop(LoopSettings settings) {
    return with(it -> it.loop = settings);
  }

  public NodeSettings withMvcc(MvccSettings settings) {
    return with(it -> it.mvcc = settings);
  }

  public NodeSettings withRows(RowCacheSettings settings) {
    return with(it -> it.rows = settings);
  }

  public NodeSettings withAllocator(AllocatorSettings settings) {
    return with(it -> it.allocator = settings);
  }

  public NodeSettings withCatalogLease(Duration lease) {
    return with(it -> it.catalogLease = lease);
  }

  public NodeSettings withSnapshotLease(Duration lease) {
    return with(it -> it.snapshotLease = lease);
  }

  public NodeSettings withAdmission(AdmissionSettings settings) {
    return with(it -> it.admission = settings);
  }

  public NodeSettings withSlowStatementMillis(long millis) {
    return with(it -> it.slowStatementMillis = millis);
  }

  /// Another default of a cluster setting; a value that was set for the cluster still wins.
  public <T extends Comparable<T>> NodeSettings withDefault(ClusterSetting<T> setting, T value) {
    List<SettingOverride<?>> more = new ArrayList<>(overrides);
    more.add(new SettingOverride<>(setting, value));
    return with(it -> it.overrides = List.copyOf(more));
  }

  private NodeSettings with(Consumer<Draft> change) {
    Draft draft = new Draft(this);
    change.accept(draft);
    return draft.settings();
  }

  private static final class Draft {
    long rangeSplitBytes;

    Duration splitCheckInterval;
    long queryMemoryBytes;
    Duration recordTimeout;
    TransactionLimits transactions;
    int timestampCacheEntries;
    LogSettings log;
    LoopSettings loop;
    MvccSettings mvcc;
    RowCacheSettings rows;
    AllocatorSettings allocator;
    Duration catalogLease;
    Duration snapshotLease;
    AdmissionSettings admission;
    long slowStatementMillis;
    List<SettingOverride<?>> overrides;

    Draft(NodeSettings from) {
      rangeSplitBytes = from.rangeSplitBytes;

      splitCheckInterval = from.splitCheckInterval;
      queryMemoryBytes = from.queryMemoryBytes;
      recordTimeout = from.recordTimeout;
      transactions = from.transactions;
      timestampCacheEntries = from.timestampCacheEntries;
      log = from.log;
      loop = from.loop;
      mvcc = from.mvcc;
      rows = from.rows;
      allocator = from.allocator;
      catalogLease = from.catalogLease;
      snapshotLease = from.snapshotLease;
      admission = from.admission;
      slowStatementMillis = from.slowStatementMillis;
      overrides = from.overrides;
    }

    NodeSettings settings() {
      return new NodeSettings(
          rangeSplitBytes,
          splitCheckInterval,
          queryMemoryBytes,
          recordTimeout,
          transactions,
          timestampCacheEntries,
          log,
          loop,
          mvcc,
          rows,
          allocator,
          catalogLease,
          snapshotLease,
          admission,
          slowStatementMillis,
          overrides);
    }
  }
}
