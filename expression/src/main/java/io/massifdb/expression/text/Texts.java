package io.massifdb.expression.text;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.memory.Headroom;
import io.massifdb.expression.memory.LongLoop;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntUnaryOperator;

/// Operations on strings by PostgreSQL's rules for blanks, case and order.
public final class Texts {
  private Texts() {}

  public static String trim(String text) {
    int start = 0;
    int end = text.length();
    while (start < end && isSpace(text.charAt(start))) {
      LongLoop.turn(start++);
    }
    while (end > start && isSpace(text.charAt(end - 1))) {
      LongLoop.turn(end--);
    }
    return text.substring(start, end);
  }

  public static boolean isSpace(int c) {
    return c == ' ' || (c >= 9 && c <= 13);
  }

  public static String cutName(String text) {
    byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
    if (bytes.length < 64) {
      return text;
    }
    int end = 63;
    while ((bytes[end] & 0xc0) == 0x80) {
      end--;
    }
    return new String(bytes, 0, end, StandardCharsets.UTF_8);
  }

  public static String stripBlanks(String text) {
    int end = text.length();
    while (end > 0 && text.charAt(end - 1) == ' ') {
      end--;
    }
    return text.substring(0, end);
  }

  /// Order of the UTF-8 bytes, which is that of the code points.
  public static int compareText(String left, String right) {
    int common = Math.min(left.length(), right.length());
    for (int i = 0; i < common; i++) {
      char a = left.charAt(i);
      char b = right.charAt(i);
      if (a != b) {
        boolean surrogateA = Character.isSurrogate(a);
        return surrogateA == Character.isSurrogate(b)
            ? Character.compare(a, b)
            : surrogateA ? 1 : -1;
      }
    }
    return Integer.compare(left.length(), right.length());
  }

  public static List<String> split(String text, String delimiter) {
    List<String> parts = new ArrayList<>();
    int from = 0;
    for (int at = LongTexts.indexOf(text, delimiter, 0);
        at >= 0;
        at = LongTexts.indexOf(text, delimiter, from)) {
      Headroom.requireNext(parts.size());
      parts.add(text.substring(from, at));
      from = at + delimiter.length();
    }
    parts.add(text.substring(from));
    return parts;
  }

  /// Maps one character to one, as C.UTF-8 does: ß stays ß.
  public static String mapCase(String text, IntUnaryOperator mapping) {
    StringBuilder out = new StringBuilder(text.length());
    for (int at = 0, count = 0; at < text.length(); count++) {
      LongLoop.turn(count);
      int point = text.codePointAt(at);
      out.appendCodePoint(mapping.applyAsInt(point));
      at += Character.charCount(point);
    }
    return out.toString();
  }

  public static String lower(String text) {
    return mapCase(text, Character::toLowerCase);
  }

  public static String upper(String text) {
    return mapCase(text, Character::toUpperCase);
  }

  /// The words of a list that a source file spells as one text.
  public static List<String> words(String list) {
    return List.of(list.strip().split("\\s+"));
  }

  /// Returns a text whose Unicode escapes were decoded. Fails with this state if it holds half of a
  /// surrogate pair, which the JDK would encode as a question mark.
  public static String requirePaired(CharSequence decoded, SqlState state) {
    String text = decoded.toString();
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      if (Character.isSurrogate(c)
          && (++i == text.length() || !Character.isSurrogatePair(c, text.charAt(i)))) {
        throw new SqlException(state, "invalid Unicode surrogate pair");
      }
    }
    return text;
  }
}
