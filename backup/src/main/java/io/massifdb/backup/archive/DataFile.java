package io.massifdb.backup.archive;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.archive.ArchiveException;
import io.massifdb.kvapi.archive.Destination;
import io.massifdb.kvapi.archive.FileNames;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.List;

/// A manifest's description of a data file.
///
/// @param bytes the stored size
/// @param sha256 the checksum at the file's end, in hexadecimal
/// @param entries at least one
/// @param plainBytes the uncompressed size of all keys and values
public record DataFile(
    String name, int bytes, String sha256, long entries, long plainBytes, Key first, Key last) {
  public DataFile {
    FileNames.checkFile(name);
    if (bytes < Envelope.HEADER_OFFSET + Envelope.CHECKSUM_BYTES
        || bytes > Destination.FILE_BYTES_MAX
        || !sha256.matches("[0-9a-f]{64}")
        || entries < 1
        || plainBytes < 0
        || first.compareTo(last) > 0) {
      throw malformed();
    }
  }

  public KeySpan span() {
    return new KeySpan(first, last.next());
  }

  public byte[] encode() {
    List<byte[]> parts =
        List.of(
            name.getBytes(US_ASCII), HexFormat.of().parseHex(sha256), first.bytes(), last.bytes());
    int length = parts.stream().mapToInt(part -> Integer.BYTES + part.length).sum();
    ByteBuffer encoded = ByteBuffer.allocate(Integer.BYTES + 2 * Long.BYTES + length);
    encoded.putInt(bytes).putLong(entries).putLong(plainBytes);
    parts.forEach(part -> encoded.putInt(part.length).put(part));
    return encoded.array();
  }

  /// @throws ArchiveException if the bytes are malformed, or name a file outside of the collection
  public static DataFile decode(byte[] encoded) {
    ByteBuffer buffer = ByteBuffer.wrap(encoded);
    try {
      int bytes = buffer.getInt();
      long entries = buffer.getLong();
      long plainBytes = buffer.getLong();
      String name = new String(take(buffer), US_ASCII);
      String sha256 = HexFormat.of().formatHex(take(buffer));
      return new DataFile(
          name, bytes, sha256, entries, plainBytes, new Key(take(buffer)), new Key(take(buffer)));
    } catch (BufferUnderflowException _) {
      throw malformed();
    }
  }

  private static byte[] take(ByteBuffer buffer) {
    int length = buffer.getInt();
    if (length < 0 || length > buffer.remaining()) {
      throw malformed();
    }
    byte[] part = new byte[length];
    buffer.get(part);
    return part;
  }

  private static ArchiveException malformed() {
    return new ArchiveException(
        ArchiveException.Kind.DAMAGED, "the manifest's description of a data file is malformed");
  }
}
