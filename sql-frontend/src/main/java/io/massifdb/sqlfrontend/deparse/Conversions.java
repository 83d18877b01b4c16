package io.massifdb.sqlfrontend.deparse;

import io.massifdb.catalog.descriptor.RoutineDescriptor;
import io.massifdb.catalog.name.CatalogTypes;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.type.TypeKind;
import io.massifdb.sqlfrontend.bind.scope.Resolutions;
import io.massifdb.sqlfrontend.deparse.Printed.Shape;
import io.massifdb.sqlfrontend.tree.Expr;
import java.util.EnumSet;
import java.util.Set;

/// Prints casts, and the implicit conversions that PostgreSQL shows. The stored style has only
/// those of constants, and those that call a user's function: the others are found again from the
/// types.
final class Conversions {
  private static final Set<TypeKind> INTEGERS =
      EnumSet.of(TypeKind.INT2, TypeKind.INT4, TypeKind.INT8);
  private static final Set<TypeKind> FLOATS = EnumSet.of(TypeKind.FLOAT4, TypeKind.FLOAT8);
  private static final Set<TypeKind> MOMENTS =
      EnumSet.of(TypeKind.DATE, TypeKind.TIMESTAMP, TypeKind.TIMESTAMPTZ);
  private static final Set<TypeKind> NAMES = EnumSet.of(TypeKind.NAME, TypeKind.TEXT);
  private static final Set<TypeKind> STRINGS = EnumSet.of(TypeKind.TEXT, TypeKind.VARCHAR);
  private static final Set<String> COMPARISONS = Set.of("=", "<>", "<", "<=", ">", ">=");
  private static final Set<String> ARITHMETIC = Set.of("+", "-", "*", "/");

  private final Printer printer;

  Conversions(Printer printer) {
    this.printer = printer;
  }

  static boolean isComparison(String symbol) {
    return COMPARISONS.contains(symbol);
  }

  /// The expression's type after any implicit conversion.
  SqlType converted(Expr expression) {
    SqlType conversion = printer.resolutions.conversion(expression);
    return conversion == null ? printer.type(expression) : conversion;
  }

  /// The expression as a value of the type, with the conversion that this takes.
  Printed to(Expr expression, SqlType type) {
    if (printer.stores()) {
      return printer.expressions.print(expression);
    }
    if (Literals.isUntyped(expression)) {
      return printer.literals.untyped((Expr.Literal) expression, type, true);
    }
    if (expression instanceof Expr.Collate it && type.isCollatable()) {
      // PostgreSQL converts below a COLLATE clause.
      return printer.expressions.collated(to(it.operand(), type), it);
    }
    Printed own = printer.expressions.print(expression);
    SqlType from = printer.type(expression);
    // A change of the collation alone is no cast that SQL could show.
    boolean same =
        from.withCollation(null).sameKind(type.withCollation(null))
            && (from.domain() == null || from.isEnum());
    return same
            || expression instanceof Expr.Row
            || !ObjectTexts.hasName(type)
            || from.kind() == TypeKind.UNKNOWN
        ? own
        : cast(own, from, type.withoutModifiers(), printer.objects.of(type.withoutModifiers()));
  }

  /// Prints the expression with its implicit conversion.
  Printed shown(Expr expression) {
    return to(expression, converted(expression));
  }

  /// The type that PostgreSQL's operator takes an operand as. It has operators for mixed types
  /// where we convert one side, and none for varchar.
  SqlType operandType(String symbol, Expr operand, SqlType other) {
    return operandType(symbol, printer.type(operand), converted(operand), other);
  }

  static SqlType operandType(String symbol, SqlType own, SqlType converted, SqlType other) {
    TypeKind kind = own.kind();
    boolean compares = COMPARISONS.contains(symbol);
    if (compares || ARITHMETIC.contains(symbol)) {
      boolean number = INTEGERS.contains(kind) || kind == TypeKind.NUMERIC;
      if (number && FLOATS.contains(other.kind())) {
        return SqlType.FLOAT8;
      }
      if (FLOATS.contains(kind) || both(INTEGERS, own, other)) {
        return own;
      }
    }
    boolean shifts = kind == TypeKind.DATE && other.kind() == TypeKind.INTERVAL;
    if (shifts
        || (compares && (both(MOMENTS, own, other) || both(NAMES, own, other)))
        || (kind == TypeKind.NAME && symbol.contains("~"))
        || (kind == TypeKind.CHAR && symbol.contains("~"))) {
      return own;
    }
    return converted.kind() == TypeKind.VARCHAR ? SqlType.TEXT : converted;
  }

  private static boolean both(Set<TypeKind> family, SqlType first, SqlType second) {
    return family.contains(first.kind()) && family.contains(second.kind());
  }

  /// Stores a conversion by a user's function as `function(value)::type`. As in PostgreSQL, the
  /// definition then depends on the function, and outlasts the cast.
  Printed withCastCall(Expr expression, Printed own) {
    Resolutions.CastCall call = printer.stores() ? printer.resolutions.castCall(expression) : null;
    if (call == null) {
      return own;
    }
    StringBuilder text = new StringBuilder(printer.objects.ofRoutine(call.function()));
    text.append('(').append(own.text());
    call.constants().forEach(it -> text.append(", ").append(it));
    return new Printed(text + ")::" + printer.objects.of(call.target()), Shape.CLOSED);
  }

  /// The value that [#withCastCall] has wrapped, as long as its cast exists; else the operand.
  private Expr withoutCastCall(Expr.Cast cast) {
    if (!printer.stores()
        && cast.operand() instanceof Expr.Call call
        && call.arguments().size() == 1) {
      RoutineDescriptor function = printer.resolutions.routine(call);
      Expr value = call.arguments().getFirst();
      SqlType from = printer.resolutions.type(value);
      if (function != null
          && from != null
          && printer.objects.castsBy(function, from, printer.type(cast))) {
        return value;
      }
    }
    return cast.operand();
  }

  Printed explicit(Expr.Cast cast) {
    SqlType type = printer.type(cast);
    String name = printer.objects.of(CatalogTypes.namesAnyArray(cast.type()) ? type : cast.type());
    Expr operand = withoutCastCall(cast);
    if (Literals.isUntyped(operand)) {
      return constant((Expr.Literal) operand, type, name);
    }
    Printed own =
        operand instanceof Expr.Row row
            ? printer.expressions.row(row, type)
            : printer.expressions.print(operand);
    if (printer.stores()) {
      return new Printed(printer.operand(own) + "::" + name, Shape.CLOSED);
    }
    SqlType from = printer.type(operand);
    if (operand instanceof Expr.ArrayOf array && array.elements().isEmpty()) {
      return new Printed(own.text() + "::" + name, Shape.CLOSED);
    }
    // The cast of a star keeps it from being expanded.
    if (from.equals(type) && !(operand instanceof Expr.Row || operand instanceof Expr.Star)) {
      return own;
    }
    if (from.sameKind(type) && type.domain() == null && type.precision() >= 0) {
      if (operand instanceof Expr.Call call && CallPrinter.isSessionValue(call)) {
        return new Printed(own.text() + "(" + type.precision() + ")", own.shape());
      }
      if (operand instanceof Expr.Literal && !own.text().contains("::")) {
        return new Printed(own.text() + "::" + name, Shape.CLOSED);
      }
    }
    if (operand instanceof Expr.Row || printer.resolutions.entryOf(operand) != null) {
      return new Printed(own.text() + "::" + name, Shape.CLOSED);
    }
    return cast(own, from, type, name);
  }

  Printed constant(Expr.Literal literal, SqlType type, String name) {
    boolean domain = type.domain() != null;
    if (!printer.stores() && domain) {
      return cast(printer.literals.untyped(literal, type, true), type.base(), type, name);
    }
    boolean plain = type.equals(type.withoutModifiers()) && ObjectTexts.hasName(type);
    Printed value = printer.literals.untyped(literal, type, plain);
    return plain ? value : new Printed(value.text() + "::" + name, Shape.CONSTANT);
  }

  /// PostgreSQL's `get_coercion_expr`.
  Printed cast(Printed operand, SqlType from, SqlType to, String name) {
    String text =
        printer.style == Style.PLAIN ? "(" + operand.text() + ")" : printer.operand(operand);
    // A conversion that calls no function is only as simple as its operand.
    boolean viaText =
        (STRINGS.contains(to.kind())
                && from.kind() != TypeKind.BOOLEAN
                && from.kind() != TypeKind.CHAR)
            || STRINGS.contains(from.kind());
    boolean calls = to.domain() == null && (to.precision() >= 0 || !(viaText || to.isArray()));
    return new Printed(
        text + "::" + name,
        calls ? Shape.CONVERSION : operand.isSimple(Shape.OPEN, false) ? Shape.CLOSED : Shape.OPEN);
  }
}
