package io.massifdb.sqlfrontend.deparse;

import static java.util.Objects.requireNonNull;

import io.massifdb.catalog.descriptor.RoutineDescriptor;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.type.TypeKind;
import io.massifdb.sqlfrontend.deparse.Printed.Shape;
import io.massifdb.sqlfrontend.tree.Expr;
import io.massifdb.sqlfrontend.tree.QueryExpr;
import io.massifdb.sqlfrontend.tree.Trees;
import java.util.ArrayList;
import java.util.List;
import java.util.StringJoiner;

/// Prints operators and predicates. The stored style keeps BETWEEN, IN and comparisons of rows;
/// PostgreSQL shows what its parser makes of them.
final class PredicatePrinter {
  private final Printer printer;
  private final Conversions conversions;

  PredicatePrinter(Printer printer, Conversions conversions) {
    this.printer = printer;
    this.conversions = conversions;
  }

  private Printed print(Expr expression) {
    return printer.expressions.print(expression);
  }

  private String operand(Expr expression) {
    return printer.operand(print(expression));
  }

  Printed operator(Expr.Operator operator) {
    Expr left = operator.left();
    RoutineDescriptor defined = printer.resolutions.routine(operator);
    if (defined != null) {
      return defined(
          defined, left == null ? List.of(operator.right()) : List.of(left, operator.right()));
    }
    if (left == null) {
      String operand = printer.operand(conversions.shown(operator.right()));
      return printer.operation(
          spelled(operator.symbol(), operator.right()) + " " + operand, Shape.OPERATION);
    }
    return binary(operator.symbol(), left, operator.right());
  }

  /// A user's operator is stored as a call of its id.
  Printed defined(RoutineDescriptor operator, List<Expr> operands) {
    String name = printer.objects.ofRoutine(operator);
    List<Printed> shown = Each.map(operands, conversions::shown);
    if (printer.stores()) {
      return new Printed(
          name + "(" + String.join(", ", Each.map(shown, Printed::text)) + ")", Shape.CALL);
    }
    String symbol = name.equals(operator.name()) ? name : "OPERATOR(" + name + ")";
    return shown.size() == 1
        ? printer.operation(symbol + " " + printer.operand(shown.getFirst()), Shape.OPERATION)
        : binary(symbol, shown.getFirst(), shown.getLast());
  }

  private Printed binary(String symbol, Expr left, Expr right) {
    if (left instanceof Expr.Row row && !printer.stores() && Conversions.isComparison(symbol)) {
      if (right instanceof Expr.SubQuery query) {
        return withQuery(row, symbol, query.query());
      }
      if (right instanceof Expr.Row other
          && isPlain(row)
          && isPlain(other)
          && (symbol.equals("=") || symbol.equals("<>"))) {
        List<Printed> tests = new ArrayList<>();
        row.fields().forEach(it -> tests.add(binary(symbol, it, other.fields().get(tests.size()))));
        return connected(symbol.equals("="), tests);
      }
      if (right instanceof Expr.Row) {
        return new Printed(
            "(" + print(left).text() + " " + symbol + " " + print(right).text() + ")", Shape.OPEN);
      }
    }
    Printed first = side(symbol, left, right);
    // A long chain must not nest parentheses beyond what the parser takes.
    if (printer.stores()
        && symbol.equals("||")
        && left instanceof Expr.Operator before
        && before.symbol().equals(symbol)) {
      first = new Printed(first.text(), Shape.CLOSED);
    }
    return binary(spelled(symbol, left, right), first, side(symbol, right, left));
  }

  private String spelled(String symbol, Expr... operands) {
    return printer.objects.extensions.operator(
        symbol, () -> Each.map(List.of(operands), conversions::converted));
  }

  private static boolean isPlain(Expr.Row row) {
    return row.fields().stream()
        .noneMatch(it -> it instanceof Expr.Star || it instanceof Expr.AllFields);
  }

  private Printed side(String symbol, Expr operand, Expr other) {
    SqlType type = Literals.isUntyped(other) ? conversions.converted(other) : printer.type(other);
    return conversions.to(operand, conversions.operandType(symbol, operand, type));
  }

  private Printed binary(String symbol, Printed left, Printed right) {
    Shape shape =
        switch (symbol) {
          case "+", "-" -> Shape.ADDITIVE;
          case "*", "/", "%" -> Shape.MULTIPLICATIVE;
          default -> Shape.OPERATION;
        };
    return printer.operation(
        printer.operand(left, shape, true)
            + " "
            + symbol
            + " "
            + printer.operand(right, shape, false),
        shape);
  }

  Printed logical(Expr.Logical chain) {
    List<Expr> operands = new ArrayList<>(chain.operands());
    // PostgreSQL's parser continues a chain that stands on the left, parentheses or not.
    while (operands.getFirst() instanceof Expr.Logical first && first.and() == chain.and()) {
      operands.removeFirst();
      operands.addAll(0, first.operands());
    }
    return connected(chain.and(), operands.stream().map(this::print).toList());
  }

  private Printed connected(boolean and, List<Printed> operands) {
    if (operands.size() == 1) {
      return operands.getFirst();
    }
    Shape shape = and ? Shape.AND : Shape.OR;
    StringJoiner text = new StringJoiner(" " + shape + " ");
    for (Printed operand : operands) {
      // The stored style keeps the nesting, which the plain one shows.
      boolean nested = printer.stores() && operand.shape() == shape;
      text.add(nested ? printer.operand(operand) : printer.operand(operand, shape, false));
    }
    return printer.operation(text.toString(), shape);
  }

  Printed not(Printed operand) {
    return printer.operation("NOT " + printer.operand(operand, Shape.NOT, false), Shape.NOT);
  }

  Printed test(Expr.Test test) {
    return printer.operation(
        operand(test.operand()) + (test.negated() ? " IS NOT " : " IS ") + test.kind(),
        Shape.OPERATION);
  }

  Printed distinct(Expr.IsDistinct test) {
    boolean keepsNot = test.negated() && printer.stores();
    Printed distinct =
        printer.operation(
            printer.operand(side("=", test.left(), test.right()))
                + (keepsNot ? " IS NOT DISTINCT FROM " : " IS DISTINCT FROM ")
                + printer.operand(side("=", test.right(), test.left())),
            Shape.OPERATION);
    return test.negated() && !keepsNot ? not(distinct) : distinct;
  }

  Printed between(Expr.Between between) {
    if (printer.stores()) {
      return new Printed(
          operand(between.operand())
              + (between.negated() ? " NOT BETWEEN " : " BETWEEN ")
              + (between.symmetric() ? "SYMMETRIC " : "")
              + operand(between.lower())
              + " AND "
              + operand(between.upper()),
          Shape.OPERATION);
    }
    Printed range = range(between, between.lower(), between.upper());
    return between.symmetric()
        ? connected(
            between.negated(), List.of(range, range(between, between.upper(), between.lower())))
        : range;
  }

  private Printed range(Expr.Between between, Expr lower, Expr upper) {
    boolean not = between.negated();
    return connected(
        !not,
        List.of(
            binary(not ? "<" : ">=", between.operand(), lower),
            binary(not ? ">" : "<=", between.operand(), upper)));
  }

  /// PostgreSQL makes an array of the values that read no column, if there are several.
  Printed in(Expr.InList in) {
    if (printer.stores()) {
      if (Literals.isUntyped(in.operand())
          && in.values().stream().map(it -> comparedAs(in, it)).distinct().count() > 1) {
        return storedByItem(in);
      }
      String values = Printer.list(in.values(), printer.expressions::text);
      return new Printed(
          operand(in.operand()) + (in.negated() ? " NOT IN (" : " IN (") + values + ")",
          Shape.OPERATION);
    }
    String symbol = in.negated() ? "<>" : "=";
    List<Expr> single = in.values();
    List<Expr> constants = single.stream().filter(it -> !readsColumn(it)).toList();
    Printed result = null;
    if (constants.size() > 1 && !(in.operand() instanceof Expr.Row)) {
      printer.resolutions.noteConversion(in.operand(), comparedAs(in, constants.getFirst()));
      single = single.stream().filter(PredicatePrinter::readsColumn).toList();
      SqlType element = conversions.converted(constants.getFirst());
      String elements = Printer.list(constants, it -> conversions.to(it, element).text());
      Printed array = new Printed("ARRAY[" + elements + "]", Shape.CLOSED);
      result = quantified(symbol, in.negated(), in.operand(), array, element);
    }
    for (Expr value : single) {
      printer.resolutions.noteConversion(in.operand(), comparedAs(in, value));
      Printed test = equality(symbol, in.operand(), value);
      result = result == null ? test : connected(in.negated(), List.of(result, test));
    }
    return requireNonNull(result);
  }

  /// The left side of IN may take another type for each item.
  private SqlType comparedAs(Expr.InList in, Expr item) {
    SqlType type = printer.resolutions.comparedAs(item);
    return type == null ? conversions.converted(in.operand()) : type;
  }

  /// A stored constant has one type, so it is repeated for each item.
  private Printed storedByItem(Expr.InList in) {
    List<Printed> tests = new ArrayList<>();
    for (Expr item : in.values()) {
      Printed left =
          printer.literals.untyped((Expr.Literal) in.operand(), comparedAs(in, item), true);
      tests.add(binary(in.negated() ? "<>" : "=", left, print(item)));
    }
    return connected(in.negated(), tests);
  }

  /// A string that the list gave the type varchar is text to the operator.
  private Printed equality(String symbol, Expr left, Expr value) {
    return value instanceof Expr.Cast cast
            && Literals.isUntyped(cast.operand())
            && cast.type().equals(SqlType.VARCHAR)
        ? binary(symbol, side(symbol, left, value), conversions.to(cast.operand(), SqlType.TEXT))
        : binary(symbol, left, value);
  }

  private static boolean readsColumn(Expr value) {
    return Trees.any(value, node -> node instanceof Expr.ColumnRef);
  }

  Printed quantified(Expr.QuantifiedArray test) {
    SqlType type =
        Literals.isUntyped(test.array())
            ? conversions.converted(test.array())
            : printer.type(test.array());
    Printed array = print(test.array());
    // Without its cast a sub-query that gives an array would be read as giving the elements.
    if (!printer.stores()
        && test.array() instanceof Expr.Cast cast
        && cast.operand() instanceof Expr.SubQuery query
        && printer.type(query).equals(type)) {
      array = new Printed(array.text() + "::" + printer.objects.of(type), Shape.CLOSED);
    }
    SqlType element = type.isArray() ? type.elementType() : conversions.converted(test.left());
    return quantified(test.symbol(), test.all(), test.left(), array, element);
  }

  private Printed quantified(
      String symbol, boolean all, Expr left, Printed array, SqlType element) {
    Printed value = conversions.to(left, conversions.operandType(symbol, left, element));
    Printed values = array;
    if (!printer.stores() && element.kind() == TypeKind.VARCHAR) {
      values =
          conversions.cast(array, SqlType.array(element), SqlType.array(SqlType.TEXT), "text[]");
    }
    return printer.operation(
        printer.operand(value)
            + " "
            + printer.objects.extensions.operator(
                symbol, () -> List.of(conversions.converted(left), element))
            + (all ? " ALL (" : " ANY (")
            + printer.operand(values)
            + ")",
        Shape.OPEN);
  }

  Printed quantified(Expr.QuantifiedQuery test) {
    String symbol =
        Conversions.isComparison(test.symbol())
            ? test.symbol()
            : printer.objects.extensions.operator(
                test.symbol(), () -> List.of(conversions.converted(test.left()), SqlType.UNKNOWN));
    String word = test.all() ? symbol + " ALL" : symbol.equals("=") ? "IN" : symbol + " ANY";
    return withQuery(test.left(), word, test.query());
  }

  private Printed withQuery(Expr left, String word, QueryExpr query) {
    String value;
    if (left instanceof Expr.Row row && !printer.stores() && isPlain(row)) {
      value = "(" + Printer.list(row.fields(), printer.expressions::argument) + ")";
    } else {
      // Pretty text that leaves these parentheses out would mean something else.
      Printed own =
          conversions.to(left, conversions.operandType("=", left, conversions.converted(left)));
      boolean tight = own.shape() == Shape.ADDITIVE || own.shape() == Shape.MULTIPLICATIVE;
      value = tight ? own.text() : printer.operand(own);
    }
    String rows = new QueryPrinter(printer).inExpression(query);
    return new Printed(
        "(" + value + " " + word + " (" + rows + "))",
        printer.stores() ? Shape.CLOSED : Shape.OPERATION);
  }
}
