package io.massifdb.expression.json;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.memory.Headroom;
import io.massifdb.expression.memory.LongLoop;
import io.massifdb.expression.text.LongTexts;
import io.massifdb.expression.text.Texts;
import io.massifdb.expression.value.NumberText;
import io.massifdb.expression.value.Numeric;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Reads JSON text into plain Java values (Map, List, String, Numeric, Boolean, and [#NULL]) and
/// writes them in the canonical form of jsonb: keys ordered by length, then bytes; one blank behind
/// `,` and `:`.
public final class JsonText {
  public enum Null {
    NULL
  }

  public static final Null NULL = Null.NULL;

  private static final int DEPTH_MAX = 1000;

  private final String text;

  private enum Purpose {
    VALUE,
    /// A document of a row, in which a string may have a zero byte.
    STORED,
    /// The input of the type json, which keeps any escape as it was written.
    INPUT,
    /// Only the syntax counts, so a number may have any size.
    SYNTAX,
    UNIQUE_KEYS
  }

  private final Purpose purpose;
  private final LongLoop loop = new LongLoop();
  private int at;
  private int values;

  private JsonText(String text, Purpose purpose) {
    this.purpose = purpose;
    this.text = text;
  }

  /// As [#parse], but its strings may hold halves of surrogate pairs.
  public static Object check(String text) {
    return parse(text, Purpose.INPUT);
  }

  /// Checks the syntax for IS JSON, and returns the [#typeName] of the whole.
  ///
  /// @param unique whether to raise 22030 if an object has a key twice
  public static String validate(String text, boolean unique) {
    return typeName(parse(text, unique ? Purpose.UNIQUE_KEYS : Purpose.SYNTAX));
  }

  public static String canonical(String text) {
    return write(parse(text));
  }

  public static Object parse(String text) {
    return parse(text, Purpose.VALUE);
  }

  /// As [#parse], for comparing and indexing. A row may have been stored with `\\u0000` in its
  /// jsonb, and must still be found, changed and deleted.
  public static Object stored(String text) {
    return parse(text, Purpose.STORED);
  }

  private static Object parse(String text, Purpose purpose) {
    JsonText reader = new JsonText(text, purpose);
    Object value = reader.value(0);
    reader.skipSpace();
    if (reader.at < text.length()) {
      throw reader.invalid();
    }
    return value;
  }

  public static Map<String, Object> newObject() {
    return new TreeMap<>(JsonText::compareKeys);
  }

  private static int compareKeys(String left, String right) {
    byte[] a = left.getBytes(StandardCharsets.UTF_8);
    byte[] b = right.getBytes(StandardCharsets.UTF_8);
    return a.length != b.length
        ? Integer.compare(a.length, b.length)
        : Arrays.compareUnsigned(a, b);
  }

  private SqlException invalid() {
    String detail =
        at >= text.length()
            ? "The input string ended unexpectedly."
            : "Token \"" + token() + "\" is invalid.";
    return new SqlException(
            SqlState.INVALID_TEXT_REPRESENTATION, "invalid input syntax for type json")
        .withDetail(detail);
  }

  private String token() {
    int end = at;
    while (end < text.length() && Character.isLetterOrDigit(text.charAt(end))) {
      LongLoop.turn(end++);
    }
    return text.substring(at, Math.max(end, at + 1));
  }

  private Object value(int depth) {
    if (depth > DEPTH_MAX) {
      throw new SqlException(SqlState.STATEMENT_TOO_COMPLEX, "stack depth limit exceeded");
    }
    Headroom.requireNext(values++);
    skipSpace();
    char c = peek();
    if (c == '{') {
      return object(depth);
    }
    if (c == '[') {
      return array(depth);
    }
    if (c == '"') {
      return string();
    }
    if (c == '-' || (c >= '0' && c <= '9')) {
      return number();
    }
    return switch (word()) {
      case "true" -> true;
      case "false" -> false;
      case "null" -> NULL;
      default -> throw invalid();
    };
  }

  private String word() {
    for (String word : List.of("true", "false", "null")) {
      if (text.startsWith(word, at)
          && (at + word.length() == text.length()
              || !Character.isLetterOrDigit(text.charAt(at + word.length())))) {
        at += word.length();
        return word;
      }
    }
    throw invalid();
  }

  private Object object(int depth) {
    Map<String, Object> object = newObject();
    at++;
    skipSpace();
    if (peek() == '}') {
      at++;
      return object;
    }
    while (true) {
      skipSpace();
      if (peek() != '"') {
        throw invalid();
      }
      String key = string();
      skipSpace();
      expect(':');
      if (object.put(key, value(depth + 1)) != null && purpose == Purpose.UNIQUE_KEYS) {
        throw UniqueKeys.duplicate("");
      }
      skipSpace();
      if (peek() == '}') {
        at++;
        return object;
      }
      expect(',');
    }
  }

  private Object array(int depth) {
    List<Object> array = new ArrayList<>();
    at++;
    skipSpace();
    if (peek() == ']') {
      at++;
      return array;
    }
    while (true) {
      array.add(value(depth + 1));
      skipSpace();
      if (peek() == ']') {
        at++;
        return array;
      }
      expect(',');
    }
  }

  private Numeric number() {
    int start = at;
    if (peek() == '-') {
      at++;
    }
    int digits = at;
    skipDigits();
    boolean leadingZero = text.startsWith("0", digits) && at > digits + 1;
    if (at == digits || leadingZero) {
      at = start;
      throw invalid();
    }
    boolean validates = purpose == Purpose.SYNTAX || purpose == Purpose.UNIQUE_KEYS;
    if (peek() == '.') {
      int fraction = ++at;
      skipDigits();
      // The types accept `1.e1`, because earlier releases have stored such values.
      if (at == fraction && validates) {
        throw invalid();
      }
    }
    if (peek() == 'e' || peek() == 'E') {
      at++;
      if (peek() == '+' || peek() == '-') {
        at++;
      }
      skipDigits();
    }
    String number = text.substring(start, at);
    char last = number.charAt(number.length() - 1);
    if (last < '0' || last > '9' || Character.isLetterOrDigit(peek())) {
      at = start;
      throw invalid();
    }
    return validates ? Numeric.ZERO : NumberText.parseNumeric(number);
  }

  private void skipDigits() {
    while (peek() >= '0' && peek() <= '9') {
      at++;
    }
  }

  private String string() {
    StringBuilder out = new StringBuilder();
    at++;
    boolean escaped = false;
    while (true) {
      loop.turn();
      if (at >= text.length() || text.charAt(at) < ' ') {
        throw invalid();
      }
      char c = text.charAt(at++);
      if (c == '"') {
        return escaped && (purpose == Purpose.VALUE || purpose == Purpose.UNIQUE_KEYS)
            ? Texts.requirePaired(out, SqlState.INVALID_TEXT_REPRESENTATION)
            : out.toString();
      }
      escaped |= c == '\\';
      out.append(c == '\\' ? escape() : c);
    }
  }

  private char escape() {
    char c = peek();
    at++;
    return switch (c) {
      case '"', '\\', '/' -> c;
      case 'b' -> '\b';
      case 'f' -> '\f';
      case 'n' -> '\n';
      case 'r' -> '\r';
      case 't' -> '\t';
      case 'u' -> {
        if (at + 4 > text.length()) {
          throw invalid();
        }
        try {
          char code = (char) HexFormat.fromHexDigits(text, at, at + 4);
          if (code == 0 && purpose == Purpose.VALUE) {
            throw zeroEscape();
          }
          at += 4;
          yield code;
        } catch (NumberFormatException _) {
          throw invalid();
        }
      }
      default -> throw invalid();
    };
  }

  /// Text cannot hold a zero byte: neither the protocol nor a dump could carry it.
  static SqlException zeroEscape() {
    return new SqlException(
            SqlState.UNTRANSLATABLE_CHARACTER, "unsupported Unicode escape sequence")
        .withDetail("\\u0000 cannot be converted to text.");
  }

  private char peek() {
    loop.turn();
    return at < text.length() ? text.charAt(at) : 0;
  }

  private void expect(char c) {
    if (peek() != c) {
      throw invalid();
    }
    at++;
  }

  private void skipSpace() {
    while (at < text.length() && " \t\n\r".indexOf(text.charAt(at)) >= 0) {
      LongLoop.turn(at++);
    }
  }

  public static String write(@Nullable Object value) {
    StringBuilder out = new StringBuilder();
    write(out, value, new LongLoop());
    return out.toString();
  }

  private static void write(StringBuilder out, @Nullable Object value, LongLoop loop) {
    loop.turn();
    switch (value) {
      case Map<?, ?> object -> {
        String separator = "{";
        for (var entry : object.entrySet()) {
          out.append(separator);
          quote(out, (String) entry.getKey());
          out.append(": ");
          write(out, entry.getValue(), loop);
          separator = ", ";
        }
        out.append(object.isEmpty() ? "{}" : "}");
      }
      case List<?> array -> {
        String separator = "[";
        for (Object element : array) {
          out.append(separator);
          write(out, element, loop);
          separator = ", ";
        }
        out.append(array.isEmpty() ? "[]" : "]");
      }
      case String text -> quote(out, text);
      case JsonDateTime time -> quote(out, time.toString());
      case null, default ->
          LongTexts.append(out, value == null || value instanceof Null ? "null" : value.toString());
    }
  }

  public static void quote(StringBuilder out, String string) {
    out.append('"');
    for (int i = 0; i < string.length(); i++) {
      LongLoop.turn(i);
      char c = string.charAt(i);
      switch (c) {
        case '"' -> out.append("\\\"");
        case '\\' -> out.append("\\\\");
        case '\b' -> out.append("\\b");
        case '\f' -> out.append("\\f");
        case '\n' -> out.append("\\n");
        case '\r' -> out.append("\\r");
        case '\t' -> out.append("\\t");
        default -> {
          if (c < ' ') {
            out.append(String.format(java.util.Locale.ROOT, "\\u%04x", (int) c));
          } else {
            out.append(c);
          }
        }
      }
    }
    out.append('"');
  }

  /// The same text for all canonical texts of equal documents: `1.50` becomes `1.5`, `1.0` `1`.
  public static String withoutTrailingZeros(String canonical) {
    StringBuilder text = new StringBuilder(canonical.length());
    boolean quoted = false;
    int at = 0;
    LongLoop loop = new LongLoop();
    while (at < canonical.length()) {
      loop.turn();
      char c = canonical.charAt(at);
      int end = at + (c == '\\' ? 2 : 1);
      int kept = end;
      if (c == '.' && !quoted) {
        kept = at;
        while (end < canonical.length() && Character.isDigit(canonical.charAt(end))) {
          kept = canonical.charAt(end) == '0' ? kept : end + 1;
          end++;
        }
      }
      quoted ^= c == '"';
      text.append(canonical, at, kept);
      at = end;
    }
    return text.toString();
  }

  public static String typeName(Object value) {
    return switch (value) {
      case Map<?, ?> _ -> "object";
      case List<?> _ -> "array";
      case String _ -> "string";
      case Numeric _ -> "number";
      case Boolean _ -> "boolean";
      default -> "null";
    };
  }

  public static Map<String, Object> copy(Map<?, ?> object) {
    Map<String, Object> copy = newObject();
    for (Map.Entry<?, ?> entry : object.entrySet()) {
      LongLoop.turn(copy.size());
      copy.put((String) entry.getKey(), Objects.requireNonNull(entry.getValue()));
    }
    return copy;
  }
}
