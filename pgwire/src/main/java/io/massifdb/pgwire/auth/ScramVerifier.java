package io.massifdb.pgwire.auth;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.Base64;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.crypto.Mac;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.PBEKeySpec;
import javax.crypto.spec.SecretKeySpec;

/// The stored form of a password (RFC 5802, RFC 7677): enough to check it, but not to log in. Its
/// text is as in PostgreSQL: `SCRAM-SHA-256$iterations:salt$StoredKey:ServerKey`, with the parts in
/// base 64.
public record ScramVerifier(int iterations, byte[] salt, byte[] storedKey, byte[] serverKey) {
  static final int ITERATIONS = 4096;
  private static final int KEY_BYTES = 32;
  private static final Pattern TEXT =
      Pattern.compile(
          "SCRAM-SHA-256\\$(\\d+):([A-Za-z0-9+/=]+)\\$([A-Za-z0-9+/=]+):([A-Za-z0-9+/=]+)");

  static ScramVerifier of(String password, byte[] salt) {
    return of(password, salt, ITERATIONS);
  }

  static ScramVerifier of(String password, byte[] salt, int iterations) {
    return derive(SaslPrep.prepare(password), salt, iterations);
  }

  /// Stands in for the verifier of a user who has none; no password matches it.
  public static ScramVerifier mock(byte[] salt) {
    return new ScramVerifier(ITERATIONS, salt, new byte[KEY_BYTES], new byte[KEY_BYTES]);
  }

  private static ScramVerifier derive(String prepared, byte[] salt, int iterations) {
    byte[] salted = saltedPassword(prepared, salt, iterations);
    byte[] clientKey = hmac(salted, "Client Key".getBytes(UTF_8));
    return new ScramVerifier(
        iterations, salt, sha256(clientKey), hmac(salted, "Server Key".getBytes(UTF_8)));
  }

  /// Empty unless every part is well-formed.
  public static Optional<ScramVerifier> parse(String text) {
    Matcher matcher = TEXT.matcher(text);
    if (!matcher.matches()) {
      return Optional.empty();
    }
    Base64.Decoder base64 = Base64.getDecoder();
    try {
      return Optional.of(
              new ScramVerifier(
                  Integer.parseInt(matcher.group(1)),
                  base64.decode(matcher.group(2)),
                  base64.decode(matcher.group(3)),
                  base64.decode(matcher.group(4))))
          .filter(it -> it.iterations > 0)
          .filter(it -> it.storedKey.length == KEY_BYTES && it.serverKey.length == KEY_BYTES);
    } catch (IllegalArgumentException _) {
      return Optional.empty();
    }
  }

  /// Whether this was derived from the prepared password.
  boolean isOf(String prepared) {
    return MessageDigest.isEqual(derive(prepared, salt, iterations).storedKey, storedKey);
  }

  String text() {
    Base64.Encoder base64 = Base64.getEncoder();
    return "SCRAM-SHA-256$%d:%s$%s:%s"
        .formatted(
            iterations,
            base64.encodeToString(salt),
            base64.encodeToString(storedKey),
            base64.encodeToString(serverKey));
  }

  private static byte[] saltedPassword(String prepared, byte[] salt, int iterations) {
    try {
      PBEKeySpec spec = new PBEKeySpec(prepared.toCharArray(), salt, iterations, 256);
      return SecretKeyFactory.getInstance("PBKDF2WithHmacSHA256").generateSecret(spec).getEncoded();
    } catch (GeneralSecurityException e) {
      throw new AssertionError("every JDK has PBKDF2WithHmacSHA256", e);
    }
  }

  static byte[] hmac(byte[] key, byte[] content) {
    try {
      Mac mac = Mac.getInstance("HmacSHA256");
      mac.init(new SecretKeySpec(key, "HmacSHA256"));
      return mac.doFinal(content);
    } catch (GeneralSecurityException e) {
      throw new AssertionError("every JDK has HmacSHA256", e);
    }
  }

  static byte[] sha256(byte[] content) {
    try {
      return MessageDigest.getInstance("SHA-256").digest(content);
    } catch (GeneralSecurityException e) {
      throw new AssertionError("every JDK has SHA-256", e);
    }
  }
}
