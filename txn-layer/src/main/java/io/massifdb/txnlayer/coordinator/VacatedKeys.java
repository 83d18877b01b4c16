package io.massifdb.txnlayer.coordinator;

import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.RowOutcome;
import io.massifdb.txnlayer.footprint.MoveTraces;
import io.massifdb.txnlayer.footprint.WriteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// Records how a transaction has removed rows from their keys, by deleting or moving them. The
/// commit passes this to the ranges, so that READ COMMITTED statements that found those rows
/// earlier can follow them (ADR 0100). Confined to the transaction's thread.
final class VacatedKeys {
  private final WriteBuffer buffer;
  private final List<Event> events = new ArrayList<>();

  /// A move is first recorded as a deletion, since an UPDATE frees all old keys before it takes new
  /// ones.
  private record Event(Key key, RowOutcome outcome, int position) {}

  VacatedKeys(WriteBuffer buffer) {
    this.buffer = buffer;
  }

  void add(Key key, RowOutcome outcome, boolean hasFlushed) {
    if (!ReadSet.isOfTable(key)) {
      return;
    }
    // A flushed write cannot know where its row finally ends up, so only a trace is written.
    if (hasFlushed) {
      trace(key, outcome);
    } else {
      events.add(new Event(key, outcome, buffer.position()));
    }
  }

  /// Buffers the [MoveTraces]; call it before the commit. A row that is back at its first key needs
  /// none.
  void leaveTraces() {
    if (!events.isEmpty()) {
      new TreeMap<>(outcomes()).forEach(this::trace);
    }
  }

  private void trace(Key key, RowOutcome outcome) {
    if (outcome != RowOutcome.Gone.DELETED) {
      buffer.put(MoveTraces.of(key), null, null);
    }
  }

  void truncate(int position) {
    while (!events.isEmpty() && events.getLast().position > position) {
      events.removeLast();
    }
  }

  /// Returns what finally happened to each row, by its original key.
  Map<Key, RowOutcome> outcomes() {
    Map<Key, RowOutcome> outcomes = new HashMap<>();
    Map<Key, Key> originOfArrived = new HashMap<>();
    Map<Key, Key> originOfLeft = new HashMap<>();
    for (Event event : events) {
      Key origin = originOfLeft.remove(event.key);
      if (event.outcome == RowOutcome.Gone.DELETED) {
        origin = originOfArrived.remove(event.key);
        if (origin == null && !outcomes.containsKey(event.key)) {
          origin = event.key;
        }
        if (origin != null) {
          originOfLeft.put(event.key, origin);
        }
      }
      if (origin != null) {
        outcomes.put(origin, event.outcome);
        if (event.outcome instanceof RowOutcome.Moved(Key to)) {
          originOfArrived.put(to, origin);
        }
      }
    }
    outcomes.entrySet().removeIf(it -> it.getValue().equals(new RowOutcome.Moved(it.getKey())));
    return outcomes;
  }
}
