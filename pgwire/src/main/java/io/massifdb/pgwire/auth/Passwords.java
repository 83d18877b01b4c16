package io.massifdb.pgwire.auth;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.security.MessageDigest;
import java.text.Normalizer;
import org.jspecify.annotations.Nullable;

/// Turns passwords into what the catalog stores, and checks them against it.
public final class Passwords {
  public static final int SALT_BYTES = 16;

  /// A user chooses the iterations of a verifier; the server computes no more than these.
  private static final int ITERATIONS_MAX = 1_000_000;

  private Passwords() {}

  /// The SCRAM verifier of a password. As in PostgreSQL, a text that already is a SCRAM verifier or
  /// an MD5 hash is kept.
  ///
  /// @param salt fresh random bytes
  public static String verifier(String password, byte[] salt) {
    return verifier(password, salt, ScramVerifier.ITERATIONS);
  }

  public static String verifier(String password, byte[] salt, int iterations) {
    return isMd5(password) || ScramVerifier.parse(password).isPresent()
        ? password
        : ScramVerifier.of(password, salt, iterations).text();
  }

  public static boolean isMd5(@Nullable String stored) {
    return stored != null && Md5Password.isHash(stored);
  }

  /// Whether the text of a PASSWORD clause is the empty password, in clear or hashed.
  public static boolean isEmpty(String text, String user) {
    return text.isEmpty()
        || ((isMd5(text) || ScramVerifier.parse(text).isPresent()) && matches(text, user, ""));
  }

  /// Checks a cleartext password. Takes equally long for a user without a stored password.
  public static boolean matches(@Nullable String stored, String user, String password) {
    ScramVerifier verifier = stored == null ? null : ScramVerifier.parse(stored).orElse(null);
    boolean usable = verifier != null && verifier.iterations() <= ITERATIONS_MAX;
    ScramVerifier checked =
        verifier != null && usable ? verifier : ScramVerifier.mock(new byte[SALT_BYTES]);
    // Verifiers in data of format versions 1 and 2 may be of the password's NFKC form.
    boolean right =
        checked.isOf(SaslPrep.prepare(password))
            || checked.isOf(Normalizer.normalize(password, Normalizer.Form.NFKC));
    if (stored != null && isMd5(stored)) {
      return MessageDigest.isEqual(
          stored.getBytes(UTF_8), Md5Password.hash(password, user).getBytes(UTF_8));
    }
    return usable && right;
  }
}
