package io.massifdb.planner.join;

import io.massifdb.expression.codec.KeyCodec;
import io.massifdb.expression.tree.Expression;
import io.massifdb.expression.tree.Expression.Call;
import io.massifdb.expression.tree.Expression.Column;
import io.massifdb.planner.algebra.EqualValues;
import io.massifdb.planner.plan.ExpressionTree;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Derives conditions from the equalities between columns of joins.
public final class Equivalences {
  private Equivalences() {}

  /// Turns `a = b AND b = 5` into `a = 5 AND b = 5`. The equality of the columns is dropped,
  /// because it is redundant and estimates would count it twice.
  public static List<Expression> withImplied(List<Expression> conjuncts) {
    List<Expression> all = new ArrayList<>(conjuncts);
    Set<Expression> known = new HashSet<>(conjuncts);
    Set<Expression> redundant = new HashSet<>();
    for (int i = 0; i < all.size(); i++) {
      Fixed fixed = Fixed.by(all.get(i));
      if (fixed == null) {
        continue;
      }
      Column column = fixed.column();
      for (Expression conjunct : conjuncts) {
        Column other = equalColumn(conjunct, column);
        if (other == null) {
          continue;
        }
        Expression implied = fixed.of(other);
        if (known.add(implied)) {
          all.add(implied);
        }
        if (LookupPaths.isFixedValue(fixed.value(), column.type())
            && KeyCodec.isSupported(column.type())) {
          redundant.add(conjunct);
        }
      }
    }
    all.removeAll(redundant);
    return all;
  }

  /// Returns `b = 5` for each `a = 5` among `known` and `a = b` among `on`, if only `b` is among
  /// the columns from `from` to `end`.
  public static List<Expression> carriedInto(
      int from, int end, List<Expression> known, List<Expression> on) {
    Set<Expression> carried = new LinkedHashSet<>();
    for (Expression condition : known) {
      Fixed fixed = Fixed.by(condition);
      if (fixed == null || ExpressionTree.touchesOnly(fixed.column(), from, end)) {
        continue;
      }
      for (Expression conjunct : on) {
        Column other = equalColumn(conjunct, fixed.column());
        if (other != null && ExpressionTree.touchesOnly(other, from, end)) {
          carried.add(fixed.of(other));
        }
      }
    }
    return List.copyOf(carried);
  }

  /// A condition that a column equals a value which is the same for all rows.
  private record Fixed(Call call, Column column, Expression value) {
    static @Nullable Fixed by(Expression condition) {
      if (!(condition instanceof Call call) || !isEquality(call)) {
        return null;
      }
      int side = call.arguments().getFirst() instanceof Column ? 0 : 1;
      Expression value = call.arguments().get(1 - side);
      return call.arguments().get(side) instanceof Column column
              && !ExpressionTree.hasColumns(value)
              && !ExpressionTree.isVolatile(value)
          ? new Fixed(call, column, value)
          : null;
    }

    /// The same condition on another column.
    Expression of(Column other) {
      return ExpressionTree.mapColumns(call, _ -> other.index());
    }
  }

  private static boolean isEquality(Call call) {
    return call.function().name().equals("=") && call.arguments().size() == 2;
  }

  /// The column of the same type that a condition makes equal to this one; null if there is none.
  static @Nullable Column equalColumn(Expression conjunct, Column column) {
    if (conjunct instanceof Call call
        && isEquality(call)
        && call.arguments().get(0) instanceof Column left
        && call.arguments().get(1) instanceof Column right
        && left.type().equals(right.type())
        && EqualValues.shareEquality(left.type(), right.type())) {
      return left.equals(column) ? right : right.equals(column) ? left : null;
    }
    return null;
  }
}
