package io.massifdb.cluster.membership;

import io.massifdb.kvapi.NodeId;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;

/// The greatest known age of each member's data directory (ADR 0171). A directory grows older while
/// its node is in contact with others. A node that starts with a younger one than the others
/// remember runs on a copy, which lacks votes and acknowledged writes.
///
/// An age is a count, followed by random bits that name the process which told it. Thread-safe.
final class DirectoryAges {
  private static final int PROCESS_BITS = 24;
  static final int PROCESS_MAX = (1 << PROCESS_BITS) - 1;

  private final Map<NodeId, Long> ages = new ConcurrentSkipListMap<>();

  /// Returns the same count as told by another process. Process 0 is one that has no number yet.
  static long toldBy(long age, int process) {
    return count(age) << PROCESS_BITS | process;
  }

  /// Returns the following count, as told by the process that started with `atStart`.
  static long next(long age, long atStart) {
    return (count(age) + 1) << PROCESS_BITS | (atStart & PROCESS_MAX);
  }

  static long count(long age) {
    return age >>> PROCESS_BITS;
  }

  /// Whether another process has brought the directory beyond the age with which this one started.
  static boolean outdates(long known, long atStart) {
    return count(known) > count(atStart) && (known & PROCESS_MAX) != (atStart & PROCESS_MAX);
  }

  /// Whether the sender tells a lower age of its own than is known. A list that was long under way
  /// does so too.
  boolean isBehind(AddressList list) {
    NodeId sender = list.node().id();
    return list.ages().containsKey(sender) && count(list.ageOf(sender)) < count(of(sender));
  }

  long of(NodeId node) {
    return ages.getOrDefault(node, 0L);
  }

  void learn(NodeId node, long age) {
    ages.merge(node, age, Math::max);
  }

  /// Returns a copy in which the node has this age.
  Map<NodeId, Long> with(NodeId node, long age) {
    Map<NodeId, Long> all = new TreeMap<>(ages);
    all.put(node, age);
    return all;
  }
}
