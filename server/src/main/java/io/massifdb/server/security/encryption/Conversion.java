package io.massifdb.server.security.encryption;

import static java.nio.file.StandardOpenOption.CREATE_NEW;
import static java.nio.file.StandardOpenOption.WRITE;

import io.massifdb.kvapi.encryption.EncryptionException;
import io.massifdb.kvapi.encryption.FileKey;
import io.massifdb.kvapi.encryption.KeyRing;
import io.massifdb.rangestore.engine.EngineFolder;
import io.massifdb.rangestore.engine.Folders;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;

/// Encrypts the files of a plain data directory before its node starts, apart from the engine,
/// which may be large and is left to [EngineRewrite]. It replaces one file at a time by an
/// encrypted copy, atomically, so a second run goes on where a crash ended the first.
final class Conversion {
  /// The folders that hold data. Others, such as `audit` and `lost+found`, stay as they are.
  private static final Pattern CONVERTED =
      Pattern.compile("engine(\\.new|\\.whole|\\.damaged\\.\\d+)|raft|snapshots|spill|recovery");

  /// RocksDB's log of events is text that may quote keys, and it never reads that again.
  private static final Pattern DELETED = Pattern.compile("LOG(\\.old\\.\\d+)?");

  private static final String UNFINISHED = ".encrypting";
  private static final int STEP_BYTES = 1 << 20;

  private final KeyRing ring;
  private final byte[] step = new byte[STEP_BYTES];

  Conversion(KeyRing ring) {
    this.ring = ring;
  }

  /// Refuses a directory in which a conversion would leave data unencrypted.
  static void requirePossible(Path data) throws IOException {
    for (Path entry : Folders.list(data)) {
      if (name(entry).startsWith("before-recovery.")) {
        throw new EncryptionException(
            entry + " holds data from before a recovery: delete it or move it away first");
      }
    }
  }

  static Closeable lock(Path data) throws IOException {
    return new EngineFolder(data)
        .lock()
        .orElseThrow(
            () -> new EncryptionException("another process has opened it; nothing was changed"));
  }

  void run(Path data) throws IOException {
    for (Path entry : Folders.list(data)) {
      if (CONVERTED.matcher(name(entry)).matches()) {
        convertFolder(entry);
      }
    }
  }

  private void convertFolder(Path folder) throws IOException {
    for (Path entry : Folders.list(folder)) {
      if (name(entry).endsWith(UNFINISHED) || DELETED.matcher(name(entry)).matches()) {
        Files.delete(entry);
      }
    }
    for (Path entry : Folders.list(folder)) {
      if (Files.isDirectory(entry)) {
        if (!name(entry).equals("lost+found")) {
          convertFolder(entry);
        }
      } else if (!name(entry).equals("LOCK") && !isEncrypted(entry)) {
        convert(entry);
      }
    }
    if (Files.isDirectory(folder)) {
      Folders.sync(folder);
    }
  }

  private static boolean isEncrypted(Path file) throws IOException {
    try (InputStream input = Files.newInputStream(file)) {
      return KeyRing.isEncrypted(input.readNBytes(KeyRing.HEADER_BYTES));
    }
  }

  private void convert(Path file) throws IOException {
    Path copy = file.resolveSibling(name(file) + UNFINISHED);
    FileKey key = ring.newFileKey();
    try (InputStream input = Files.newInputStream(file);
        FileChannel channel = FileChannel.open(copy, CREATE_NEW, WRITE);
        OutputStream output = Channels.newOutputStream(channel)) {
      output.write(key.header());
      long offset = 0;
      for (int count = input.read(step); count > 0; count = input.read(step)) {
        key.apply(offset, step, 0, count);
        output.write(step, 0, count);
        offset += count;
      }
      channel.force(true);
    }
    Folders.move(copy, file);
  }

  private static String name(Path path) {
    return String.valueOf(path.getFileName());
  }
}
