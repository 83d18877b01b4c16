package io.massifdb.rangestore.lease;

import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.TransactionId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/// Records the highest read timestamp of each key, so that no write goes below it (R3, R4). An
/// entry's owner, the only transaction that read at that timestamp, may still write at it. An entry
/// without an owner (a barrier of recovery, a record's floor, or two readers) excludes every
/// writer. All other keys count as read at the low-water mark, which is set when a lease starts
/// (R7) and rises when entries are evicted, because the cache is full or they are old.
///
/// Single keys are the common case, and are kept in a hash map. Spans are a step function: the
/// entry at a key holds up to the next key. Guarded by `lock`.
public final class TimestampCache {
  /// A cache that holds at most this part of its limit does not age. That would free little, and
  /// would make long transactions on a quiet range commit later than they need to.
  private static final int SMALL_PART = 256;

  private final ReentrantLock lock = new ReentrantLock();
  private Map<Key, Mark> points = new HashMap<>();
  private final TreeMap<Key, Mark> steps = new TreeMap<>();
  private final int entriesMax;
  private Timestamp lowWater;
  private Timestamp newest = Timestamp.ZERO;
  private Timestamp newestAtLastAging = Timestamp.ZERO;

  TimestampCache(int entriesMax, Timestamp lowWater) {
    this.entriesMax = entriesMax;
    this.lowWater = lowWater;
  }

  /// A read timestamp and its only reader, if there is one.
  private record Mark(Timestamp at, @Nullable TransactionId owner) {
    static final Mark NONE = new Mark(Timestamp.ZERO, null);

    Mark merge(Mark other) {
      int order = at.compareTo(other.at);
      if (order != 0) {
        return order > 0 ? this : other;
      }
      return owner != null && owner.equals(other.owner) ? this : new Mark(at, null);
    }

    boolean excludes(Timestamp write, @Nullable TransactionId writer) {
      int order = write.compareTo(at);
      return order < 0 || (order == 0 && (owner == null || !owner.equals(writer)));
    }
  }

  /// Records a read. A null `owner` makes it a barrier, which excludes the reader's own writes too.
  public void add(KeySpan span, Timestamp at, @Nullable TransactionId owner) {
    Mark mark = new Mark(at, owner);
    lock.lock();
    try {
      if (!at.isAfter(lowWater)) {
        return;
      }
      newest = Timestamp.max(newest, at);
      if (span.isPoint()) {
        points.merge(span.start(), mark, Mark::merge);
      } else {
        addSteps(span, mark);
      }
      if (points.size() + steps.size() > entriesMax) {
        evictUpTo(median());
      }
    } finally {
      lock.unlock();
    }
  }

  /// Whether the reads of the key allow the transaction to write at `at`.
  public boolean allows(Key key, Timestamp at, @Nullable TransactionId writer) {
    lock.lock();
    try {
      if (at.compareTo(lowWater) <= 0) {
        return false;
      }
      Mark point = points.getOrDefault(key, Mark.NONE);
      Map.Entry<Key, Mark> step = steps.floorEntry(key);
      return !point.excludes(at, writer) && (step == null || !step.getValue().excludes(at, writer));
    } finally {
      lock.unlock();
    }
  }

  /// Returns M, at which every key counts as read. All that earlier leases wrote is at or below it.
  public Timestamp lowWater() {
    lock.lock();
    try {
      return lowWater;
    } finally {
      lock.unlock();
    }
  }

  /// Returns the highest read timestamp of the key, whoever owns it.
  public Timestamp floor(Key key) {
    lock.lock();
    try {
      Timestamp floor = Timestamp.max(lowWater, points.getOrDefault(key, Mark.NONE).at());
      Map.Entry<Key, Mark> step = steps.floorEntry(key);
      return step == null ? floor : Timestamp.max(floor, step.getValue().at());
    } finally {
      lock.unlock();
    }
  }

  /// Evicts the entries that were there at the previous call. The limit of entries holds for each
  /// range, so without this a node's heap would grow with the number of its ranges.
  public void age() {
    lock.lock();
    try {
      if (size() > entriesMax / SMALL_PART && newestAtLastAging.isAfter(lowWater)) {
        evictUpTo(newestAtLastAging);
        points = new HashMap<>(points); // A hash table never shrinks by itself.
      }
      newestAtLastAging = newest;
    } finally {
      lock.unlock();
    }
  }

  public int size() {
    lock.lock();
    try {
      return points.size() + steps.size();
    } finally {
      lock.unlock();
    }
  }

  /// Every short scan comes here, so the tree is searched as seldom as possible.
  private void addSteps(KeySpan span, Mark mark) {
    // The mark at the place that the loop has reached, without this read and with it.
    Mark old = stepBefore(span.start());
    Mark opening = old.merge(mark);
    Mark previous = opening;
    boolean needsStart = !opening.equals(old);
    boolean hasEnd = false;
    var following = steps.tailMap(span.start(), true).entrySet().iterator();
    while (following.hasNext()) {
      Map.Entry<Key, Mark> step = following.next();
      int order = step.getKey().compareTo(span.end());
      if (order >= 0) {
        hasEnd = order == 0;
        break;
      }
      if (step.getKey().equals(span.start())) {
        needsStart = false;
        previous = old;
      }
      old = step.getValue();
      Mark merged = old.merge(mark);
      if (merged.equals(previous)) {
        following.remove();
      } else {
        step.setValue(merged);
      }
      previous = merged;
    }
    if (needsStart) {
      steps.put(span.start(), opening);
    }
    if (!hasEnd && !old.equals(previous)) {
      steps.put(span.end(), old);
    }
  }

  private Mark stepBefore(Key key) {
    Map.Entry<Key, Mark> step = steps.lowerEntry(key);
    return step == null ? Mark.NONE : step.getValue();
  }

  private Timestamp median() {
    List<Timestamp> all = new ArrayList<>(points.size() + steps.size());
    points.values().forEach(mark -> all.add(mark.at()));
    steps.values().forEach(mark -> all.add(mark.at()));
    all.sort(null);
    return all.get(all.size() / 2);
  }

  /// Raises the low-water mark and drops what it covers.
  private void evictUpTo(Timestamp upTo) {
    lowWater = Timestamp.max(lowWater, upTo);
    points.values().removeIf(mark -> mark.at().compareTo(lowWater) <= 0);
    Mark previous = Mark.NONE;
    var each = steps.entrySet().iterator();
    while (each.hasNext()) {
      Map.Entry<Key, Mark> step = each.next();
      Mark kept = step.getValue().at().compareTo(lowWater) <= 0 ? Mark.NONE : step.getValue();
      if (kept.equals(previous)) {
        each.remove();
      } else {
        step.setValue(kept);
      }
      previous = kept;
    }
  }
}
