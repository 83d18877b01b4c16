package io.massifdb.server.seam.archive;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import io.massifdb.cluster.repair.RepairSettings;
import io.massifdb.kvapi.archive.ArchiveException;
import io.massifdb.kvapi.archive.ArchiveException.Kind;
import io.massifdb.kvapi.archive.Destination;
import io.massifdb.kvapi.archive.FileNames;
import io.massifdb.kvapi.archive.StoredFile;
import io.massifdb.kvapi.settings.ClusterSettings;
import io.massifdb.server.seam.FileFailures;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.io.UncheckedIOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A backup collection in a directory, which the first write creates. It follows no symbolic link
/// below that directory. It checks the rules on every call, because a path's target can change.
final class DirectoryDestination implements Destination {
  private final String location;
  private final Path root;
  private final DirectoryRules rules;

  DirectoryDestination(String location, Path root, DirectoryRules rules) {
    this.location = location;
    this.root = root;
    this.rules = rules;
  }

  @Override
  public String location() {
    return location;
  }

  @Override
  public void put(String name, byte[] content) {
    var _ = write(name, content, true);
  }

  @Override
  public boolean putIfAbsent(String name, byte[] content) {
    return write(name, content, false)
        || get(name, FILE_BYTES_MAX).filter(found -> Arrays.equals(found, content)).isPresent();
  }

  private boolean write(String name, byte[] content, boolean replace) {
    return attempt(
        "write",
        name,
        () -> {
          Path parent = parentOf(name);
          requireRoom(parent, content.length);
          return DurableFiles.write(parent, lastPart(name), content, replace);
        });
  }

  /// The directory may share its disk with any node, so a backup stops before that counts as full.
  private static void requireRoom(Path directory, int bytes) throws IOException {
    File existing = directory.toFile();
    while (!existing.exists() && existing.getParentFile() != null) {
      existing = existing.getParentFile();
    }
    long capacity = existing.getTotalSpace();
    long reserve = RepairSettings.reserveBytes(capacity, ClusterSettings.standalone());
    if (capacity > 0 && existing.getUsableSpace() - bytes < reserve + reserve / 4) {
      throw new IOException("backups leave the reserve of a disk free: No space left on device");
    }
  }

  @Override
  public Optional<byte[]> get(String name, int bytesMax) {
    return attempt("read", name, () -> read(name, bytesMax));
  }

  private Optional<byte[]> read(String name, int bytesMax) throws IOException {
    Path file = parentOf(name).resolve(lastPart(name));
    BasicFileAttributes found = attributes(file);
    if (found == null) {
      return Optional.empty();
    }
    if (!found.isRegularFile()) {
      throw ArchiveException.damaged(name, "it is not a regular file");
    }
    if (found.size() > bytesMax) {
      throw ArchiveException.tooLarge(name, found.size(), bytesMax);
    }
    byte[] content = new byte[(int) found.size()];
    try (InputStream input = Files.newInputStream(file, NOFOLLOW_LINKS)) {
      int at = 0;
      for (int count = 0; count >= 0 && at < content.length; at += Math.max(count, 0)) {
        count = input.read(content, at, Math.min(DurableFiles.TRANSFER_BYTES, content.length - at));
      }
      if (at < content.length || input.read() >= 0) {
        throw new IOException("it changed while it was read");
      }
    }
    return Optional.of(content);
  }

  @Override
  public List<StoredFile> list(String folder) {
    List<StoredFile> files = new ArrayList<>();
    attempt("list", folder, () -> collect(directory(folder), FileNames.prefix(folder), files));
    files.sort(Comparator.comparing(StoredFile::name));
    return files;
  }

  private List<StoredFile> collect(Path directory, String prefix, List<StoredFile> files)
      throws IOException {
    for (String child : children(directory)) {
      Path path = directory.resolve(child);
      BasicFileAttributes found = attributes(path);
      if (found != null && found.isRegularFile() && FileNames.isFile(prefix + child)) {
        files.add(new StoredFile(prefix + child, found.size()));
      } else if (found != null && found.isDirectory() && canHoldFiles(prefix + child)) {
        collect(path, prefix + child + "/", files);
      }
    }
    return files;
  }

  @Override
  public List<String> folders(String folder) {
    return attempt(
        "list",
        folder,
        () -> {
          Path directory = directory(folder);
          return children(directory).stream()
              .filter(FileNames::isPart)
              .filter(child -> Files.isDirectory(directory.resolve(child), NOFOLLOW_LINKS))
              .toList();
        });
  }

  @Override
  public void delete(String name) {
    attempt(
        "delete",
        name,
        () -> {
          Path directory = parentOf(name);
          Path file = directory.resolve(lastPart(name));
          boolean deleted = Files.isRegularFile(file, NOFOLLOW_LINKS) && Files.deleteIfExists(file);
          if (deleted) {
            DurableFiles.sync(directory);
          }
          return deleted;
        });
  }

  /// Also removes what interrupted writes have left, and the directories that are then empty.
  @Override
  public void deleteFolder(String folder) {
    attempt("delete", folder, () -> clear(FileNames.checkSubfolder(folder)));
  }

  private boolean clear(String folder) throws IOException {
    Path directory = directory(folder);
    for (String child : children(directory)) {
      Path path = directory.resolve(child);
      String name = folder + "/" + child;
      if (Files.isDirectory(path, NOFOLLOW_LINKS) && canHoldFiles(name)) {
        clear(name);
      } else if (Files.isRegularFile(path, NOFOLLOW_LINKS)
          && (FileNames.isFile(name) || DurableFiles.isPartial(child))) {
        Files.deleteIfExists(path);
      }
    }
    return children(directory).isEmpty() && Files.deleteIfExists(directory);
  }

  private static boolean canHoldFiles(String folder) {
    return FileNames.isFile(folder + "/f" + FileNames.SUFFIX);
  }

  private Path parentOf(String name) throws IOException {
    return directory(FileNames.checkFile(name).substring(0, Math.max(0, name.lastIndexOf('/'))));
  }

  private static String lastPart(String name) {
    return name.substring(name.lastIndexOf('/') + 1);
  }

  private Path directory(String folder) throws IOException {
    Path directory = rules.check(root).resolve(FileNames.checkFolder(folder));
    if (!folder.isEmpty() && !rules.check(directory).equals(directory)) {
      throw DirectoryRules.forbidden(
          directory, "a symbolic link within the collection leads there");
    }
    return directory;
  }

  private static @Nullable BasicFileAttributes attributes(Path path) throws IOException {
    try {
      return Files.readAttributes(path, BasicFileAttributes.class, NOFOLLOW_LINKS);
    } catch (NoSuchFileException _) {
      return null;
    }
  }

  private static List<String> children(Path directory) throws IOException {
    if (Thread.currentThread().isInterrupted()) {
      throw new InterruptedIOException("the call was cancelled");
    }
    try (Stream<Path> paths = Files.list(directory)) {
      return paths.map(path -> String.valueOf(path.getFileName())).sorted().toList();
    } catch (NoSuchFileException _) {
      return List.of();
    } catch (UncheckedIOException e) {
      throw new IOException(e.getMessage(), e);
    }
  }

  private interface FileWork<T> {
    T run() throws IOException;
  }

  private <T> T attempt(String verb, String name, FileWork<T> work) {
    try {
      return work.run();
    } catch (IOException e) {
      String what = name.isEmpty() ? location : "\"%s\" in %s".formatted(name, location);
      throw new ArchiveException(
          kindOf(e), "cannot %s %s: %s".formatted(verb, what, FileFailures.reason(e)));
    }
  }

  /// The JDK gives most of the system's error numbers only as text.
  private static Kind kindOf(IOException failure) {
    String text = String.valueOf(failure.getMessage());
    if (failure instanceof AccessDeniedException || text.endsWith("Read-only file system")) {
      return Kind.FORBIDDEN;
    }
    if (text.endsWith("No space left on device") || text.endsWith("Disk quota exceeded")) {
      return Kind.FULL;
    }
    boolean wrongPath =
        failure instanceof NotDirectoryException
            || failure instanceof FileAlreadyExistsException
            || text.endsWith("Not a directory")
            || text.endsWith("Is a directory")
            || text.endsWith("File name too long");
    return wrongPath ? Kind.INVALID : Kind.UNAVAILABLE;
  }
}
