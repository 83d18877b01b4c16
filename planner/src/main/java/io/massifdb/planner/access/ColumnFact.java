package io.massifdb.planner.access;

import io.massifdb.expression.codec.KeyCodec;
import io.massifdb.expression.collation.Collation;
import io.massifdb.expression.tree.Expression;
import io.massifdb.expression.tree.Expression.Call;
import io.massifdb.expression.tree.Expression.Cast;
import io.massifdb.expression.tree.Expression.Column;
import io.massifdb.expression.tree.Expression.Constant;
import io.massifdb.expression.tree.Expression.In;
import io.massifdb.expression.tree.Expression.IsNull;
import io.massifdb.expression.tree.Expression.Not;
import io.massifdb.expression.tree.Expression.Or;
import io.massifdb.expression.tree.Expression.Quantified;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.type.TypeKind;
import io.massifdb.planner.plan.ColumnSpan;
import io.massifdb.planner.plan.ExpressionTree;
import io.massifdb.planner.scalar.Calls;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// The restriction that one conjunct puts on the values of one column.
///
/// @param exact whether the span is equivalent to the conjunct, which then need not be tested again
record ColumnFact(int column, ColumnSpan span, boolean exact, Expression conjunct) {

  /// Returns null if no index could use the conjunct.
  static @Nullable ColumnFact of(Expression conjunct) {
    return switch (conjunct) {
      case Call call when call.arguments().size() == 2 -> comparison(call);
      case In in -> points(in.operand(), in.list(), conjunct);
      case Or or -> disjunction(or);
      case Quantified quantified when !quantified.all() -> elements(quantified);
      case IsNull isNull ->
          isNull.operand() instanceof Column column
              ? new ColumnFact(column.index(), new ColumnSpan.Null(), true, conjunct)
              : null;
      case Column column when column.type().kind() == TypeKind.BOOLEAN ->
          truth(column, true, conjunct);
      case Not(IsNull(Column column)) ->
          new ColumnFact(column.index(), ColumnSpan.Range.NOT_NULL, true, conjunct);
      case Not not when not.operand() instanceof Column column -> truth(column, false, conjunct);
      default -> null;
    };
  }

  private static ColumnFact truth(Column column, boolean value, Expression conjunct) {
    Expression constant = new Constant(value, SqlType.BOOLEAN);
    return new ColumnFact(column.index(), new ColumnSpan.Points(List.of(constant)), true, conjunct);
  }

  private static @Nullable ColumnFact comparison(Call call) {
    Expression left = call.arguments().get(0);
    Expression right = call.arguments().get(1);
    String name = call.function().name();
    if (name.equals("~~")) {
      return prefix(left, right, call);
    }
    Column column = column(left, right);
    Expression bound = right;
    if (column == null) {
      column = column(right, left);
      bound = left;
      name = Calls.mirrored(name);
    }
    if (column == null || !(name.equals("=") || KeyCodec.keepsOrder(column.type()))) {
      return null;
    }
    boolean exact = isExact(column, left instanceof Column || right instanceof Column, bound);
    ColumnSpan span =
        switch (name) {
          case "=" -> new ColumnSpan.Points(List.of(bound));
          case "<" -> new ColumnSpan.Range(null, false, bound, false);
          case "<=" -> new ColumnSpan.Range(null, false, bound, true);
          case ">" -> new ColumnSpan.Range(bound, false, null, false);
          case ">=" -> new ColumnSpan.Range(bound, true, null, false);
          default -> null;
        };
    return span == null ? null : new ColumnFact(column.index(), span, exact, call);
  }

  private static @Nullable ColumnFact points(
      Expression operand, List<Expression> values, Expression conjunct) {
    Column column = null;
    boolean exact = true;
    for (Expression value : values) {
      column = column(operand, value);
      if (column == null) {
        return null;
      }
      exact &= isExact(column, operand instanceof Column, value);
    }
    return column == null
        ? null
        : new ColumnFact(column.index(), new ColumnSpan.Points(values), exact, conjunct);
  }

  /// `a = 1 OR a = 2 OR a IN (...)`.
  private static @Nullable ColumnFact disjunction(Or or) {
    List<Expression> values = new ArrayList<>();
    int column = -1;
    boolean exact = true;
    for (Expression operand : or.operands()) {
      ColumnFact fact = of(operand);
      if (fact == null
          || !(fact.span() instanceof ColumnSpan.Points points)
          || (column >= 0 && column != fact.column())) {
        return null;
      }
      column = fact.column();
      exact &= fact.exact();
      values.addAll(points.values());
    }
    return new ColumnFact(column, new ColumnSpan.Points(values), exact, or);
  }

  private static @Nullable ColumnFact elements(Quantified quantified) {
    SqlType arrayType = quantified.array().type();
    if (!quantified.operator().name().equals("=")
        || !arrayType.isArray()
        || ExpressionTree.hasColumns(quantified.array())
        || ExpressionTree.isVolatile(quantified.array())) {
      return null;
    }
    Expression sample = new Constant(null, arrayType.elementType());
    Column column = column(quantified.operand(), sample);
    if (column == null) {
      return null;
    }
    boolean exact = isExact(column, quantified.operand() instanceof Column, sample);
    return new ColumnFact(
        column.index(), new ColumnSpan.Elements(quantified.array()), exact, quantified);
  }

  /// `text LIKE 'prefix%'`.
  private static @Nullable ColumnFact prefix(Expression operand, Expression pattern, Call call) {
    Column column = column(operand, pattern);
    ColumnSpan span =
        column != null && isInCodePointOrder(column.type()) && isText(column.type())
            ? LikePrefixes.span(pattern)
            : null;
    return column == null || span == null
        ? null
        : new ColumnFact(column.index(), span, false, call);
  }

  private static boolean isInCodePointOrder(SqlType type) {
    Collation collation = type.collation();
    return collation == null || collation.builtinLocale() != null;
  }

  /// Returns the column inside `operand` if `bound` can bound an index on it, else null.
  private static @Nullable Column column(Expression operand, Expression bound) {
    if (ExpressionTree.hasColumns(bound) || ExpressionTree.isVolatile(bound)) {
      return null;
    }
    return switch (operand) {
      case Column column when isComparable(column.type(), bound.type()) -> column;
      case Cast(Column column, SqlType type, _)
          when isOrderPreserving(column.type(), type)
              && isComparable(column.type(), bound.type()) ->
          column;
      default -> null;
    };
  }

  private static boolean isExact(Column column, boolean direct, Expression bound) {
    TypeKind kind = column.type().kind();
    TypeKind other = bound.type().kind();
    boolean widened = kind.isInteger() && other.isInteger() && other.compareTo(kind) < 0;
    return direct && (widened || (column.type().sameKind(bound.type()) && kind != TypeKind.CHAR));
  }

  private static boolean isText(SqlType type) {
    return type.kind() == TypeKind.TEXT
        || type.kind() == TypeKind.VARCHAR
        || type.kind() == TypeKind.NAME;
  }

  /// Whether a cast keeps the order of the values and no two become equal.
  private static boolean isOrderPreserving(SqlType from, SqlType to) {
    if (from.sameKind(to)) {
      return (from.precision() == to.precision() && from.scale() == to.scale())
          || to.equals(to.withoutModifiers());
    }
    return switch (from.kind()) {
      case INT2, INT4 ->
          to.kind().isInteger()
              || to.kind() == TypeKind.FLOAT8
              || (to.kind() == TypeKind.NUMERIC && to.precision() < 0);
      case INT8 -> to.kind() == TypeKind.NUMERIC && to.precision() < 0;
      case VARCHAR, NAME ->
          to.kind() == TypeKind.TEXT
              && to.precision() < 0
              && Objects.equals(from.collation(), to.collation());
      default -> false;
    };
  }

  private static boolean isComparable(SqlType column, SqlType bound) {
    if (column.sameKind(bound)) {
      return true;
    }
    TypeKind other = bound.kind();
    return switch (column.kind()) {
      case INT2, INT4 -> other.isInteger() || other == TypeKind.NUMERIC || other == TypeKind.FLOAT8;
      case INT8 -> other.isInteger() || other == TypeKind.NUMERIC;
      case NUMERIC -> other.isInteger();
      case FLOAT8 -> other.isInteger() || other == TypeKind.NUMERIC || other == TypeKind.FLOAT4;
      case TEXT, VARCHAR, NAME ->
          isText(bound) && Objects.equals(column.collation(), bound.collation());
      default -> false;
    };
  }
}
