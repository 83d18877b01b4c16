package io.massifdb.sqlfrontend.deparse;

import static java.util.Objects.requireNonNull;

import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.type.RowType;
import io.massifdb.expression.type.SqlType;
import io.massifdb.kvapi.admission.Work;
import io.massifdb.sqlfrontend.bind.query.TargetNames;
import io.massifdb.sqlfrontend.bind.scope.Attribute;
import io.massifdb.sqlfrontend.bind.scope.RangeEntry;
import io.massifdb.sqlfrontend.deparse.Printed.Shape;
import io.massifdb.sqlfrontend.tree.Expr;
import java.util.List;
import java.util.StringJoiner;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// Prints expressions.
final class ExpressionPrinter {
  /// A column that a select list or a row constructor yields, stars expanded.
  ///
  /// @param name as a result
  /// @param column what it would be called without an alias, if it is a column
  record Item(Printed value, String name, @Nullable String column) {}

  private final Printer printer;
  private final Conversions conversions;
  private final PredicatePrinter predicates;

  ExpressionPrinter(Printer printer) {
    this.printer = printer;
    this.conversions = new Conversions(printer);
    this.predicates = new PredicatePrinter(printer, conversions);
  }

  /// Prints the expression without its implicit conversion.
  Printed print(Expr expression) {
    return conversions.withCastCall(expression, own(expression));
  }

  private Printed own(Expr expression) {
    Work.checkpoint();
    return switch (expression) {
      case Expr.Literal it ->
          Literals.isUntyped(it)
              ? printer.literals.untyped(it, conversions.converted(it), true)
              : printer.literals.typed(it, printer.type(it));
      case Expr.ColumnRef it -> name(it);
      case Expr.Star it -> name(it);
      case Expr.Operator it -> predicates.operator(it);
      case Expr.Logical it -> predicates.logical(it);
      case Expr.Not it -> predicates.not(print(it.operand()));
      case Expr.Test it -> predicates.test(it);
      case Expr.IsDistinct it -> predicates.distinct(it);
      case Expr.Between it -> predicates.between(it);
      case Expr.InList it -> predicates.in(it);
      case Expr.QuantifiedArray it -> predicates.quantified(it);
      case Expr.QuantifiedQuery it -> predicates.quantified(it);
      case Expr.SubQuery it -> subQuery(it);
      case Expr.Cast it -> conversions.explicit(it);
      case Expr.Collate it -> collated(print(it.operand()), it);
      case Expr.Case it -> choice(it);
      case Expr.Row it -> row(it, conversions.converted(it));
      case Expr.ArrayOf it ->
          new Printed("ARRAY[" + Printer.list(it.elements(), this::argument) + "]", Shape.CLOSED);
      case Expr.Field it ->
          printer.resolutions.meaning(it) != null ? name(it) : field(it.row(), it.name()).value();
      case Expr.Subscript it -> subscript(it);
      case Expr.NamedArgument it ->
          new Printed(Printer.name(it.name()) + " => " + argument(it.value()), Shape.CLOSED);
      case Expr.Call it ->
          printer.resolutions.meaning(it) != null
              ? name(it)
              : new CallPrinter(printer, conversions).print(it);
      case Expr.Parameter it -> parameter(it.index());
      case Expr.Default _ -> new Printed("DEFAULT", Shape.CLOSED);
      case Expr.AllFields _, Expr.WithField _ ->
          throw new AssertionError("the binder refuses it in a definition: " + expression);
    };
  }

  String text(Expr expression) {
    return print(expression).text();
  }

  /// Prints the expression with its implicit conversion.
  String argument(Expr expression) {
    return conversions.shown(expression).text();
  }

  Printed collated(Printed operand, Expr.Collate clause) {
    return printer.operation(
        printer.operand(operand) + " COLLATE " + printer.objects.ofCollation(clause), Shape.OPEN);
  }

  private Printed parameter(int index) {
    if (index >= printer.parameters.size()) {
      throw new SqlException(SqlState.UNDEFINED_PARAMETER, "there is no parameter $" + (index + 1));
    }
    return new Printed(printer.parameters.get(index), Shape.NAME);
  }

  private Printed name(Expr name) {
    Expr meaning = printer.resolutions.meaning(name);
    if (meaning != null) {
      return print(meaning);
    }
    RangeEntry entry = printer.resolutions.entryOf(name);
    if (entry != null) {
      String row = printer.entries.of(entry);
      if (entry.scalar()) {
        return column(entry.attributes().getFirst()).value();
      }
      if (wholeRow(name) == null) {
        String system = ((Expr.ColumnRef) name).parts().getLast();
        return new Printed((entry.item() == null ? "" : row + ".") + system, Shape.NAME);
      }
      // Add no star that the author did not write, since it might be expanded.
      return new Printed(
          printer.stores() && name instanceof Expr.ColumnRef ? row : row + ".*", Shape.NAME);
    }
    Attribute column = requireNonNull(printer.resolutions.columns(name)).getFirst();
    String result = column.item() == null ? printer.results.get(column.name()) : null;
    return result != null ? new Printed(result, Shape.NAME) : column(column).value();
  }

  /// The entry whose whole row the expression is.
  @Nullable RangeEntry wholeRow(Expr expression) {
    return printer.type(expression).row() == null ? null : printer.resolutions.entryOf(expression);
  }

  private Item column(Attribute column) {
    String name = printer.entries.nameOf(column);
    return new Item(
        new Printed(printer.entries.reference(column), Shape.NAME), column.name(), name);
  }

  private Item field(Expr row, String name) {
    RowType type = requireNonNull(printer.type(row).row());
    return field(row, type, type.indexOf(name));
  }

  private Item field(Expr row, RowType type, int place) {
    RangeEntry entry = wholeRow(row);
    if (entry != null) {
      return column(entry.attributes().get(place));
    }
    Printed value = print(row);
    boolean bare =
        value.shape() == Shape.SUBSCRIPT
            || (value.text().startsWith("(") && value.shape() == Shape.NAME);
    String text = (bare ? value.text() : "(" + value.text() + ")") + "." + fieldName(type, place);
    return new Item(new Printed(text, Shape.NAME), type.fields().get(place).name(), null);
  }

  String fieldName(Expr row, String name) {
    RowType type = requireNonNull(printer.type(row).row());
    return fieldName(type, type.indexOf(name));
  }

  private String fieldName(RowType type, int place) {
    return Printer.name(
        requireNonNull(printer.retyped.apply(SqlType.row(type)).row()).fields().get(place).name());
  }

  /// One item, or those of a star.
  List<Item> items(Expr expression) {
    if (printer.resolutions.meaning(expression) instanceof Expr.AllFields fields) {
      return items(fields);
    }
    List<Attribute> columns = printer.resolutions.columns(expression);
    if (columns != null) {
      return columns.stream().map(this::column).toList();
    }
    if (expression instanceof Expr.AllFields all) {
      RowType type = requireNonNull(printer.type(all.row()).row());
      return IntStream.range(0, type.fields().size())
          .mapToObj(i -> field(all.row(), type, i))
          .toList();
    }
    Printed value = print(expression);
    RangeEntry entry = wholeRow(expression);
    if (!printer.stores() && entry != null) {
      TableDescriptor table = entry.table();
      // The cast keeps the star from being expanded.
      String type = table != null ? printer.objects.of(table) : "record";
      value = new Printed(value.text() + "::" + type, Shape.CLOSED);
    }
    return List.of(new Item(value, TargetNames.of(expression), null));
  }

  String expanded(List<Expr> expressions, String separator) {
    StringJoiner list = new StringJoiner(separator);
    expressions.forEach(it -> items(it).forEach(item -> list.add(item.value().text())));
    return list.toString();
  }

  /// @param target the type that it becomes, whose new fields are NULL
  Printed row(Expr.Row row, SqlType target) {
    RowType before = target.row();
    RowType after = printer.retyped.apply(target).row();
    int added =
        before != null && after != null ? after.fields().size() - before.fields().size() : 0;
    return new Printed(
        "ROW(" + expanded(row.fields(), ", ") + ", NULL".repeat(added) + ")", Shape.CLOSED);
  }

  private Printed subscript(Expr.Subscript subscript) {
    Printed array = print(subscript.array());
    String value = array.shape() == Shape.NAME ? array.text() : "(" + array.text() + ")";
    return new Printed(value + indexes(subscript), Shape.SUBSCRIPT);
  }

  String indexes(Expr.Subscript subscript) {
    StringBuilder text = new StringBuilder();
    for (Expr.Index index : subscript.indexes()) {
      Expr lower = index.lower();
      Expr upper = index.upper();
      text.append('[')
          .append(lower != null ? text(lower) : "")
          .append(index.slice() ? ":" : "")
          .append(upper != null ? text(upper) : "")
          .append(']');
    }
    return text.toString();
  }

  private Printed subQuery(Expr.SubQuery query) {
    String inner = "(" + new QueryPrinter(printer).inExpression(query.query()) + ")";
    return new Printed(
        switch (query.kind()) {
          case SCALAR -> inner;
          case ARRAY -> "ARRAY" + inner;
          case EXISTS -> "(EXISTS " + inner + ")";
        },
        printer.stores() ? Shape.CLOSED : Shape.OPERATION);
  }

  private Printed choice(Expr.Case choice) {
    Layout layout = printer.layout;
    StringBuilder text = new StringBuilder(layout.line("CASE", 0, Layout.HALF_STEP, 0));
    Expr operand = choice.operand();
    if (operand != null) {
      text.append(' ').append(text(operand));
    }
    for (Expr.When branch : choice.branches()) {
      text.append(layout.line("WHEN ")).append(text(branch.test()));
      text.append(" THEN ").append(argument(branch.result()));
    }
    Expr otherwise = choice.otherwise();
    if (otherwise != null) {
      text.append(layout.line("ELSE ")).append(argument(otherwise));
    } else if (!printer.stores()) {
      Expr.Literal none = new Expr.Literal(Expr.Literal.Kind.NULL, "null", 0);
      text.append(layout.line("ELSE "))
          .append(printer.literals.untyped(none, printer.type(choice), true).text());
    }
    text.append(layout.line("END", -Layout.HALF_STEP, 0, 0));
    return new Printed(text.toString(), Shape.CLOSED);
  }
}
