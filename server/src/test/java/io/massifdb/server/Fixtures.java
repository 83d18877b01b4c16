package io.massifdb.server;

import io.massifdb.server.security.encryption.KeySource;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;

/// The data directories that earlier builds have written, each fixture those of three nodes.
final class Fixtures {
  static final int NODES = 3;

  private Fixtures() {}

  static void unpack(Path archive, Path directory) throws IOException {
    try (ZipInputStream zip = new ZipInputStream(Files.newInputStream(archive))) {
      for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
        Path target = directory.resolve(entry.getName());
        if (entry.isDirectory()) {
          Files.createDirectories(target);
        } else {
          Files.copy(zip, target);
        }
      }
    }
  }

  /// Starts the nodes of an unpacked fixture, and returns when they serve.
  static TestNodes start(Path directory) throws Exception {
    return stopped(directory).launchFounders().awaitReady();
  }

  /// However old the fixture is, its old versions are kept.
  static TestNodes stopped(Path directory) throws IOException {
    Instant written = Instant.parse(Files.readString(directory.resolve("written-at")).strip());
    TestNodes nodes = new TestNodes(directory, NODES);
    List<String> rpc = nodes.rpcOfFounders();
    for (int node = 1; node <= NODES; node++) {
      TestNodes.Options options = nodes.options(node);
      options.gcTtl = Duration.between(written, Instant.now()).abs().plusDays(1);
      options.routes = other -> Optional.of(rpc.get(other.value() - 1));
      Path key = directory.resolve("node" + node + ".key");
      options.storeKey = Files.exists(key) ? KeySource.file(key) : null;
    }
    return nodes;
  }
}
