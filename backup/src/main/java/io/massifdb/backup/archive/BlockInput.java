package io.massifdb.backup.archive;

import io.massifdb.kvapi.admission.Work;
import io.massifdb.kvapi.archive.ArchiveException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.zip.DataFormatException;
import java.util.zip.Inflater;

/// Reads the plain bytes of an [Envelope], a block at a time. It trusts no stored length, so memory
/// grows only with the bytes that are really there.
final class BlockInput {
  private final String name;
  private final ByteBuffer blocks;
  private final BlockCipher cipher;

  /// One byte longer than a block may be, which shows a block that inflates beyond its length.
  private final byte[] plain = new byte[Envelope.BLOCK_BYTES + 1];

  private int position;
  private int limit;
  private boolean ended;

  BlockInput(String name, ByteBuffer blocks, BlockCipher cipher) {
    this.name = name;
    this.blocks = blocks;
    this.cipher = cipher;
  }

  boolean hasMore() {
    if (position == limit && !ended) {
      nextBlock();
    }
    return position < limit;
  }

  /// See [BlockOutput#writeNumber].
  long readNumber() {
    long number = 0;
    for (int shift = 0; shift < Long.SIZE; shift += 7) {
      requireMore();
      byte next = plain[position++];
      number |= (long) (next & 0x7F) << shift;
      if (next >= 0) {
        return number;
      }
    }
    throw damaged("it holds a malformed number");
  }

  int readLength(int max) {
    long length = readNumber();
    if (length < 0 || length > max) {
      throw damaged("it holds a length of " + Long.toUnsignedString(length));
    }
    return (int) length;
  }

  /// The first `kept` bytes of `prefix`, and then the next `length` bytes.
  byte[] read(byte[] prefix, int kept, int length) {
    int total = kept + length;
    byte[] bytes = Arrays.copyOf(prefix, Math.min(total, kept + Envelope.BLOCK_BYTES));
    for (int done = kept; done < total; ) {
      requireMore();
      if (done == bytes.length) {
        bytes = Arrays.copyOf(bytes, (int) Math.min(total, 2L * done));
      }
      int step = Math.min(bytes.length - done, limit - position);
      System.arraycopy(plain, position, bytes, done, step);
      position += step;
      done += step;
    }
    return bytes;
  }

  ArchiveException damaged(String how) {
    return ArchiveException.damaged(name, how);
  }

  private void requireMore() {
    if (!hasMore()) {
      throw damaged("its content ends early");
    }
  }

  private void nextBlock() {
    Work.checkpoint();
    if (blocks.remaining() < 2 * Integer.BYTES) {
      throw damaged("it lacks its last block");
    }
    int plainLength = blocks.getInt();
    int storedLength = blocks.getInt();
    if (plainLength < 0
        || plainLength > Envelope.BLOCK_BYTES
        || storedLength < 0
        || storedLength > Math.min(blocks.remaining(), BlockOutput.STORED_BYTES_MAX)) {
      throw damaged("a block has an impossible length");
    }
    byte[] stored = new byte[storedLength];
    blocks.get(stored);
    byte[] deflated = cipher.decrypt(stored, plainLength);
    if (deflated == null) {
      throw damaged("it was changed after it was encrypted");
    }
    inflate(deflated, plainLength);
    position = 0;
    limit = plainLength;
    ended = plainLength == 0;
    if (ended && blocks.hasRemaining()) {
      throw damaged("bytes follow its last block");
    }
  }

  private void inflate(byte[] deflated, int plainLength) {
    try (Inflater inflater = new Inflater(true)) {
      inflater.setInput(deflated);
      if (inflater.inflate(plain) != plainLength || !inflater.finished()) {
        throw damaged("a block does not have its stated length");
      }
    } catch (DataFormatException _) {
      throw damaged("a block cannot be decompressed");
    }
  }
}
