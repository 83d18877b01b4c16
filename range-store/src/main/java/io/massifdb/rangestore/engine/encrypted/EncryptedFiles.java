package io.massifdb.rangestore.engine.encrypted;

import io.massifdb.kvapi.encryption.FileKey;
import io.massifdb.kvapi.encryption.KeyRing;
import java.io.FileInputStream;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;

/// Java's own access to files in the form that RocksDB reads and writes through an [EncryptedEnv].
/// This works on every platform.
public final class EncryptedFiles {
  private EncryptedFiles() {}

  /// Returns as much of a header as the file has, and nothing if it does not exist.
  public static byte[] header(Path file) throws IOException {
    // Unlike a channel, this stream does not fail when the thread is interrupted.
    try (InputStream input = new FileInputStream(file.toFile())) {
      return input.readNBytes(KeyRing.HEADER_BYTES);
    } catch (FileNotFoundException e) {
      if (Files.notExists(file)) {
        return new byte[0];
      }
      throw e;
    }
  }

  /// Returns the bytes of a file with this content, under a new key.
  public static byte[] encrypt(KeyRing ring, byte[] content) {
    FileKey key = ring.newFileKey();
    byte[] file = Arrays.copyOf(key.header(), KeyRing.HEADER_BYTES + content.length);
    System.arraycopy(content, 0, file, KeyRing.HEADER_BYTES, content.length);
    key.apply(0, file, KeyRing.HEADER_BYTES, content.length);
    return file;
  }

  /// Returns the content of a file, which may be plain.
  public static byte[] read(KeyRing ring, Path file) throws IOException {
    byte[] stored = Files.readAllBytes(file);
    if (!KeyRing.isEncrypted(stored)) {
      return stored;
    }
    FileKey key = ring.open(stored, file.toString());
    byte[] content = Arrays.copyOfRange(stored, KeyRing.HEADER_BYTES, stored.length);
    key.apply(0, content, 0, content.length);
    return content;
  }
}
