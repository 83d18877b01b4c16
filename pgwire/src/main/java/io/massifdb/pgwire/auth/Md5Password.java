package io.massifdb.pgwire.auth;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.regex.Pattern;

/// PostgreSQL's older password hash, which arrives with dumps of roles.
public final class Md5Password {
  private static final String PREFIX = "md5";
  private static final Pattern TEXT = Pattern.compile("md5[0-9a-f]{32}");

  private Md5Password() {}

  public static boolean isHash(String text) {
    return TEXT.matcher(text).matches();
  }

  static String hash(String password, String user) {
    return digest(password, user.getBytes(UTF_8));
  }

  /// The content of the password message from a client that knows the password.
  public static byte[] response(String hash, byte[] salt) {
    return (digest(hash.substring(PREFIX.length()), salt) + '\0').getBytes(UTF_8);
  }

  private static String digest(String text, byte[] salt) {
    try {
      MessageDigest md5 = MessageDigest.getInstance("MD5");
      md5.update(text.getBytes(UTF_8));
      return PREFIX + HexFormat.of().formatHex(md5.digest(salt));
    } catch (NoSuchAlgorithmException e) {
      throw new AssertionError("every JDK has MD5", e);
    }
  }
}
