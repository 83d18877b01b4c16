package io.massifdb.backup.restore;

import io.massifdb.backup.restore.catalog.EntryRewriter;
import io.massifdb.execution.bulk.BulkServices;
import io.massifdb.execution.spill.EntrySorter;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.codec.KeyCodec;
import io.massifdb.kvapi.GroupKeys;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.KeyValue;
import io.massifdb.kvapi.SortedEntries;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.txnlayer.ingest.Ingester;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Ingests the rows of one task under their new keys. The leaseholders allocate the timestamps, so
/// those in the backup do not matter. They also skip entries that an earlier try has written.
final class PieceLoad {
  private final BulkServices bulk;
  private final Timestamp snapshot;
  private final Deque<EntryRewriter> indexes;
  private @Nullable KeySpan current;
  private long rows;
  private long bytes;

  /// @param snapshot the snapshot of a transaction that stays open during the load
  PieceLoad(List<EntryRewriter> indexes, BulkServices bulk, Timestamp snapshot) {
    this.bulk = bulk;
    this.snapshot = snapshot;
    this.indexes = new ArrayDeque<>(indexes);
  }

  /// @param source passes the entries to its argument in key order
  Loaded run(Consumer<SortedEntries.Visitor> source) {
    try (EntrySorter reordered = bulk.sorter(2);
        Ingester ascending = ingester();
        Ingester rest = ingester()) {
      SortedEntries.Visitor direct = new Batches(ascending);
      SortedEntries.Visitor sorted = reordered::add;
      source.accept((key, value) -> {
        EntryRewriter index = indexOf(key);
        if (index != null) {
          index.rewrite(key, value, index.keepsOrder() ? direct : sorted);
          rows += index.holdsRows() ? 1 : 0;
          bytes += key.length() + value.length;
        }
      });
      ascending.finish();
      Key[] last = {Key.MIN};
      SortedEntries.Visitor late = new Batches(rest);
      reordered.drain((key, value) -> {
        if (key.equals(last[0])) {
          collide(new KeyValue(key, value));
        }
        last[0] = key;
        late.visit(key, value);
      });
      rest.finish();
    }
    return new Loaded(rows, bytes);
  }

  /// Returns the rewriter for a key, or null if the key is not restored. Keys must be passed in
  /// ascending order.
  private @Nullable EntryRewriter indexOf(Key key) {
    for (; !indexes.isEmpty(); indexes.removeFirst(), current = null) {
      if (current == null) {
        current = indexes.getFirst().span();
      }
      if (key.compareTo(current.end()) < 0) {
        return key.compareTo(current.start()) >= 0 ? indexes.getFirst() : null;
      }
    }
    return null;
  }

  /// Ends a batch where the keys go back, as they do between tables whose tenant groups have new
  /// numbers. It also ends one at each group, or the batch would span and latch the groups between,
  /// which are in use.
  private static final class Batches implements SortedEntries.Visitor {
    private final Ingester ingester;
    private Key last = Key.MIN;
    private long group = GroupKeys.NONE;

    Batches(Ingester ingester) {
      this.ingester = ingester;
    }

    @Override
    public void visit(Key key, byte[] value) {
      long next = GroupKeys.group(key);
      if (next != group || key.compareTo(last) < 0) {
        ingester.finish();
      }
      group = next;
      last = key;
      ingester.add(key, value);
    }
  }

  private Ingester ingester() {
    return bulk.transactions()
        .ingester(new Ingester.Target(snapshot, null, PieceLoad::collide, bulk.cancelled()));
  }

  private static void collide(KeyValue entry) {
    throw new SqlException(
        SqlState.UNIQUE_VIOLATION,
        "two restored rows have the same key",
        "The table's new id is " + KeyCodec.tableId(entry.key().bytes()) + ".",
        null);
  }
}
