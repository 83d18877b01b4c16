package io.massifdb.sqlfrontend.deparse;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import io.massifdb.expression.function.sqljson.JsonQuery;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.type.TypeKind;
import io.massifdb.sqlfrontend.deparse.Printed.Shape;
import io.massifdb.sqlfrontend.tree.Expr;
import io.massifdb.sqlfrontend.tree.JsonSyntax;
import io.massifdb.sqlfrontend.tree.JsonSyntax.Constructor;
import io.massifdb.sqlfrontend.tree.JsonSyntax.Constructor.Form;
import io.massifdb.sqlfrontend.tree.JsonSyntax.Format;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.StringJoiner;
import org.jspecify.annotations.Nullable;

/// Prints one construct of SQL/JSON.
final class JsonPrinter {
  private static final SqlType PATH = SqlType.of(TypeKind.JSONPATH);

  private final Printer printer;
  private final Layout layout;
  private final CallPrinter calls;
  private final Conversions conversions;
  private final Expr.Call call;

  JsonPrinter(Printer printer, CallPrinter calls, Expr.Call call) {
    this.printer = printer;
    this.layout = printer.layout;
    this.calls = calls;
    this.conversions = new Conversions(printer);
    this.call = call;
  }

  Printed print(JsonSyntax syntax) {
    return switch (syntax) {
      case JsonSyntax.Test test -> test(test);
      // Like a conversion, it stands in parentheses as a key of an index and of an order.
      case Constructor constructor -> new Printed(constructor(constructor), Shape.CONVERSION);
      case JsonSyntax.ArrayOfQuery _ -> printer.expressions.print(call.arguments().getFirst());
      case JsonSyntax.Query query -> new Printed(query(query), Shape.KEYWORD_CALL);
      case JsonSyntax.Table table -> new Printed(table(table), Shape.CALL);
    };
  }

  private Printed test(JsonSyntax.Test test) {
    return printer.operation(
        printer.operand(tested(call.arguments().getFirst()))
            + " IS JSON"
            + (test.kind().equals("value") ? "" : " " + test.kind().toUpperCase(Locale.ROOT))
            + (test.unique() ? " WITH UNIQUE KEYS" : ""),
        Shape.OPERATION);
  }

  private Printed tested(Expr operand) {
    return printer.resolutions.conversion(operand) == null
        ? printer.expressions.print(operand)
        : conversions.shown(operand);
  }

  private String constructor(Constructor constructor) {
    Form form = constructor.form();
    StringBuilder text =
        new StringBuilder(form == Form.QUERY_AGGREGATE ? "JSON_ARRAYAGG" : form.name()).append('(');
    for (int i = 0; i < call.arguments().size(); i++) {
      boolean key = form.isObject() && i % 2 == 0;
      text.append(i == 0 ? "" : form.isObject() && !key ? " : " : ", ")
          .append(
              key
                      && call.arguments().get(i) instanceof Expr.Literal name
                      && Literals.isUntyped(name)
                  ? printer.literals.untyped(name, SqlType.UNKNOWN, false).text()
                  : operand(i, constructor.formats().get(i)));
    }
    if (!call.order().isEmpty()) {
      text.append(" ORDER BY ").append(calls.order(call.order()));
    }
    if (constructor.absentOnNull() != form.isArray()) {
      text.append(constructor.absentOnNull() ? " ABSENT ON NULL" : " NULL ON NULL");
    }
    text.append(constructor.unique() ? " WITH UNIQUE KEYS" : "");
    if (form != Form.JSON && form != Form.JSON_SCALAR) {
      text.append(returning(constructor.returning()));
    }
    return text.append(')').append(calls.filterAndWindow(call)).toString();
  }

  private String operand(int index, Format format) {
    return printer.expressions.text(call.arguments().get(index)) + format(format);
  }

  private static String format(Format format) {
    return (format.isWritten() ? " FORMAT JSON" : "")
        + (format.encoding().isEmpty() ? "" : " ENCODING " + format.encoding());
  }

  /// PostgreSQL shows FORMAT JSON only for jsonb, where it is not implied.
  private String returning(JsonSyntax.@Nullable Returning returning) {
    SqlType type = printer.type(call);
    return " RETURNING "
        + printer.objects.of(returning == null ? type : returning.type())
        + (returning != null && type.equals(SqlType.JSONB) ? format(returning.format()) : "");
  }

  private String query(JsonSyntax.Query query) {
    JsonSyntax.Extraction clauses = query.extraction();
    StringJoiner passing = new StringJoiner(", ", " PASSING ", "").setEmptyValue("");
    for (int i = 0; i < query.passing().size(); i++) {
      passing.add(
          operand(i + 2, query.formats().get(i + 1))
              + " AS "
              + Printer.name(query.passing().get(i)));
    }
    return "JSON_%s(%s, %s%s%s%s)"
        .formatted(
            clauses.kind(),
            operand(0, query.formats().getFirst()),
            path(call.arguments().get(1)),
            passing,
            clauses.kind() == JsonQuery.Kind.EXISTS ? "" : returning(clauses.returning()),
            behaviors(clauses, printer.type(call)));
  }

  private String path(Expr path) {
    Expr bare = path instanceof Expr.Cast cast && cast.type().equals(PATH) ? cast.operand() : path;
    return Literals.isUntyped(bare)
        ? printer.literals.untyped((Expr.Literal) bare, PATH, false).text()
        : printer.expressions.argument(path);
  }

  private String behaviors(JsonSyntax.Extraction clauses, SqlType type) {
    String shape = "";
    if (clauses.kind() == JsonQuery.Kind.QUERY) {
      JsonQuery.Wrapper wrapper = requireNonNullElse(clauses.wrapper(), JsonQuery.Wrapper.NONE);
      shape =
          (wrapper == JsonQuery.Wrapper.NONE ? " WITHOUT" : " WITH " + wrapper)
              + " WRAPPER"
              + (requireNonNullElse(clauses.omitsQuotes(), false) ? " OMIT" : " KEEP")
              + " QUOTES";
    }
    return shape
        + behavior(clauses.onEmpty(), clauses.kind(), type, " ON EMPTY")
        + behavior(clauses.onError(), clauses.kind(), type, " ON ERROR");
  }

  private String behavior(
      JsonSyntax.@Nullable Behavior behavior, JsonQuery.Kind kind, SqlType type, String event) {
    if (behavior == null || behavior.kind() == kind.implied()) {
      return "";
    }
    Expr value = behavior.value();
    return " "
        + CallPrinter.words(behavior.kind())
        + (value == null ? "" : " " + converted(value, type).text())
        + event;
  }

  /// PostgreSQL shows the conversion of a default as a cast.
  private Printed converted(Expr value, SqlType type) {
    SqlType own = printer.type(value);
    Printed printed = printer.expressions.print(value);
    if (printer.stores() || own.equals(type) || own.equals(SqlType.JSONB)) {
      return printed;
    }
    String name = printer.objects.of(type);
    // The stored text gives a string its type without the modifiers.
    Expr bare = value instanceof Expr.Cast cast && own.sameKind(type) ? cast.operand() : value;
    return Literals.isUntyped(bare)
        ? conversions.constant((Expr.Literal) bare, type, name)
        : conversions.cast(printed, own, type, name);
  }

  private String table(JsonSyntax.Table table) {
    StringBuilder text = new StringBuilder("JSON_TABLE(");
    text.append(layout.line("", Layout.HALF_STEP, 0, 0))
        .append(operand(0, table.formats().getFirst()))
        .append(", ")
        .append(named(table.root()));
    List<String> names = table.passing();
    for (int i = 0; i < names.size(); i++) {
      text.append(i == 0 ? layout.line("PASSING") : ",")
          .append(layout.line("", 0, 0, Layout.HALF_STEP))
          .append(operand(i + 1, table.formats().get(i + 1)))
          .append(" AS ")
          .append(Printer.name(names.get(i)));
    }
    appendColumns(table.root(), requireNonNull(printer.type(call).row()).types().iterator(), text);
    return text.append(table.raises() ? " ERROR ON ERROR" : "")
        .append(layout.line(")", -Layout.HALF_STEP, 0, 0))
        .toString();
  }

  private String named(JsonSyntax.Level level) {
    return path(level.path()) + " AS " + Printer.name(level.name());
  }

  /// @param types of the columns that are not printed yet
  private void appendColumns(JsonSyntax.Level level, Iterator<SqlType> types, StringBuilder text) {
    text.append(layout.line("COLUMNS (", 0, Layout.HALF_STEP, 0));
    String separator = "";
    for (JsonSyntax.Column column : level.columns()) {
      text.append(separator).append(layout.line("")).append(column(column, types.next()));
      separator = ",";
    }
    for (JsonSyntax.Level nested : level.nested()) {
      text.append(separator).append(layout.line("NESTED PATH ")).append(named(nested));
      appendColumns(nested, types, text);
      separator = ",";
    }
    text.append(layout.line(")", -Layout.HALF_STEP, 0, 0));
  }

  private String column(JsonSyntax.Column column, SqlType type) {
    JsonSyntax.Extraction written = column.extraction();
    if (written == null) {
      return Printer.name(column.name()) + " FOR ORDINALITY";
    }
    JsonSyntax.Extraction clauses = written.ofColumn(type);
    return Printer.name(column.name())
        + " "
        + printer.objects.of(requireNonNull(clauses.returning()).type())
        + switch (clauses.kind()) {
          case EXISTS -> " EXISTS";
          case QUERY -> type.kind().category() == 'S' ? " FORMAT JSON" : "";
          case VALUE -> "";
        }
        + " PATH "
        + path(column.path())
        + behaviors(clauses, type);
  }
}
