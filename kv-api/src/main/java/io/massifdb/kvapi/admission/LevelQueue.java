package io.massifdb.kvapi.admission;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.function.Predicate;

/// A multilevel queue that is first in, first out within a [Level]. Urgent levels come first,
/// unless another level has been passed over too often. Not thread-safe.
final class LevelQueue<T> {
  private final Map<Level, Line<T>> lines = new EnumMap<>(Level.class);

  private static final class Line<T> {
    final Queue<T> entries = new ArrayDeque<>();
    final int patience;
    int passedOver;

    Line(int patience) {
      this.patience = patience;
    }
  }

  LevelQueue() {
    for (Level level : Level.values()) {
      lines.put(level, new Line<>(level.patience));
    }
  }

  int size() {
    int size = 0;
    for (Line<T> line : lines.values()) {
      size += line.entries.size();
    }
    return size;
  }

  void add(Level level, T entry) {
    Objects.requireNonNull(lines.get(level)).entries.add(entry);
  }

  /// Removes and returns the next entry. The queue must not be empty.
  T next() {
    Line<T> chosen = null;
    for (Line<T> line : lines.values()) {
      if (line.entries.isEmpty()) {
        line.passedOver = 0;
      } else if (chosen == null || line.passedOver++ >= line.patience) {
        chosen = line;
      }
    }
    Objects.requireNonNull(chosen).passedOver = 0;
    return chosen.entries.remove();
  }

  List<T> removeAll(Predicate<T> matches) {
    List<T> removed = new ArrayList<>();
    for (Line<T> line : lines.values()) {
      line.entries.removeIf(entry -> matches.test(entry) && removed.add(entry));
    }
    return removed;
  }
}
