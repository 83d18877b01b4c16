package io.massifdb.expression.datatype.ltree;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.bytes.ByteReader;
import io.massifdb.expression.bytes.ByteWriter;
import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.datatype.DataType;
import io.massifdb.expression.memory.LongLoop;
import io.massifdb.expression.text.TextEncoding;
import io.massifdb.expression.type.SqlType;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The text and binary forms of `ltree`, `lquery` and `ltxtquery`.
public final class LtreeType implements DataType {
  private static final Pattern LABEL = Pattern.compile(LabelPattern.LABEL);
  private static final int BINARY_VERSION = 1;

  private final UnaryOperator<String> canonical;
  private final boolean ordered;

  private LtreeType(UnaryOperator<String> canonical, boolean ordered) {
    this.canonical = canonical;
    this.ordered = ordered;
  }

  public static DataType ltree() {
    return new LtreeType(LtreeType::path, true);
  }

  public static DataType lquery() {
    return new LtreeType(
        it -> {
          requireLevels(it, "lquery items");
          return PathPattern.parse(it).toString();
        },
        false);
  }

  public static DataType ltxtquery() {
    return new LtreeType(it -> LabelQuery.parse(it).text(true), false);
  }

  /// Turns a text into a value's characters, and back. A value has a slash for each hyphen, because
  /// a hyphen would sort before the dot. A slash in a text becomes a hyphen, which no value may
  /// have.
  static String swapHyphens(String text) {
    if (text.indexOf('-') < 0 && text.indexOf('/') < 0) {
      return text;
    }
    char[] swapped = text.toCharArray();
    for (int i = 0; i < swapped.length; i++) {
      swapped[i] = swapped[i] == '-' ? '/' : swapped[i] == '/' ? '-' : swapped[i];
    }
    return new String(swapped);
  }

  static List<String> labels(String path) {
    return path.isEmpty() ? List.of() : List.of(path.split("\\.", -1));
  }

  /// Counts the levels of a path or a pattern before they are taken apart.
  static void requireLevels(String text, String what) {
    int levels = 1;
    for (int at = text.indexOf('.'); at >= 0; at = text.indexOf('.', at + 1)) {
      LongLoop.turn(levels++);
    }
    if (levels > PathPattern.LEVELS_MAX) {
      throw new SqlException(
          SqlState.PROGRAM_LIMIT_EXCEEDED,
          "number of " + what + " (" + levels + ") exceeds the maximum allowed (65535)");
    }
  }

  static String path(String text) {
    requireLevels(text, "ltree labels");
    LongLoop loop = new LongLoop();
    int start = 0;
    for (String label : labels(text)) {
      loop.turn();
      Matcher matcher = LABEL.matcher(LabelPattern.checked(label));
      int valid = matcher.lookingAt() ? matcher.end() : 0;
      if (valid == 0 || valid < label.length()) {
        int at = start + valid;
        throw new SqlException(
            SqlState.SYNTAX_ERROR,
            "ltree syntax error" + (at < text.length() ? " at character " + (at + 1) : ""));
      }
      start += label.length() + 1;
    }
    return text;
  }

  @Override
  public boolean isOrdered() {
    return ordered;
  }

  @Override
  public Object parse(String text, SqlType type, EvaluationContext context) {
    return canonical.apply(swapHyphens(text));
  }

  @Override
  public String format(Object value, SqlType type, EvaluationContext context) {
    return swapHyphens((String) value);
  }

  @Override
  public void send(ByteWriter out, Object value, SqlType type, TextEncoding encoding) {
    out.writeByte(BINARY_VERSION);
    out.writeBytes(encoding.encode(swapHyphens((String) value)));
  }

  @Override
  public Object receive(ByteReader in, SqlType type, TextEncoding encoding) {
    if (in.readByte() != BINARY_VERSION) {
      throw new SqlException(
          SqlState.INVALID_BINARY_REPRESENTATION, "unsupported ltree version number");
    }
    return canonical.apply(swapHyphens(encoding.decode(in.readBytes(in.remaining()))));
  }
}
