package io.massifdb.rangestore.engine;

import java.io.Closeable;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/// Manages the folder `engine` of a data directory, and replaces it after damage.
///
/// - `engine/DAMAGED` marks a failed checksum. The next start copies what can be read.
/// - `engine.new` is the copy while it is being made.
/// - `engine.whole` is the complete copy. A start that finds it finishes the exchange.
/// - `engine.damaged.N` keeps the old files until their data is restored from other nodes.
public final class EngineFolder {
  private static final String KEPT = "engine.damaged.";

  /// The folders of the engines that are open in this process. The operating system's lock does not
  /// keep a process from itself.
  private static final Set<Path> OPEN = ConcurrentHashMap.newKeySet();

  private final Path data;

  public EngineFolder(Path data) {
    this.data = data;
  }

  public Path path() {
    return data.resolve("engine");
  }

  static void opened(Path folder) {
    OPEN.add(folder.toAbsolutePath().normalize());
  }

  static void closed(Path folder) {
    OPEN.remove(folder.toAbsolutePath().normalize());
  }

  /// Takes the engine's lock, which is all that a running embedded database holds. Empty if the
  /// engine is open, in whichever process.
  public Optional<Closeable> lock() throws IOException {
    Path lock = path().resolve("LOCK");
    if (OPEN.contains(path().toAbsolutePath().normalize())) {
      return Optional.empty();
    }
    if (!Files.exists(lock)) {
      return Optional.of(() -> {});
    }
    FileChannel channel = FileChannel.open(lock, StandardOpenOption.WRITE);
    if (channel.tryLock() == null) {
      channel.close();
      return Optional.empty();
    }
    return Optional.of(channel);
  }

  /// Deletes RocksDB's text logs of earlier runs. The engine must be closed.
  public void deleteOldInfoLogs() throws IOException {
    for (Path file : Folders.list(path())) {
      if (String.valueOf(file.getFileName()).startsWith("LOG.old.")) {
        Files.delete(file);
      }
    }
  }

  private Path mark() {
    return path().resolve("DAMAGED");
  }

  public boolean isMarked() {
    return Files.exists(mark());
  }

  public void setMark() throws IOException {
    Folders.write(mark(), new byte[0]);
  }

  public void removeMark() throws IOException {
    Files.deleteIfExists(mark());
  }

  public long bytes() throws IOException {
    long bytes = 0;
    for (Path file : Folders.list(path())) {
      bytes += Files.size(file);
    }
    return bytes;
  }

  /// Returns the path for the copy, after deleting anything there.
  public Path emptyCopy() throws IOException {
    Path copy = data.resolve("engine.new");
    Folders.delete(copy);
    return copy;
  }

  /// Replaces the engine's folder with the copy, which must be closed.
  public void exchange() throws IOException {
    Folders.move(data.resolve("engine.new"), data.resolve("engine.whole"));
    finishExchange();
  }

  public void finishExchange() throws IOException {
    Path whole = data.resolve("engine.whole");
    if (Files.exists(whole)) {
      int number = 1;
      while (Files.exists(data.resolve(KEPT + number))) {
        number++;
      }
      if (Files.exists(path())) {
        Folders.move(path(), data.resolve(KEPT + number));
      }
      Folders.move(whole, path());
    }
  }

  /// Moves the old files to `target`, so that they are not deleted. Empty folders remain, which
  /// tell the node that replicas may be missing. Idempotent.
  public void moveKeptTo(Path target) throws IOException {
    for (Path kept : kept()) {
      Path saved = target.resolve(kept.getFileName());
      if (!Files.exists(saved)) {
        Folders.move(kept, saved);
        Files.createDirectory(kept);
      }
    }
  }

  /// The folders of old files.
  public List<Path> kept() throws IOException {
    return Folders.list(data).stream()
        .filter(entry -> String.valueOf(entry.getFileName()).startsWith(KEPT))
        .toList();
  }
}
