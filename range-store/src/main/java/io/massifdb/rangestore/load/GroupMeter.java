package io.massifdb.rangestore.load;

import io.massifdb.kvapi.GroupKeys;
import io.massifdb.kvapi.Key;
import java.util.Collections;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;

/// Counts a replica's batches by tenant group. Any thread may call [#note]; the lock of the
/// [LoadMeter] guards the rest.
final class GroupMeter {
  /// Neighbours with less than this part of the load are reported together, which bounds a report.
  private static final int PARTS = 64;

  private final Map<Long, LongAdder> counts = new ConcurrentHashMap<>(2);
  private final SortedMap<Long, Float> rates = new TreeMap<>();

  void note(Key key) {
    long group = GroupKeys.group(key);
    if (group != GroupKeys.NONE) {
      counts.computeIfAbsent(group, _ -> new LongAdder()).increment();
    }
  }

  void clear() {
    counts.clear();
    rates.clear();
  }

  /// Moves the averages on, and forgets the groups that have fallen idle.
  void advance(double seconds, double share) {
    counts.forEach((group, counted) -> {
      float before = rates.getOrDefault(group, 0f);
      float rate = LoadMeter.average(before, (double) counted.sumThenReset(), seconds, share);
      if (rate > 0) {
        rates.put(group, rate);
      } else {
        rates.remove(group);
        counts.remove(group);
      }
    });
  }

  /// Returns [RangeLoad#groups].
  ///
  /// @param weight what the range's average batch costs
  SortedMap<Long, Float> loads(double weight) {
    if (rates.isEmpty()) {
      return Collections.emptySortedMap();
    }
    double small = rates.values().stream().mapToDouble(Float::doubleValue).sum() * weight / PARTS;
    SortedMap<Long, Float> loads = new TreeMap<>();
    rates.forEach((group, rate) -> {
      float load = (float) (rate * weight);
      Map.Entry<Long, Float> last = loads.lastEntry();
      if (last != null && last.getValue() < small && load < small) {
        loads.put(last.getKey(), last.getValue() + load);
      } else {
        loads.put(group, load);
      }
    });
    return Collections.unmodifiableSortedMap(loads);
  }
}
