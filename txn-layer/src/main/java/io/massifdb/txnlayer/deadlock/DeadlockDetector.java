package io.massifdb.txnlayer.deadlock;

import io.massifdb.kvapi.TransactionId;
import io.massifdb.kvapi.port.WaitsForSink.Edge;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/// The waits-for graph. An edge expires unless it is reported again, so the end of a wait needs no
/// message.
///
/// A lock can be released while its holder keeps running, so a cycle counts only when each of its
/// edges is reported again after the cycle closed. The member with the largest id, usually the
/// youngest, then becomes the victim, unless it asks to be spared and another does not. It learns
/// that from the next report of its wait. Does no I/O; not thread-safe.
final class DeadlockDetector {
  private static final int SWEEPS_PER_LIFETIME = 8;

  private final long edgeNanos;
  private final Map<TransactionId, Map<TransactionId, Seen>> waitsFor = new LinkedHashMap<>();
  private final Map<TransactionId, Long> victims = new LinkedHashMap<>();
  private long sweptNanos;
  private long reports;

  /// The waiters that may have closed an unconfirmed cycle, each with the number of that report.
  private final Set<Suspect> suspects = new LinkedHashSet<>();

  private record Suspect(TransactionId waiter, long report) {}

  /// The numbers of the first and the last report of an edge.
  private record Seen(long first, long last, long endNanos, boolean spared) {}

  DeadlockDetector(long edgeNanos) {
    this.edgeNanos = edgeNanos;
  }

  /// Adds the edges, and returns those of their waiters that are victims.
  Set<TransactionId> report(List<Edge> edges, long nowNanos) {
    reports++;
    expire(nowNanos);
    Set<TransactionId> waiters = new LinkedHashSet<>();
    // Most reports repeat the previous one, and only a new edge can close a cycle.

    for (Edge edge : edges) {
      if (edge.waiter().equals(edge.holder())) {
        continue;
      }
      waiters.add(edge.waiter());
      Map<TransactionId, Seen> holders =
          waitsFor.computeIfAbsent(edge.waiter(), _ -> new LinkedHashMap<>());
      Seen before = holders.get(edge.holder());
      holders.put(
          edge.holder(),
          new Seen(
              before == null ? reports : before.first(),
              reports,
              nowNanos + edgeNanos,
              edge.spared()));
      if (before == null) {
        suspects.add(new Suspect(edge.waiter(), reports));
      }
    }
    suspects.removeIf(it -> waiters.contains(it.waiter()) && isCleared(it, nowNanos));
    waiters.retainAll(victims.keySet());
    waiters.forEach(waitsFor::remove);
    return waiters;
  }

  /// Picks victims for the confirmed cycles through the suspect. Returns whether no unconfirmed
  /// cycle is left.
  private boolean isCleared(Suspect suspect, long nowNanos) {
    Predicate<Seen> known = it -> it.first() <= suspect.report();
    Predicate<Seen> confirmed = known.and(it -> it.last() > suspect.report());
    // A victim stops waiting, so its edges no longer count.
    for (List<TransactionId> cycle = cycleThrough(suspect.waiter(), confirmed);
        !cycle.isEmpty();
        cycle = cycleThrough(suspect.waiter(), confirmed)) {
      victims.put(victimOf(cycle), nowNanos + edgeNanos);
    }
    return cycleThrough(suspect.waiter(), known).isEmpty();
  }

  private TransactionId victimOf(List<TransactionId> cycle) {
    Predicate<TransactionId> isSpared =
        member -> waitsFor.getOrDefault(member, Map.of()).values().stream().anyMatch(Seen::spared);
    return Collections.max(
        cycle,
        Comparator.comparing(isSpared.negate()::test).thenComparing(Comparator.naturalOrder()));
  }

  /// Returns the members of a cycle through `start` that contains no victim yet, or an empty list.
  private List<TransactionId> cycleThrough(TransactionId start, Predicate<Seen> counts) {
    if (victims.containsKey(start)) {
      return List.of();
    }
    Map<TransactionId, TransactionId> cameFrom = new LinkedHashMap<>();
    Deque<TransactionId> open = new ArrayDeque<>(List.of(start));
    while (!open.isEmpty()) {
      TransactionId at = open.removeFirst();
      for (Map.Entry<TransactionId, Seen> edge : waitsFor.getOrDefault(at, Map.of()).entrySet()) {
        if (!counts.test(edge.getValue())) {
          continue;
        }
        TransactionId holder = edge.getKey();
        if (holder.equals(start)) {
          return path(start, at, cameFrom);
        }
        if (!victims.containsKey(holder) && cameFrom.putIfAbsent(holder, at) == null) {
          open.addLast(holder);
        }
      }
    }
    return List.of();
  }

  private static List<TransactionId> path(
      TransactionId start, TransactionId last, Map<TransactionId, TransactionId> cameFrom) {
    List<TransactionId> path = new ArrayList<>();
    TransactionId at = last;
    while (!at.equals(start)) {
      path.add(at);
      TransactionId before = cameFrom.get(at);
      at = before == null ? start : before;
    }
    path.add(start);
    return path;
  }

  /// Removes expired edges. It does not run on every report, because long queues have thousands of
  /// edges.
  private void expire(long nowNanos) {
    if (Math.abs(nowNanos - sweptNanos) < edgeNanos / SWEEPS_PER_LIFETIME) {
      return;
    }
    sweptNanos = nowNanos;
    waitsFor
        .values()
        .forEach(holders -> holders.values().removeIf(it -> it.endNanos() - nowNanos <= 0));
    waitsFor.values().removeIf(Map::isEmpty);
    suspects.removeIf(it -> !waitsFor.containsKey(it.waiter()));
    victims.values().removeIf(end -> end - nowNanos <= 0);
  }
}
