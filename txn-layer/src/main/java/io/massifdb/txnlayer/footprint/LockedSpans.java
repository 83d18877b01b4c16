package io.massifdb.txnlayer.footprint;

import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.LockStrength;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/// The spans in which a transaction may hold in-memory locks, and which it must therefore release
/// at its end. They may cover more keys than were locked, never fewer. Confined to the
/// transaction's thread.
public final class LockedSpans {
  private static final int SPANS_MAX = 10_000;

  private final TreeMap<Key, KeySpan> byStart = new TreeMap<>();

  /// The spans that hold only KEY_SHARED, which does not suggest a coming write.
  private final Set<Key> onlyKeyShared = new HashSet<>();

  /// The keys that were locked ahead of their reads. They get a span when a read uses the lock.
  private final NavigableSet<Key> prefetched = new TreeSet<>();

  private int keyShares;

  public void add(KeySpan span, LockStrength lock) {
    if (lock != LockStrength.KEY_SHARED) {
      onlyKeyShared.remove(span.start());
    } else if (!byStart.containsKey(span.start())) {
      onlyKeyShared.add(span.start());
      keyShares++;
    }
    byStart.merge(
        span.start(), span, (old, now) -> old.end().compareTo(now.end()) >= 0 ? old : now);
    if (byStart.size() > SPANS_MAX) {
      mergeInPairs();
    }
  }

  private void mergeInPairs() {
    List<KeySpan> all = all();
    byStart.clear();
    onlyKeyShared.clear();
    for (int i = 0; i < all.size(); i += 2) {
      KeySpan left = all.get(i);
      byStart.put(left.start(), left.hull(all.get(Math.min(i + 1, all.size() - 1))));
    }
  }

  /// Returns the spans in the order of their starts.
  public List<KeySpan> all() {
    return List.copyOf(byStart.values());
  }

  public boolean isEmpty() {
    return byStart.isEmpty();
  }

  /// Returns how many keys were locked KEY_SHARED without an earlier lock.
  public int keyShares() {
    return keyShares;
  }

  public boolean areOnlyKeyShared() {
    return byStart.size() == onlyKeyShared.size();
  }

  /// Returns whether the last span that starts before this one's end suggests a write in it.
  public boolean suggestWriteIn(KeySpan span) {
    Map.Entry<Key, KeySpan> last = byStart.lowerEntry(span.end());
    return last != null && last.getValue().overlaps(span) && !onlyKeyShared.contains(last.getKey());
  }

  /// Returns true only if the final release covers the span.
  public boolean cover(KeySpan span) {
    Map.Entry<Key, KeySpan> last = byStart.floorEntry(span.start());
    return last != null && last.getValue().contains(span);
  }

  public void addPrefetched(Key key) {
    prefetched.add(key);
  }

  /// If the key's lock was prefetched, makes it unused again and returns true.
  public boolean returnToPrefetched(Key key) {
    boolean wasPrefetched = prefetched.contains(key);
    if (wasPrefetched) {
      byStart.remove(key, KeySpan.of(key));
    }
    return wasPrefetched;
  }

  /// Forgets the prefetched locks, and returns those that no read has used, in key order.
  public List<Key> takeUnusedPrefetched() {
    prefetched.removeIf(byStart::containsKey);
    if (prefetched.isEmpty()) {
      return List.of();
    }
    for (KeySpan span : byStart.values()) {
      if (!span.isPoint()) {
        prefetched.subSet(span.start(), span.end()).clear();
      }
    }
    List<Key> unused = List.copyOf(prefetched);
    prefetched.clear();
    return unused;
  }
}
