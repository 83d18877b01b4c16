package io.massifdb.sqlengine.transaction.largeobject;

import io.massifdb.ddl.store.LargeObjectEntry;
import io.massifdb.ddl.store.LargeObjectKeys;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeyValue;
import io.massifdb.kvapi.LockStrength;
import io.massifdb.kvapi.WaitPolicy;
import io.massifdb.txnlayer.ReadSpec;
import io.massifdb.txnlayer.ScanChunk;
import io.massifdb.txnlayer.ScanCursor;
import io.massifdb.txnlayer.ScanSpec;
import io.massifdb.txnlayer.Transaction;
import java.util.List;
import java.util.Objects;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/// The large objects of one database as a transaction sees them, without checks of rights.
public record StoredLargeObjects(Transaction transaction, long databaseId) {
  /// Visits the entries in oid order.
  public void forEach(BiConsumer<Long, LargeObjectEntry> action) {
    try (ScanCursor cursor =
        transaction.reads().scan(ScanSpec.all(LargeObjectKeys.entries(databaseId)))) {
      for (ScanChunk chunk = cursor.next(); chunk != null; chunk = cursor.next()) {
        if (chunk instanceof ScanChunk.Pairs(List<KeyValue> pairs)) {
          for (KeyValue pair : pairs) {
            action.accept(
                LargeObjectKeys.oid(pair.key()),
                LargeObjectEntry.decode(Objects.requireNonNull(pair.value())));
          }
        }
      }
    }
  }

  /// Reads the current values, including what the running statement wrote.
  List<byte @Nullable []> values(List<Key> keys) {
    return transaction.isReadOnly()
        ? transaction.reads().read(keys, ReadSpec.PLAIN).values()
        : transaction
            .reads()
            .read(keys, ReadSpec.check(LockStrength.NONE, WaitPolicy.WAIT))
            .values();
  }

  public @Nullable LargeObjectEntry entry(long oid) {
    byte[] value = values(List.of(LargeObjectKeys.entry(databaseId, oid))).getFirst();
    return value == null ? null : LargeObjectEntry.decode(value);
  }

  public LargeObjectEntry existing(long oid) {
    LargeObjectEntry entry = entry(oid);
    if (entry == null) {
      throw new SqlException(SqlState.UNDEFINED_OBJECT, "large object " + oid + " does not exist");
    }
    return entry;
  }

  public void put(long oid, LargeObjectEntry entry) {
    transaction
        .writes()
        .put(LargeObjectKeys.entry(databaseId, oid), entry.encode(), transaction.readTimestamp());
  }

  public void remove(long oid, long length) {
    for (long page = 0; page * SessionLargeObjects.PAGE_BYTES < length; page++) {
      transaction
          .writes()
          .delete(LargeObjectKeys.page(databaseId, oid, page), transaction.readTimestamp());
    }
    transaction
        .writes()
        .delete(LargeObjectKeys.entry(databaseId, oid), transaction.readTimestamp());
  }
}
