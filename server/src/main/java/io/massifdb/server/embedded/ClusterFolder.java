package io.massifdb.server.embedded;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;

import io.massifdb.server.security.PrivateDirectory;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/// The folder of a cluster that runs in one process: `node1`, `node2`, ... and the file
/// `rpc-addresses` with a line for each node.
record ClusterFolder(Path root) {
  /// The line of a node that has no RPC listener.
  static final String NO_ADDRESS = "127.0.0.1:0";

  /// Counted from 1.
  Path node(int number) {
    return root.resolve("node" + number);
  }

  private Path file() {
    return root.resolve("rpc-addresses");
  }

  /// Empty if no cluster was ever started here.
  List<String> addresses() throws IOException {
    if (!Files.exists(file()) && Files.exists(root.resolve("identity"))) {
      throw new IllegalArgumentException(
          root + " is the data directory of a server: run massif start on it and connect to that");
    }
    if (!Files.exists(file())) {
      return List.of();
    }
    protect();
    return Files.readAllLines(file());
  }

  /// Refuses to start another number of nodes than the folder has, or to connect them otherwise:
  /// nodes remember each other's addresses.
  void requireFit(List<String> addresses, int count, boolean listening) {
    if (addresses.size() != count) {
      throw new IllegalArgumentException(
          root + " holds a cluster of " + addresses.size() + " nodes, not of " + count);
    }
    if (count > 1 && addresses.contains(NO_ADDRESS) == listening) {
      throw new IllegalArgumentException(
          root
              + " holds a cluster that opens only "
              + (listening ? "by a jdbc:massif:embedded:file: URL" : "with massif demo"));
    }
  }

  /// Keeps a second process out, which other ports alone would not do. The file is the one that
  /// `massif start` locks in a node's directory.
  Closeable lock() {
    try {
      PrivateDirectory.prepare(node(1));
      FileChannel file = FileChannel.open(node(1).resolve("node.lock"), CREATE, WRITE);
      try {
        if (file.tryLock() != null) {
          return file;
        }
      } catch (OverlappingFileLockException _) {
        // This very process holds it.
      }
      file.close();
      throw new IllegalStateException(root + " is in use by a cluster that is running");
    } catch (IOException e) {
      throw unusable(e);
    }
  }

  UncheckedIOException unusable(IOException cause) {
    return new UncheckedIOException("cannot use " + root + ": " + cause.getMessage(), cause);
  }

  void create(List<String> addresses) throws IOException {
    Files.createDirectories(root);
    Files.write(file(), addresses);
    protect();
  }

  /// A root that also holds the application's files is left alone; each node protects its own.
  private void protect() throws IOException {
    try (Stream<Path> entries = Files.list(root)) {
      if (entries.allMatch(
          entry -> String.valueOf(entry.getFileName()).matches("rpc-addresses|node\\d+"))) {
        PrivateDirectory.prepare(root);
      }
    }
  }
}
