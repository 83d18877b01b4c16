package io.massifdb.sqlengine.statement.copy;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.text.TextEncoding;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Splits a line of text or CSV into its fields. A field that equals the null string becomes null.
final class CopyFields {
  private final CopyOptions options;
  private final List<String> columns;
  private final BitSet defaults = new BitSet();

  CopyFields(CopyOptions options, List<String> columns) {
    this.options = options;
    this.columns = columns;
  }

  /// Stops after one field too many, so that a line of delimiters takes no memory.
  List<@Nullable String> split(String line) {
    defaults.clear();
    List<@Nullable String> values = new ArrayList<>(columns.size());
    for (int start = 0; start <= line.length() && values.size() <= columns.size(); ) {
      start = 1 + (options.csv() ? csv(line, start, values) : text(line, start, values));
    }
    return values;
  }

  /// Whether a field of the line that was split last is the marker of the option DEFAULT.
  boolean isDefault(int field) {
    return defaults.get(field);
  }

  /// Quotes or escapes turn the marker into ordinary text.
  private void noteDefault(String raw, int field) {
    if (raw.equals(options.defaultString())) {
      defaults.set(field);
    }
  }

  // ---- text

  /// Adds the field that begins at `start` and returns its end.
  private int text(String line, int start, List<@Nullable String> values) {
    int end = textEnd(line, start);
    String raw = line.substring(start, end);
    noteDefault(raw, values.size());
    values.add(raw.equals(options.nullString()) ? null : unescaped(raw));
    return end;
  }

  /// A delimiter after an odd number of backslashes belongs to the value.
  private int textEnd(String line, int start) {
    for (int at = line.indexOf(options.delimiter(), start);
        at >= 0;
        at = line.indexOf(options.delimiter(), at + 1)) {
      int escapes = at;
      while (escapes > start && line.charAt(escapes - 1) == '\\') {
        escapes--;
      }
      if ((at - escapes) % 2 == 0) {
        return at;
      }
    }
    return line.length();
  }

  /// Octal and hexadecimal escapes are bytes of UTF-8, whatever the encoding of the input is.
  private static String unescaped(String raw) {
    if (raw.indexOf('\\') < 0) {
      return raw;
    }
    byte[] bytes = raw.getBytes(UTF_8);
    int length = 0;
    int at = 0;
    while (at < bytes.length) {
      byte next = bytes[at++];
      if (next != '\\') {
        bytes[length++] = next;
      } else if (at < bytes.length) {
        boolean hex = bytes[at] == 'x';
        int radix = hex ? 16 : 8;
        int first = hex ? at + 1 : at;
        int last = first;
        int value = 0;
        while (last < Math.min(at + 3, bytes.length) && Character.digit(bytes[last], radix) >= 0) {
          value = value * radix + Character.digit(bytes[last++], radix);
        }
        bytes[length++] = (byte) (last > first ? value : control(bytes[at]));
        at = last > first ? last : at + 1;
      }
    }
    return TextEncoding.UTF8.decode(bytes, 0, length);
  }

  private static int control(byte escaped) {
    return switch (escaped) {
      case 'b' -> '\b';
      case 'f' -> '\f';
      case 'n' -> '\n';
      case 'r' -> '\r';
      case 't' -> '\t';
      case 'v' -> 0x0b;
      default -> escaped;
    };
  }

  // ---- csv

  /// Adds the field that begins at `start` and returns its end.
  private int csv(String line, int start, List<@Nullable String> values) {
    int at = unquotedEnd(line, start);
    boolean quoted = at < line.length() && line.charAt(at) == options.quote();
    String text;
    if (quoted) {
      StringBuilder value = new StringBuilder().append(line, start, at);
      while (at < line.length() && line.charAt(at) == options.quote()) {
        int after = appendQuoted(line, at + 1, value);
        at = unquotedEnd(line, after);
        value.append(line, after, at);
      }
      text = value.toString();
    } else {
      text = line.substring(start, at);
      noteDefault(text, values.size());
    }
    values.add(text.equals(options.nullString()) && meansNull(values.size(), quoted) ? null : text);
    return at;
  }

  private int unquotedEnd(String line, int start) {
    char delimiter = options.delimiter();
    char quote = options.quote();
    int at = start;
    while (at < line.length() && line.charAt(at) != delimiter && line.charAt(at) != quote) {
      at++;
    }
    return at;
  }

  /// Returns the index after the closing quote.
  private int appendQuoted(String line, int start, StringBuilder value) {
    char quote = options.quote();
    char escape = options.escape();
    int at = start;
    while (at < line.length()) {
      char next = line.charAt(at++);
      if (next == escape
          && at < line.length()
          && (line.charAt(at) == quote || line.charAt(at) == escape)) {
        value.append(line.charAt(at++));
      } else if (next == quote) {
        return at;
      } else {
        value.append(next);
      }
    }
    throw new SqlException(SqlState.BAD_COPY_FILE_FORMAT, "unterminated CSV quoted field");
  }

  private boolean meansNull(int column, boolean quoted) {
    String name = column < columns.size() ? columns.get(column) : "";
    return quoted
        ? CopyOptions.includes(options.forceNull(), name)
        : !CopyOptions.includes(options.forceNotNull(), name);
  }
}
