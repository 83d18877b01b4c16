package io.massifdb.expression.json;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.json.JsonPath.Node;
import io.massifdb.expression.memory.LongLoop;
import io.massifdb.expression.regex.RegularExpressions;
import io.massifdb.expression.text.SearchedText;
import io.massifdb.expression.text.Texts;
import io.massifdb.expression.value.NumberText;
import io.massifdb.expression.value.Numeric;
import io.massifdb.expression.value.NumericArithmetic;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Parses the text of a path, and raises 42601 if it is invalid.
public final class JsonPathParser {
  private static final Set<String> METHODS =
      Set.of("type", "size", "double", "ceiling", "floor", "abs", "keyvalue");

  /// The methods that convert an item to an SQL type.
  static final Set<String> CONVERSIONS =
      Set.of(
          "bigint boolean date decimal integer number string time time_tz timestamp timestamp_tz"
              .split(" "));

  /// An underscore may stand between two digits.
  private static final String DIGITS = "\\d(?:_?\\d)*+";

  private static final Pattern NUMBER =
      Pattern.compile(
          "(?:(?:0|(?=[1-9])D)(?:\\.(?:D)?)?|\\.D)(?:[eE][+-]?D)?".replace("D", DIGITS));

  private static final Pattern NON_DECIMAL =
      Pattern.compile(
          "0(?:[xX]\\p{XDigit}(?:_?\\p{XDigit})*+|[oO][0-7](?:_?[0-7])*+|[bB][01](?:_?[01])*+)");

  /// No `numeric` has more digits in any base.
  private static final int NON_DECIMAL_LENGTH_MAX = 435_420;

  private record Parsed(String text, JsonPath path) {}

  /// A direct-mapped cache, because most paths are requested again for every row.
  private static final AtomicReferenceArray<Parsed> RECENT = new AtomicReferenceArray<>(256);

  private static final int RECENT_LENGTH_MAX = 512;

  /// The characters that end a name without quotes.
  private static final String DELIMITERS = "?%$.[]{}()|&!=<>@#,*:-+/\\\"";

  /// These are written in lower case; all other words in any.
  private static final Set<String> CONSTANTS = Set.of("true", "false", "null");

  private static final Pattern CODE =
      Pattern.compile("x(\\p{XDigit}{2})|u(\\p{XDigit}{4})|u\\{(\\p{XDigit}{1,6})}");

  private final String text;
  private final LongLoop loop = new LongLoop();
  private int at;
  private int filters;
  private int subscripts;

  private JsonPathParser(String text) {
    this.text = text;
  }

  public static JsonPath parse(String text) {
    if (text.length() > RECENT_LENGTH_MAX) {
      return read(text);
    }
    int slot = Math.floorMod(text.hashCode(), RECENT.length());
    Parsed recent = RECENT.get(slot);
    if (recent == null || !recent.text().equals(text)) {
      recent = new Parsed(text, read(text));
      RECENT.set(slot, recent);
    }
    return recent.path();
  }

  private static JsonPath read(String text) {
    JsonPathParser parser = new JsonPathParser(text);
    parser.blanks();
    if (parser.at == text.length()) {
      throw new SqlException(
          SqlState.INVALID_TEXT_REPRESENTATION,
          "invalid input syntax for type jsonpath: \"" + text + "\"");
    }
    boolean strict = parser.word("strict");
    if (!strict) {
      parser.word("lax");
    }
    Node root = parser.either();
    parser.blanks();
    if (parser.at < text.length()) {
      throw parser.error();
    }
    return new JsonPath(strict, root);
  }

  private SqlException error() {
    blanks();
    String near = at < text.length() ? "at or near \"" + text.charAt(at) + "\"" : "at end";
    return new SqlException(SqlState.SYNTAX_ERROR, "syntax error " + near + " of jsonpath input");
  }

  private void blanks() {
    loop.turn();
    while (at < text.length()) {
      if (Character.isWhitespace(text.charAt(at))) {
        LongLoop.turn(at++);
      } else if (text.startsWith("/*", at)) {
        int end = text.indexOf("*/", at + 2);
        if (end < 0) {
          throw invalid("unexpected end of comment");
        }
        at = end + 2;
        loop.turn();
      } else {
        return;
      }
    }
  }

  private static SqlException invalid(String what) {
    return new SqlException(SqlState.SYNTAX_ERROR, what + " in jsonpath input");
  }

  private boolean accept(String symbol) {
    blanks();
    if (text.startsWith(symbol, at)) {
      at += symbol.length();
      return true;
    }
    return false;
  }

  private void expect(String symbol) {
    if (!accept(symbol)) {
      throw error();
    }
  }

  private static boolean isNamePart(char c) {
    return !Character.isWhitespace(c) && DELIMITERS.indexOf(c) < 0;
  }

  private boolean word(String word) {
    blanks();
    int end = at + word.length();
    boolean whole = end >= text.length() || !isNamePart(text.charAt(end));
    if (text.regionMatches(!CONSTANTS.contains(word), at, word, 0, word.length()) && whole) {
      at = end;
      return true;
    }
    return false;
  }

  // ---- conditions

  private Node either() {
    Node left = both();
    while (accept("||")) {
      left = new JsonPath.Either(condition(left), condition(both()));
    }
    return left;
  }

  private Node both() {
    Node left = negation();
    while (accept("&&")) {
      left = new JsonPath.Both(condition(left), condition(negation()));
    }
    return left;
  }

  private Node condition(Node node) {
    if (!JsonPath.isCondition(node)) {
      throw error();
    }
    return node;
  }

  private Node negation() {
    if (accept("!")) {
      return new JsonPath.Not(condition(negation()));
    }
    return comparison();
  }

  private Node comparison() {
    Node left = sum();
    for (String symbol : List.of("==", "!=", "<>", "<=", ">=", "<", ">")) {
      if (accept(symbol)) {
        return new JsonPath.Comparison(symbol.equals("<>") ? "!=" : symbol, left, sum());
      }
    }
    if (word("starts")) {
      if (!word("with")) {
        throw error();
      }
      return new JsonPath.StartsWith(left, sum());
    }
    if (word("like_regex")) {
      String pattern = quoted();
      JsonPath.LikeRegex like = new JsonPath.LikeRegex(left, pattern, word("flag") ? quoted() : "");
      RegularExpressions.check(pattern, like.options());
      return like;
    }
    if (word("is")) {
      if (!word("unknown")) {
        throw error();
      }
      return new JsonPath.IsUnknown(condition(left));
    }
    return left;
  }

  // ---- values

  private Node sum() {
    Node left = product();
    while (true) {
      if (accept("+")) {
        left = new JsonPath.Arithmetic('+', left, product());
      } else if (accept("-")) {
        left = new JsonPath.Arithmetic('-', left, product());
      } else {
        return left;
      }
    }
  }

  private Node product() {
    Node left = unary();
    while (true) {
      if (accept("*")) {
        left = new JsonPath.Arithmetic('*', left, unary());
      } else if (accept("/")) {
        left = new JsonPath.Arithmetic('/', left, unary());
      } else if (accept("%")) {
        left = new JsonPath.Arithmetic('%', left, unary());
      } else {
        return left;
      }
    }
  }

  private Node unary() {
    if (!accept("-") && !accept("+")) {
      return steps(primary());
    }
    char sign = text.charAt(at - 1);
    Node operand = unary();
    return operand instanceof JsonPath.Literal(Numeric number)
        ? new JsonPath.Literal(sign == '-' ? NumericArithmetic.negate(number) : number)
        : new JsonPath.Signed(sign, operand);
  }

  private Node primary() {
    blanks();
    if (at >= text.length()) {
      throw error();
    }
    char c = text.charAt(at);
    if (c == '(') {
      at++;
      Node inner = either();
      expect(")");
      return inner;
    }
    if (c == '@') {
      if (filters == 0) {
        throw new SqlException(SqlState.SYNTAX_ERROR, "@ is not allowed in root expressions");
      }
      at++;
      return new JsonPath.Item(true);
    }
    if (c == '$') {
      at++;
      return at < text.length() && (isNamePart(text.charAt(at)) || text.charAt(at) == '"')
          ? new JsonPath.Variable(name())
          : new JsonPath.Item(false);
    }
    return c == '"' ? new JsonPath.Literal(quoted()) : wordOrNumber();
  }

  private Node wordOrNumber() {
    if (word("exists")) {
      expect("(");
      Node operand = either();
      expect(")");
      return new JsonPath.Exists(operand);
    }
    if (word("true")) {
      return new JsonPath.Literal(true);
    }
    if (word("false")) {
      return new JsonPath.Literal(false);
    }
    if (word("null")) {
      return new JsonPath.Literal(JsonText.parse("null"));
    }
    if (word("last")) {
      if (subscripts == 0) {
        throw new SqlException(SqlState.SYNTAX_ERROR, "LAST is allowed only in array subscripts");
      }
      return new JsonPath.Last();
    }
    return new JsonPath.Literal(number());
  }

  private Numeric number() {
    String digits = digits(NON_DECIMAL);
    if (digits == null) {
      digits = digits(NUMBER);
      if (digits == null) {
        throw error();
      }
      return NumberText.parseNumeric(digits);
    }
    int radix =
        switch (Character.toLowerCase(digits.charAt(1))) {
          case 'x' -> 16;
          case 'o' -> 8;
          default -> 2;
        };
    if (digits.length() > NON_DECIMAL_LENGTH_MAX) {
      throw new SqlException(SqlState.NUMERIC_VALUE_OUT_OF_RANGE, "value overflows numeric format");
    }
    return Numeric.of(new BigInteger(digits.substring(2), radix));
  }

  /// Reads a number of this form, and returns it without underscores; null if none stands here.
  private @Nullable String digits(Pattern form) {
    blanks();
    Matcher number = form.matcher(SearchedText.of(text)).region(at, text.length());
    if (!number.lookingAt()) {
      return null;
    }
    at = number.end();
    if (at < text.length() && isNamePart(text.charAt(at))) {
      throw error();
    }
    return number.group().replace("_", "");
  }

  private Node steps(Node start) {
    Node node = start;
    while (true) {
      if (accept("?")) {
        expect("(");
        filters++;
        node = new JsonPath.Filter(node, condition(either()));
        filters--;
        expect(")");
      } else if (accept("[")) {
        subscripts++;
        node = elements(node);
        subscripts--;
      } else if (at < text.length() && accept(".")) {
        node = member(node);
      } else {
        return node;
      }
    }
  }

  private Node elements(Node of) {
    if (accept("*")) {
      expect("]");
      return new JsonPath.Elements(of, List.of());
    }
    List<JsonPath.Range> ranges = new ArrayList<>();
    do {
      Node from = sum();
      ranges.add(new JsonPath.Range(from, word("to") ? sum() : null));
    } while (accept(","));
    expect("]");
    return new JsonPath.Elements(of, ranges);
  }

  private Node member(Node of) {
    if (accept("**")) {
      return descendants(of);
    }
    if (accept("*")) {
      return new JsonPath.Member(of, null);
    }
    blanks();
    boolean bare = at < text.length() && text.charAt(at) != '"';
    String name = name();
    if (bare && accept("(")) {
      return method(of, name.toLowerCase(Locale.ROOT));
    }
    return new JsonPath.Member(of, name);
  }

  private Node method(Node of, String name) {
    if (name.equals("datetime")) {
      blanks();
      String template = text.startsWith("\"", at) ? quoted() : null;
      expect(")");
      return new JsonPath.DateTime(of, template);
    }
    if (!METHODS.contains(name) && !CONVERSIONS.contains(name)) {
      at--;
      throw error();
    }
    boolean decimal = name.equals("decimal");
    List<Numeric> modifiers = new ArrayList<>();
    blanks();
    if ((decimal || name.startsWith("time")) && !text.startsWith(")", at)) {
      do {
        modifiers.add(modifier(decimal));
      } while (decimal && accept(","));
    }
    expect(")");
    if (modifiers.size() > 2) {
      throw new SqlException(SqlState.SYNTAX_ERROR, "invalid input syntax for type jsonpath")
          .withDetail(".decimal() can only have an optional precision[,scale].");
    }
    return new JsonPath.Method(of, name, List.copyOf(modifiers));
  }

  private Numeric modifier(boolean signed) {
    boolean negative = signed && !accept("+") && accept("-");
    Numeric number = number();
    if (number.scale() > 0) {
      throw error();
    }
    return negative ? NumericArithmetic.negate(number) : number;
  }

  private Node descendants(Node of) {
    if (!accept("{")) {
      return new JsonPath.Descendants(of, 0, JsonPath.Descendants.LAST);
    }
    int from = level();
    int until = word("to") ? level() : from;
    expect("}");
    return new JsonPath.Descendants(of, from, until);
  }

  private int level() {
    return word("last") ? JsonPath.Descendants.LAST : number().value().intValue();
  }

  private String name() {
    blanks();
    if (at < text.length() && text.charAt(at) == '"') {
      return quoted();
    }
    StringBuilder name = new StringBuilder();
    while (at < text.length() && (isNamePart(text.charAt(at)) || text.charAt(at) == '\\')) {
      character(name);
    }
    if (name.isEmpty()) {
      throw error();
    }
    return Texts.requirePaired(name, SqlState.INVALID_TEXT_REPRESENTATION);
  }

  /// A string as JavaScript writes it.
  private String quoted() {
    expect("\"");
    StringBuilder string = new StringBuilder();
    while (at < text.length() && text.charAt(at) != '"') {
      character(string);
    }
    expect("\"");
    return Texts.requirePaired(string, SqlState.INVALID_TEXT_REPRESENTATION);
  }

  /// Copies one character, or the one that an escape names.
  private void character(StringBuilder out) {
    LongLoop.turn(at);
    char first = text.charAt(at++);
    if (first != '\\') {
      out.append(first);
    } else if (at == text.length()) {
      throw invalid("unexpected end after backslash");
    } else if (text.charAt(at) == 'x' || text.charAt(at) == 'u') {
      out.appendCodePoint(code());
    } else {
      char letter = text.charAt(at++);
      int control = "bfnrtv".indexOf(letter);
      out.append(control < 0 ? letter : "\b\f\n\r\t\013".charAt(control));
    }
  }

  private int code() {
    Matcher escape = CODE.matcher(text).region(at, text.length());
    if (!escape.lookingAt()) {
      throw invalid("invalid escape sequence");
    }
    at = escape.end();
    int code = Integer.parseInt(escape.group().replaceAll("[xu{}]", ""), 16);
    if (code == 0) {
      throw JsonText.zeroEscape();
    }
    if (!Character.isValidCodePoint(code)) {
      throw invalid("invalid Unicode code point");
    }
    return code;
  }
}
