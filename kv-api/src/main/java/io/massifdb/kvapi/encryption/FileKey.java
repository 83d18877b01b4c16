package io.massifdb.kvapi.encryption;

import static java.lang.foreign.ValueLayout.JAVA_BYTE;

import java.lang.foreign.MemorySegment;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.util.concurrent.atomic.AtomicReferenceArray;
import javax.crypto.Cipher;
import javax.crypto.spec.IvParameterSpec;
import javax.crypto.spec.SecretKeySpec;
import org.jspecify.annotations.Nullable;

/// The random key of one file, and the header that holds it wrapped. Immutable.
///
/// The content follows the header, encrypted with AES-256-CTR. The counter is the offset in the
/// content divided by 16, as a big-endian number of 16 bytes. So a key must never encrypt two
/// different bytes at one offset: whoever overwrites a file needs a new key.
public final class FileKey {
  private static final int BLOCK_BYTES = 16;

  /// The JIT switches to the processor's AES instructions only after many calls.
  private static final int STEP_BYTES = 4096;

  /// Creating a cipher and expanding its key costs more than decrypting a block of the engine. A
  /// byte of the header's checksum chooses the slot, so a busy file finds its key expanded.
  private static final AtomicReferenceArray<@Nullable Worker> IDLE =
      new AtomicReferenceArray<>(256);

  private final byte[] header;
  private final SecretKeySpec key;

  FileKey(byte[] header, byte[] key) {
    this.header = header;
    this.key = new SecretKeySpec(key, "AES");
  }

  /// The first [KeyRing#HEADER_BYTES] of the file.
  public byte[] header() {
    return header.clone();
  }

  /// The key itself, for a cipher outside of the JVM.
  public byte[] secret() {
    return key.getEncoded();
  }

  /// Encrypts or decrypts in place, which is the same operation.
  ///
  /// @param offset where `bytes[from]` lies in the content, not counting the header
  public void apply(long offset, byte[] bytes, int from, int length) {
    apply(offset, MemorySegment.ofArray(bytes).asSlice(from, length));
  }

  /// As above, for memory that may lie outside of the heap.
  public void apply(long offset, MemorySegment data) {
    int slot = Byte.toUnsignedInt(header[header.length - 1]);
    try {
      Worker idle = IDLE.getAndSet(slot, null);
      Worker worker = idle == null ? new Worker() : idle;
      worker.apply(key, offset, data);
      IDLE.set(slot, worker);
    } catch (GeneralSecurityException e) {
      throw new AssertionError("AES-CTR failed", e);
    }
  }

  /// A cipher with two buffers, because the JDK copies the input of each call that works in place.
  private static final class Worker {
    private final Cipher cipher;
    private final byte[] input = new byte[STEP_BYTES];
    private final byte[] output = new byte[STEP_BYTES];

    Worker() throws GeneralSecurityException {
      this.cipher = Cipher.getInstance("AES/CTR/NoPadding");
    }

    void apply(SecretKeySpec key, long offset, MemorySegment data) throws GeneralSecurityException {
      byte[] counter = ByteBuffer.allocate(BLOCK_BYTES).putLong(8, offset / BLOCK_BYTES).array();
      cipher.init(Cipher.ENCRYPT_MODE, key, new IvParameterSpec(counter));
      // The first step begins at a block's start, since the JDK is slow within a block.
      int skipped = (int) (offset % BLOCK_BYTES);
      for (long done = 0; done < data.byteSize(); skipped = 0) {
        int count = (int) Math.min(STEP_BYTES - skipped, data.byteSize() - done);
        MemorySegment.copy(data, JAVA_BYTE, done, input, skipped, count);
        if (cipher.update(input, 0, skipped + count, output, 0) != skipped + count) {
          throw new AssertionError("AES-CTR held bytes back");
        }
        MemorySegment.copy(output, skipped, data, JAVA_BYTE, done, count);
        done += count;
      }
    }
  }
}
