package io.massifdb.simulation;

import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.RangeId;
import io.massifdb.kvapi.seam.EngineIterator;
import io.massifdb.kvapi.seam.Family;
import io.massifdb.rangestore.ReplicaStatus;
import io.massifdb.rangestore.encoding.LocalKeys;
import io.massifdb.rangestore.erasures.ErasingEngine;
import io.massifdb.rangestore.mvcc.StatisticsScan;
import io.massifdb.rangestore.replica.RangeSize;
import io.massifdb.testkit.MemoryEngine;
import java.util.Arrays;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// Replicas of a range that applied the same commands hold the same bytes. Compares all that stand
/// at one applied index.
final class ReplicaComparison {
  private record Found(int machine, ReplicaStatus status, MemoryEngine engine) {}

  private ReplicaComparison() {}

  /// Null when all replicas that can be compared agree.
  static @Nullable String difference(SimulatedCluster cluster) {
    Map<RangeId, Map<Long, Found>> first = new TreeMap<>();
    for (SimulatedMachine machine : cluster.machines()) {
      for (ReplicaStatus status : machine.replicas()) {
        Found found = new Found(machine.id().value(), status, machine.engine());
        Found other =
            first
                .computeIfAbsent(status.descriptor().id(), _ -> new TreeMap<>())
                .putIfAbsent(status.appliedIndex(), found);
        String difference = other == null ? flaw(found) : difference(other, found);
        if (difference != null) {
          return difference;
        }
      }
    }
    return null;
  }

  /// Whether all replicas of each range stand at one applied index.
  static boolean isSettled(SimulatedCluster cluster) {
    Map<RangeId, Long> applied = new TreeMap<>();
    for (SimulatedMachine machine : cluster.machines()) {
      for (ReplicaStatus status : machine.replicas()) {
        Long other = applied.putIfAbsent(status.descriptor().id(), status.appliedIndex());
        if (other != null && other != status.appliedIndex()) {
          return false;
        }
      }
    }
    return true;
  }

  /// Describes the replicas' indexes for each range in which they differ.
  static String positions(SimulatedCluster cluster) {
    Map<RangeId, Map<String, Long>> all = new TreeMap<>();
    for (SimulatedMachine machine : cluster.machines()) {
      for (ReplicaStatus status : machine.replicas()) {
        all.computeIfAbsent(status.descriptor().id(), _ -> new TreeMap<>())
            .put(machine.id() + " of " + status.descriptor().replicas(), status.appliedIndex());
      }
    }
    all.values().removeIf(found -> Set.copyOf(found.values()).size() == 1);
    return all.toString();
  }

  /// Statistics that are not an estimate must equal a recount, and keys must be well formed.
  private static @Nullable String flaw(Found found) {
    String wrong =
        RangeSize.miscount(new ErasingEngine(found.engine), found.status.descriptor().id());
    if (wrong == null) {
      wrong = prefixOfAnother(found);
    }
    return wrong == null ? null : wrong + " on node " + found.machine;
  }

  /// A lookup can miss the versions of a key that is a prefix of another.
  private static @Nullable String prefixOfAnother(Found found) {
    NavigableSet<Key> keys = new TreeSet<>();
    try (StatisticsScan scan =
        new StatisticsScan(new ErasingEngine(found.engine), found.status.descriptor().span())) {
      for (Key key = scan.nextRow(); key != null; key = scan.nextRow()) {
        keys.add(key);
        scan.step();
      }
    }
    for (Key key : keys) {
      Key next = keys.higher(key);
      if (next != null && KeySpan.prefix(key).contains(next)) {
        return "key " + key + " is a prefix of " + next;
      }
    }
    return null;
  }

  private static @Nullable String difference(Found one, Found other) {
    KeySpan span = one.status.descriptor().span();
    String where =
        "replicas of "
            + one.status.descriptor().id()
            + " on nodes "
            + one.machine
            + " and "
            + other.machine
            + " at index "
            + one.status.appliedIndex();
    if (!one.status.descriptor().equals(other.status.descriptor())) {
      return where + " differ in their descriptor";
    }
    for (Family family : Family.values()) {
      KeySpan keys = family == Family.META ? LocalKeys.erasures(span) : span;
      EngineIterator left = one.engine.iterator(family, keys.start().bytes(), keys.end().bytes());
      EngineIterator right =
          other.engine.iterator(family, keys.start().bytes(), keys.end().bytes());
      left.seekToFirst();
      right.seekToFirst();
      while (left.isValid() && right.isValid()) {
        if (!Arrays.equals(left.key(), right.key())
            || !Arrays.equals(left.value(), right.value())) {
          return where + " differ in " + family;
        }
        left.next();
        right.next();
      }
      if (left.isValid() || right.isValid()) {
        return where + " differ in the end of " + family;
      }
    }
    return null;
  }
}
