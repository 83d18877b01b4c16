package io.massifdb.expression.json;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.value.Numeric;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A SQL/JSON path. [JsonPathParser] parses it and [JsonPathSteps] evaluates it.
///
/// @param strict whether structural mismatches are errors. Lax mode instead unwraps arrays where an
///   object is expected, treats other values as one-element arrays, and skips missing items.
public record JsonPath(boolean strict, Node root) {
  /// Part of a path: gives a sequence of items for an item, or a truth value.
  public sealed interface Node {}

  /// `$`, or `@` in a filter.
  public record Item(boolean current) implements Node {}

  /// `$name`, from the variables that the function was given.
  record Variable(String name) implements Node {}

  public record Literal(Object value) implements Node {}

  /// `last` in a subscript.
  record Last() implements Node {}

  /// `.key`; null for `.*`.
  public record Member(Node of, @Nullable String key) implements Node {}

  /// `.**{from to until}`: the item and all that is in it, by depth. `{last}` alone means the
  /// scalars.
  record Descendants(Node of, int from, int until) implements Node {
    static final int LAST = Integer.MAX_VALUE;
  }

  /// `[0, 2 to last]`; an empty list for `[*]`.
  public record Elements(Node of, List<Range> ranges) implements Node {}

  record Range(Node from, @Nullable Node to) {}

  /// `? (condition)`.
  public record Filter(Node of, Node condition) implements Node {}

  /// `.size()` and the like.
  ///
  /// @param modifiers a precision, and for `.decimal()` also a scale
  record Method(Node of, String name, List<Numeric> modifiers) implements Node {}

  /// `.datetime()`, with the template if it has one.
  record DateTime(Node of, @Nullable String template) implements Node {}

  record Arithmetic(char symbol, Node left, Node right) implements Node {}

  /// A plus or a minus before a value.
  record Signed(char symbol, Node operand) implements Node {}

  // ---- truth values

  public record Comparison(String symbol, Node left, Node right) implements Node {}

  public record Both(Node left, Node right) implements Node {}

  public record Either(Node left, Node right) implements Node {}

  record Not(Node operand) implements Node {}

  record IsUnknown(Node operand) implements Node {}

  public record Exists(Node operand) implements Node {}

  record LikeRegex(Node operand, String pattern, String flags) implements Node {
    /// XQuery's flags as the options of the regexp functions.
    String options() {
      if (!flags.matches("[ismxq]*")) {
        throw new SqlException(SqlState.SYNTAX_ERROR, "invalid input syntax for type jsonpath")
            .withDetail("Unrecognized flag character in LIKE_REGEX predicate.");
      }
      if (flags.contains("x") && !flags.contains("q")) {
        throw new SqlException(
            SqlState.FEATURE_NOT_SUPPORTED,
            "XQuery \"x\" flag (expanded regular expressions) is not implemented");
      }
      return (flags.contains("s") ? "" : "p") + flags.replaceAll("[sx]", "").replace('m', 'w');
    }
  }

  record StartsWith(Node operand, Node prefix) implements Node {}

  /// Whether the path makes times of strings by `.datetime()`.
  public boolean hasDateTime() {
    return any(root, DateTime.class::isInstance);
  }

  private static boolean any(Node node, Predicate<Node> wanted) {
    return wanted.test(node) || Each.any(operands(node), it -> any(it, wanted));
  }

  /// The node's direct parts. What a step is applied to comes first.
  static List<Node> operands(Node node) {
    return switch (node) {
      case Item _, Variable _, Literal _, Last _ -> List.of();
      case Member it -> List.of(it.of());
      case Descendants it -> List.of(it.of());
      case Elements it ->
          Stream.concat(
                  Stream.of(it.of()),
                  it.ranges().stream()
                      .flatMap(range ->
                          Stream.concat(Stream.of(range.from()), Stream.ofNullable(range.to()))))
              .toList();
      case Filter it -> List.of(it.of(), it.condition());
      case Method it -> List.of(it.of());
      case DateTime it -> List.of(it.of());
      case Arithmetic it -> List.of(it.left(), it.right());
      case Signed it -> List.of(it.operand());
      case Comparison it -> List.of(it.left(), it.right());
      case Both it -> List.of(it.left(), it.right());
      case Either it -> List.of(it.left(), it.right());
      case Not it -> List.of(it.operand());
      case IsUnknown it -> List.of(it.operand());
      case Exists it -> List.of(it.operand());
      case LikeRegex it -> List.of(it.operand());
      case StartsWith it -> List.of(it.operand(), it.prefix());
    };
  }

  static boolean isCondition(Node node) {
    return switch (node) {
      case Comparison _,
          Both _,
          Either _,
          Not _,
          IsUnknown _,
          Exists _,
          LikeRegex _,
          StartsWith _ ->
          true;
      case Item _,
          Variable _,
          Literal _,
          Last _,
          Member _,
          Descendants _,
          Elements _,
          Filter _,
          Method _,
          DateTime _,
          Arithmetic _,
          Signed _ ->
          false;
    };
  }
}
