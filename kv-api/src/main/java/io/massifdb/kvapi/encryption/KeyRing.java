package io.massifdb.kvapi.encryption;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.massifdb.kvapi.seam.RandomSource;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.OptionalLong;
import java.util.zip.CRC32C;

/// The data keys of one directory. The first wraps the keys of new files, and all of them open
/// existing files. Thread-safe if its source of randomness is.
///
/// A file's header is the magic (8 bytes), the id of the data key (8), the wrapped [FileKey] (40),
/// zeroes (4) and a CRC32C of all that (4).
public final class KeyRing {
  public static final int HEADER_BYTES = 64;

  private static final byte[] MAGIC = "MASENC01".getBytes(US_ASCII);
  private static final int WRAPPED_AT = MAGIC.length + Long.BYTES;
  private static final int CHECKSUM_AT = HEADER_BYTES - Integer.BYTES;

  private final RandomSource random;
  private volatile List<WrappingKey> keys;

  public KeyRing(List<WrappingKey> keys, RandomSource random) {
    this.random = random;
    this.keys = checked(keys);
  }

  /// A ring with one new key that is stored nowhere.
  public static KeyRing generate(RandomSource random) {
    return new KeyRing(List.of(WrappingKey.generate(random)), random);
  }

  private static List<WrappingKey> checked(List<WrappingKey> keys) {
    if (keys.isEmpty()) {
      throw new IllegalArgumentException("a ring without a key");
    }
    return List.copyOf(keys);
  }

  public List<WrappingKey> keys() {
    return keys;
  }

  /// Takes effect for the next file. The caller has stored the keys durably.
  public void replace(List<WrappingKey> next) {
    keys = checked(next);
  }

  /// Draws the key of a new file.
  public FileKey newFileKey() {
    WrappingKey active = keys.getFirst();
    byte[] key = new byte[WrappingKey.BYTES];
    random.nextBytes(key);
    ByteBuffer header = ByteBuffer.allocate(HEADER_BYTES);
    header.put(MAGIC).putLong(active.id()).put(active.wrap(key));
    header.putInt(CHECKSUM_AT, checksum(header.array()));
    return new FileKey(header.array(), key);
  }

  /// Whether a file that begins with these bytes is encrypted. Its header may still be damaged.
  public static boolean isEncrypted(byte[] start) {
    return start.length >= MAGIC.length
        && Arrays.equals(start, 0, MAGIC.length, MAGIC, 0, MAGIC.length);
  }

  /// Returns the id of the data key that a file needs, or empty if the file is plain or its header
  /// is damaged.
  public static OptionalLong keyIdOf(byte[] start) {
    ByteBuffer header = ByteBuffer.wrap(start);
    return start.length >= HEADER_BYTES
            && isEncrypted(start)
            && header.getInt(CHECKSUM_AT) == checksum(start)
        ? OptionalLong.of(header.getLong(MAGIC.length))
        : OptionalLong.empty();
  }

  /// Returns the key of an existing file.
  ///
  /// @param start the file's first bytes; those behind the header are ignored
  /// @param file its name, for messages
  public FileKey open(byte[] start, String file) throws EncryptionException {
    ByteBuffer header = ByteBuffer.wrap(Arrays.copyOf(start, HEADER_BYTES));
    long id = keyIdOf(start).orElseThrow(() -> damaged(file));
    for (WrappingKey key : keys) {
      if (key.id() == id) {
        byte[] wrapped =
            Arrays.copyOfRange(start, WRAPPED_AT, WRAPPED_AT + WrappingKey.WRAPPED_BYTES);
        return new FileKey(header.array(), key.unwrap(wrapped).orElseThrow(() -> damaged(file)));
      }
    }
    throw new EncryptionException(
        "%s is encrypted under data key %s, which this data directory does not have"
            .formatted(file, WrappingKey.text(id)));
  }

  private static EncryptionException damaged(String file) {
    return new EncryptionException("the encryption header of %s is damaged".formatted(file));
  }

  private static int checksum(byte[] header) {
    CRC32C crc = new CRC32C();
    crc.update(header, 0, CHECKSUM_AT);
    return (int) crc.getValue();
  }
}
