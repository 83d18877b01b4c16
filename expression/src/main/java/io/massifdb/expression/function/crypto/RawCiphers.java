package io.massifdb.expression.function.crypto;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import java.security.GeneralSecurityException;
import java.util.Arrays;
import java.util.Locale;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.crypto.Cipher;
import javax.crypto.spec.IvParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/// `encrypt` and `decrypt`, on the JDK's ciphers. Keys and vectors are cut or filled up with zeros.
final class RawCiphers {
  private static final Pattern TYPE =
      Pattern.compile(
          "(aes|rijndael|bf|blowfish|des|3des)(?:-(cbc|ecb|cfb))?(?:/pad:(pkcs|none))?");

  private RawCiphers() {}

  static byte[] run(boolean encrypts, byte[] data, byte[] key, byte[] vector, String type) {
    Matcher parts = TYPE.matcher(type.toLowerCase(Locale.ROOT));
    if (!parts.matches()
        || ("cfb".equals(parts.group(2)) && !parts.group(1).matches("aes|rijndael"))) {
      throw new SqlException(
          SqlState.INVALID_PARAMETER_VALUE,
          "Cannot use \"" + type + "\": No such cipher algorithm");
    }
    SecretKeySpec secret =
        switch (parts.group(1)) {
          case "bf", "blowfish" ->
              new SecretKeySpec(Arrays.copyOf(key, Math.clamp(key.length, 1, 56)), "Blowfish");
          case "des" -> new SecretKeySpec(Arrays.copyOf(key, 8), "DES");
          case "3des" -> new SecretKeySpec(Arrays.copyOf(key, 24), "DESede");
          default ->
              new SecretKeySpec(
                  Arrays.copyOf(key, Math.clamp((key.length + 7) / 8 * 8L, 16, 32)), "AES");
        };
    String mode = Objects.requireNonNullElse(parts.group(2), "cbc");
    boolean chained = !mode.equals("ecb");
    boolean padded = !"none".equals(parts.group(3)) && !mode.equals("cfb");
    try {
      Cipher cipher =
          Cipher.getInstance(
              secret.getAlgorithm()
                  + "/"
                  + mode.toUpperCase(Locale.ROOT)
                  + (padded ? "/PKCS5Padding" : "/NoPadding"));
      cipher.init(
          encrypts ? Cipher.ENCRYPT_MODE : Cipher.DECRYPT_MODE,
          secret,
          chained ? new IvParameterSpec(Arrays.copyOf(vector, cipher.getBlockSize())) : null);
      return cipher.doFinal(data);
    } catch (GeneralSecurityException _) {
      throw new SqlException(
          CryptoFunctions.FAILED,
          encrypts ? "encrypt error: Encryption failed" : "decrypt error: Decryption failed");
    }
  }
}
