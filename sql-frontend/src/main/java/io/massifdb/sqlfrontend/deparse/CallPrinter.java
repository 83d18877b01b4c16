package io.massifdb.sqlfrontend.deparse;

import static java.util.Objects.requireNonNull;

import io.massifdb.catalog.descriptor.RoutineDescriptor;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.type.TypeKind;
import io.massifdb.sqlfrontend.deparse.Printed.Shape;
import io.massifdb.sqlfrontend.tree.Expr;
import io.massifdb.sqlfrontend.tree.JsonSyntax;
import io.massifdb.sqlfrontend.tree.SortItem;
import io.massifdb.sqlfrontend.tree.WindowSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/// Prints calls, with their windows and orders.
final class CallPrinter {
  private static final Set<String> KEYWORDS =
      Set.of("coalesce", "nullif", "greatest", "least", "grouping", "merge_action");

  /// The index of the first argument that PostgreSQL declares as "any". Strings keep their unknown
  /// type from there on.
  private static final Map<String, Integer> ANY_FROM =
      Map.ofEntries(
          Map.entry("concat", 0),
          Map.entry("concat_ws", 1),
          Map.entry("format", 1),
          Map.entry("num_nulls", 0),
          Map.entry("num_nonnulls", 0),
          Map.entry("json_build_array", 0),
          Map.entry("jsonb_build_array", 0),
          Map.entry("json_build_object", 0),
          Map.entry("jsonb_build_object", 0),
          Map.entry("json_object_agg", 0),
          Map.entry("jsonb_object_agg", 0),
          Map.entry("pg_typeof", 0),
          Map.entry("count", 0));

  private final Printer printer;
  private final Conversions conversions;

  CallPrinter(Printer printer, Conversions conversions) {
    this.printer = printer;
    this.conversions = conversions;
  }

  /// Whether the call is a keyword such as CURRENT_DATE.
  static boolean isSessionValue(Expr.Call call) {
    return call.has(Expr.Call.Flag.SQL_SYNTAX)
        && call.arguments().isEmpty()
        && !call.simpleName().equals("substring");
  }

  Printed print(Expr.Call call) {
    String name = call.simpleName();
    if (isSessionValue(call) || isSystemUser(call)) {
      return new Printed(name.toUpperCase(Locale.ROOT), Shape.KEYWORD_CALL);
    }
    String special = call.has(Expr.Call.Flag.SQL_SYNTAX) ? special(name, call.arguments()) : null;
    if (special != null) {
      return new Printed(special, Shape.CALL);
    }
    if (printer.resolutions.isConstructor(call)) {
      return new Printed(
          printer.objects.ofConstructor(printer.type(call)) + "(" + arguments(call) + ")",
          Shape.CALL);
    }
    RoutineDescriptor routine = printer.resolutions.routine(call);
    if (routine != null && routine.isOperator()) {
      return new PredicatePrinter(printer, conversions).defined(routine, call.arguments());
    }
    JsonSyntax json = call.json();
    if (routine == null && json != null) {
      return new JsonPrinter(printer, this, call).print(json);
    }
    boolean keyword = routine == null && KEYWORDS.contains(name);
    StringBuilder text =
        new StringBuilder(
            routine != null
                ? printer.objects.ofRoutine(routine)
                : keyword ? name.toUpperCase(Locale.ROOT) : Printer.name(name));
    if (routine == null) {
      text.insert(
          0,
          printer.objects.extensions.functionQualifier(
              name, () -> Each.map(call.arguments(), conversions::converted)));
    }
    text.append('(').append(arguments(call));
    if (!call.order().isEmpty()) {
      text.append(
              call.has(Expr.Call.Flag.WITHIN_GROUP) ? ") WITHIN GROUP (ORDER BY " : " ORDER BY ")
          .append(order(call.order()));
    }
    text.append(')').append(filterAndWindow(call));
    return new Printed(text.toString(), keyword ? Shape.KEYWORD_CALL : Shape.CALL);
  }

  String filterAndWindow(Expr.Call call) {
    StringBuilder text = new StringBuilder();
    Expr filter = call.filter();
    if (filter != null) {
      text.append(" FILTER (WHERE ").append(printer.expressions.text(filter)).append(')');
    }
    WindowSpec over = call.over();
    if (over != null) {
      text.append(" OVER ")
          .append(over.bare() ? Printer.name(requireNonNull(over.base())) : window(over));
    }
    return text.toString();
  }

  /// SYSTEM_USER is no reserved word here, so a stored text has it as a call, which no later column
  /// of that name can take.
  private boolean isSystemUser(Expr.Call call) {
    return printer.style != Style.STORED
        && call.simpleName().equals("system_user")
        && printer.resolutions.routine(call) == null;
  }

  private String arguments(Expr.Call call) {
    List<String> texts = new ArrayList<>();
    for (Expr argument : call.arguments()) {
      boolean variadic =
          call.has(Expr.Call.Flag.VARIADIC) && texts.size() == call.arguments().size() - 1;
      boolean any = texts.size() >= ANY_FROM.getOrDefault(call.simpleName(), Integer.MAX_VALUE);
      Printed value =
          any && Literals.isUntyped(argument)
              ? printer.literals.untyped((Expr.Literal) argument, SqlType.UNKNOWN, false)
              : argument(argument);
      texts.add((variadic ? "VARIADIC " : "") + value.text());
    }
    return call.has(Expr.Call.Flag.STAR)
        ? "*"
        : (call.has(Expr.Call.Flag.DISTINCT) ? "DISTINCT " : "") + String.join(", ", texts);
  }

  /// An argument of a domain type is shown as its base type only if the binder recorded a
  /// conversion.
  private Printed argument(Expr argument) {
    return printer.resolutions.conversion(argument) == null
        ? printer.expressions.print(argument)
        : conversions.shown(argument);
  }

  /// PostgreSQL's `get_func_sql_syntax`; null when the arguments do not fit the syntax.
  private @Nullable String special(String name, List<Expr> arguments) {
    int count = arguments.size();
    IntFunction<String> at = i -> printer.expressions.text(arguments.get(i));
    IntFunction<String> operand = i -> printer.operand(printer.expressions.print(arguments.get(i)));
    IntFunction<String> word = i -> ((Expr.Literal) arguments.get(i)).text();
    return switch (name) {
      case "timezone" ->
          count == 1
              ? "(" + operand.apply(0) + " AT LOCAL)"
              : "(" + operand.apply(1) + " AT TIME ZONE " + operand.apply(0) + ")";
      case "overlaps" ->
          "((%s, %s) OVERLAPS (%s, %s))"
              .formatted(at.apply(0), at.apply(1), at.apply(2), at.apply(3));
      case "extract" -> "EXTRACT(" + field(word.apply(0)) + " FROM " + at.apply(1) + ")";
      case "is_normalized" ->
          "(" + operand.apply(0) + " IS " + word.apply(1).toUpperCase(Locale.ROOT) + " NORMALIZED)";
      case "normalize" ->
          "NORMALIZE("
              + at.apply(0)
              + (count > 1 ? ", " + word.apply(1).toUpperCase(Locale.ROOT) : "")
              + ")";
      case "position" -> "POSITION((" + at.apply(1) + ") IN (" + at.apply(0) + "))";
      case "overlay" ->
          "OVERLAY(%s PLACING %s FROM %s%s)"
              .formatted(
                  at.apply(0), at.apply(1), at.apply(2), count > 3 ? " FOR " + at.apply(3) : "");
      case "substring" -> {
        if (count < 2) {
          yield null;
        }
        boolean pattern = conversions.converted(arguments.get(1)).kind() == TypeKind.TEXT;
        yield count == 3 && pattern
            ? "SUBSTRING(%s SIMILAR %s ESCAPE %s)".formatted(at.apply(0), at.apply(1), at.apply(2))
            : "SUBSTRING(%s FROM %s%s)"
                .formatted(at.apply(0), at.apply(1), count > 2 ? " FOR " + at.apply(2) : "");
      }
      case "btrim", "ltrim", "rtrim" -> {
        String side = name.equals("btrim") ? "BOTH" : name.equals("ltrim") ? "LEADING" : "TRAILING";
        yield "TRIM(" + side + (count > 1 ? " " + at.apply(1) : "") + " FROM " + at.apply(0) + ")";
      }
      default -> null;
    };
  }

  private static String field(String unit) {
    return Printer.name(unit).equals(unit) ? unit : Literals.quoted(unit);
  }

  String order(List<SortItem> order) {
    return Printer.list(order, it -> key(argument(it.key())) + direction(it));
  }

  static String direction(SortItem item) {
    return item.descending()
        ? item.nullsFirst() ? " DESC" : " DESC NULLS LAST"
        : item.nullsFirst() ? " NULLS FIRST" : "";
  }

  /// A key of an order, a partition or a group: PostgreSQL's `get_rule_sortgroupclause`.
  String key(Printed key) {
    boolean simple =
        key.shape() == Shape.CONSTANT || (key.shape() == Shape.NAME && !key.text().startsWith("("));
    boolean enclosed =
        key.shape() == Shape.CALL
            || key.shape() == Shape.CONVERSION
            || (printer.style == Style.PRETTY && !simple);
    return enclosed ? "(" + key.text() + ")" : key.text();
  }

  String window(WindowSpec window) {
    StringJoiner text = new StringJoiner(" ", "(", ")");
    String base = window.base();
    if (base != null) {
      text.add(Printer.name(base));
    }
    if (!window.partition().isEmpty()) {
      text.add(
          "PARTITION BY "
              + Printer.list(window.partition(), it -> key(printer.expressions.print(it))));
    }
    if (!window.order().isEmpty()) {
      text.add("ORDER BY " + order(window.order()));
    }
    WindowSpec.Frame frame = window.frame();
    if (frame != null) {
      text.add(frame.unit() + " BETWEEN " + bound(frame.lower()) + " AND " + bound(frame.upper()));
      if (frame.exclusion() != WindowSpec.Exclusion.NO_OTHERS) {
        text.add("EXCLUDE " + words(frame.exclusion()));
      }
    }
    return text.toString();
  }

  private String bound(WindowSpec.Bound bound) {
    Expr offset = bound.offset();
    return (offset != null ? printer.expressions.text(offset) + " " : "") + words(bound.kind());
  }

  static String words(Enum<?> constant) {
    return constant.name().replace('_', ' ');
  }
}
