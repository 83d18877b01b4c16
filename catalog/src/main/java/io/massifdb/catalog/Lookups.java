package io.massifdb.catalog;

import io.massifdb.catalog.descriptor.Descriptor;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// The secondary index of a snapshot: from [LookupKey] to ids. Immutable.
///
/// A name can have several ids, as in the middle of a change that swaps two names.
final class Lookups {
  static final Lookups EMPTY = new Lookups(PersistentMap.empty(Entry::hash));

  private final PersistentMap<Entry, Long> entries;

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

  private Lookups(PersistentMap<Entry, Long> entries) {
    this.entries = entries;
  }

  /// After the descriptor of an id was replaced; null stands for none.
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
    return new Lookups(changed);
  }

  /// In ascending order.
  List<Long> ids(LookupKey key) {
    return entries.valuesFrom(new Entry(key, Long.MIN_VALUE), it -> it.key().equals(key));
  }

  /// Under any name, in ascending order.
  List<Long> ids(LookupKey.Kind kind, long scope) {
    List<Long> ids =
        entries.valuesFrom(
            new Entry(new LookupKey(kind, scope), Long.MIN_VALUE),
            it -> it.key().kind() == kind && it.key().scope() == scope);
    ids.sort(null);
    return ids;
  }
}
