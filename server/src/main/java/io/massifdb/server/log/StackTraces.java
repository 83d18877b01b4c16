package io.massifdb.server.log;

import io.massifdb.sqlengine.statement.telemetry.Quoted;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Set;
import java.util.function.Function;

/// Stack traces in which every line is indented, so that none passes for an entry of the log.
final class StackTraces {
  private static final int FRAMES_MAX = 64;
  private static final int EXCEPTIONS_MAX = 16;

  private final StringBuilder text = new StringBuilder();
  private final Set<Throwable> seen = Collections.newSetFromMap(new IdentityHashMap<>());
  private final Function<Throwable, String> title;

  private StackTraces(Function<Throwable, String> title) {
    this.title = title;
  }

  static String of(Throwable thrown, Function<Throwable, String> title) {
    StackTraces trace = new StackTraces(title);
    trace.add("", thrown);
    return trace.text.toString();
  }

  private void add(String relation, Throwable thrown) {
    if (seen.size() == EXCEPTIONS_MAX || !seen.add(thrown)) {
      return;
    }
    text.append('\t').append(relation).append(Quoted.oneLine(title.apply(thrown))).append('\n');
    StackTraceElement[] frames = thrown.getStackTrace();
    for (int i = 0; i < Math.min(frames.length, FRAMES_MAX); i++) {
      text.append("\t\tat ").append(frames[i]).append('\n');
    }
    if (frames.length > FRAMES_MAX) {
      text.append("\t\t... ").append(frames.length - FRAMES_MAX).append(" more\n");
    }
    for (Throwable suppressed : thrown.getSuppressed()) {
      add("Suppressed: ", suppressed);
    }
    Throwable cause = thrown.getCause();
    if (cause != null) {
      add("Caused by: ", cause);
    }
  }
}
