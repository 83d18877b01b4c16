package io.massifdb.expression.function.fuzzy;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.massifdb.expression.memory.LongLoop;
import io.massifdb.expression.text.SearchedText;
import java.util.regex.Pattern;
import org.apache.commons.codec.language.DoubleMetaphone;
import org.apache.commons.codec.language.Soundex;

/// Soundex and Double Metaphone.
final class PhoneticCodes {
  static final int SOUNDEX_LENGTH = 4;

  private static final char NO_LETTER = '-';
  private static final Pattern INNER_GIER = Pattern.compile("(?<!^)GIER(?=[^ ])");
  private static final DoubleMetaphone DOUBLE_METAPHONE = new DoubleMetaphone();

  private PhoneticCodes() {}

  static boolean isLetter(int upper) {
    return upper >= 'A' && upper <= 'Z';
  }

  /// PostgreSQL's older codes read bytes and know only the letters of ASCII. This returns one
  /// character for each byte, with those letters in upper case.
  static String upperBytes(String text) {
    byte[] bytes = text.getBytes(UTF_8);
    for (int i = 0; i < bytes.length; i++) {
      LongLoop.turn(i);
      if (bytes[i] >= 'a' && bytes[i] <= 'z') {
        bytes[i] = (byte) (bytes[i] - 'a' + 'A');
      }
    }
    return new String(bytes, ISO_8859_1);
  }

  /// Unlike in Commons Codec, any character separates two consonants of the same sound.
  static String soundex(String text) {
    String word = upperBytes(text);
    StringBuilder code = new StringBuilder();
    char previous = ' ';
    for (int i = 0; i < word.length() && code.length() < SOUNDEX_LENGTH; i++) {
      LongLoop.turn(i);
      char letter = word.charAt(i);
      char digit =
          isLetter(letter) ? Soundex.US_ENGLISH_MAPPING_STRING.charAt(letter - 'A') : letter;
      if (isLetter(letter) && code.isEmpty()) {
        code.append(letter);
      } else if (isLetter(letter) && digit != previous && digit != '0') {
        code.append(digit);
      }
      previous = digit;
    }
    return code.isEmpty() ? "" : code + "0".repeat(SOUNDEX_LENGTH - code.length());
  }

  /// The changes to the word and to the code make Commons Codec answer as PostgreSQL does.
  static String doubleMetaphone(String text, boolean alternate) {
    char[] bytes = upperBytes(text).toCharArray();
    for (int i = 0; i < bytes.length; i++) {
      LongLoop.turn(i);
      // The library would trim the word, and would take some bytes for letters in lower case.
      if ((i == 0 && bytes[i] <= ' ') || bytes[i] >= 'ß') {
        bytes[i] = NO_LETTER;
      }
    }
    String word = new String(bytes);
    if (!word.isEmpty() && word.charAt(word.length() - 1) <= ' ') {
      word += NO_LETTER;
    }
    // PostgreSQL codes this W twice: as an initial, and as part of the Polish ending.
    if (word.startsWith("WICZ") || word.startsWith("WITZ")) {
      word = "WA" + word;
    }
    // PostgreSQL takes GIER for French only at the end of a word.
    word = INNER_GIER.matcher(SearchedText.of(word)).replaceAll("GIIR");
    String code = DOUBLE_METAPHONE.doubleMetaphone(word, alternate);
    // The library gives a blank for a final J that is silent.
    return code == null ? "" : code.strip();
  }
}
