package io.massifdb.txnlayer.routing;

import io.massifdb.kvapi.JournalKeys;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.txnlayer.DiskFullException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/// The spans to which this gateway adds no data, because disks are full. The gateway refuses a
/// write before buffering it, because a range that refused the commit could not know whether an
/// earlier attempt had taken effect. Thread-safe.
public final class WriteGate {
  /// The keys that a gateway may delete in exhausted spans have this size together, which is enough
  /// for some ten thousand rows.
  static final long LAST_DELETIONS_BYTES = 1 << 20;

  /// Disjoint spans by start key, and the reason for closing them.
  private record Closed(
      NavigableMap<Key, KeySpan> spans, NavigableMap<Key, KeySpan> exhausted, String reason) {}

  private final AtomicLong lastDeletions = new AtomicLong();
  private volatile @Nullable Closed closed;

  /// Replaces the closed spans, which may overlap.
  ///
  /// @param exhausted those of them whose disks have room for only few deletions
  public void close(Collection<KeySpan> spans, Collection<KeySpan> exhausted, String reason) {
    closed = spans.isEmpty() ? null : new Closed(byStart(spans), byStart(exhausted), reason);
    if (exhausted.isEmpty()) {
      lastDeletions.set(0);
    }
  }

  private static NavigableMap<Key, KeySpan> byStart(Collection<KeySpan> spans) {
    NavigableMap<Key, KeySpan> byStart = new TreeMap<>();
    union(spans).forEach(span -> byStart.put(span.start(), span));
    return byStart;
  }

  /// Merges the spans into as few as possible, in key order.
  public static List<KeySpan> union(Collection<KeySpan> spans) {
    List<KeySpan> joined = new ArrayList<>();
    for (KeySpan span : spans.stream().sorted(Comparator.comparing(KeySpan::start)).toList()) {
      boolean touches = !joined.isEmpty() && joined.getLast().end().compareTo(span.start()) >= 0;
      joined.add(touches ? joined.removeLast().hull(span) : span);
    }
    return joined;
  }

  public boolean isOpen(Key key) {
    return refusal(key) == null;
  }

  /// Throws [DiskFullException] if no value may be written under the key.
  public void requireOpen(Key key) {
    String reason = refusal(key);
    if (reason != null) {
      throw new DiskFullException(reason);
    }
  }

  /// Throws [DiskFullException] if not even a deletion may be written under the key.
  public void requireRoomToDelete(Key key) {
    Closed now = closed;
    if (now != null
        && contains(now.exhausted(), key)
        && lastDeletions.addAndGet(key.length()) > LAST_DELETIONS_BYTES) {
      throw new DiskFullException(now.reason() + ", and has no room for more deletions");
    }
  }

  /// Whether any number of keys may be deleted there.
  public boolean hasRoomToDelete(Key key) {
    Closed now = closed;
    return now == null || !contains(now.exhausted(), key);
  }

  private @Nullable String refusal(Key key) {
    Closed now = closed;
    // DELETE and TRUNCATE, which make room, write to the journal of a published table.
    if (now == null || JournalKeys.contains(key)) {
      return null;
    }
    return contains(now.spans(), key) ? now.reason() : null;
  }

  private static boolean contains(NavigableMap<Key, KeySpan> spans, Key key) {
    Map.Entry<Key, KeySpan> before = spans.floorEntry(key);
    return before != null && before.getValue().contains(key);
  }
}
