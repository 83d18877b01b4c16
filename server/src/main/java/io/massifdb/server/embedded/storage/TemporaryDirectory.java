package io.massifdb.server.embedded.storage;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// A directory that is deleted when it is closed or when the JVM exits.
final class TemporaryDirectory implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(TemporaryDirectory.class);

  /// At the exit, an open engine may still add and remove files.
  private static final int ATTEMPTS = 10;

  private final Path path;
  private final Thread atExit = new Thread(this::delete, "massif-cleanup");

  TemporaryDirectory() throws IOException {
    path = Files.createTempDirectory("massif-");
    try {
      Runtime.getRuntime().addShutdownHook(atExit);
    } catch (IllegalStateException e) {
      delete();
      throw new IOException("the JVM is shutting down", e);
    }
  }

  Path path() {
    return path;
  }

  private void delete() {
    for (int attempt = 1; attempt <= ATTEMPTS && Files.exists(path); attempt++) {
      try (Stream<Path> files = Files.walk(path)) {
        for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
          Files.deleteIfExists(file);
        }
      } catch (IOException | UncheckedIOException e) {
        if (attempt == ATTEMPTS) {
          LOG.warn("cannot delete {}", path, e);
        }
      }
    }
  }

  @Override
  public void close() {
    delete();
    try {
      Runtime.getRuntime().removeShutdownHook(atExit);
    } catch (IllegalStateException _) {
      // The JVM is exiting.
    }
  }
}
