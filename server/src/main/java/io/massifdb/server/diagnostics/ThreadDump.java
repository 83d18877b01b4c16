package io.massifdb.server.diagnostics;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.management.HotSpotDiagnosticMXBean;
import java.io.IOException;
import java.io.InputStream;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;

/// The stacks of this process.
final class ThreadDump {
  private ThreadDump() {}

  /// The text may be longer than `bytesMax` by one byte, if it is cut.
  static String take(int bytesMax) {
    try {
      return ofAllThreads(bytesMax);
    } catch (IOException | UnsupportedOperationException _) {
      return "Virtual threads are missing: no temporary file could be written.\n\n"
          + ofPlatformThreads();
    }
  }

  /// Sessions and requests are virtual threads, which the JDK dumps only to a file.
  private static String ofAllThreads(int bytesMax) throws IOException {
    Path folder = Files.createTempDirectory("massif-threads-").toAbsolutePath();
    Path file = folder.resolve("threads.txt");
    try {
      ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class)
          .dumpThreads(file.toString(), HotSpotDiagnosticMXBean.ThreadDumpFormat.TEXT_PLAIN);
      try (InputStream in = Files.newInputStream(file)) {
        return new String(in.readNBytes(bytesMax + 1), UTF_8);
      }
    } finally {
      Files.deleteIfExists(file);
      Files.delete(folder);
    }
  }

  private static String ofPlatformThreads() {
    StringBuilder text = new StringBuilder();
    Thread.getAllStackTraces()
        .forEach((thread, frames) -> {
          text.append("\"%s\" %s\n".formatted(thread.getName(), thread.getState()));
          for (StackTraceElement frame : frames) {
            text.append("    at ").append(frame).append('\n');
          }
          text.append('\n');
        });
    return text.toString();
  }
}
