package io.massifdb.kvapi.encryption;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.massifdb.kvapi.seam.RandomSource;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.Optional;
import javax.crypto.Cipher;
import javax.crypto.IllegalBlockSizeException;
import javax.crypto.spec.SecretKeySpec;

/// An AES-256 key that encrypts only other keys, with AES-KW (RFC 3394): a store key or a data key.
/// Immutable. It prints as its id.
public final class WrappingKey {
  public static final int BYTES = 32;

  /// AES-KW adds 8 bytes, with which it detects a wrong key and damage.
  public static final int WRAPPED_BYTES = BYTES + 8;

  private final SecretKeySpec key;
  private final long id;

  public WrappingKey(byte[] bytes) {
    if (bytes.length != BYTES) {
      throw new IllegalArgumentException("a key of " + bytes.length + " bytes");
    }
    this.key = new SecretKeySpec(bytes, "AES");
    try {
      MessageDigest digest = MessageDigest.getInstance("SHA-256");
      digest.update("massif key id".getBytes(US_ASCII));
      this.id = ByteBuffer.wrap(digest.digest(bytes)).getLong();
    } catch (GeneralSecurityException e) {
      throw new AssertionError("the JDK lacks SHA-256", e);
    }
  }

  public static WrappingKey generate(RandomSource random) {
    byte[] bytes = new byte[BYTES];
    random.nextBytes(bytes);
    return new WrappingKey(bytes);
  }

  /// A hash of the key, which may be stored and shown.
  public long id() {
    return id;
  }

  /// Returns an id as people see it.
  public static String text(long id) {
    return HexFormat.of().toHexDigits(id);
  }

  public byte[] wrap(WrappingKey other) {
    return wrap(other.key.getEncoded());
  }

  byte[] wrap(byte[] plain) {
    try {
      return cipher(Cipher.ENCRYPT_MODE).doFinal(plain);
    } catch (GeneralSecurityException e) {
      throw new AssertionError("AES-KW failed", e);
    }
  }

  /// Returns empty if this key did not wrap the bytes.
  public Optional<byte[]> unwrap(byte[] wrapped) {
    try {
      return Optional.of(cipher(Cipher.DECRYPT_MODE).doFinal(wrapped));
    } catch (IllegalBlockSizeException _) {
      // The JDK reports a failed integrity check this way.
      return Optional.empty();
    } catch (GeneralSecurityException e) {
      throw new AssertionError("AES-KW failed", e);
    }
  }

  private Cipher cipher(int mode) throws GeneralSecurityException {
    Cipher cipher = Cipher.getInstance("AES/KW/NoPadding");
    cipher.init(mode, key);
    return cipher;
  }

  @Override
  public String toString() {
    return text(id);
  }
}
