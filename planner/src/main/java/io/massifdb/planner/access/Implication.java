package io.massifdb.planner.access;

import io.massifdb.expression.collect.Each;
import io.massifdb.expression.registry.FunctionLibrary;
import io.massifdb.expression.tree.Expression;
import io.massifdb.expression.tree.Expression.Constant;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.type.TypeKind;
import io.massifdb.planner.algebra.EqualValues;
import io.massifdb.planner.peek.Peeking;
import io.massifdb.planner.plan.ColumnSpan;
import io.massifdb.planner.plan.ExpressionTree;
import io.massifdb.planner.scalar.Calls;
import io.massifdb.planner.scalar.ConstantFolder;
import io.massifdb.planner.scalar.Disjunctions;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Proves that the conditions of a query imply a part of a partial index's predicate. Anything
/// unproven counts as not implied, which only leaves the index unused. A step that depends on a
/// parameter's value is recorded in the plan's guard.
final class Implication {
  private Implication() {}

  static boolean holds(List<Expression> conjuncts, Expression wanted) {
    if (conjuncts.contains(wanted)) {
      return true;
    }
    if (wanted instanceof Expression.Or or
        && Each.any(
            Disjunctions.branches(or), parts -> Each.all(parts, it -> holds(conjuncts, it)))) {
      return true;
    }
    ColumnFact outer = ColumnFact.of(ExpressionTree.transform(wanted, Implication::asText));
    return outer != null
        && outer.exact()
        && Each.any(
            conjuncts,
            conjunct -> {
              ColumnFact inner = ColumnFact.of(conjunct);
              return inner != null
                  && inner.column() == outer.column()
                  && isWithin(inner.span(), outer.span());
            });
  }

  /// A `varchar` column compares exactly as its cast to `text` does.
  private static Expression asText(Expression node) {
    return node instanceof Expression.Cast(Expression.Column column, SqlType type, _)
            && column.type().kind() == TypeKind.VARCHAR
            && type.kind() == TypeKind.TEXT
            && Objects.equals(column.type().collation(), type.collation())
        ? new Expression.Column(column.index(), type)
        : node;
  }

  private static boolean isWithin(ColumnSpan inner, ColumnSpan outer) {
    if (outer.equals(ColumnSpan.Range.NOT_NULL)) {
      return !(inner instanceof ColumnSpan.Null);
    }
    return switch (inner) {
      case ColumnSpan.Points points -> Each.all(points.values(), it -> contains(outer, it));
      case ColumnSpan.Range range when outer instanceof ColumnSpan.Range around ->
          isInside(
                  range.lower(),
                  range.lowerInclusive(),
                  around.lower(),
                  around.lowerInclusive(),
                  ">")
              && isInside(
                  range.upper(),
                  range.upperInclusive(),
                  around.upper(),
                  around.upperInclusive(),
                  "<");
      default -> false;
    };
  }

  private static boolean contains(ColumnSpan span, Expression value) {
    return span instanceof ColumnSpan.Points points
        ? Each.any(points.values(), it -> isTrue(value, "=", it))
        : span instanceof ColumnSpan.Range
            && isWithin(new ColumnSpan.Range(value, true, value, true), span);
  }

  /// @param inwards `>` for lower bounds, `<` for upper ones
  private static boolean isInside(
      @Nullable Expression bound,
      boolean inclusive,
      @Nullable Expression outer,
      boolean outerInclusive,
      String inwards) {
    return outer == null
        || (bound != null
            && isTrue(bound, outerInclusive || !inclusive ? inwards + "=" : inwards, outer));
  }

  /// False also where the comparison is not known before the plan runs.
  private static boolean isTrue(Expression left, String operator, Expression right) {
    SqlType one = left.type();
    SqlType other = right.type();
    boolean comparable =
        (one.kind().isInteger() && other.kind().isInteger())
            || ((one.sameKind(other)
                    || (EqualValues.isPlainText(one) && EqualValues.isPlainText(other)))
                && Objects.equals(one.collation(), other.collation()));
    if (!comparable || FunctionLibrary.resolve(operator, List.of(one, other)) == null) {
      return false;
    }
    Constant known = Peeking.truth(ConstantFolder.fold(Calls.call(operator, left, right)));
    return known != null && ExpressionTree.isTrue(known);
  }
}
