package io.massifdb.planner.access;

import io.massifdb.expression.Expression;
import io.massifdb.expression.Expression.Constant;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.type.Comparisons;
import io.massifdb.planner.plan.ColumnSpan;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Proves that the conditions of a query imply a part of a partial index's predicate. What it
/// cannot prove counts as not implied, which only leaves the index unused.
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
    ColumnFact outer = ColumnFact.of(wanted);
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

  private static boolean isWithin(ColumnSpan inner, ColumnSpan outer) {
    if (outer.equals(ColumnSpan.Range.NOT_NULL)) {
      return !(inner instanceof ColumnSpan.Null);
    }
    return switch (inner) {
      case ColumnSpan.Points points -> Each.all(points.values(), it -> contains(outer, it));
      case ColumnSpan.Range range when outer instanceof ColumnSpan.Range around ->
          isInside(
                  range.lower(), range.lowerInclusive(), around.lower(), around.lowerInclusive(), 1)
              && isInside(
                  range.upper(),
                  range.upperInclusive(),
                  around.upper(),
                  around.upperInclusive(),
                  -1);
      default -> false;
    };
  }

  private static boolean contains(ColumnSpan span, Expression value) {
    return span instanceof ColumnSpan.Points points
        ? Each.any(points.values(), it -> Objects.equals(compare(value, it), 0))
        : span instanceof ColumnSpan.Range
            && isWithin(new ColumnSpan.Range(value, true, value, true), span);
  }

  /// @param inwards 1 for lower bounds, -1 for upper ones
  private static boolean isInside(
      @Nullable Expression bound,
      boolean inclusive,
      @Nullable Expression outer,
      boolean outerInclusive,
      int inwards) {
    Integer order = bound == null || outer == null ? null : compare(bound, outer);
    return outer == null
        || (order != null && (order == inwards || (order == 0 && (outerInclusive || !inclusive))));
  }

  /// -1, 0 or 1; null unless both are constants of one type.
  private static @Nullable Integer compare(Expression left, Expression right) {
    return left instanceof Constant one
            && right instanceof Constant other
            && one.value() != null
            && other.value() != null
            && one.type().sameKind(other.type())
            && Objects.equals(one.type().collation(), other.type().collation())
        ? Integer.signum(Comparisons.compare(one.value(), other.value(), one.type()))
        : null;
  }
}
