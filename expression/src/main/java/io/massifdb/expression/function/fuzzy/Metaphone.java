package io.massifdb.expression.function.fuzzy;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;

/// Lawrence Philips's Metaphone, in the variant that PostgreSQL has. That of Commons Codec treats
/// CH, GH, MB and several other groups differently.
final class Metaphone {
  private static final int BYTES_MAX = 255;
  private static final String VOWELS = "AEIOU";
  private static final String SOFTENING = "EIY";

  private final String word;
  private int at;

  private Metaphone(String word) {
    this.word = word;
  }

  static String of(String text, int length) {
    if (text.isEmpty()) {
      return "";
    }
    if (text.length() > BYTES_MAX || text.getBytes(UTF_8).length > BYTES_MAX) {
      throw tooLong("argument");
    }
    if (length > BYTES_MAX) {
      throw tooLong("output");
    }
    if (length <= 0) {
      throw new SqlException(new SqlState("2200F"), "output cannot be empty string");
    }
    return new Metaphone(PhoneticCodes.upperBytes(text)).code(length);
  }

  private static SqlException tooLong(String what) {
    return new SqlException(
        SqlState.INVALID_PARAMETER_VALUE,
        what + " exceeds the maximum length of " + BYTES_MAX + " bytes");
  }

  private String code(int length) {
    while (at < word.length() && !isLetter(0)) {
      at++;
    }
    StringBuilder code = new StringBuilder(initial());
    for (; at < word.length() && code.length() < length; at++) {
      if (letter(0) != letter(-1) || letter(0) == 'C') {
        code.append(sound());
      }
    }
    return code.substring(0, Math.min(length, code.length()));
  }

  /// Consumes the letters that sound differently at the start of a word.
  private String initial() {
    if (has(0, "AE") || (isAmong(0, "GKP") && letter(1) == 'N') || has(0, "WR") || has(0, "WH")) {
      return skipping(2, String.valueOf(letter(1)));
    }
    if (letter(0) == 'W' && isAmong(1, VOWELS)) {
      return skipping(2, "W");
    }
    if (letter(0) == 'X') {
      return skipping(1, "S");
    }
    return isAmong(0, VOWELS) ? skipping(1, String.valueOf(letter(0))) : "";
  }

  /// The sound of the current letter. It may consume further ones.
  private String sound() {
    return switch (letter(0)) {
      case 'B' -> letter(-1) == 'M' ? "" : "B";
      case 'C' -> soundOfC();
      case 'D' -> letter(1) == 'G' && isAmong(2, SOFTENING) ? skipping(1, "J") : "T";
      case 'G' -> soundOfG();
      case 'H' -> isAmong(1, VOWELS) && !isAmong(-1, "CGPST") ? "H" : "";
      case 'K' -> letter(-1) == 'C' ? "" : "K";
      case 'P' -> letter(1) == 'H' ? "F" : "P";
      case 'Q' -> "K";
      case 'S' -> soundOfS();
      case 'T' -> soundOfT();
      case 'V' -> "F";
      case 'W', 'Y' -> isAmong(1, VOWELS) ? String.valueOf(letter(0)) : "";
      case 'X' -> "KS";
      case 'Z' -> "S";
      case 'F', 'J', 'L', 'M', 'N', 'R' -> String.valueOf(letter(0));
      default -> "";
    };
  }

  private String soundOfC() {
    if (isAmong(1, SOFTENING)) {
      return has(1, "IA") ? "X" : letter(-1) == 'S' ? "" : "S";
    }
    return letter(1) == 'H' ? skipping(1, letter(2) == 'R' || letter(-1) == 'S' ? "K" : "X") : "K";
  }

  private String soundOfG() {
    if (letter(1) == 'H') {
      return isAmong(-3, "BDH") || letter(-4) == 'H' ? "" : skipping(1, "F");
    }
    if (letter(1) == 'N') {
      return !isLetter(2) || has(2, "ED") ? "" : "K";
    }
    return isAmong(1, SOFTENING) ? "J" : "K";
  }

  private String soundOfS() {
    if (has(1, "IO") || has(1, "IA")) {
      return "X";
    }
    return letter(1) == 'H' ? skipping(1, "X") : has(1, "CHW") ? skipping(2, "X") : "S";
  }

  private String soundOfT() {
    if (has(1, "IO") || has(1, "IA")) {
      return "X";
    }
    return letter(1) == 'H' ? skipping(1, "0") : "T";
  }

  private String skipping(int letters, String sound) {
    at += letters;
    return sound;
  }

  /// A blank stands for the places before and behind the word.
  private char letter(int offset) {
    return at + offset >= 0 && at + offset < word.length() ? word.charAt(at + offset) : ' ';
  }

  private boolean isLetter(int offset) {
    return PhoneticCodes.isLetter(letter(offset));
  }

  private boolean isAmong(int offset, String letters) {
    return letters.indexOf(letter(offset)) >= 0;
  }

  private boolean has(int offset, String letters) {
    return word.startsWith(letters, at + offset);
  }
}
