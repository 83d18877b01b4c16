package io.massifdb.ddl.gc;

import io.massifdb.cluster.job.JobTransactions;
import io.massifdb.cluster.meta.LeaderTask;
import io.massifdb.cluster.meta.MetaEntries;
import io.massifdb.ddl.store.CatalogKeys;
import io.massifdb.ddl.store.DroppedKeys;
import io.massifdb.expression.codec.KeyCodec;
import io.massifdb.kvapi.Answer;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.KeyValue;
import io.massifdb.kvapi.Request;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.port.GarbageHorizon;
import io.massifdb.kvapi.port.HistoryKeepers;
import io.massifdb.kvapi.port.KeptHistory;
import io.massifdb.kvapi.port.LeaseView;
import io.massifdb.kvapi.seam.Clock;
import io.massifdb.kvapi.seam.Scheduler;
import io.massifdb.kvapi.settings.ClusterSetting;
import io.massifdb.kvapi.settings.ClusterSettings;
import io.massifdb.txnlayer.ScanSpec;
import io.massifdb.txnlayer.Transaction;
import io.massifdb.txnlayer.coordinator.TransactionCoordinator;
import io.massifdb.txnlayer.routing.RangeSender;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Reclaims the space of dropped tables and indexes. The transaction that drops one writes an
/// entry, which the leader of the system range then processes in two steps:
///
/// - It stamps a new entry with a fresh timestamp, which cannot be before the drop's commit.
/// - Once that timestamp plus the longest catalog lease is older than every snapshot, hold and
///   retention time, it clears the span in all ranges and deletes the entry.
///
/// Until then, reads as of a time before the drop find all data. Writers that used the older
/// catalog commit before their leases end or not at all, so no data appears later.
public final class DroppedData implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(DroppedData.class);
  private static final Duration BUDGET = Duration.ofSeconds(30);

  /// Dropped data that no transaction needs, but that is kept by the retention time or a hold at or
  /// before `gone`.
  public record Waiting(KeySpan span, Timestamp gone) {}

  private final TransactionCoordinator transactions;
  private final RangeSender sender;
  private final GarbageHorizon horizon;
  private final HistoryKeepers keepers;
  private final ClusterSettings settings;
  private final ClusterSetting<Duration> ttl;
  private final Duration catalogLease;
  private final PendingLoads loads;
  private final LeaderTask rounds;

  public DroppedData(
      TransactionCoordinator transactions,
      RangeSender sender,
      GarbageHorizon horizon,
      HistoryKeepers keepers,
      LeaseView lease,
      Clock clock,
      ClusterSettings settings,
      ClusterSetting<Duration> ttl,
      Duration interval,
      Duration catalogLease) {
    this.transactions = transactions;
    this.sender = sender;
    this.horizon = horizon;
    this.keepers = keepers;
    this.settings = settings;
    this.ttl = ttl;
    this.catalogLease = catalogLease;
    this.loads = new PendingLoads(new MetaEntries(sender), transactions);
    this.rounds = new LeaderTask("dropped-data", clock, lease, interval, () -> round(false));
  }

  public void start(Scheduler scheduler) {
    rounds.start(scheduler);
  }

  @Override
  public void close() {
    rounds.close();
  }

  /// Runs a round that ignores the retention time, because a disk is full. Blocks.
  ///
  /// @return the data that was due but could not be removed
  public List<Waiting> hurry() {
    return round(true);
  }

  /// Returns the tables and indexes whose rows are not cleared yet. Blocks.
  public List<KeySpan> spans() {
    return entries().stream().map(entry -> DroppedKeys.spanOf(entry.key())).toList();
  }

  private List<Waiting> round(boolean hurried) {
    List<Waiting> waiting = new ArrayList<>();
    List<KeyValue> entries = entries();
    List<KeyValue> pending = loads.all();
    Timestamp oldest = entries.isEmpty() && pending.isEmpty() ? null : horizon.oldestNeeded(BUDGET);
    if (oldest == null || !settings.isLoaded()) {
      return waiting;
    }
    pending.forEach(load -> loads.sweep(load, oldest));
    Timestamp now = transactions.now();
    KeptHistory kept = keepers.kept(now, BUDGET);
    if (hurried && kept != null) {
      kept = kept.onlyHolds();
    }
    for (KeyValue entry : entries) {
      byte[] value = entry.value();
      if (rounds.isClosed() || value == null) {
        continue;
      }
      if (value.length == 0) {
        change(
            writer -> writer.writes().put(entry.key(), CatalogKeys.longBytes(now.value()), null));
        continue;
      }
      Timestamp gone = afterAllLeases(new Timestamp(CatalogKeys.longValue(value)));
      if (kept == null || !gone.isBefore(Timestamp.min(oldest, now))) {
        continue;
      }
      KeySpan span = DroppedKeys.spanOf(entry.key());
      if (!gone.isBefore(kept.oldest(span, settings.get(ttl)))
          || !clear(entry.key(), gone, hurried)) {
        waiting.add(new Waiting(span, gone));
      }
    }
    return waiting;
  }

  private Timestamp afterAllLeases(Timestamp seen) {
    return new Timestamp(seen.value() + Timestamp.ofMillis(catalogLease.toMillis()).value());
  }

  private boolean clear(Key entry, Timestamp gone, boolean hurried) {
    KeySpan span = DroppedKeys.spanOf(entry);
    Request clear = new Request.Upkeep.ClearSpan(span, gone, hurried);
    boolean done =
        sender.sendAcross(null, List.of(clear), BUDGET, null).stream()
            .allMatch(answer -> answer.answer() instanceof Answer.Done);
    if (done) {
      change(writer -> writer.writes().delete(entry, null));
      LOG.info(
          "reclaimed the space of dropped data: table_id={}",
          KeyCodec.tableId(span.start().bytes()));
    }
    return done;
  }

  private List<KeyValue> entries() {
    return transactions.read(
        reader -> JobTransactions.scan(reader, ScanSpec.all(KeySpan.prefix(CatalogKeys.DROPPED))));
  }

  private void change(Consumer<Transaction> change) {
    var _ =
        transactions.write(writer -> {
          change.accept(writer);
          return true;
        });
  }
}
