package io.massifdb.expression.datatype.composite;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.datatype.TextParser;
import io.massifdb.expression.memory.Headroom;
import io.massifdb.expression.memory.LongLoop;
import io.massifdb.expression.text.Texts;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.value.ArrayValue;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Reads the text form of arrays: `{1,2,NULL}`, `{{"a b",c},{d,e}}`, `[0:1]={5,6}`.
final class ArrayParser {
  private final String text;
  private final LongLoop loop = new LongLoop();

  private final SqlType element;
  private final EvaluationContext context;
  private final List<@Nullable Object> values = new ArrayList<>();
  private final List<Integer> dimensions = new ArrayList<>();
  private int at;

  /// The level of the first element or empty sub-array, which all the others must share.
  private int innermost = -1;

  private record Bounds(int lower, int length) {}

  private ArrayParser(String text, SqlType element, EvaluationContext context) {
    this.text = text;
    this.element = element;
    this.context = context;
  }

  static ArrayValue parse(String text, SqlType element, EvaluationContext context) {
    return new ArrayParser(text, element, context).parse();
  }

  /// `1 2 3`, the form of int2vector and oidvector.
  static ArrayValue parseVector(String text, SqlType element, EvaluationContext context) {
    List<@Nullable Object> values = new ArrayList<>();
    LongLoop loop = new LongLoop();
    for (String part : Texts.split(Texts.trim(text), " ")) {
      loop.turn();
      if (!part.isEmpty()) {
        values.add(TextParser.parse(part, element, context));
      }
    }
    return values.isEmpty()
        ? new ArrayValue(element, values, List.of(), List.of())
        : new ArrayValue(element, values, List.of(values.size()), List.of(0));
  }

  private SqlException malformed(String detail) {
    return new SqlException(
            SqlState.INVALID_TEXT_REPRESENTATION, "malformed array literal: \"" + text + "\"")
        .withDetail(detail);
  }

  private ArrayValue parse() {
    skipSpace();
    List<Bounds> bounds = parseBounds();
    if (peek() != '{') {
      throw malformed("Array value must start with \"{\" or dimension information.");
    }
    parseLevel(0);
    skipSpace();
    if (at < text.length()) {
      throw malformed("Junk after closing right brace.");
    }
    if (!bounds.isEmpty() && !Each.map(bounds, Bounds::length).equals(dimensions)) {
      throw malformed("Specified array dimensions do not match array contents.");
    }
    if (values.isEmpty()) {
      return new ArrayValue(element, values, List.of(), List.of());
    }
    return new ArrayValue(
        element,
        values,
        dimensions,
        bounds.isEmpty() ? Each.map(dimensions, _ -> 1) : Each.map(bounds, Bounds::lower));
  }

  private List<Bounds> parseBounds() {
    List<Bounds> bounds = new ArrayList<>();
    for (; accept('['); skipSpace()) {
      requireDimension(bounds.size());
      int first = parseBound();
      boolean both = accept(':');
      int lower = both ? first : 1;
      int upper = both ? parseBound() : first;
      if (!accept(']')) {
        throw malformed("Missing \"]\" after array dimensions.");
      }
      if (upper < lower) {
        throw new SqlException(
            SqlState.ARRAY_SUBSCRIPT_ERROR, "upper bound cannot be less than lower bound");
      }
      long length = (long) upper - lower + 1;
      if (upper == Integer.MAX_VALUE || length > Integer.MAX_VALUE) {
        throw boundOutOfRange();
      }
      bounds.add(new Bounds(lower, (int) length));
    }
    if (!bounds.isEmpty() && !accept('=')) {
      throw malformed("Missing \"=\" after array dimensions.");
    }
    skipSpace();
    return bounds;
  }

  private int parseBound() {
    skipSpace();
    boolean negative = !accept('+') && accept('-');
    int start = at;
    long value = 0;
    for (; peek() >= '0' && peek() <= '9'; at++) {
      value = value * 10 + (peek() - '0');
      if (value > (long) Integer.MAX_VALUE + (negative ? 1 : 0)) {
        throw boundOutOfRange();
      }
    }
    if (at == start) {
      throw malformed("\"[\" must introduce explicitly-specified array dimensions.");
    }
    skipSpace();
    return (int) (negative ? -value : value);
  }

  private static SqlException boundOutOfRange() {
    return new SqlException(SqlState.PROGRAM_LIMIT_EXCEEDED, "array bound is out of integer range");
  }

  private static void requireDimension(int depth) {
    if (depth >= 6) {
      throw new SqlException(
          SqlState.PROGRAM_LIMIT_EXCEEDED,
          "number of array dimensions exceeds the maximum allowed (6)");
    }
  }

  /// Parses one `{...}` level.
  private void parseLevel(int depth) {
    requireDimension(depth);
    at++;
    int count = 0;
    skipSpace();
    if (accept('}')) {
      requireInnermost(depth);
      setDimension(depth, 0);
      return;
    }
    while (true) {
      skipSpace();
      if (peek() == '{') {
        parseLevel(depth + 1);
      } else {
        Headroom.requireNext(values.size());
        values.add(parseElement());
        requireInnermost(depth);
      }
      count++;
      skipSpace();
      char next = peek();
      at++;
      if (next == '}') {
        break;
      }
      if (next != element.kind().delimiter()) {
        throw malformed(next == 0 ? "Unexpected end of input." : "Unexpected array element.");
      }
    }
    setDimension(depth, count);
  }

  private void setDimension(int depth, int count) {
    while (dimensions.size() <= depth) {
      dimensions.add(-1);
    }
    int before = dimensions.get(depth);
    if (before >= 0 && before != count) {
      throw ragged();
    }
    dimensions.set(depth, count);
  }

  private void requireInnermost(int depth) {
    if (innermost >= 0 && innermost != depth) {
      throw ragged();
    }
    innermost = depth;
  }

  private SqlException ragged() {
    return malformed("Multidimensional arrays must have sub-arrays with matching dimensions.");
  }

  private @Nullable Object parseElement() {
    StringBuilder plain = new StringBuilder();
    boolean quoted = peek() == '"';
    if (quoted) {
      parseQuoted(plain);
    } else {
      boolean escaped = parsePlain(plain);
      if (plain.isEmpty()) {
        throw malformed(
            "Unexpected \"" + (peek() == 0 ? "" : Character.toString(peek())) + "\" character.");
      }
      if (!escaped && plain.toString().equalsIgnoreCase("NULL")) {
        return null;
      }
    }
    return TextParser.parse(plain.toString(), element, context);
  }

  private void parseQuoted(StringBuilder plain) {
    at++;
    while (peek() != '"') {
      if (peek() == '\\') {
        at++;
      }
      if (at >= text.length()) {
        throw malformed("Unexpected end of input.");
      }
      plain.append(text.charAt(at++));
    }
    at++;
  }

  /// Returns whether the element has a backslash, which keeps it from meaning NULL.
  private boolean parsePlain(StringBuilder plain) {
    boolean escaped = false;
    int significant = 0;
    while (at < text.length()
        && peek() != element.kind().delimiter()
        && "{}\"".indexOf(peek()) < 0) {
      if (text.charAt(at) == '\\') {
        escaped = true;
        at++;
        if (at >= text.length()) {
          throw malformed("Unexpected end of input.");
        }
        plain.append(text.charAt(at++));
        significant = plain.length();
      } else {
        plain.append(text.charAt(at));
        if (!Texts.isSpace(text.charAt(at))) {
          significant = plain.length();
        }
        at++;
      }
    }
    plain.setLength(significant);
    return escaped;
  }

  private boolean accept(char wanted) {
    boolean found = peek() == wanted;
    if (found) {
      at++;
    }
    return found;
  }

  private char peek() {
    loop.turn();
    return at < text.length() ? text.charAt(at) : 0;
  }

  private void skipSpace() {
    while (at < text.length() && Texts.isSpace(text.charAt(at))) {
      at++;
    }
  }
}
