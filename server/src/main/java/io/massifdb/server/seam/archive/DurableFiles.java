package io.massifdb.server.seam.archive;

import static java.nio.file.StandardOpenOption.CREATE_NEW;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;
import java.util.UUID;
import java.util.regex.Pattern;

/// Writes files that appear whole or not at all, survive a crash, and only their owner can read.
final class DurableFiles {
  /// The JDK copies each transfer into native memory of its size.
  static final int TRANSFER_BYTES = 256 << 10;

  private static final Pattern PARTIAL = Pattern.compile("\\.[0-9a-f-]{36}\\.mbk-part");

  private DurableFiles() {}

  /// Whether a write that was cut off has left this file.
  static boolean isPartial(String fileName) {
    return PARTIAL.matcher(fileName).matches();
  }

  /// Returns false if the file exists and is not to be replaced.
  static boolean write(Path directory, String fileName, byte[] content, boolean replace)
      throws IOException {
    createDirectories(directory);
    Path partial = directory.resolve("." + UUID.randomUUID() + ".mbk-part");
    boolean written = true;
    try {
      fill(partial, content);
      if (replace) {
        Files.move(partial, directory.resolve(fileName), StandardCopyOption.ATOMIC_MOVE);
      } else {
        written = publishIfAbsent(partial, directory.resolve(fileName));
      }
    } finally {
      Files.deleteIfExists(partial);
    }
    sync(directory);
    return written;
  }

  static void sync(Path directory) throws IOException {
    // Windows cannot open a directory.
    if (isPosix(directory)) {
      try (FileChannel channel = FileChannel.open(directory, READ)) {
        channel.force(true);
      }
    }
  }

  private static void fill(Path file, byte[] content) throws IOException {
    try (FileChannel channel =
        FileChannel.open(file, Set.of(CREATE_NEW, WRITE), mode(file, "rw-------"))) {
      for (int at = 0; at < content.length; ) {
        int length = Math.min(TRANSFER_BYTES, content.length - at);
        at += channel.write(ByteBuffer.wrap(content, at, length));
      }
      channel.force(true);
    }
  }

  /// A hard link fails if its name is taken, also on NFS. A rename would replace the file.
  private static boolean publishIfAbsent(Path partial, Path file) throws IOException {
    try {
      Files.createLink(file, partial);
      return true;
    } catch (FileAlreadyExistsException _) {
      return false;
    } catch (UnsupportedOperationException | FileSystemException _) {
      // Without hard links, the test and the rename are two steps.
      try {
        Files.move(partial, file);
        return true;
      } catch (FileAlreadyExistsException _) {
        return false;
      }
    }
  }

  private static void createDirectories(Path directory) throws IOException {
    Path parent = directory.getParent();
    if (parent == null || Files.isDirectory(directory)) {
      return;
    }
    createDirectories(parent);
    Files.createDirectories(directory, mode(directory, "rwx------"));
    sync(parent);
  }

  private static FileAttribute<?>[] mode(Path path, String permissions) {
    return isPosix(path)
        ? new FileAttribute<?>[] {
          PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(permissions))
        }
        : new FileAttribute<?>[0];
  }

  private static boolean isPosix(Path path) {
    return path.getFileSystem().supportedFileAttributeViews().contains("posix");
  }
}
