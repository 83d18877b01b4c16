package io.massifdb.server.diagnostics;

import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/// The stacks of all platform threads, and of the node's virtual threads.
///
/// It asks each thread for its own stack. The JDK's dump of all threads can crash Java 25 while a
/// virtual thread mounts or unmounts (JDK-8364343).
final class ThreadDump {
  private ThreadDump() {}

  /// Stops after the first thread that makes the text longer than `charsMax`.
  static String take(List<Thread> ofNode, int charsMax) {
    List<Thread> threads =
        Stream.concat(platformThreads(), ofNode.stream().filter(Thread::isVirtual))
            .sorted(Comparator.comparingLong(Thread::threadId))
            .toList();
    StringBuilder text = new StringBuilder();
    for (int i = 0; i < threads.size() && text.length() <= charsMax; i++) {
      append(threads.get(i), text);
    }
    return text.toString();
  }

  private static Stream<Thread> platformThreads() {
    ThreadGroup root = Thread.currentThread().getThreadGroup();
    while (root.getParent() != null) {
      root = root.getParent();
    }
    // Further threads may start between the two calls.
    Thread[] threads = new Thread[2 * root.activeCount() + 16];
    return Arrays.stream(threads, 0, root.enumerate(threads));
  }

  private static void append(Thread thread, StringBuilder text) {
    text.append(
        "#%d \"%s\"%s %s\n"
            .formatted(
                thread.threadId(),
                thread.getName(),
                thread.isVirtual() ? " virtual" : "",
                thread.getState()));
    for (StackTraceElement frame : thread.getStackTrace()) {
      text.append("    at ").append(frame).append('\n');
    }
    text.append('\n');
  }
}
