package io.massifdb.server.console.history;

import io.massifdb.cluster.health.RangeHealth;
import io.massifdb.kvapi.NodeId;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/// The map of ranges over time: the oldest map in full, then what changed. Every change of
/// placement is kept. Changes of size and load are rationed, the greatest first, so that they do
/// not crowd out the rest in a large cluster. Thread-safe.
public final class RangeHistory {
  /// Changed ranges and frames together.
  static final int ENTRIES_MAX = 80_000;

  private static final int EVENTS_MAX = 1_000;
  private static final double DRIFT_MIN = 0.2;
  private static final double DRIFTS_PER_MILLI = 0.002;
  private static final double DRIFTS_SAVED_MAX = 5_000;

  private final Map<Long, MappedRange> oldest = new HashMap<>();

  /// The oldest map with all frames applied.
  private final Map<Long, MappedRange> recorded = new HashMap<>();

  /// The first one is part of the oldest map, and lists no changes.
  private final Deque<Frame> frames = new ArrayDeque<>();

  private final Deque<RangeEvent> events = new ArrayDeque<>();
  private final EventFinder finder = new EventFinder();
  private @Nullable RangeMap newest;
  private double drifts = DRIFTS_SAVED_MAX;
  private int entries;

  private record Frame(
      long time,
      SortedMap<NodeId, String> nodes,
      RangeHealth health,
      List<MappedRange> changed,
      List<Long> removed) {
    void applyTo(Map<Long, MappedRange> ranges) {
      removed.forEach(ranges::remove);
      changed.forEach(range -> ranges.put(range.id(), range));
    }

    int entries() {
      return 1 + changed.size() + removed.size();
    }

    Frame emptied(long since) {
      return new Frame(since, nodes, health, List.of(), List.of());
    }
  }

  synchronized void add(RangeMap map) {
    RangeMap before = newest;
    newest = map;
    events.addAll(finder.next(before, map));
    if (before == null) {
      oldest.putAll(map.byId());
      recorded.putAll(oldest);
      frames.add(new Frame(map.time(), map.nodes(), map.health(), List.of(), List.of()));
      return;
    }
    drifts = Math.min(DRIFTS_SAVED_MAX, drifts + (map.time() - before.time()) * DRIFTS_PER_MILLI);
    Map<Long, MappedRange> present = map.byId();
    Frame last = frames.getLast();
    boolean sameNodes = last.nodes().equals(map.nodes()) && last.health().equals(map.health());
    Frame frame =
        new Frame(
            map.time(),
            sameNodes ? last.nodes() : map.nodes(),
            sameNodes ? last.health() : map.health(),
            changed(map),
            List.copyOf(
                recorded.keySet().stream().filter(id -> !present.containsKey(id)).toList()));
    if (frame.entries() > 1 || !sameNodes) {
      frame.applyTo(recorded);
      frames.add(frame);
      entries += frame.entries();
    }
    forget(map.time() - ChartHistory.KEPT.toMillis());
  }

  private List<MappedRange> changed(RangeMap map) {
    record Drifted(MappedRange range, double by) {}
    List<MappedRange> changed = new ArrayList<>();
    List<Drifted> drifted = new ArrayList<>();
    for (MappedRange range : map.ranges()) {
      MappedRange known = recorded.get(range.id());
      if (known == null || !known.isPlacedAs(range)) {
        changed.add(range);
      } else if (range.drift(known) >= DRIFT_MIN) {
        drifted.add(new Drifted(range, range.drift(known)));
      }
    }
    drifted.sort(Comparator.comparingDouble(Drifted::by).reversed());
    for (int i = 0; i < drifted.size() && drifts >= 1; i++) {
      changed.add(drifted.get(i).range());
      drifts--;
    }
    return List.copyOf(changed);
  }

  private void forget(long before) {
    Frame first = frames.removeFirst();
    while (!frames.isEmpty() && (entries > ENTRIES_MAX || frames.getFirst().time() <= before)) {
      first = frames.removeFirst();
      first.applyTo(oldest);
      entries -= first.entries();
    }
    frames.addFirst(first.emptied(Math.max(first.time(), before)));
    while (!events.isEmpty()
        && (events.size() > EVENTS_MAX || events.getFirst().time() < oldestTime())) {
      events.removeFirst();
    }
  }

  /// Requires at least one sample.
  public synchronized long oldestTime() {
    return frames.getFirst().time();
  }

  /// The map as it was then, or the nearest one that is kept; needs one sample.
  public synchronized RangeMap at(long time) {
    if (newest != null && time >= newest.time()) {
      return newest;
    }
    Map<Long, MappedRange> ranges = new HashMap<>(oldest);
    Frame last = frames.getFirst();
    for (Frame frame : frames) {
      if (frame.time() > time) {
        break;
      }
      frame.applyTo(ranges);
      last = frame;
    }
    return new RangeMap(
        Math.max(time, last.time()),
        last.nodes(),
        last.health(),
        RangeMap.inKeyOrder(ranges.values()));
  }

  /// Oldest first.
  public synchronized List<RangeEvent> eventsAfter(long time) {
    return events.stream().filter(event -> event.time() > time).toList();
  }

  synchronized int entries() {
    return entries;
  }
}
