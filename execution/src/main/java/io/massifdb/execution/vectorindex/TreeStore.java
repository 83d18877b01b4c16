package io.massifdb.execution.vectorindex;

import static java.util.Objects.requireNonNull;

import io.massifdb.execution.access.DataAccess;
import io.massifdb.execution.access.DataReads;
import io.massifdb.execution.access.DataWrites;
import io.massifdb.execution.access.Specs;
import io.massifdb.expression.collect.Each;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.KeySpans;
import io.massifdb.planner.plan.Locking;
import io.massifdb.txnlayer.ReadSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// The entries of a tree as one transaction of its upkeep sees them, with the changes that it has
/// yet to write. A split rewrites many entries that the same batch has made, and only the last form
/// of each is sent.
final class TreeStore {
  private final DataAccess data;

  /// A null value deletes the entry.
  private final NavigableMap<Key, byte @Nullable []> changes = new TreeMap<>();

  TreeStore(DataAccess data) {
    this.data = data;
  }

  /// @param value null deletes the entry
  void write(Key key, byte @Nullable [] value) {
    changes.put(key, value);
  }

  List<byte @Nullable []> getAll(List<Key> keys) {
    List<Key> stored = Each.filter(keys, key -> !changes.containsKey(key));
    List<byte @Nullable []> read =
        stored.isEmpty() ? List.of() : data.reads().read(stored, ReadSpec.PLAIN).values();
    List<byte @Nullable []> values = new ArrayList<>(keys.size());
    int next = 0;
    for (Key key : keys) {
      values.add(changes.containsKey(key) ? changes.get(key) : read.get(next++));
    }
    return values;
  }

  SortedMap<Key, byte[]> scan(KeySpan span) {
    SortedMap<Key, byte[]> entries = read(data, KeySpans.of(span), 0);
    changes
        .subMap(span.start(), span.end())
        .forEach((key, value) -> entries.compute(key, (_, _) -> value));
    return entries;
  }

  /// @param limit 0 for all entries
  static SortedMap<Key, byte[]> read(DataAccess data, KeySpans spans, int limit) {
    SortedMap<Key, byte[]> entries = new TreeMap<>();
    try (DataReads.Chunks chunks =
        data.reads().scan(Specs.scan(spans, false, null, limit, Locking.NONE))) {
      for (DataReads.Chunk chunk = chunks.next(); chunk != null; chunk = chunks.next()) {
        chunk.pairs().forEach(it -> entries.put(it.key(), requireNonNull(it.value())));
      }
    }
    return entries;
  }

  /// The lock on the head stands for all these keys, so they need no validation.
  void flush() {
    changes.forEach((key, value) -> data.writes().write(DataWrites.Kind.ENTRY, key, value));
    changes.clear();
  }
}
