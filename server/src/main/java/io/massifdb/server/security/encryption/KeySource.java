package io.massifdb.server.security.encryption;

import static java.nio.file.StandardOpenOption.CREATE_NEW;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import io.massifdb.kvapi.encryption.EncryptionException;
import io.massifdb.kvapi.encryption.WrappingKey;
import io.massifdb.kvapi.seam.RandomSource;
import io.massifdb.rangestore.engine.Folders;
import io.massifdb.server.seam.FileFailures;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// The file or the command that gives a node its store keys. The first key is the one to use, and
/// the others only open a directory that is still under them. Thread-safe.
public final class KeySource {
  private static final Duration COMMAND_TIMEOUT = Duration.ofSeconds(30);

  private interface Content {
    byte[] read() throws EncryptionException;
  }

  private final String name;
  private final Content content;
  private final @Nullable Path file;
  private volatile @Nullable List<WrappingKey> latest;
  private volatile @Nullable WrappingKey confirmed;

  private KeySource(String name, Content content, @Nullable Path file) {
    this.name = name;
    this.content = content;
    this.file = file;
  }

  /// @throws IllegalArgumentException if the path is empty, or a key itself
  public static KeySource file(Path path) {
    if (path.toString().isEmpty()) {
      throw new IllegalArgumentException("the name of the file is empty");
    }
    if (!Files.exists(path) && KeyText.holdsKey(path.toString())) {
      throw new IllegalArgumentException(
          "there is no such file; give the name of a file and not the key itself");
    }
    Path file = path.toAbsolutePath();
    return new KeySource("the key file " + file, () -> read(file), file);
  }

  private static byte[] read(Path file) throws EncryptionException {
    try (InputStream input = Files.newInputStream(file)) {
      return input.readNBytes(KeyText.BYTES_MAX + 1);
    } catch (IOException e) {
      throw new EncryptionException(
          "cannot read the key file %s: %s".formatted(file, FileFailures.reason(e)));
    }
  }

  /// @throws IllegalArgumentException if the line is no command
  public static KeySource command(String line) {
    return command(line, COMMAND_TIMEOUT);
  }

  static KeySource command(String line, Duration timeout) {
    KeyCommand command = new KeyCommand(line, timeout);
    return new KeySource("the output of " + command, command::run, null);
  }

  /// Durably writes a new key to a new file that only its owner can read.
  public static WrappingKey generate(Path file, RandomSource random) throws IOException {
    byte[] key = new byte[WrappingKey.BYTES];
    random.nextBytes(key);
    boolean posix = file.getFileSystem().supportedFileAttributeViews().contains("posix");
    FileAttribute<?>[] owner =
        posix
            ? new FileAttribute<?>[] {
              PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------"))
            }
            : new FileAttribute<?>[0];
    try (FileChannel channel = FileChannel.open(file, Set.of(CREATE_NEW, WRITE), owner)) {
      for (ByteBuffer text = ByteBuffer.wrap(KeyText.encode(key)); text.hasRemaining(); ) {
        var _ = channel.write(text);
      }
      channel.force(true);
    } catch (FileAlreadyExistsException _) {
      throw new EncryptionException(file + " exists already, and a key is never overwritten");
    }
    if (posix) {
      try (FileChannel folder = FileChannel.open(file.toAbsolutePath().resolveSibling("."), READ)) {
        folder.force(true);
      }
    }
    return new WrappingKey(key);
  }

  /// Returns the keys as last read, so that the steps of a start agree, and read a pipe once.
  List<WrappingKey> keys() throws EncryptionException {
    List<WrappingKey> known = latest;
    return known == null ? readAgain() : known;
  }

  List<WrappingKey> readAgain() throws EncryptionException {
    List<WrappingKey> keys = List.copyOf(KeyText.decode(content.read(), name));
    latest = keys;
    return keys;
  }

  /// Makes sure that the next start will find this key, before a directory comes to depend on it. A
  /// command may make a new key at each call, and a power failure may undo the edit of a file.
  void confirm(WrappingKey key) throws EncryptionException {
    if (key.equals(confirmed)) {
      return;
    }
    if (file != null) {
      sync(file);
    } else if (KeyText.decode(content.read(), name).stream().noneMatch(it -> it.id() == key.id())) {
      throw new EncryptionException(
          name + " is another key each time: the command must print a stored key, not make one");
    }
    confirmed = key;
  }

  private static void sync(Path file) {
    try {
      if (Files.isRegularFile(file)) {
        Path real = file.toRealPath();
        Folders.sync(real);
        Folders.sync(real.resolveSibling("."));
        Folders.sync(file.resolveSibling("."));
      }
    } catch (IOException _) {
      // A mount of secrets may not support this, and the node may not be allowed to open the
      // folder.
    }
  }

  boolean liesIn(Path directory) throws IOException {
    return file != null
        && Files.isRegularFile(file)
        && Files.isDirectory(directory)
        && file.toRealPath().startsWith(directory.toRealPath());
  }

  @Override
  public String toString() {
    return name;
  }
}
