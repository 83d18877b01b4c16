package io.massifdb.rangestore.lease;

import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.TransactionId;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// The reads of one generation of a [TimestampCache], which guards it.
///
/// Single keys are the common case, and are kept in a hash map. Spans are a step function: the
/// entry at a key holds up to the next key.
final class ReadMarks {
  private final Map<Key, Mark> points = new HashMap<>();
  private final TreeMap<Key, Mark> steps = new TreeMap<>();
  private Timestamp newest = Timestamp.ZERO;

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

  void add(KeySpan span, Timestamp at, @Nullable TransactionId owner) {
    Mark mark = new Mark(at, owner);
    newest = Timestamp.max(newest, at);
    if (span.isPoint()) {
      points.merge(span.start(), mark, Mark::merge);
    } else {
      addSteps(span, mark);
    }
  }

  boolean excludes(Key key, Timestamp at, @Nullable TransactionId writer) {
    return !at.isAfter(newest) && markOf(key).excludes(at, writer);
  }

  /// Takes time in proportion to the reads of single keys anywhere.
  boolean excludes(KeySpan span, Timestamp at, TransactionId writer) {
    return !at.isAfter(newest)
        && (excludes(span.start(), at, writer)
            || steps.subMap(span.start(), span.end()).values().stream()
                .anyMatch(mark -> mark.excludes(at, writer))
            || points.entrySet().stream()
                .anyMatch(it -> it.getValue().excludes(at, writer) && span.contains(it.getKey())));
  }

  Timestamp floor(Key key) {
    return markOf(key).at();
  }

  Timestamp newest() {
    return newest;
  }

  int size() {
    return points.size() + steps.size();
  }

  private Mark markOf(Key key) {
    Mark point = points.getOrDefault(key, Mark.NONE);
    Map.Entry<Key, Mark> step = steps.floorEntry(key);
    return step == null ? point : point.merge(step.getValue());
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
}
