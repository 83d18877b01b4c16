package io.massifdb.server.login;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.massifdb.cluster.meta.MetaEntries;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.seam.RandomSource;
import io.massifdb.pgwire.auth.Passwords;
import java.security.GeneralSecurityException;
import java.util.Arrays;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.jspecify.annotations.Nullable;

/// Salts for users who do not exist. They derive from a random secret in the system range, so that
/// they look like stored salts on every node and after every restart. Thread-safe.
final class MockSalts {
  private static final Key SECRET = Key.of(0x01, 0x42);
  private static final String ALGORITHM = "HmacSHA256";

  private final MetaEntries entries;
  private final RandomSource random;
  private volatile @Nullable SecretKeySpec secret;

  MockSalts(MetaEntries entries, RandomSource random) {
    this.entries = entries;
    this.random = random;
  }

  byte[] of(String user) {
    try {
      Mac mac = Mac.getInstance(ALGORITHM);
      mac.init(secret());
      return Arrays.copyOf(mac.doFinal(user.getBytes(UTF_8)), Passwords.SALT_BYTES);
    } catch (GeneralSecurityException e) {
      throw new AssertionError("every JDK has " + ALGORITHM, e);
    }
  }

  /// Reads the secret once.
  SecretKeySpec secret() {
    SecretKeySpec known = secret;
    if (known == null) {
      known = new SecretKeySpec(entries.secret(SECRET, random), ALGORITHM);
      secret = known;
    }
    return known;
  }
}
