package io.massifdb.sqlengine.state.sequence;

import io.massifdb.catalog.descriptor.SequenceDescriptor;
import io.massifdb.catalog.descriptor.SequencePosition;
import io.massifdb.ddl.store.CatalogKeys;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeyValue;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// The sequence positions that a backup saved. Positions have no history, and a backup reads them
/// after its end. So they are at or past the positions of any moment that it covers, unless one was
/// set back.
public final class SavedPositions {
  private final Map<Key, byte[]> entries = new TreeMap<>();

  public SavedPositions(List<KeyValue> systemEntries) {
    for (KeyValue entry : systemEntries) {
      byte[] value = entry.value();
      if (value != null) {
        entries.put(entry.key(), value);
      }
    }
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
    return entries.get(CatalogKeys.sequence(sequence.id()));
  }
}
