package io.massifdb.server.log;

import io.massifdb.sqlengine.statement.telemetry.SlowStatements;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The last entries, without user data. Routine ones never push warnings out. Thread-safe.
final class RecentLog {
  /// Applies separately to warnings and to routine entries.
  static final int CHARS_MAX = 256 << 10;

  private record Line(long number, String text) {}

  private static final class Ring {
    final Deque<Line> lines = new ArrayDeque<>();
    long chars;

    void add(Line line) {
      lines.addLast(line);
      chars += line.text().length();
      while (chars > CHARS_MAX) {
        chars -= lines.removeFirst().text().length();
      }
    }
  }

  private final ReentrantLock lock = new ReentrantLock();
  private final Ring warnings = new Ring();
  private final Ring routine = new Ring();
  private long count;

  void add(LogEntry entry) {
    String text = LogRedactor.line(entry);
    boolean warns =
        entry.level().isAtLeast(Severity.WARN)
            && !entry.logger().equals(SlowStatements.class.getName());
    lock.lock();
    try {
      (warns ? warnings : routine).add(new Line(count++, text));
    } finally {
      lock.unlock();
    }
  }

  String text() {
    lock.lock();
    try {
      return Stream.concat(warnings.lines.stream(), routine.lines.stream())
          .sorted(Comparator.comparingLong(Line::number))
          .map(Line::text)
          .collect(Collectors.joining());
    } finally {
      lock.unlock();
    }
  }
}
