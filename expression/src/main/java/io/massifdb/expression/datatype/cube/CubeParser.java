package io.massifdb.expression.datatype.cube;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.memory.LongLoop;
import io.massifdb.expression.text.SearchedText;
import io.massifdb.expression.text.Texts;
import io.massifdb.expression.type.TypeKind;
import io.massifdb.expression.value.NumberText;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Reads a point, with or without parentheses, or two corners, with or without brackets.
final class CubeParser {
  private static final String INVALID = "invalid input syntax for cube";
  private static final Pattern NUMBER =
      Pattern.compile(
          "[+-]?(?:(?:\\d++\\.?+\\d*+|\\.\\d++)(?:e[+-]?\\d++)?|inf(?:inity)?)|nan",
          Pattern.CASE_INSENSITIVE);

  private final String text;
  private final Matcher number;
  private int at;
  private String token = "";
  private boolean isNumber;

  private CubeParser(String text) {
    this.text = text;
    this.number = NUMBER.matcher(SearchedText.of(text));
    advance();
  }

  static byte[] parse(String text) {
    return new CubeParser(text).cube();
  }

  private byte[] cube() {
    boolean bracket = accept("[");
    boolean bare = !bracket && isNumber;
    List<String> first = bare ? numbers() : corner();
    if (bare || (!bracket && !token.equals(","))) {
      expect("");
      return Cube.point(values(first));
    }
    expect(",");
    List<String> second = corner();
    if (bracket) {
      expect("]");
    }
    if (first.size() != second.size()) {
      throw invalid(
          "Different point dimensions in (%s) and (%s)."
              .formatted(String.join(",", first), String.join(",", second)));
    }
    expect("");
    return Cube.between(values(first), values(second));
  }

  private List<String> corner() {
    expect("(");
    List<String> numbers = token.equals(")") ? List.of() : numbers();
    expect(")");
    return numbers;
  }

  private List<String> numbers() {
    List<String> numbers = new ArrayList<>();
    do {
      if (!isNumber) {
        throw unexpected();
      }
      numbers.add(token);
      Cube.requireDimensions(numbers.size(), SqlState.INVALID_TEXT_REPRESENTATION, INVALID);
      advance();
    } while (accept(","));
    return numbers;
  }

  private static double[] values(List<String> numbers) {
    return numbers.stream()
        .mapToDouble(it -> NumberText.parseFloating(it, TypeKind.FLOAT8))
        .toArray();
  }

  /// Reads the next token, which is empty at the end.
  private void advance() {
    while (at < text.length() && Texts.isSpace(text.charAt(at))) {
      LongLoop.turn(at++);
    }
    isNumber = number.region(at, text.length()).lookingAt();
    int end = isNumber ? number.end() : at < text.length() ? text.offsetByCodePoints(at, 1) : at;
    token = text.substring(at, end);
    at = end;
  }

  private boolean accept(String wanted) {
    boolean found = token.equals(wanted);
    if (found) {
      advance();
    }
    return found;
  }

  private void expect(String wanted) {
    if (!accept(wanted)) {
      throw unexpected();
    }
  }

  private SqlException unexpected() {
    return invalid(
        "syntax error at " + (token.isEmpty() ? "end of input" : "or near \"" + token + "\""));
  }

  private static SqlException invalid(String detail) {
    return new SqlException(SqlState.INVALID_TEXT_REPRESENTATION, INVALID).withDetail(detail);
  }
}
