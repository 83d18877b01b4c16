package io.massifdb.planner.join;

import io.massifdb.expression.collect.Each;
import io.massifdb.expression.datatype.DataTypes;
import io.massifdb.expression.tree.Expression;
import io.massifdb.expression.tree.Expression.And;
import io.massifdb.expression.tree.Expression.BooleanTest;
import io.massifdb.expression.tree.Expression.Call;
import io.massifdb.expression.tree.Expression.IsDistinct;
import io.massifdb.expression.tree.Expression.IsNull;
import io.massifdb.expression.tree.Expression.Not;
import io.massifdb.expression.tree.Expression.Or;
import io.massifdb.expression.type.SqlType;
import io.massifdb.planner.piece.Piece;
import io.massifdb.planner.plan.ExpressionTree;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// An equality between the two sides of a join.
///
/// @param nullEqual whether two NULLs match
/// @param conjunct the original condition
record Equality(Expression left, Expression right, boolean nullEqual, Expression conjunct) {
  Equality mirrored() {
    return new Equality(/* left= */ right, /* right= */ left, nullEqual, conjunct);
  }

  static @Nullable Equality of(Expression conjunct, Piece left, Piece right) {
    if (conjunct instanceof Call call
        && call.function().name().equals("=")
        && call.arguments().size() == 2) {
      return equality(conjunct, call.arguments(), false, left, right);
    }
    if (conjunct instanceof Not not && not.operand() instanceof IsDistinct distinct) {
      return equality(conjunct, List.of(distinct.left(), distinct.right()), true, left, right);
    }
    Call nullSafe = conjunct instanceof Or or ? nullSafe(or) : null;
    if (nullSafe != null) {
      return equality(conjunct, nullSafe.arguments(), true, left, right);
    }
    return null;
  }

  /// The equality in `(a IS NULL AND b IS NULL) OR (a = b) IS TRUE`, into which Calcite expands `a
  /// IS NOT DISTINCT FROM b`.
  private static @Nullable Call nullSafe(Or or) {
    if (or.operands().size() != 2
        || !(or.operands().get(0) instanceof And and)
        || and.operands().size() != 2
        || !(and.operands().get(0) instanceof IsNull first)
        || !(and.operands().get(1) instanceof IsNull second)) {
      return null;
    }
    Expression equality = or.operands().get(1);
    if (equality instanceof BooleanTest test && Boolean.TRUE.equals(test.value())) {
      equality = test.operand();
    }
    boolean same =
        equality instanceof Call call
            && call.function().name().equals("=")
            && call.arguments().equals(List.of(first.operand(), second.operand()));
    return same ? (Call) equality : null;
  }

  private static @Nullable Equality equality(
      Expression conjunct, List<Expression> sides, boolean nullEqual, Piece left, Piece right) {
    Expression first = sides.get(0);
    Expression second = sides.get(1);
    if (!isHashable(first.type(), second.type())
        || ExpressionTree.isVolatile(first)
        || ExpressionTree.isVolatile(second)) {
      return null;
    }
    if (isOf(first, left) && isOf(second, right)) {
      return new Equality(first, second, nullEqual, conjunct);
    }
    if (isOf(first, right) && isOf(second, left)) {
      return new Equality(second, first, nullEqual, conjunct);
    }
    return null;
  }

  /// Whether equal values of the two types have the same hash key.
  private static boolean isHashable(SqlType left, SqlType right) {
    return (left.sameKind(right) && DataTypes.of(left.kind()).isOrdered())
        || (left.kind().isInteger() && right.kind().isInteger())
        || (isText(left) && isText(right) && Objects.equals(left.collation(), right.collation()));
  }

  private static boolean isText(SqlType type) {
    return switch (type.kind()) {
      case TEXT, VARCHAR, NAME -> true;
      default -> false;
    };
  }

  static boolean isOf(Expression expression, Piece piece) {
    var columns = ExpressionTree.columns(expression);
    return !columns.isEmpty() && Each.all(columns, piece::has);
  }
}
