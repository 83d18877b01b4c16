package io.massifdb.sqlfrontend.deparse;

import io.massifdb.catalog.dependency.StoredText;
import io.massifdb.expression.text.Quoting;
import io.massifdb.expression.type.SqlType;
import io.massifdb.sqlfrontend.bind.scope.Resolutions;
import io.massifdb.sqlfrontend.tree.Expr;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.StringJoiner;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/// The state that the printers share while printing one definition.

final class Printer {
  final Style style;
  final Resolutions resolutions;
  final Layout layout;
  final ObjectTexts objects;
  final Literals literals;
  final EntryNames entries;
  final ExpressionPrinter expressions;

  /// Maps a type that is being altered to its new form; usually the identity.
  final UnaryOperator<SqlType> retyped;

  /// The names of the visible CTEs.
  final List<String> ctes = new ArrayList<>();

  /// While a key is printed: the text for each name of a result that the key may read.
  Map<String, String> results = Map.of();

  /// The texts of `$1`, `$2` … in the body of a routine.
  List<String> parameters = List.of();

  /// Only the body of a routine may change rows.
  boolean allowsChanges;

  Printer(
      Style style,
      Resolutions resolutions,
      Layout layout,
      ObjectTexts objects,
      Literals literals,
      UnaryOperator<SqlType> retyped) {
    this.retyped = retyped;
    this.style = style;
    this.resolutions = resolutions;
    this.layout = layout;
    this.objects = objects;
    this.literals = literals;
    this.entries = new EntryNames(style == Style.STORED, resolutions, objects);
    this.expressions = new ExpressionPrinter(this);
  }

  boolean stores() {
    return style == Style.STORED;
  }

  /// An operation, which the plain style puts in parentheses.
  Printed operation(String text, Printed.Shape shape) {
    return new Printed(style == Style.PLAIN ? "(" + text + ")" : text, shape);
  }

  String operand(Printed operand, Printed.Shape parent, boolean first) {
    return style == Style.PLAIN ? operand.text() : operand.within(parent, first);
  }

  /// Prints an operand of a construct that binds tighter than any operator.
  String operand(Printed operand) {
    return operand(operand, Printed.Shape.OPEN, false);
  }

  /// The expression's own type; UNKNOWN where the binder has not looked at it.
  SqlType type(Expr expression) {
    return Objects.requireNonNullElse(resolutions.type(expression), SqlType.UNKNOWN);
  }

  static String name(String name) {
    return StoredText.isReference(name) ? name : Quoting.identifier(name);
  }

  static String names(List<String> names) {
    return list(names, Printer::name);
  }

  static <T> String list(List<T> items, Function<T, String> text) {
    StringJoiner list = new StringJoiner(", ");
    items.forEach(item -> list.add(text.apply(item)));
    return list.toString();
  }
}
