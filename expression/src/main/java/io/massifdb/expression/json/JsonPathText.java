package io.massifdb.expression.json;

import io.massifdb.expression.collect.Each;
import io.massifdb.expression.json.JsonPath.Node;
import io.massifdb.expression.value.Numeric;
import io.massifdb.kvapi.admission.Work;
import java.util.List;
import java.util.StringJoiner;

/// The text of a path as PostgreSQL writes it: names in quotes, parentheses around the whole and
/// where precedence asks for them.
public final class JsonPathText {
  private static final int PRIMARY = 6;

  private JsonPathText() {}

  public static String of(JsonPath path) {
    return (path.strict() ? "strict " : "") + operand(path.root(), PRIMARY - 1);
  }

  private static String of(Node node) {
    Work.checkpoint();
    return switch (node) {
      case JsonPath.Item(boolean current) -> current ? "@" : "$";
      case JsonPath.Variable(String name) -> "$" + JsonText.write(name);
      case JsonPath.Literal(Object value) -> JsonText.write(value);
      case JsonPath.Last _ -> "last";
      case JsonPath.Member(Node of, String key) ->
          before(of) + "." + (key == null ? "*" : JsonText.write(key));
      case JsonPath.Descendants(Node of, int from, int until) ->
          before(of) + ".**" + levels(from, until);
      case JsonPath.Elements(Node of, List<JsonPath.Range> ranges) ->
          before(of) + subscripts(ranges);
      case JsonPath.Filter(Node of, Node condition) -> before(of) + "?(" + of(condition) + ")";
      case JsonPath.Method(Node of, String name, List<Numeric> modifiers) ->
          before(of)
              + "."
              + name
              + "("
              + String.join(",", Each.map(modifiers, Numeric::toString))
              + ")";
      case JsonPath.DateTime(Node of, String template) ->
          before(of) + ".datetime(" + (template == null ? "" : JsonText.write(template)) + ")";
      case JsonPath.Arithmetic(char symbol, Node left, Node right) ->
          between(node, left, Character.toString(symbol), right);
      case JsonPath.Signed(char sign, Node operand) -> sign + operand(operand, precedence(node));
      case JsonPath.Comparison(String symbol, Node left, Node right) ->
          between(node, left, symbol, right);
      case JsonPath.Both(Node left, Node right) -> between(node, left, "&&", right);
      case JsonPath.Either(Node left, Node right) -> between(node, left, "||", right);
      case JsonPath.StartsWith(Node left, Node right) -> between(node, left, "starts with", right);
      case JsonPath.Not(Node operand) -> "!(" + of(operand) + ")";
      case JsonPath.IsUnknown(Node operand) -> "(" + of(operand) + ") is unknown";
      case JsonPath.Exists(Node operand) -> "exists (" + of(operand) + ")";
      case JsonPath.LikeRegex(Node operand, String pattern, String flags) ->
          operand(operand, PRIMARY - 1) + " like_regex " + JsonText.write(pattern) + flags(flags);
    };
  }

  private static int precedence(Node node) {
    return switch (node) {
      case JsonPath.Either _ -> 0;
      case JsonPath.Both _ -> 1;
      case JsonPath.Comparison _, JsonPath.StartsWith _, JsonPath.LikeRegex _ -> 2;
      case JsonPath.Arithmetic(char symbol, Node _, Node _) ->
          symbol == '+' || symbol == '-' ? 3 : 4;
      case JsonPath.Signed _ -> 5;
      case Node _ -> PRIMARY;
    };
  }

  private static String operand(Node node, int around) {
    return precedence(node) <= around ? "(" + of(node) + ")" : of(node);
  }

  private static String between(Node whole, Node left, String symbol, Node right) {
    return operand(left, precedence(whole))
        + " "
        + symbol
        + " "
        + operand(right, precedence(whole));
  }

  /// Prints the operand of a step. A number needs parentheses, or the dot of `1.a` would belong to
  /// it.
  private static String before(Node node) {
    boolean enclosed = node instanceof JsonPath.Literal(Numeric _) || JsonPath.isCondition(node);
    return operand(node, enclosed ? PRIMARY : PRIMARY - 1);
  }

  private static String subscripts(List<JsonPath.Range> ranges) {
    StringJoiner text = new StringJoiner(",", "[", "]").setEmptyValue("[*]");
    for (JsonPath.Range range : ranges) {
      Node to = range.to();
      text.add(of(range.from()) + (to == null ? "" : " to " + of(to)));
    }
    return text.toString();
  }

  private static String levels(int from, int until) {
    if (from == 0 && until == JsonPath.Descendants.LAST) {
      return "";
    }
    return "{" + level(from) + (from == until ? "" : " to " + level(until)) + "}";
  }

  private static String level(int level) {
    return level == JsonPath.Descendants.LAST ? "last" : Integer.toString(level);
  }

  private static String flags(String flags) {
    StringBuilder ordered = new StringBuilder();
    "ismxq".chars().filter(flag -> flags.indexOf(flag) >= 0).forEach(ordered::appendCodePoint);
    return flags.isEmpty() ? "" : " flag \"" + ordered + "\"";
  }
}
