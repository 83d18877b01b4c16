package io.massifdb.rangestore.loop;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;

/// Counts the space that entries from other stores will take, until a measurement of the disk shows
/// it. That is after they were applied and the engine was flushed. Confined to the loop's thread.
final class UnflushedEntries {
  /// A group's entries up to the index, since its previous portion.
  private record Portion(long lastIndex, long bytes) {}

  private final long portionBytes;
  private final Map<Group, Deque<Portion>> portions = new HashMap<>();
  private long bytes;

  /// What was flushed after the measurement with the number [#flushedAfter].
  private long flushedBytes;

  private long flushedAfter;

  /// @param portionBytes smaller entries are counted together
  UnflushedEntries(long portionBytes) {
    this.portionBytes = portionBytes;
  }

  void add(Group group, long lastIndex, long more) {
    Deque<Portion> own = portions.computeIfAbsent(group, _ -> new ArrayDeque<>());
    long earlier =
        !own.isEmpty() && own.getLast().bytes < portionBytes ? own.removeLast().bytes : 0;
    own.addLast(new Portion(lastIndex, earlier + more));
    bytes += more;
  }

  /// Returns what the measurement with this number may not show.
  long bytesAfter(long measurement) {
    return bytes + (measurement == flushedAfter ? flushedBytes : 0);
  }

  /// Returns what a flush would settle now.
  long appliedBytes() {
    long applied = 0;
    for (Map.Entry<Group, Deque<Portion>> own : portions.entrySet()) {
      long index = own.getKey().handle().appliedIndex();
      applied +=
          own.getValue().stream().mapToLong(it -> it.lastIndex <= index ? it.bytes : 0).sum();
    }
    return applied;
  }

  /// @param durable for each group, the index up to which the engine's files hold its entries
  /// @param measurement the number of the latest one
  void flushed(Map<Group, Long> durable, long measurement) {
    long before = bytes;
    portions.forEach((group, own) -> {
      long index = durable.getOrDefault(group, 0L);
      while (!own.isEmpty() && own.getFirst().lastIndex <= index) {
        bytes -= own.removeFirst().bytes;
      }
    });
    portions.values().removeIf(Deque::isEmpty);
    flushedBytes = (measurement == flushedAfter ? flushedBytes : 0) + before - bytes;
    flushedAfter = measurement;
  }

  void forget(Group group) {
    Deque<Portion> own = portions.remove(group);
    if (own != null) {
      own.forEach(it -> bytes -= it.bytes);
    }
  }
}
