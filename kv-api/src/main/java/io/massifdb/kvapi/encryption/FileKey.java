package io.massifdb.kvapi.encryption;

import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import javax.crypto.Cipher;
import javax.crypto.spec.IvParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/// The random key of one file, and the header that holds it wrapped. Immutable.
///
/// The content follows the header, encrypted with AES-256-CTR. The counter is the offset in the
/// content divided by 16, as a big-endian number of 16 bytes. So a key must never encrypt two
/// different bytes at one offset: whoever overwrites a file needs a new key.
public final class FileKey {
  private static final int BLOCK_BYTES = 16;

  /// The JIT switches to the processor's AES instructions only after many calls.
  private static final int STEP_BYTES = 4096;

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
    try {
      Cipher cipher = Cipher.getInstance("AES/CTR/NoPadding");
      byte[] counter = ByteBuffer.allocate(BLOCK_BYTES).putLong(8, offset / BLOCK_BYTES).array();
      cipher.init(Cipher.ENCRYPT_MODE, key, new IvParameterSpec(counter));
      var _ = cipher.update(new byte[(int) (offset % BLOCK_BYTES)]);
      // The JDK would copy the input of each call that works in place.
      byte[] step = new byte[Math.min(length, STEP_BYTES)];
      for (int done = 0; done < length; ) {
        int count = Math.min(step.length, length - done);
        System.arraycopy(bytes, from + done, step, 0, count);
        done += cipher.update(step, 0, count, bytes, from + done);
      }
    } catch (GeneralSecurityException e) {
      throw new AssertionError("AES-CTR failed", e);
    }
  }
}
