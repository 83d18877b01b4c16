package io.massifdb.rangestore.engine;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/// Durable operations on the folders of a store that is not open.
public final class Folders {
  private Folders() {}

  /// Returns the sorted entries, or none if the folder is absent.
  public static List<Path> list(Path folder) throws IOException {
    if (!Files.isDirectory(folder)) {
      return List.of();
    }
    try (Stream<Path> entries = Files.list(folder)) {
      return entries.sorted().toList();
    }
  }

  /// Copies the files of a folder. SST files never change, so the copy links to them.
  public static void copy(Path from, Path to) throws IOException {
    Files.createDirectories(to);
    for (Path file : list(from)) {
      Path target = to.resolve(file.getFileName());
      if (Files.isRegularFile(file) && !(file.toString().endsWith(".sst") && link(file, target))) {
        Files.copy(file, target);
        sync(target);
      }
    }
    sync(to);
  }

  private static boolean link(Path file, Path link) {
    try {
      Files.createLink(link, file);
      return true;
    } catch (IOException | UnsupportedOperationException _) {
      return false;
    }
  }

  public static void move(Path from, Path to) throws IOException {
    Files.move(from, to, StandardCopyOption.ATOMIC_MOVE);
    sync(parent(to));
    sync(parent(from));
  }

  /// Writes the file atomically: after a crash it is either complete or unchanged.
  public static void write(Path file, byte[] content) throws IOException {
    Path temporary = file.resolveSibling(file.getFileName() + ".new");
    Files.write(temporary, content);
    sync(temporary);
    move(temporary, file);
  }

  /// Deletes the path recursively, if it exists.
  public static void delete(Path path) throws IOException {
    if (!Files.isSymbolicLink(path)) {
      for (Path entry : list(path)) {
        delete(entry);
      }
    }
    Files.deleteIfExists(path);
  }

  private static Path parent(Path path) {
    return Objects.requireNonNull(path.toAbsolutePath().getParent());
  }

  public static void sync(Path path) throws IOException {
    try (FileChannel channel = FileChannel.open(path, StandardOpenOption.READ)) {
      channel.force(true);
    }
  }
}
