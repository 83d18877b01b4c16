package io.massifdb.rangestore.mvcc;

import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.rangestore.caches.VersionChange;
import io.massifdb.rangestore.versions.Version;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// The versions in the span of a [CachedBlock] that are newer than its rows. They are sorted by
/// key, and newest first within a key. Immutable.
final class BlockDelta {
  static final BlockDelta EMPTY = new BlockDelta(new Entry[0], 0);

  private static final Comparator<Entry> ORDER =
      Comparator.comparing(Entry::key).thenComparing(Entry::at, Comparator.reverseOrder());

  private final Entry[] entries;
  private final long bytes;

  /// @param value null for a deletion
  record Entry(Key key, Timestamp at, byte @Nullable [] value) {
    /// The entry, its key and its timestamp, the headers of its arrays, and the reference to it.
    private static final int OVERHEAD_BYTES = 112;

    /// Copies an added version out of its command.
    static Entry of(VersionChange added, ByteBuffer stored) {
      return new Entry(added.key(), added.at(), Version.valueOf(stored));
    }

    long bytes() {
      return (long) OVERHEAD_BYTES + key.length() + (value == null ? 0 : value.length);
    }
  }

  private BlockDelta(Entry[] entries, long bytes) {
    this.entries = entries;
    this.bytes = bytes;
  }

  int size() {
    return entries.length;
  }

  long bytes() {
    return bytes;
  }

  /// A version may come twice: from a scan's snapshot, and from the applier.
  BlockDelta with(Entry entry) {
    int found = Arrays.binarySearch(entries, entry, ORDER);
    if (found >= 0) {
      return this;
    }
    int place = ~found;
    Entry[] longer = Arrays.copyOf(entries, entries.length + 1);
    System.arraycopy(entries, place, longer, place + 1, entries.length - place);
    longer[place] = entry;
    return new BlockDelta(longer, bytes + entry.bytes());
  }

  BlockDelta only(Predicate<Entry> kept) {
    Entry[] left = Arrays.stream(entries).filter(kept).toArray(Entry[]::new);
    return new BlockDelta(left, Arrays.stream(left).mapToLong(Entry::bytes).sum());
  }

  /// Whether this delta has the entry's version, or a newer one of its key.
  boolean reaches(Entry entry) {
    Entry newest = newest(entry.key());
    return newest != null && !entry.at().isAfter(newest.at());
  }

  int countAtOrBelow(Timestamp at) {
    int count = 0;
    for (Entry entry : entries) {
      count += entry.at().isAfter(at) ? 0 : 1;
    }
    return count;
  }

  @Nullable Entry newest(Key key) {
    int first = ceiling(key);
    return first < entries.length && entries[first].key().equals(key) ? entries[first] : null;
  }

  /// Returns the newest entry at or below `at` of each key in [from, to).
  List<Entry> visible(Key from, Key to, Timestamp at) {
    int i = ceiling(from);
    if (i == entries.length || entries[i].key().compareTo(to) >= 0) {
      return List.of();
    }
    List<Entry> visible = new ArrayList<>();
    for (; i < entries.length && entries[i].key().compareTo(to) < 0; i++) {
      Entry entry = entries[i];
      if (!entry.at().isAfter(at)
          && (visible.isEmpty() || !visible.getLast().key().equals(entry.key()))) {
        visible.add(entry);
      }
    }
    return Collections.unmodifiableList(visible);
  }

  private int ceiling(Key key) {
    int low = 0;
    int high = entries.length;
    while (low < high) {
      int middle = (low + high) >>> 1;
      if (entries[middle].key().compareTo(key) < 0) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    return low;
  }
}
