package io.massifdb.expression.function.crypto;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import java.util.Base64;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.commons.codec.digest.Md5Crypt;
import org.apache.commons.codec.digest.Sha2Crypt;
import org.apache.commons.codec.digest.UnixCrypt;
import org.bouncycastle.crypto.generators.OpenBSDBCrypt;
import org.jspecify.annotations.Nullable;

/// `crypt` and `gen_salt`.
final class PasswordHashes {
  private static final String BASE64 =
      "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/";
  private static final String BCRYPT64 = "./" + BASE64.substring(0, 62);
  private static final Pattern BCRYPT =
      Pattern.compile("\\$(2[aby])\\$(0[4-9]|[12][0-9]|3[01])\\$([./A-Za-z0-9]{22})");

  /// The library cannot be interrupted, and each step doubles its time.
  private static final int COST_MAX = 16;

  /// The hash reads the password about two thousand times, and cannot be cancelled.
  private static final int MD5_BYTES_MAX = 1 << 16;

  private static final Pattern SHA_CRYPT =
      Pattern.compile(
          "\\$[56]\\$(?:rounds=([0-9]{1,9})\\$)?(?:[./A-Za-z0-9]{16}|[./A-Za-z0-9]{1,15}(?=\\$|\\z))");

  private static final int SHA_ROUNDS = 5000;

  /// The most bytes that a SHA hash may read, since it cannot be cancelled either.
  private static final long SHA_WORK_MAX = 1 << 29;

  private PasswordHashes() {}

  static String crypt(String password, String salt) {
    byte[] bytes = password.getBytes(UTF_8);
    if (salt.startsWith("$2")) {
      return bcrypt(bytes, salt);
    }
    if (salt.startsWith("$5$") || salt.startsWith("$6$")) {
      return shaCrypt(bytes, salt);
    }
    if (salt.startsWith("$1$") && bytes.length > MD5_BYTES_MAX) {
      throw new SqlException(
          SqlState.PROGRAM_LIMIT_EXCEEDED,
          "a password for an MD5 hash can have at most " + MD5_BYTES_MAX + " bytes");
    }
    if (salt.startsWith("_")) {
      throw extendedDes();
    }
    try {
      return salt.startsWith("$1$") ? Md5Crypt.md5Crypt(bytes, salt) : UnixCrypt.crypt(bytes, salt);
    } catch (IllegalArgumentException _) {
      throw invalidSalt();
    }
  }

  private static String bcrypt(byte[] password, String salt) {
    Matcher parts = BCRYPT.matcher(salt);
    if (!parts.lookingAt()) {
      throw invalidSalt();
    }
    int cost = Integer.parseInt(parts.group(2));
    if (cost > COST_MAX) {
      throw new SqlException(
          SqlState.PROGRAM_LIMIT_EXCEEDED,
          "the cost of a Blowfish hash can be at most " + COST_MAX);
    }
    BouncyCastle.requireBcrypt();
    return OpenBSDBCrypt.generate(
        parts.group(1),
        password,
        Base64.getDecoder().decode(translate(parts.group(3), BCRYPT64, BASE64)),
        cost);
  }

  private static String shaCrypt(byte[] password, String salt) {
    Matcher parts = SHA_CRYPT.matcher(salt);
    if (!parts.lookingAt()) {
      throw invalidSalt();
    }
    long rounds = parts.group(1) == null ? SHA_ROUNDS : Long.parseLong(parts.group(1));
    // Each round reads the password, and so does a first step for each byte of it.
    if ((rounds + password.length) * (password.length + 64) > SHA_WORK_MAX) {
      throw new SqlException(
          SqlState.PROGRAM_LIMIT_EXCEEDED,
          "a SHA hash of this password with " + rounds + " rounds would take too long");
    }
    return salt.startsWith("$5$")
        ? Sha2Crypt.sha256Crypt(password, parts.group())
        : Sha2Crypt.sha512Crypt(password, parts.group());
  }

  private static @Nullable String shaSalt(int id, int rounds, String letters) {
    return rounds == 0 || (rounds >= 1000 && rounds <= 999_999_999)
        ? "$"
            + id
            + "$rounds="
            + (rounds == 0 ? SHA_ROUNDS : rounds)
            + "$"
            + letters.substring(0, 16)
        : null;
  }

  /// @param rounds 0 for the algorithm's default
  /// @param random 16 bytes
  static String salt(String algorithm, int rounds, byte[] random) {
    String letters =
        translate(Base64.getEncoder().withoutPadding().encodeToString(random), BASE64, BCRYPT64);
    String salt =
        switch (algorithm.toLowerCase(Locale.ROOT)) {
          case "bf" ->
              rounds == 0 || (rounds >= 4 && rounds <= 31)
                  ? String.format(Locale.ROOT, "$2a$%02d$%s", rounds == 0 ? 6 : rounds, letters)
                  : null;
          case "md5" -> "$1$" + letters.substring(0, 8);
          case "sha256crypt" -> shaSalt(5, rounds, letters);
          case "sha512crypt" -> shaSalt(6, rounds, letters);
          case "des" -> letters.substring(0, 2);
          case "xdes" -> throw extendedDes();
          default ->
              throw new SqlException(
                  SqlState.INVALID_PARAMETER_VALUE, "gen_salt: Unknown salt algorithm");
        };
    if (salt == null) {
      throw new SqlException(
          SqlState.INVALID_PARAMETER_VALUE, "gen_salt: Incorrect number of rounds");
    }
    return salt;
  }

  private static String translate(String text, String from, String to) {
    StringBuilder out = new StringBuilder();
    text.chars().forEach(it -> out.append(to.charAt(from.indexOf(it))));
    return out.toString();
  }

  private static SqlException invalidSalt() {
    return new SqlException(SqlState.INVALID_PARAMETER_VALUE, "invalid salt");
  }

  private static SqlException extendedDes() {
    return new SqlException(
        SqlState.FEATURE_NOT_SUPPORTED, "the password hash xdes is not supported");
  }
}
