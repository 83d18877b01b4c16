package io.massifdb.server.seam.archive;

import io.massifdb.kvapi.archive.ArchiveException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The directories in which a node lets SQL read and write backups. The rules apply to a path after
/// resolving its symbolic links.
///
/// @param allowed false forbids all directories
/// @param within the required ancestor; null for anywhere
/// @param own the node's own directories, which are forbidden
public record DirectoryRules(boolean allowed, @Nullable Path within, List<Path> own) {
  public static final DirectoryRules ANYWHERE = new DirectoryRules(true, null, List.of());
  public static final DirectoryRules NOWHERE = new DirectoryRules(false, null, List.of());

  public DirectoryRules {
    own = List.copyOf(own);
  }

  /// From the value of `--backup-dir`; null if it is not given.
  public static DirectoryRules parse(@Nullable String option) {
    if (option == null) {
      return ANYWHERE;
    }
    if (option.equals("off")) {
      return NOWHERE;
    }
    Path directory = Path.of(option);
    if (!directory.isAbsolute()) {
      throw new IllegalArgumentException("give an absolute path or off, not \"" + option + "\"");
    }
    return new DirectoryRules(true, directory.normalize(), List.of());
  }

  public DirectoryRules outside(List<Path> directories) {
    return new DirectoryRules(allowed, within, directories);
  }

  /// Returns where the directory, which need not exist, really is.
  Path check(Path directory) throws IOException {
    if (!allowed) {
      throw forbidden(directory, "the node runs with --backup-dir off");
    }
    Path real = resolve(directory);
    if (within != null && !real.startsWith(resolve(within))) {
      throw forbidden(directory, "it is outside of the node's --backup-dir " + within);
    }
    for (Path each : own) {
      if (real.startsWith(resolve(each))) {
        throw forbidden(directory, "it is within the node's own directory " + each);
      }
    }
    // Other nodes may run on this machine. Recognise their directories by their contents.
    for (Path above = real; above != null; above = above.getParent()) {
      if (Files.isRegularFile(above.resolve("identity"))
          && Files.isDirectory(above.resolve("engine"))) {
        throw forbidden(directory, "it is within the data directory " + above);
      }
      if (Files.isRegularFile(above.resolve("node.key"))) {
        throw forbidden(directory, "it is within the certificate directory " + above);
      }
    }
    return real;
  }

  private static Path resolve(Path path) throws IOException {
    Path absolute = path.toAbsolutePath().normalize();
    Path existing = absolute;
    while (!Files.exists(existing, LinkOption.NOFOLLOW_LINKS) && existing.getParent() != null) {
      existing = existing.getParent();
    }
    return existing.toRealPath().resolve(existing.relativize(absolute));
  }

  static ArchiveException forbidden(Path directory, String why) {
    return new ArchiveException(
        ArchiveException.Kind.FORBIDDEN, "cannot use %s for backups: %s".formatted(directory, why));
  }
}
