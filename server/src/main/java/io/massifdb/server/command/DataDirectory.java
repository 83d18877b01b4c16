package io.massifdb.server.command;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import io.massifdb.cluster.version.StoreFormat;
import io.massifdb.rangestore.log.FileDisk;
import io.massifdb.server.seam.FileFailures;
import io.massifdb.server.security.PrivateDirectory;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;

/// The directory of `--data`, held by one process. The engine's own lock comes too late for that: a
/// node opens its engine only once it is in a cluster.
final class DataDirectory implements AutoCloseable {
  private static final String LOCK = "node.lock";

  /// Present if the last start had neither `--certs` nor `--join`.
  private static final String SINGLE_NODE = "single-node";

  private static final String IDENTITY = "identity";

  private final Path path;
  private final FileChannel lock;

  private DataDirectory(Path path, FileChannel lock) {
    this.path = path;
    this.lock = lock;
  }

  /// Creates it if it is absent.
  static DataDirectory lock(Path path) {
    requireWritable("data directory", path);
    if (!isMember(path) && isMember(path.resolve("node1"))) {
      throw new IllegalStateException(
          path + " holds the nodes of a demo or of an embedded database, not one node");
    }
    try {
      var _ = new StoreFormat(new FileDisk(path), path.toString()).check();
      FileChannel file = FileChannel.open(path.resolve(LOCK), CREATE, READ, WRITE);
      try {
        acquire(file, path);
      } catch (IOException | RuntimeException e) {
        file.close();
        throw e;
      }
      return new DataDirectory(path, file);
    } catch (IOException e) {
      throw unusable("data directory", path, e);
    }
  }

  private static void acquire(FileChannel file, Path path) throws IOException {
    try {
      if (file.tryLock() != null) {
        nameHolder(file);
        return;
      }
    } catch (OverlappingFileLockException _) {
      // Held by this very process.
    }
    ByteBuffer content = ByteBuffer.allocate(20);
    String pid = new String(content.array(), 0, Math.max(0, file.read(content)), US_ASCII).strip();
    throw new IllegalStateException(
        "the data directory %s is in use by another node%s: each node needs its own"
            .formatted(path, pid.isEmpty() ? "" : " (process " + pid + ")"));
  }

  private static void nameHolder(FileChannel file) {
    byte[] pid = (ProcessHandle.current().pid() + "\n").getBytes(US_ASCII);
    try {
      var _ = file.truncate(0).write(ByteBuffer.wrap(pid));
    } catch (IOException _) {
      // The number only improves a message, and a node must start on a disk without a free block.
    }
  }

  /// Creates a directory that is absent, for its owner alone.
  static void requireWritable(String what, Path path) {
    try {
      if (!Files.isDirectory(path)) {
        PrivateDirectory.prepare(path);
      }
      if (!Files.isWritable(path) || !Files.isExecutable(path)) {
        throw Files.getFileStore(path).isReadOnly()
            ? new IOException("the file system is read-only")
            : new AccessDeniedException(path.toString());
      }
    } catch (IOException e) {
      throw unusable(what, path, e);
    }
  }

  private static UncheckedIOException unusable(String what, Path path, IOException cause) {
    return new UncheckedIOException(
        "cannot write to the %s %s: %s".formatted(what, path, FileFailures.reason(cause)), cause);
  }

  static boolean isMember(Path path) {
    return Files.exists(path.resolve(IDENTITY));
  }

  /// Whether a start that names no security option would open what was protected before.
  static boolean needsSecurityOption(Path path) {
    return isMember(path) && !Files.exists(path.resolve(SINGLE_NODE));
  }

  void markSingleNode(boolean single) {
    try {
      if (single) {
        Files.write(path.resolve(SINGLE_NODE), new byte[0]);
      } else {
        Files.deleteIfExists(path.resolve(SINGLE_NODE));
      }
    } catch (IOException e) {
      throw unusable("data directory", path, e);
    }
  }

  @Override
  public void close() {
    try {
      lock.close();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
