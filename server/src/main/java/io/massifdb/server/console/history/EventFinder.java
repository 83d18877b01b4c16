package io.massifdb.server.console.history;

import io.massifdb.kvapi.NodeId;
import io.massifdb.server.console.history.RangeEvent.Kind;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Compares each map with the one before. For one thread at a time.
final class EventFinder {
  /// Kept while a range has no leaseholder.
  private final Map<Long, NodeId> lastHolders = new HashMap<>();

  private record Change(Kind kind, @Nullable NodeId from, @Nullable NodeId to) {}

  List<RangeEvent> next(@Nullable RangeMap before, RangeMap now) {
    List<RangeEvent> events = new ArrayList<>();
    Map<Long, MappedRange> present = now.byId();
    if (before != null) {
      nodeEvents(before, now, events);
      changes(before, now, present)
          .forEach((change, ranges) ->
              events.add(
                  new RangeEvent(
                      now.time(),
                      change.kind(),
                      ranges.getFirst(),
                      ranges.size(),
                      change.from(),
                      change.to())));
    }
    lastHolders.keySet().retainAll(present.keySet());
    for (MappedRange range : now.ranges()) {
      NodeId holder = range.leaseholder();
      if (holder != null) {
        lastHolders.put(range.id(), holder);
      }
    }
    return events;
  }

  private static void nodeEvents(RangeMap before, RangeMap now, List<RangeEvent> events) {
    for (NodeId node : now.nodes().keySet()) {
      boolean wasUp = before.nodes().containsKey(node) && !isDown(node, before);
      if (wasUp == isDown(node, now)) {
        events.add(
            new RangeEvent(now.time(), wasUp ? Kind.NODE_DOWN : Kind.NODE_UP, null, 0, null, node));
      }
    }
  }

  private static boolean isDown(NodeId node, RangeMap map) {
    return map.health().unreachable().contains(node);
  }

  private Map<Change, List<MappedRange>> changes(
      RangeMap before, RangeMap now, Map<Long, MappedRange> present) {
    Map<Change, List<MappedRange>> changes = new LinkedHashMap<>();
    Map<Long, MappedRange> known = before.byId();
    // Then a range that appears may be an old one whose nodes have come back.
    boolean wasIncomplete = before.hasGaps() && !before.health().unreachable().isEmpty();
    for (MappedRange range : now.ranges()) {
      MappedRange earlier = known.get(range.id());
      if (earlier != null) {
        note(move(earlier, range), range, changes);
        note(lease(range, now), range, changes);
      } else if (!wasIncomplete) {
        note(new Change(Kind.SPLIT, null, null), range, changes);
      }
    }
    for (MappedRange range : before.ranges()) {
      if (!present.containsKey(range.id())) {
        note(new Change(Kind.MERGE, null, null), range, changes);
      }
    }
    return changes;
  }

  private static void note(
      @Nullable Change change, MappedRange range, Map<Change, List<MappedRange>> changes) {
    if (change != null) {
      changes.computeIfAbsent(change, _ -> new ArrayList<>()).add(range);
    }
  }

  private static @Nullable Change move(MappedRange before, MappedRange now) {
    if (before.replicas().equals(now.replicas()) && before.learners().equals(now.learners())) {
      return null;
    }
    NodeId from = firstMissing(before.voters(), now.voters());
    NodeId to = firstMissing(now.voters(), before.voters());
    return from == null && to == null ? null : new Change(Kind.MOVE, from, to);
  }

  private static @Nullable NodeId firstMissing(List<NodeId> nodes, List<NodeId> among) {
    return nodes.stream().filter(node -> !among.contains(node)).findFirst().orElse(null);
  }

  private @Nullable Change lease(MappedRange range, RangeMap now) {
    NodeId from = lastHolders.get(range.id());
    NodeId to = range.leaseholder();
    if (from == null || to == null || from.equals(to)) {
      return null;
    }
    return new Change(isDown(from, now) ? Kind.FAILOVER : Kind.LEASE, from, to);
  }
}
