package io.massifdb.rangestore.mvcc;

import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// A bounded number of disjoint spans that cover a set of keys. When there are too many, neighbours
/// are merged into runs of about equal weight. Not thread-safe.
final class IntentRuns {
  /// The keys of a large batch form runs of this many keys right away.
  private static final int BULK_RUN_KEYS = 256;

  private final TreeMap<Key, Run> byStart = new TreeMap<>();
  private final int entriesMax;

  /// The run of the last added key, and the start of the next run. They save a search when keys
  /// arrive sorted.
  private @Nullable Run recent;

  private Key recentLimit = Key.MAX;

  IntentRuns(int entriesMax) {
    this.entriesMax = entriesMax;
  }

  private static final class Run {
    KeySpan span;

    /// The estimated number of keys. A key that is written twice counts twice.
    long weight;

    /// The encoded intent of a single key, if it is known.
    byte @Nullable [] intent;

    Run(KeySpan span, long weight) {
      this.span = span;
      this.weight = weight;
    }
  }

  int size() {
    return byStart.size();
  }

  /// Adds a key. If `bulk`, it may extend the run of the previous key.
  void add(Key key, boolean bulk) {
    add(key, bulk, null);
  }

  /// Also keeps the key's intent, for as long as the key is listed by itself.
  void add(Key key, boolean bulk, byte @Nullable [] intent) {
    Run run = recent;
    boolean follows =
        run != null && run.span.start().compareTo(key) <= 0 && key.compareTo(recentLimit) < 0;
    if (!follows) {
      run = floor(key);
      Key next = byStart.higherKey(key);
      recentLimit = next == null ? Key.MAX : next;
    }
    if (run != null && key.compareTo(run.span.end()) < 0) {
      run.weight++;
    } else if (run != null && follows && bulk && run.weight < BULK_RUN_KEYS) {
      run.span = new KeySpan(run.span.start(), key.next());
      run.weight++;
    } else {
      run = new Run(KeySpan.of(key), 1);
      byStart.put(key, run);
    }
    run.intent = run.span.isPoint() ? intent : null;
    recent = run;
    limitSize();
  }

  /// Copies the runs of `other`, clipped to the span. This object must have no runs there.
  void addAll(IntentRuns other, KeySpan span) {
    for (Run run : other.near(span)) {
      KeySpan part = run.span.intersect(span);
      if (part != null) {
        byStart.put(part.start(), new Run(part, run.weight));
      }
    }
    recent = null;
    limitSize();
  }

  /// Removes a key that is listed by itself. Otherwise returns the run that holds it, if any.
  @Nullable KeySpan remove(Key key) {
    Run run = recent;
    if (run == null || !run.span.contains(key)) {
      run = floor(key);
    }
    if (run == null || !run.span.contains(key)) {
      return null;
    }
    if (run.span.isPoint()) {
      byStart.remove(key);
      recent = null;
      return null;
    }
    run.weight = Math.max(1, run.weight - 1);
    return run.span;
  }

  /// The run at `start` begins at `to` from now on; null removes it.
  void moveStart(Key start, @Nullable Key to) {
    Run run = byStart.remove(start);
    if (run != null && to != null) {
      run.span = new KeySpan(to, run.span.end());
      byStart.put(to, run);
    }
    recent = null;
  }

  /// Returns the key's cached intent, or null if the engine must be asked.
  byte @Nullable [] intentAt(Key key) {
    Run run = byStart.get(key);
    return run == null ? null : run.intent;
  }

  boolean covers(Key key) {
    Run run = floor(key);
    return run != null && key.compareTo(run.span.end()) < 0;
  }

  /// Returns the runs that overlap the span, without clipping them.
  List<KeySpan> overlapping(KeySpan span) {
    List<KeySpan> found = new ArrayList<>();
    for (Run run : near(span)) {
      if (run.span.overlaps(span)) {
        found.add(run.span);
      }
    }
    return found;
  }

  /// The first run in the span, cut to it.
  @Nullable KeySpan first(KeySpan span) {
    Run run = floor(span.start());
    if (run == null || !run.span.overlaps(span)) {
      run = valueOf(byStart.higherEntry(span.start()));
    }
    return run == null ? null : run.span.intersect(span);
  }

  /// The last run in the span, cut to it.
  @Nullable KeySpan last(KeySpan span) {
    Run run = valueOf(byStart.lowerEntry(span.end()));
    return run == null ? null : run.span.intersect(span);
  }

  /// The hull of the first runs in the span that together reach the weight.
  @Nullable KeySpan leading(KeySpan span, long weight) {
    KeySpan hull = null;
    long sum = 0;
    for (Run run : near(span)) {
      KeySpan part = run.span.intersect(span);
      if (part != null) {
        hull = hull == null ? part : hull.hull(part);
        sum += run.weight;
        if (sum >= weight) {
          break;
        }
      }
    }
    return hull;
  }

  /// The runs that start in the span, and the one before them.
  private Collection<Run> near(KeySpan span) {
    Key from = byStart.floorKey(span.start());
    return byStart.subMap(from == null ? span.start() : from, span.end()).values();
  }

  private @Nullable Run floor(Key key) {
    return valueOf(byStart.floorEntry(key));
  }

  private static @Nullable Run valueOf(Map.@Nullable Entry<Key, Run> entry) {
    return entry == null ? null : entry.getValue();
  }

  /// Merges runs until any two neighbours together exceed the target weight, which leaves at most
  /// half the entries.
  private void limitSize() {
    if (byStart.size() <= entriesMax) {
      return;
    }
    long total = 0;
    for (Run run : byStart.values()) {
      total += run.weight;
    }
    long target = Math.ceilDiv(4 * total, entriesMax);
    Run open = null;
    for (Iterator<Run> each = byStart.values().iterator(); each.hasNext(); ) {
      Run run = each.next();
      if (open != null && open.weight + run.weight <= target) {
        open.span = open.span.hull(run.span);
        open.weight += run.weight;
        open.intent = null;
        each.remove();
      } else {
        open = run;
      }
    }
    recent = null;
  }
}
