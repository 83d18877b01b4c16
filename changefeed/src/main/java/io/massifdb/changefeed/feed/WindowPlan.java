package io.massifdb.changefeed.feed;

import io.massifdb.kvapi.ChangeMode;
import io.massifdb.kvapi.ChangeQuery;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.KeySpans;
import io.massifdb.kvapi.SpanUnion;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.txnlayer.changes.ChangeReader;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// The reads for the window (from, to]. A span is read once for the whole time that it is in scope,
/// so a backlog with many DDL commits does not scan a table once per commit.
///
/// @param triggers the commits in the window that wrote to the scope's trigger span, ascending
/// @param spans the spans in scope from each commit on; the first entry is at `from`
/// @param queries a query of mode LIVE reads the spans that were bulk-loaded at its `to`
record WindowPlan(
    Timestamp to,
    List<Timestamp> triggers,
    NavigableMap<Timestamp, List<KeySpan>> spans,
    List<ChangeQuery> queries) {
  static final Duration BUDGET = Duration.ofSeconds(2);
  private static final int TRIGGERS_MAX = 1_000;

  /// The time during which a span is in scope.
  private record ScopeInterval(Timestamp from, Timestamp to, ChangeMode mode) {}

  /// The plan ends before `wanted` if there are too many triggers.
  static WindowPlan of(
      ChangeReader reader, FeedScope scope, List<KeySpan> first, Timestamp from, Timestamp wanted) {
    List<Timestamp> triggers = triggers(reader, scope.trigger(), from, wanted);
    Timestamp to = triggers.size() == TRIGGERS_MAX ? triggers.getLast() : wanted;
    NavigableMap<Timestamp, List<KeySpan>> spans = new TreeMap<>(Map.of(from, first));
    Map<ScopeInterval, List<KeySpan>> stretches = new LinkedHashMap<>();
    Map<KeySpan, Timestamp> since = new LinkedHashMap<>();
    first.forEach(span -> since.put(span, from));
    for (Timestamp commit : triggers) {
      List<KeySpan> before = spans.lastEntry().getValue();
      List<KeySpan> after = SpanUnion.of(scope.spansAfter(commit));
      if (after.equals(before)) {
        continue;
      }
      spans.put(commit, after);
      Set<KeySpan> staying = new HashSet<>(after);
      for (KeySpan span : before) {
        if (!staying.contains(span)) {
          add(
              stretches,
              span,
              new ScopeInterval(
                  Objects.requireNonNull(since.remove(span)), commit, ChangeMode.ALL));
        }
      }
      Set<KeySpan> filled = new HashSet<>(scope.filledAt(commit));
      for (KeySpan span : after) {
        Timestamp start = filled.contains(span) ? commit : new Timestamp(commit.value() - 1);
        if (since.putIfAbsent(span, start) == null && filled.contains(span)) {
          add(stretches, span, new ScopeInterval(Timestamp.ZERO, commit, ChangeMode.LIVE));
        }
      }
    }
    since.forEach(
        (span, start) -> add(stretches, span, new ScopeInterval(start, to, ChangeMode.ALL)));
    if (!triggers.isEmpty()) {
      scope
          .passingSpans(from, to)
          .forEach((commit, passing) -> {
            var stretch =
                new ScopeInterval(new Timestamp(commit.value() - 1), commit, ChangeMode.ALL);
            passing.forEach(span -> add(stretches, span, stretch));
          });
    }
    List<ChangeQuery> queries = new ArrayList<>();
    stretches.forEach((stretch, all) -> queries.add(query(stretch, all)));
    return new WindowPlan(to, triggers, spans, queries);
  }

  private static List<Timestamp> triggers(
      ChangeReader reader, @Nullable KeySpan trigger, Timestamp from, Timestamp to) {
    if (trigger == null) {
      return List.of();
    }
    TreeSet<Timestamp> oldest = new TreeSet<>();
    reader.forEach(
        new ChangeQuery(KeySpans.of(trigger), from, to, ChangeMode.ALL, false, true),
        BUDGET,
        change -> {
          if (oldest.add(change.at()) && oldest.size() > TRIGGERS_MAX) {
            oldest.pollLast();
          }
        });
    return List.copyOf(oldest);
  }

  private static void add(
      Map<ScopeInterval, List<KeySpan>> stretches, KeySpan span, ScopeInterval stretch) {
    if (stretch.from().isBefore(stretch.to())) {
      stretches.computeIfAbsent(stretch, _ -> new ArrayList<>()).add(span);
    }
  }

  private static ChangeQuery query(ScopeInterval stretch, List<KeySpan> spans) {
    boolean changes = stretch.mode() == ChangeMode.ALL;
    return new ChangeQuery(
        new KeySpans(SpanUnion.of(spans)),
        stretch.from(),
        stretch.to(),
        stretch.mode(),
        changes,
        changes);
  }

  List<KeySpan> spansAfter(Timestamp at) {
    return Objects.requireNonNull(spans.floorEntry(at)).getValue();
  }
}
