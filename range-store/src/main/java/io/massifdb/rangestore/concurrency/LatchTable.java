package io.massifdb.rangestore.concurrency;

import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.KeySpans;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/// Short mutual exclusion on key spans, first come first served. It cannot deadlock, because a
/// request asks for all its latches at once and waits only for earlier conflicting requests,
/// whether those are granted or waiting.
///
/// It never blocks: [#acquire] and [#release] report who is granted. Single keys are looked up in a
/// map. The requests with longer spans are searched linearly, and the spans of each by bisection,
/// since one request may have thousands. Not thread-safe.
final class LatchTable {
  private final TreeMap<Key, List<Point>> points = new TreeMap<>();
  private final Map<Latches, KeySpans> writtenSpans = new LinkedHashMap<>();

  /// Kept separately, because there may be thousands and readers need not check them.
  private final Map<Latches, KeySpans> readSpans = new LinkedHashMap<>();

  private int requests;

  static final class Latches {
    private final List<Point> points = new ArrayList<>();
    private final List<Latches> dependents = new ArrayList<>();
    private int blockers;
    private boolean released;

    boolean isGranted() {
      return blockers == 0;
    }
  }

  /// The latch of a single key.
  private record Point(Latches owner, Key key, boolean writes) {}

  Latches acquire(List<LatchSpan> wanted) {
    Latches latches = new Latches();
    Set<Latches> blockers = new LinkedHashSet<>();
    for (LatchSpan span : wanted) {
      collectBlockers(span, blockers);
    }
    insert(latches, wanted);
    latches.blockers = blockers.size();
    for (Latches blocker : blockers) {
      blocker.dependents.add(latches);
    }
    requests++;
    return latches;
  }

  /// Releases held or awaited latches, and returns the requests that are granted as a result.
  List<Latches> release(Latches latches) {
    if (latches.released) {
      throw new AssertionError("latches released twice");
    }
    latches.released = true;
    requests--;
    latches.points.forEach(this::remove);
    writtenSpans.remove(latches);
    readSpans.remove(latches);
    List<Latches> granted = new ArrayList<>();
    for (Latches dependent : latches.dependents) {
      if (--dependent.blockers == 0 && !dependent.released) {
        granted.add(dependent);
      }
    }
    return granted;
  }

  boolean isEmpty() {
    return requests == 0;
  }

  private void collectBlockers(LatchSpan wanted, Set<Latches> blockers) {
    KeySpan span = wanted.span();
    if (span.isPoint()) {
      collect(points.getOrDefault(span.start(), List.of()), wanted.writes(), blockers);
    } else {
      points
          .subMap(span.start(), span.end())
          .values()
          .forEach(held -> collect(held, wanted.writes(), blockers));
    }
    collect(writtenSpans, span, blockers);
    if (wanted.writes()) {
      collect(readSpans, span, blockers);
    }
  }

  private static void collect(List<Point> held, boolean writes, Set<Latches> blockers) {
    for (Point point : held) {
      if (writes || point.writes()) {
        blockers.add(point.owner());
      }
    }
  }

  private static void collect(Map<Latches, KeySpans> held, KeySpan wanted, Set<Latches> blockers) {
    for (Map.Entry<Latches, KeySpans> request : held.entrySet()) {
      if (request.getValue().overlaps(wanted)) {
        blockers.add(request.getKey());
      }
    }
  }

  private void insert(Latches owner, List<LatchSpan> wanted) {
    List<KeySpan> written = new ArrayList<>();
    List<KeySpan> read = new ArrayList<>();
    for (LatchSpan each : wanted) {
      if (each.span().isPoint()) {
        Point point = new Point(owner, each.span().start(), each.writes());
        owner.points.add(point);
        points.computeIfAbsent(point.key(), _ -> new ArrayList<>(2)).add(point);
      } else {
        (each.writes() ? written : read).add(each.span());
      }
    }
    if (!written.isEmpty()) {
      writtenSpans.put(owner, KeySpans.union(written));
    }
    if (!read.isEmpty()) {
      readSpans.put(owner, KeySpans.union(read));
    }
  }

  private void remove(Point point) {
    List<Point> here = points.get(point.key());
    if (here != null && here.remove(point) && here.isEmpty()) {
      points.remove(point.key());
    }
  }
}
