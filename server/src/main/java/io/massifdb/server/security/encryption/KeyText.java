package io.massifdb.server.security.encryption;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.massifdb.kvapi.encryption.EncryptionException;
import io.massifdb.kvapi.encryption.WrappingKey;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.regex.Pattern;

/// Store keys as a file holds them or a command prints them: one on each line, in hexadecimal or
/// Base64, and the last one perhaps as its 32 bytes. No message quotes the content.
final class KeyText {
  static final int BYTES_MAX = 64 << 10;

  private static final Pattern HEXADECIMAL = Pattern.compile("[0-9a-fA-F]{64}");
  private static final Pattern BASE64 = Pattern.compile("[A-Za-z0-9+/]{43}=");

  private KeyText() {}

  static byte[] encode(byte[] key) {
    return (HexFormat.of().formatHex(key) + "\n").getBytes(US_ASCII);
  }

  /// Whether a key stands where the name of a file or a program belongs.
  static boolean holdsKey(String text) {
    return HEXADECIMAL.matcher(text).find() || BASE64.matcher(text).find();
  }

  /// Returns at least one key.
  ///
  /// @param origin what the content is, for messages
  static List<WrappingKey> decode(byte[] content, String origin) throws EncryptionException {
    if (content.length > BYTES_MAX) {
      throw new EncryptionException(origin + " is too long to be a list of keys");
    }
    List<WrappingKey> keys = new ArrayList<>();
    int number = 0;
    // Joining two files leaves a byte order mark in the middle.
    for (String written : text(content).replace("\uFEFF", "").lines().toList()) {
      String line = written.strip();
      number++;
      if (HEXADECIMAL.matcher(line).matches()) {
        keys.add(new WrappingKey(HexFormat.of().parseHex(line)));
      } else if (BASE64.matcher(line).matches()) {
        keys.add(new WrappingKey(Base64.getDecoder().decode(line)));
      } else if (!line.isEmpty() && !line.startsWith("#")) {
        throw new EncryptionException(
            ("line %d of %s is not a key of 32 bytes, as 64 hexadecimal digits or in Base64;"
                    + " `massif node generate-key FILE` makes one")
                .formatted(number, origin));
      }
    }
    if (keys.isEmpty()) {
      throw new EncryptionException(origin + " holds no key");
    }
    return keys;
  }

  /// A rotation appends the old file to the line of the new key, so behind any line the content may
  /// go on as a raw key, or in UTF-16, as Windows PowerShell saves text.
  private static String text(byte[] content) {
    for (int at = 0; at < content.length; at++) {
      if (at > 0 && content[at - 1] != '\n') {
        continue;
      }
      if (content.length - at == WrappingKey.BYTES) {
        byte[] raw = Arrays.copyOfRange(content, at, content.length);
        String before = new String(content, 0, at, UTF_8);
        // A comment in another encoding must never become the first key.
        if (!isText(raw) && (at == 0 || hasKeyLine(before))) {
          return before + HexFormat.of().formatHex(raw);
        }
      }
      if (isUtf16(content, at)) {
        return new String(content, 0, at, UTF_8)
            + new String(content, at, content.length - at, UTF_16);
      }
    }
    return new String(content, UTF_8);
  }

  private static boolean hasKeyLine(String text) {
    return text.lines().anyMatch(line -> !line.strip().startsWith("#") && holdsKey(line));
  }

  private static boolean isUtf16(byte[] content, int at) {
    return content.length - at >= 2
        && ((content[at] == (byte) 0xFF && content[at + 1] == (byte) 0xFE)
            || (content[at] == (byte) 0xFE && content[at + 1] == (byte) 0xFF));
  }

  /// A password or a short key of 32 bytes must not pass for a key. Random bytes are as good as
  /// never valid UTF-8.
  private static boolean isText(byte[] content) {
    return new String(content, UTF_8).indexOf('\uFFFD') < 0;
  }
}
