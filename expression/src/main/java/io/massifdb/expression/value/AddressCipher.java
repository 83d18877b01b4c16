package io.massifdb.expression.value;

import java.security.GeneralSecurityException;
import java.util.concurrent.locks.ReentrantLock;
import javax.crypto.BadPaddingException;
import javax.crypto.Cipher;
import javax.crypto.IllegalBlockSizeException;
import javax.crypto.spec.SecretKeySpec;
import org.jspecify.annotations.Nullable;

/// Hides the key in a `ctid`, by the key wrap of RFC 5649. That is deterministic, and detects a
/// forged text. Thread-safe.
public final class AddressCipher {
  private static final String CIPHER = "AES/KWP/NoPadding";

  private final ReentrantLock lock = new ReentrantLock();
  private final Cipher sealing;
  private final Cipher opening;

  public AddressCipher(byte[] secret) {
    try {
      sealing = Cipher.getInstance(CIPHER);
      sealing.init(Cipher.ENCRYPT_MODE, new SecretKeySpec(secret, "AES"));
      opening = Cipher.getInstance(CIPHER);
      opening.init(Cipher.DECRYPT_MODE, new SecretKeySpec(secret, "AES"));
    } catch (GeneralSecurityException e) {
      throw new AssertionError("every JDK has " + CIPHER, e);
    }
  }

  public byte[] seal(byte[] plain) {
    lock.lock();
    try {
      return sealing.doFinal(plain);
    } catch (IllegalBlockSizeException | BadPaddingException e) {
      throw new AssertionError(CIPHER + " takes texts of any length", e);
    } finally {
      lock.unlock();
    }
  }

  /// Returns null for a text that was not sealed with this secret.
  public byte @Nullable [] open(byte[] sealed) {
    lock.lock();
    try {
      return opening.doFinal(sealed);
    } catch (IllegalBlockSizeException | BadPaddingException _) {
      return null;
    } finally {
      lock.unlock();
    }
  }
}
