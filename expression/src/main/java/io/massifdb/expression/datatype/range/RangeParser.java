package io.massifdb.expression.datatype.range;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.datatype.TextParser;
import io.massifdb.expression.memory.Headroom;
import io.massifdb.expression.memory.LongLoop;
import io.massifdb.expression.text.Texts;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Reads `[1,5)`, `("2026-01-01 10:00",)`, `empty`, and lists of them in braces.
final class RangeParser {
  private static final String EMPTY = "empty";

  private final String text;
  private final RangeType type;
  private final EvaluationContext context;
  private final LongLoop loop = new LongLoop();
  private int at;

  RangeParser(String text, RangeType type, EvaluationContext context) {
    this.text = text;
    this.type = type;
    this.context = context;
  }

  List<Range> parse() {
    List<Range> ranges = new ArrayList<>();
    if (!type.isMultirange()) {
      ranges.add(range());
    } else if (!accept('{')) {
      throw malformed("Missing left brace.");
    } else if (!accept('}')) {
      do {
        Headroom.requireNext(ranges.size());
        ranges.add(range());
      } while (accept(','));
      if (!accept('}')) {
        throw malformed(
            at < text.length()
                ? "Expected comma or end of multirange."
                : "Unexpected end of input.");
      }
    }
    skipSpace();
    if (at < text.length()) {
      throw malformed(
          type.isMultirange()
              ? "Junk after closing right brace."
              : "Junk after right parenthesis or bracket.");
    }
    return RangeSets.of(ranges);
  }

  private Range range() {
    skipSpace();
    if (text.regionMatches(true, at, EMPTY, 0, EMPTY.length())) {
      at += EMPTY.length();
      return Range.EMPTY;
    }
    boolean inclusive = accept('[');
    if (!inclusive && !accept('(')) {
      throw malformed(
          type.isMultirange() ? "Expected range start." : "Missing left parenthesis or bracket.");
    }
    String lower = bound();
    if (next() != ',') {
      throw malformed("Missing comma after lower bound.");
    }
    String upper = bound();
    char close = next();
    if (close == ',') {
      throw malformed("Too many commas.");
    }
    return type.checked(
        type.bound(value(lower), inclusive, true), type.bound(value(upper), close == ']', false));
  }

  private @Nullable Object value(@Nullable String bound) {
    return bound == null ? null : TextParser.parse(bound, type.subtype(), context);
  }

  /// Null when it is left out.
  private @Nullable String bound() {
    int start = at;
    StringBuilder bound = new StringBuilder();
    boolean quoted = false;
    for (char c = next(); quoted || ",)]".indexOf(c) < 0; c = next()) {
      if (c == '\\' || (c == '"' && quoted && text.startsWith("\"", at))) {
        bound.append(next());
      } else if (c == '"') {
        quoted = !quoted;
      } else {
        bound.append(c);
      }
    }
    at--;
    return at == start ? null : bound.toString();
  }

  private char next() {
    loop.turn();
    if (at >= text.length()) {
      throw malformed("Unexpected end of input.");
    }
    return text.charAt(at++);
  }

  private boolean accept(char wanted) {
    skipSpace();
    boolean found = at < text.length() && text.charAt(at) == wanted;
    at += found ? 1 : 0;
    return found;
  }

  private void skipSpace() {
    while (at < text.length() && Texts.isSpace(text.charAt(at))) {
      at++;
    }
  }

  private SqlException malformed(String detail) {
    return new SqlException(
            SqlState.INVALID_TEXT_REPRESENTATION,
            "malformed "
                + (type.isMultirange() ? "multirange" : "range")
                + " literal: \""
                + text
                + "\"")
        .withDetail(detail);
  }
}
