package io.massifdb.backup.archive;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.massifdb.kvapi.admission.Work;
import io.massifdb.kvapi.archive.ArchiveException;
import io.massifdb.kvapi.archive.Destination;
import io.massifdb.kvapi.archive.FileNames;
import io.massifdb.kvapi.seam.RandomSource;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.zip.Deflater;

/// Makes an [Envelope] of a stream of bytes. It holds only one block of them uncompressed.
final class BlockOutput {
  /// Deflate adds some bytes to what it cannot compress, and GCM its tag.
  static final int STORED_BYTES_MAX = Envelope.BLOCK_BYTES + 1024;

  private final String name;
  private final BlockCipher cipher;
  private final List<byte[]> parts = new ArrayList<>();
  private final byte[] plain = new byte[Envelope.BLOCK_BYTES];
  private final byte[] deflated = new byte[STORED_BYTES_MAX];
  private int filled;
  private int fileBytes = Envelope.HEADER_OFFSET + Envelope.CHECKSUM_BYTES;

  BlockOutput(String name, Envelope.Content content, Seal seal, RandomSource random) {
    this.name = FileNames.checkFile(name);
    byte[] unique = new byte[seal.isEncrypted() ? Envelope.RANDOM_BYTES : 0];
    if (seal.isEncrypted()) {
      random.nextBytes(unique);
    }
    byte[] header =
        ByteBuffer.allocate(5 + name.length() + seal.label().length + unique.length)
            .put((byte) Envelope.VERSION)
            .put((byte) content.code)
            .put((byte) (seal.isEncrypted() ? 1 : 0))
            .putShort((short) name.length())
            .put(name.getBytes(US_ASCII))
            .put(seal.label())
            .put(unique)
            .array();
    this.cipher = new BlockCipher(seal, header);
    append(header);
  }

  void write(byte[] bytes, int offset, int length) {
    for (int done = 0; done < length; ) {
      int step = Math.min(length - done, plain.length - filled);
      System.arraycopy(bytes, offset + done, plain, filled, step);
      filled += step;
      done += step;
      if (filled == plain.length) {
        endBlock();
      }
    }
  }

  /// Seven bits a byte, the lowest first.
  void writeNumber(long number) {
    long rest = number;
    do {
      int low = (int) (rest & 0x7F);
      rest >>>= 7;
      plain[filled++] = (byte) (rest == 0 ? low : low | 0x80);
      if (filled == plain.length) {
        endBlock();
      }
    } while (rest != 0);
  }

  /// The whole file. Call it once.
  byte[] finish() {
    if (filled > 0) {
      endBlock();
    }
    endBlock();
    ByteBuffer file = ByteBuffer.allocate(fileBytes);
    file.put(Envelope.MAGIC.getBytes(US_ASCII)).putInt(fileBytes);
    parts.forEach(file::put);
    parts.clear();
    return file.put(Envelope.checksum(file.array())).array();
  }

  private void endBlock() {
    Work.checkpoint();
    byte[] stored = cipher.encrypt(deflate(), filled);
    append(ByteBuffer.allocate(2 * Integer.BYTES).putInt(filled).putInt(stored.length).array());
    append(stored);
    filled = 0;
  }

  /// A deflater for each block, so that an abandoned file holds no native memory.
  private byte[] deflate() {
    try (Deflater deflater = new Deflater(Deflater.BEST_SPEED, true)) {
      deflater.setInput(plain, 0, filled);
      deflater.finish();
      int length = 0;
      while (!deflater.finished()) {
        if (length == deflated.length) {
          throw new AssertionError("a block grew beyond " + length + " bytes");
        }
        length += deflater.deflate(deflated, length, deflated.length - length);
      }
      return Arrays.copyOf(deflated, length);
    }
  }

  private void append(byte[] part) {
    fileBytes += part.length;
    if (fileBytes > Destination.FILE_BYTES_MAX) {
      throw new ArchiveException(
          ArchiveException.Kind.UNSUPPORTED,
          "backup file \"%s\" would exceed %s bytes".formatted(name, Destination.FILE_BYTES_MAX));
    }
    parts.add(part);
  }
}
