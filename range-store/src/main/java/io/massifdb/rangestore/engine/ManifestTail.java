package io.massifdb.rangestore.engine;

import io.massifdb.kvapi.encryption.KeyRing;
import io.massifdb.rangestore.engine.encrypted.EncryptedFiles;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;

/// Removes the zeroes that a power failure can leave at the end of an encrypted manifest, when the
/// file's size has reached the disk and its last record has not. RocksDB skips zeroes, but these
/// decrypt to noise, which it may take for corruption.
final class ManifestTail {
  /// RocksDB's log consists of blocks. No record header crosses from one to the next.
  private static final int BLOCK_BYTES = 32 << 10;

  /// A checksum of 4 bytes, a length of 2 in little-endian order, and a type.
  private static final int RECORD_HEADER_BYTES = 7;

  private ManifestTail() {}

  static void trim(Path directory, KeyRing ring) throws IOException {
    try (DirectoryStream<Path> manifests = Files.newDirectoryStream(directory, "MANIFEST-*")) {
      for (Path manifest : manifests) {
        if (KeyRing.keyIdOf(EncryptedFiles.header(manifest)).isPresent()) {
          trimFile(manifest, ring);
        }
      }
    }
  }

  private static void trimFile(Path manifest, KeyRing ring) throws IOException {
    byte[] stored = Files.readAllBytes(manifest);
    int zeroesFrom = stored.length;
    while (zeroesFrom > KeyRing.HEADER_BYTES && stored[zeroesFrom - 1] == 0) {
      zeroesFrom--;
    }
    if (stored.length - zeroesFrom < RECORD_HEADER_BYTES) {
      return;
    }
    // The last whole record may end in a zero by chance, so the cut must follow the records.
    byte[] content = EncryptedFiles.read(ring, manifest);
    int end = recordStartFrom(content, zeroesFrom - KeyRing.HEADER_BYTES);
    if (end + RECORD_HEADER_BYTES <= content.length) {
      try (RandomAccessFile file = new RandomAccessFile(manifest.toFile(), "rw")) {
        file.setLength(KeyRing.HEADER_BYTES + end);
        file.getFD().sync();
      }
    }
  }

  /// Returns the first position at or after `from` at which a record begins or a block is padded.
  private static int recordStartFrom(byte[] content, int from) {
    int at = 0;
    while (at < from) {
      int left = BLOCK_BYTES - at % BLOCK_BYTES;
      at +=
          left < RECORD_HEADER_BYTES
              ? left
              : RECORD_HEADER_BYTES + (content[at + 4] & 0xff) + ((content[at + 5] & 0xff) << 8);
    }
    return at;
  }
}
