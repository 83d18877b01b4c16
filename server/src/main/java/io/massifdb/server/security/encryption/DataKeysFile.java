package io.massifdb.server.security.encryption;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.massifdb.kvapi.encryption.EncryptionException;
import io.massifdb.kvapi.encryption.WrappingKey;
import io.massifdb.rangestore.engine.Folders;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.zip.CRC32C;

/// The file `keys` of a data directory: the magic (8 bytes), the id of the store key (8), each data
/// key wrapped by that (40), newest first, and a CRC32C (4). The checksum tells damage from a wrong
/// key.
final class DataKeysFile {
  private static final byte[] MAGIC = "MASKEY01".getBytes(US_ASCII);
  private static final int FRAME_BYTES = MAGIC.length + Long.BYTES + Integer.BYTES;

  /// The content of the file, opened.
  record Keys(WrappingKey storeKey, List<WrappingKey> dataKeys) {}

  private final Path data;
  private final Path path;

  DataKeysFile(Path data) {
    this.data = data;
    this.path = data.resolve("keys");
  }

  boolean exists() {
    return Files.exists(path);
  }

  /// Returns the id of the store key that opens the file.
  String storeKeyId() throws IOException {
    return WrappingKey.text(content().getLong());
  }

  Keys read(KeySource source) throws IOException {
    ByteBuffer content = content();
    long id = content.getLong();
    List<WrappingKey> given = source.keys();
    WrappingKey storeKey =
        given.stream()
            .filter(key -> key.id() == id)
            .findFirst()
            .orElseThrow(() ->
                new EncryptionException(
                    "wrong store key: %s is encrypted under key %s, and %s holds only %s"
                        .formatted(data, WrappingKey.text(id), source, given)));
    List<WrappingKey> dataKeys = new ArrayList<>();
    while (content.hasRemaining()) {
      byte[] wrapped = new byte[WrappingKey.WRAPPED_BYTES];
      content.get(wrapped);
      dataKeys.add(new WrappingKey(storeKey.unwrap(wrapped).orElseThrow(this::damaged)));
    }
    return new Keys(storeKey, dataKeys);
  }

  /// Returns what lies between the magic and the checksum.
  private ByteBuffer content() throws IOException {
    if (!exists()) {
      throw new EncryptionException(
          "%s is encrypted, but its file 'keys' is missing".formatted(data));
    }
    byte[] bytes = Files.readAllBytes(path);
    int end = bytes.length - Integer.BYTES;
    if (bytes.length <= FRAME_BYTES
        || (bytes.length - FRAME_BYTES) % WrappingKey.WRAPPED_BYTES != 0
        || !Arrays.equals(bytes, 0, MAGIC.length, MAGIC, 0, MAGIC.length)
        || ByteBuffer.wrap(bytes).getInt(end) != checksum(bytes, end)) {
      throw damaged();
    }
    return ByteBuffer.wrap(bytes, MAGIC.length, end - MAGIC.length);
  }

  private EncryptionException damaged() {
    return new EncryptionException("the file 'keys' in %s is damaged".formatted(data));
  }

  /// Replaces the file atomically and durably.
  void write(Keys keys) throws IOException {
    ByteBuffer content =
        ByteBuffer.allocate(FRAME_BYTES + keys.dataKeys().size() * WrappingKey.WRAPPED_BYTES);
    content.put(MAGIC).putLong(keys.storeKey().id());
    keys.dataKeys().forEach(key -> content.put(keys.storeKey().wrap(key)));
    content.putInt(checksum(content.array(), content.position()));
    Folders.write(path, content.array());
  }

  private static int checksum(byte[] bytes, int length) {
    CRC32C crc = new CRC32C();
    crc.update(bytes, 0, length);
    return (int) crc.getValue();
  }
}
