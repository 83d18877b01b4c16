package io.massifdb.server.security;

import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Keeps other users of the machine out of a data directory.
public final class PrivateDirectory {
  private static final Logger LOG = LoggerFactory.getLogger(PrivateDirectory.class);
  private static final Set<PosixFilePermission> OWNER =
      Set.copyOf(PosixFilePermissions.fromString("rwx------"));
  private static final int STICKY = 1 << 9;

  private PrivateDirectory() {}

  /// Creates the directory if it is absent, and takes all rights of group and others from it and
  /// from what it holds. Links inside it are not followed. What cannot be changed, such as a mount
  /// point of another owner, is logged and does not keep the data from opening.
  public static void prepare(Path directory) throws IOException {
    Files.createDirectories(directory);
    Path root = directory.toRealPath();
    if (!root.getFileSystem().supportedFileAttributeViews().contains("unix")) {
      LOG.warn("{} has no POSIX permissions: restrict access to it yourself", root);
    } else if (((int) Files.getAttribute(root, "unix:mode") & STICKY) != 0) {
      LOG.warn("{} is shared, like /tmp, and stays open: give the data its own directory", root);
    } else {
      Files.walkFileTree(root, new Tightening());
    }
  }

  private static final class Tightening extends SimpleFileVisitor<Path> {
    private boolean warned;

    @Override
    public FileVisitResult preVisitDirectory(Path directory, BasicFileAttributes attributes) {
      return visitFile(directory, attributes);
    }

    @Override
    public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
      if (attributes.isSymbolicLink()) {
        return FileVisitResult.CONTINUE;
      }
      try {
        Set<PosixFilePermission> permissions = Files.getPosixFilePermissions(file);
        if (permissions.retainAll(OWNER)) {
          Files.setPosixFilePermissions(file, permissions);
        }
        return FileVisitResult.CONTINUE;
      } catch (IOException e) {
        return visitFileFailed(file, e);
      }
    }

    @Override
    public FileVisitResult visitFileFailed(Path file, IOException failure) {
      if (!warned && !(failure instanceof NoSuchFileException)) {
        warned = true;
        LOG.warn("cannot make {} private to its owner: {}", file, failure.toString());
      }
      return FileVisitResult.CONTINUE;
    }
  }
}
