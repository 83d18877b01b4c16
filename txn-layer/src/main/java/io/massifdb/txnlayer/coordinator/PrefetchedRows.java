package io.massifdb.txnlayer.coordinator;

import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.KeyValue;
import io.massifdb.kvapi.Timestamp;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// The table rows that a range sent along with the last page of an index scan, for the lookup by
/// primary key that follows.
///
/// They are committed rows at the snapshot. Buffered writes take precedence, and a transaction that
/// has flushed intents does not use them. A row counts as read only when it is requested. Confined
/// to the transaction's thread.
final class PrefetchedRows {
  private final TransactionState state;
  private Map<Key, byte[]> rows = Map.of();
  private Timestamp readAt = Timestamp.ZERO;

  PrefetchedRows(TransactionState state) {
    this.state = state;
  }

  boolean areUsable() {
    return !state.writeThrough.hasBegun();
  }

  /// The rows must have been read at the current snapshot.
  void keep(List<KeyValue> found) {
    rows = HashMap.newHashMap(found.size());
    readAt = state.snapshot();
    for (KeyValue row : found) {
      byte[] value = row.value();
      if (value != null) {
        rows.put(row.key(), value);
      }
    }
  }

  boolean isEmpty() {
    return rows.isEmpty();
  }

  /// Reads without locks. `others` reads the keys whose rows were not prefetched.
  List<byte @Nullable []> get(List<Key> keys, Function<List<Key>, List<byte @Nullable []>> others) {
    if (!areUsable() || !readAt.equals(state.snapshot())) {
      rows = Map.of();
      return others.apply(keys);
    }
    List<Key> missing = new ArrayList<>();
    List<byte @Nullable []> values = new ArrayList<>(keys.size());
    for (Key key : keys) {
      byte[] value = state.buffer.visible(key, state.statementStart) == null ? rows.get(key) : null;
      values.add(value);
      if (value == null) {
        missing.add(key);
      } else {
        state.noteRead(KeySpan.of(key), false);
      }
    }
    rows = Map.of();
    if (!missing.isEmpty()) {
      Iterator<byte @Nullable []> rest = others.apply(missing).iterator();
      values.replaceAll(value -> value == null ? rest.next() : value);
    }
    return values;
  }
}
