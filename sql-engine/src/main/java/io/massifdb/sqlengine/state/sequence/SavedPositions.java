package io.massifdb.sqlengine.state.sequence;

import io.massifdb.catalog.descriptor.SequenceDescriptor;
import io.massifdb.catalog.descriptor.SequencePosition;
import io.massifdb.cluster.meta.MetaEntries;
import io.massifdb.ddl.store.CatalogKeys;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.KeyValue;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// The sequence positions that a backup saved. Positions have no history, and a backup reads them
/// after its end. So they are at or past the positions of any moment that it covers, unless one was
/// set back.
public final class SavedPositions {
  /// For more sequences than this, one scan is cheaper than a read of each.
  private static final int SINGLE_READS_MAX = 8;

  private final Map<Key, byte[]> entries = new TreeMap<>();

  public SavedPositions(List<KeyValue> systemEntries) {
    for (KeyValue entry : systemEntries) {
      byte[] value = entry.value();
      if (value != null) {
        entries.put(entry.key(), value);
      }
    }
  }

  /// Reads the present positions of the sequences with these ids.
  public static SavedPositions read(MetaEntries stored, SortedSet<Long> ids) {
    List<KeyValue> found = new ArrayList<>();
    if (ids.size() <= SINGLE_READS_MAX) {
      ids.stream()
          .map(CatalogKeys::sequence)
          .forEach(key -> found.add(new KeyValue(key, stored.get(key))));
    } else {
      stored.forEach(
          new KeySpan(
              CatalogKeys.sequence(ids.getFirst()), CatalogKeys.sequence(ids.getLast() + 1)),
          entry -> {
            if (ids.contains(CatalogKeys.idOf(entry.key()))) {
              found.add(entry);
            }
          });
    }
    return new SavedPositions(found);
  }

  public SequencePosition of(SequenceDescriptor sequence) {
    return SequenceEntry.position(sequence, entry(sequence));
  }

  /// Whether `setval` or RESTART has moved the sequence since an earlier backup.
  public boolean wasSetSince(SavedPositions earlier, SequenceDescriptor sequence) {
    return SequenceEntry.wasSetBetween(
        SequenceEntry.epoch(earlier.entry(sequence)), SequenceEntry.epoch(entry(sequence)));
  }

  /// Whether `setval` or RESTART has moved the sequence at any time.
  public boolean wasEverSet(SequenceDescriptor sequence) {
    return SequenceEntry.wasSetBetween(0, SequenceEntry.epoch(entry(sequence)));
  }

  private byte @Nullable [] entry(SequenceDescriptor sequence) {
    return SequenceEntry.current(sequence, entries.get(CatalogKeys.sequence(sequence.id())));
  }
}
