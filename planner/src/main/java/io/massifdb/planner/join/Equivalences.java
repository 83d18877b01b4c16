package io.massifdb.planner.join;

import io.massifdb.expression.codec.KeyCodec;
import io.massifdb.expression.tree.Expression;
import io.massifdb.expression.tree.Expression.Call;
import io.massifdb.expression.tree.Expression.Column;
import io.massifdb.planner.algebra.EqualValues;
import io.massifdb.planner.plan.ExpressionTree;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Derives conditions from the equalities between columns of inner joins.
public final class Equivalences {
  private Equivalences() {}

  /// Turns `a = b AND b = 5` into `a = 5 AND b = 5`. The equality of the columns is dropped,
  /// because it is redundant and estimates would count it twice.
  public static List<Expression> withImplied(List<Expression> conjuncts) {
    List<Expression> all = new ArrayList<>(conjuncts);
    Set<Expression> known = new HashSet<>(conjuncts);
    Set<Expression> redundant = new HashSet<>();
    for (int i = 0; i < all.size(); i++) {
      if (!(all.get(i) instanceof Call call) || !isEquality(call)) {
        continue;
      }
      int side = call.arguments().getFirst() instanceof Column ? 0 : 1;
      Expression value = call.arguments().get(1 - side);
      if (!(call.arguments().get(side) instanceof Column column)
          || ExpressionTree.hasColumns(value)
          || ExpressionTree.isVolatile(value)) {
        continue;
      }
      for (Expression conjunct : conjuncts) {
        Column other = equalColumn(conjunct, column);
        if (other == null) {
          continue;
        }
        Expression implied = ExpressionTree.mapColumns(call, _ -> other.index());
        if (known.add(implied)) {
          all.add(implied);
        }
        if (LookupPaths.isFixedValue(value, column.type()) && KeyCodec.isSupported(column.type())) {
          redundant.add(conjunct);
        }
      }
    }
    all.removeAll(redundant);
    return all;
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
