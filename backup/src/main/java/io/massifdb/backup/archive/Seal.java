package io.massifdb.backup.archive;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.massifdb.kvapi.admission.Work;
import io.massifdb.kvapi.archive.ArchiveException;
import io.massifdb.kvapi.archive.ArchiveException.Kind;
import io.massifdb.kvapi.archive.Destination;
import io.massifdb.kvapi.seam.RandomSource;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.text.Normalizer;
import java.util.Arrays;
import javax.crypto.Mac;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.PBEKeySpec;
import javax.crypto.spec.SecretKeySpec;
import org.jspecify.annotations.Nullable;

/// The key that encrypts the files of a chain of backups, or none. Immutable.
///
/// PBKDF2 derives the key from a passphrase. Every file begins with the [#label], which holds the
/// derivation's parameters and a value for checking the result.
public final class Seal {
  public static final Seal NONE = new Seal(new byte[0], new byte[0]);

  private static final int SALT_BYTES = 16;
  private static final int CHECK_BYTES = 16;
  private static final int KEY_BYTES = 32;
  static final int LABEL_BYTES = Integer.BYTES + SALT_BYTES + CHECK_BYTES;

  private static final int ITERATIONS = 250_000;

  /// Bounds the time that a file can make its reader spend.
  private static final int ITERATIONS_MAX = 4_000_000;

  private final byte[] label;
  private final byte[] key;

  private Seal(byte[] label, byte[] key) {
    this.label = label;
    this.key = key;
  }

  /// Derives a seal with a new salt. Deliberately takes a fraction of a second.
  public static Seal create(String passphrase, RandomSource random) {
    return create(passphrase, random, ITERATIONS);
  }

  static Seal create(String passphrase, RandomSource random, int iterations) {
    if (passphrase.isEmpty()) {
      throw new ArchiveException(Kind.INVALID, "the passphrase must not be empty");
    }
    byte[] salt = new byte[SALT_BYTES];
    random.nextBytes(salt);
    return derive(passphrase, salt, iterations);
  }

  /// The seal under which an existing file was written.
  public static Seal of(Destination destination, String name, @Nullable String passphrase) {
    Envelope file = Envelope.fetch(destination, name);
    byte[] label = file.label();
    Seal seal = NONE;
    if (passphrase != null && label.length == 0) {
      throw new ArchiveException(
          Kind.WRONG_PASSPHRASE,
          "backup file \"%s\" is not encrypted, but a passphrase was given".formatted(name));
    } else if (passphrase != null) {
      int iterations = ByteBuffer.wrap(label).getInt();
      if (iterations < 1 || iterations > ITERATIONS_MAX) {
        throw ArchiveException.damaged(name, "its key would take " + iterations + " iterations");
      }
      byte[] salt = Arrays.copyOfRange(label, Integer.BYTES, Integer.BYTES + SALT_BYTES);
      seal = derive(passphrase, salt, iterations);
    }
    seal.requireLabel(name, label);
    return seal;
  }

  public boolean isEncrypted() {
    return key.length > 0;
  }

  /// Holds the key: as secret as the passphrase, but for this chain only. Empty for none.
  public byte[] encode() {
    return ByteBuffer.allocate(label.length + key.length).put(label).put(key).array();
  }

  public static Seal decode(byte[] encoded) {
    if (encoded.length == 0) {
      return NONE;
    }
    if (encoded.length != LABEL_BYTES + KEY_BYTES) {
      throw new IllegalArgumentException("a seal of " + encoded.length + " bytes");
    }
    return new Seal(
        Arrays.copyOf(encoded, LABEL_BYTES),
        Arrays.copyOfRange(encoded, LABEL_BYTES, encoded.length));
  }

  /// Iterations (4), salt, check value; empty without encryption.
  byte[] label() {
    return label;
  }

  /// The caller has verified the file's checksum, so a mismatch is not disk corruption.
  void requireLabel(String name, byte[] found) {
    if (MessageDigest.isEqual(label, found)) {
      return;
    }
    if (found.length == 0) {
      throw ArchiveException.damaged(name, "it is not encrypted, unlike the rest of its backup");
    }
    throw new ArchiveException(
        Kind.WRONG_PASSPHRASE,
        isEncrypted()
            ? "the passphrase is not the one of backup file \"%s\"".formatted(name)
            : "backup file \"%s\" is encrypted: give its encryption_passphrase".formatted(name));
  }

  /// The key of the one file that has this header, whose random part no other file shares.
  SecretKeySpec fileKey(byte[] header) {
    return new SecretKeySpec(hmac(key, header), "AES");
  }

  private static Seal derive(String passphrase, byte[] salt, int iterations) {
    Work.takeSlot();
    // Systems differ in how they encode accented letters.
    char[] characters = Normalizer.normalize(passphrase, Normalizer.Form.NFC).toCharArray();
    byte[] key;
    try {
      key =
          SecretKeyFactory.getInstance("PBKDF2WithHmacSHA512")
              .generateSecret(new PBEKeySpec(characters, salt, iterations, KEY_BYTES * Byte.SIZE))
              .getEncoded();
    } catch (GeneralSecurityException e) {
      throw new AssertionError("the JDK lacks PBKDF2", e);
    }
    byte[] check = hmac(key, "check".getBytes(US_ASCII));
    ByteBuffer label = ByteBuffer.allocate(LABEL_BYTES);
    return new Seal(label.putInt(iterations).put(salt).put(check, 0, CHECK_BYTES).array(), key);
  }

  private static byte[] hmac(byte[] key, byte[] message) {
    try {
      Mac mac = Mac.getInstance("HmacSHA256");
      mac.init(new SecretKeySpec(key, "HmacSHA256"));
      return mac.doFinal(message);
    } catch (GeneralSecurityException e) {
      throw new AssertionError("the JDK lacks HMAC", e);
    }
  }

  @Override
  public String toString() {
    return isEncrypted() ? "encrypted" : "not encrypted";
  }
}
