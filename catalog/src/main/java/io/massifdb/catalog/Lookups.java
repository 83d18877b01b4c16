package io.massifdb.catalog;

import io.massifdb.catalog.descriptor.Descriptor;
import io.massifdb.catalog.descriptor.Relation;
import io.massifdb.kvapi.collect.PersistentMap;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// The secondary index of a snapshot: from [LookupKey] to ids. Immutable.
///
/// A name can have several ids, as in the middle of a change that swaps two names.
final class Lookups {
  static final Lookups EMPTY = new Lookups(PersistentMap.empty(Entry::hash), 0);

  private final PersistentMap<Entry, Long> entries;
  private final int relationCount;

  private record Entry(LookupKey key, long id) implements Comparable<Entry> {
    /// Includes the id, which no client chooses, so that chosen names cannot unbalance the map.
    long hash() {
      return PersistentMap.mix(id) + 31 * key.scope() + key.name().hashCode();
    }

    @Override
    public int compareTo(Entry other) {
      int order = key.compareTo(other.key);
      return order != 0 ? order : Long.compare(id, other.id);
    }
  }

  private Lookups(PersistentMap<Entry, Long> entries, int relationCount) {
    this.relationCount = relationCount;
    this.entries = entries;
  }

  /// Returns the index after replacing a descriptor; null stands for none.
  Lookups changed(long id, @Nullable Descriptor before, @Nullable Descriptor after) {
    Set<LookupKey> old = LookupKey.of(before);
    PersistentMap<Entry, Long> changed = entries;
    for (LookupKey key : LookupKey.of(after)) {
      if (!old.remove(key)) {
        changed = changed.with(new Entry(key, id), id);
      }
    }
    for (LookupKey key : old) {
      changed = changed.without(new Entry(key, id));
    }
    int added = (after instanceof Relation ? 1 : 0) - (before instanceof Relation ? 1 : 0);
    return new Lookups(changed, relationCount + added);
  }

  int relationCount() {
    return relationCount;
  }

  /// In ascending order.
  List<Long> ids(LookupKey key) {
    return entries.valuesFrom(new Entry(key, Long.MIN_VALUE), it -> it.key().equals(key));
  }

  /// Under any name, in ascending order.
  List<Long> ids(LookupKey.Kind kind, long scope) {
    return idsByPrefix(new LookupKey(kind, scope));
  }

  /// Under the names that begin with the key's, in ascending order.
  List<Long> idsByPrefix(LookupKey prefix) {
    List<Long> ids =
        entries.valuesFrom(
            new Entry(prefix, Long.MIN_VALUE),
            it ->
                it.key().kind() == prefix.kind()
                    && it.key().scope() == prefix.scope()
                    && it.key().name().startsWith(prefix.name()));
    ids.sort(null);
    return ids;
  }
}
