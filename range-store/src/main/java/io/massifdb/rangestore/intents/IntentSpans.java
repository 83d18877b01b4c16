package io.massifdb.rangestore.intents;

import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// A bounded number of disjoint spans, called parts, that cover a set of keys. When there are too
/// many, neighbours are merged into parts of about equal weight. Not thread-safe.
final class IntentSpans {
  /// The keys of a large batch form parts of this many keys right away.
  private static final int BULK_PART_KEYS = 256;

  private final TreeMap<Key, Part> byStart = new TreeMap<>();
  private final int entriesMax;

  /// The part of the last added key, and the start of the next part. They save a search when keys
  /// arrive sorted.
  private @Nullable Part recent;

  private Key recentLimit = Key.MAX;

  IntentSpans(int entriesMax) {
    this.entriesMax = entriesMax;
  }

  private static final class Part {
    KeySpan span;

    /// The estimated number of keys. A key that is written twice counts twice.
    long weight;

    /// The encoded intent of a single key, if it is known.
    byte @Nullable [] intent;

    Part(KeySpan span, long weight) {
      this.span = span;
      this.weight = weight;
    }
  }

  int size() {
    return byStart.size();
  }

  /// Adds a key. If `bulk`, it may extend the part of the previous key.
  void add(Key key, boolean bulk) {
    add(key, bulk, null);
  }

  /// Also keeps the key's intent, for as long as the key is listed by itself.
  void add(Key key, boolean bulk, byte @Nullable [] intent) {
    Part part = recent;
    boolean follows =
        part != null && part.span.start().compareTo(key) <= 0 && key.compareTo(recentLimit) < 0;
    if (!follows) {
      part = floor(key);
      Key next = byStart.higherKey(key);
      recentLimit = next == null ? Key.MAX : next;
    }
    if (part != null && key.compareTo(part.span.end()) < 0) {
      part.weight++;
    } else if (part != null && follows && bulk && part.weight < BULK_PART_KEYS) {
      part.span = new KeySpan(part.span.start(), key.next());
      part.weight++;
    } else {
      part = new Part(KeySpan.of(key), 1);
      byStart.put(key, part);
    }
    part.intent = part.span.isPoint() ? intent : null;
    recent = part;
    limitSize();
  }

  /// Copies the parts of `other`, clipped to the span. This object must have no parts there.
  void addAll(IntentSpans other, KeySpan span) {
    for (Part part : other.near(span)) {
      KeySpan clipped = part.span.intersect(span);
      if (clipped != null) {
        byStart.put(clipped.start(), new Part(clipped, part.weight));
      }
    }
    recent = null;
    limitSize();
  }

  /// Removes a key that is listed by itself. Otherwise returns the part that holds it, if any.
  @Nullable KeySpan remove(Key key) {
    Part part = recent;
    if (part == null || !part.span.contains(key)) {
      part = floor(key);
    }
    if (part == null || !part.span.contains(key)) {
      return null;
    }
    if (part.span.isPoint()) {
      byStart.remove(key);
      recent = null;
      return null;
    }
    part.weight = Math.max(1, part.weight - 1);
    return part.span;
  }

  /// The part at `start` begins at `to` from now on; null removes it.
  void moveStart(Key start, @Nullable Key to) {
    Part part = byStart.remove(start);
    if (part != null && to != null) {
      part.span = new KeySpan(to, part.span.end());
      byStart.put(to, part);
    }
    recent = null;
  }

  /// Returns the key's cached intent, or null if the engine must be asked.
  byte @Nullable [] intentAt(Key key) {
    Part part = byStart.get(key);
    return part == null ? null : part.intent;
  }

  boolean covers(Key key) {
    Part part = floor(key);
    return part != null && key.compareTo(part.span.end()) < 0;
  }

  /// Returns the parts that overlap the span, without clipping them.
  List<KeySpan> overlapping(KeySpan span) {
    List<KeySpan> found = new ArrayList<>();
    for (Part part : near(span)) {
      if (part.span.overlaps(span)) {
        found.add(part.span);
      }
    }
    return found;
  }

  /// The first part in the span, cut to it.
  @Nullable KeySpan first(KeySpan span) {
    Part part = floor(span.start());
    if (part == null || !part.span.overlaps(span)) {
      part = valueOf(byStart.higherEntry(span.start()));
    }
    return part == null ? null : part.span.intersect(span);
  }

  /// The last part in the span, cut to it.
  @Nullable KeySpan last(KeySpan span) {
    Part part = valueOf(byStart.lowerEntry(span.end()));
    return part == null ? null : part.span.intersect(span);
  }

  /// The hull of the first parts in the span that together reach the weight.
  @Nullable KeySpan leading(KeySpan span, long weight) {
    KeySpan hull = null;
    long sum = 0;
    for (Part part : near(span)) {
      KeySpan clipped = part.span.intersect(span);
      if (clipped != null) {
        hull = hull == null ? clipped : hull.hull(clipped);
        sum += part.weight;
        if (sum >= weight) {
          break;
        }
      }
    }
    return hull;
  }

  /// The parts that start in the span, and the one before them.
  private Collection<Part> near(KeySpan span) {
    Key from = byStart.floorKey(span.start());
    return byStart.subMap(from == null ? span.start() : from, span.end()).values();
  }

  private @Nullable Part floor(Key key) {
    return valueOf(byStart.floorEntry(key));
  }

  private static @Nullable Part valueOf(Map.@Nullable Entry<Key, Part> entry) {
    return entry == null ? null : entry.getValue();
  }

  /// Merges parts until any two neighbours together exceed the target weight, which leaves at most
  /// half the entries.
  private void limitSize() {
    if (byStart.size() <= entriesMax) {
      return;
    }
    long total = 0;
    for (Part part : byStart.values()) {
      total += part.weight;
    }
    long target = Math.ceilDiv(4 * total, entriesMax);
    Part open = null;
    for (Iterator<Part> each = byStart.values().iterator(); each.hasNext(); ) {
      Part part = each.next();
      if (open != null && open.weight + part.weight <= target) {
        open.span = open.span.hull(part.span);
        open.weight += part.weight;
        open.intent = null;
        each.remove();
      } else {
        open = part;
      }
    }
    recent = null;
  }
}
