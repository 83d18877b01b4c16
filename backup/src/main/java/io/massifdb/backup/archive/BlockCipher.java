package io.massifdb.backup.archive;

import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import javax.crypto.AEADBadTagException;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;
import org.jspecify.annotations.Nullable;

/// AES-256-GCM over the blocks of one file, in their order; without encryption it passes them
/// through. The nonce is the block's number. It never repeats under a key, because the key derives
/// from the header, which has new random bytes each time that a file is written.
final class BlockCipher {
  private static final int NONCE_BYTES = 12;
  private static final int TAG_BITS = 128;

  private final @Nullable SecretKeySpec key;
  private @Nullable Cipher cipher;
  private long blocks;

  BlockCipher(Seal seal, byte[] header) {
    this.key = seal.isEncrypted() ? seal.fileKey(header) : null;
  }

  byte[] encrypt(byte[] block, int plainLength) {
    try {
      return apply(Cipher.ENCRYPT_MODE, block, plainLength);
    } catch (GeneralSecurityException e) {
      throw new AssertionError("AES-GCM failed", e);
    }
  }

  /// Null if the block is not the next one that was written under this key and header.
  byte @Nullable [] decrypt(byte[] block, int plainLength) {
    if (key != null && block.length < TAG_BITS / Byte.SIZE) {
      return null;
    }
    try {
      return apply(Cipher.DECRYPT_MODE, block, plainLength);
    } catch (AEADBadTagException _) {
      return null;
    } catch (GeneralSecurityException e) {
      throw new AssertionError("AES-GCM failed", e);
    }
  }

  private byte[] apply(int mode, byte[] block, int plainLength) throws GeneralSecurityException {
    if (key == null) {
      return block;
    }
    if (cipher == null) {
      cipher = Cipher.getInstance("AES/GCM/NoPadding");
    }
    byte[] nonce = ByteBuffer.allocate(NONCE_BYTES).putInt(0).putLong(blocks++).array();
    cipher.init(mode, key, new GCMParameterSpec(TAG_BITS, nonce));
    cipher.updateAAD(ByteBuffer.allocate(Integer.BYTES).putInt(plainLength).array());
    return cipher.doFinal(block);
  }
}
