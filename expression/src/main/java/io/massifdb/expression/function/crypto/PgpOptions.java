package io.massifdb.expression.function.crypto;

import io.massifdb.expression.SqlException;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/// The options of the `pgp_` functions, as OpenPGP's numbers.
record PgpOptions(Map<String, String> given) {
  private static final Pattern OPTION =
      Pattern.compile(
          "(?:s2k-)?cipher-algo=(?:3des|cast5|bf|blowfish|aes|aes128|aes192|aes256)|compress-algo=[012]|compress-level=[0-9]"
              + "|(?:convert-crlf|disable-mdc|sess-key|unicode-mode)=[01]|s2k-mode=[013]|s2k-count=[0-9]{4,8}"
              + "|s2k-digest-algo=(?:md5|sha1|sha256|sha384|sha512)");

  static PgpOptions parse(String text) {
    Map<String, String> given = new HashMap<>();
    for (String option :
        text.isBlank()
            ? new String[0]
            : text.toLowerCase(Locale.ROOT).replaceAll("\\s", "").split(",", -1)) {
      if (!OPTION.matcher(option).matches()) {
        throw new SqlException(CryptoFunctions.FAILED, "Illegal argument to function");
      }
      given.put(
          option.substring(0, option.indexOf('=')), option.substring(option.indexOf('=') + 1));
    }
    return new PgpOptions(given);
  }

  int number(String name, int otherwise) {
    String value = given.get(name);
    return value == null ? otherwise : Integer.parseInt(value);
  }

  boolean isOn(String name) {
    return number(name, 0) != 0;
  }

  int cipher() {
    return switch (given.getOrDefault("cipher-algo", "aes")) {
      case "3des" -> 2;
      case "cast5" -> 3;
      case "bf", "blowfish" -> 4;
      case "aes192" -> 8;
      case "aes256" -> 9;
      default -> 7;
    };
  }

  int digest() {
    return switch (given.getOrDefault("s2k-digest-algo", "sha1")) {
      case "md5" -> 1;
      case "sha256" -> 8;
      case "sha384" -> 9;
      case "sha512" -> 10;
      default -> 2;
    };
  }

  /// Returns the smallest OpenPGP count code that covers `s2k-count` bytes.
  int countCode() {
    int wanted = number("s2k-count", 65_536);
    return IntStream.range(0, 255)
        .filter(code -> (16 + (code & 15)) << ((code >> 4) + 6) >= wanted)
        .findFirst()
        .orElse(255);
  }
}
