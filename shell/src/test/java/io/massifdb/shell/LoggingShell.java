package io.massifdb.shell;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;

/// The shell beside a thread that logs, as the nodes of the demo do. The thread writes the file
/// `line` of the working directory to standard error whenever it appears, and deletes it.
final class LoggingShell {
  private LoggingShell() {}

  public static void main(String[] arguments) {
    Thread.ofPlatform().daemon().start(LoggingShell::log);
    Shell.main(arguments);
  }

  private static void log() {
    Path line = Path.of("line");
    try {
      while (true) {
        if (Files.exists(line)) {
          System.err.println(Files.readString(line));
          Files.delete(line);
        }
        Thread.sleep(10);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }
}
