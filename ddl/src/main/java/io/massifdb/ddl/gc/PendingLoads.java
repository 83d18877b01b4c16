package io.massifdb.ddl.gc;

import io.massifdb.cluster.meta.MetaEntries;
import io.massifdb.ddl.store.CatalogKeys;
import io.massifdb.ddl.store.CatalogReader;
import io.massifdb.ddl.store.DroppedKeys;
import io.massifdb.expression.codec.StorageId;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeyValue;
import io.massifdb.kvapi.Keys;
import io.massifdb.kvapi.LockStrength;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.WaitPolicy;
import io.massifdb.txnlayer.ReadSpec;
import io.massifdb.txnlayer.Transaction;
import io.massifdb.txnlayer.coordinator.TransactionCoordinator;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Objects;

/// Tracks the indexes that a transaction ingests into before it has committed their creation. A
/// rollback does not remove ingested entries, so each such index has an entry in the system range.
/// A sweep later finds the index in the catalog, or hands it to [DroppedData].
public final class PendingLoads {
  private final MetaEntries entries;
  private final TransactionCoordinator transactions;

  public PendingLoads(MetaEntries entries, TransactionCoordinator transactions) {
    this.entries = entries;
    this.transactions = transactions;
  }

  /// Must be called before the first entry is ingested.
  public void begin(Transaction loader, StorageId table, int indexId) {
    // If a sweep considers the loader dead and drops the index, this read makes its commit fail.
    var _ =
        loader
            .reads()
            .read(
                List.of(dropped(table, indexId)),
                ReadSpec.check(LockStrength.NONE, WaitPolicy.WAIT))
            .values();
    byte[] ids = ByteBuffer.allocate(12).putLong(table.value()).putInt(indexId).array();
    entries.put(
        Keys.append(CatalogKeys.LOADS, ids), CatalogKeys.longBytes(loader.id().begin().value()));
  }

  /// Must be called after the last entry is ingested. Reading the catalog version pushes the
  /// loader's commit above the current time, so any follower that can serve reads at the commit
  /// timestamp has all the entries.
  public void end() {
    var _ = transactions.read(CatalogReader::version);
  }

  List<KeyValue> all() {
    return entries.scan(CatalogKeys.LOADS);
  }

  /// Keeps or drops the load's index if its transaction began before `oldestLive`, and so has
  /// ended.
  void sweep(KeyValue load, Timestamp oldestLive) {
    byte[] begin = Objects.requireNonNull(load.value());
    if (!new Timestamp(CatalogKeys.longValue(begin)).isBefore(oldestLive)) {
      return;
    }
    ByteBuffer ids = ByteBuffer.wrap(load.key().bytes()).position(CatalogKeys.LOADS.length());
    StorageId table = new StorageId(ids.getLong());
    int indexId = ids.getInt();
    var _ =
        transactions.write(sweeper -> {
          boolean committed =
              CatalogReader.table(sweeper, table.tableId())
                  .flatMap(it -> it.findIndex(indexId))
                  .isPresent();
          if (!committed) {
            sweeper.writes().put(dropped(table, indexId), new byte[0], null);
          }
          return committed;
        });
    var _ = entries.compareAndRemove(load.key(), begin);
  }

  private static Key dropped(StorageId table, int indexId) {
    return DroppedKeys.ofIndex(table, indexId);
  }
}
