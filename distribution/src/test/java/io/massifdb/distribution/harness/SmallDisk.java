package io.massifdb.distribution.harness;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/// A small file system in memory on a node's data directory. It is mounted in a namespace that only
/// that node enters, so the test sees its files below [#root] and not below [Cluster#data].
public final class SmallDisk implements AutoCloseable {
  private final Namespace mounts;
  private final Path root;

  SmallDisk(Path mountPoint, int mebibytes) throws Exception {
    Path directory = mountPoint.getParent();
    assumeTrue(isPossible(directory), "SKIPPED: a small file system needs root");
    Files.createDirectory(mountPoint);
    this.mounts = new Namespace(directory, Namespace.MOUNTS);
    this.root = Path.of("/proc/" + mounts.pid() + "/root" + mountPoint.toRealPath());
    try {
      mounts.configure("mount -t tmpfs -o size=%sm tmpfs '%s'", mebibytes, mountPoint);
    } catch (Exception | Error e) {
      close();
      throw e;
    }
  }

  public static boolean isPossible(Path directory) throws Exception {
    return Namespace.isPossible(directory, Namespace.MOUNTS);
  }

  List<String> wrapper() {
    return mounts.wrapper();
  }

  public Path root() {
    return root;
  }

  public long availableMebibytes() {
    return root.toFile().getUsableSpace() >> 20;
  }

  /// Somebody else takes all of the disk but so many MiB.
  public void leave(int mebibytes) throws Exception {
    free();
    mounts.configure("fallocate -l %sM '%s'", availableMebibytes() - mebibytes, filler());
  }

  /// Somebody else takes every block, also those of the zeroes ahead of the Raft log, as on a file
  /// system that copies on write. The preallocated log would otherwise not notice. The node must be
  /// frozen meanwhile.
  public void fill() throws Exception {
    mounts.configure(
        """
        find '%s/' -path '*/raft/*.log' -exec fallocate --dig-holes {} \\;
        ! dd if=/dev/zero of='%s' bs=1M
        """,
        root, filler());
  }

  /// Gives back what [#leave] or [#fill] has taken.
  public void free() throws IOException {
    Files.deleteIfExists(filler());
  }

  private Path filler() {
    return root.resolve("filler");
  }

  @Override
  public void close() {
    mounts.close();
  }
}
