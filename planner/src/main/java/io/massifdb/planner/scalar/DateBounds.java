package io.massifdb.planner.scalar;

import io.massifdb.expression.registry.ResolvedFunction;
import io.massifdb.expression.tree.Expression;
import io.massifdb.expression.tree.Expression.Call;
import io.massifdb.expression.tree.Expression.Cast;
import io.massifdb.expression.tree.Expression.Constant;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.type.TypeKind;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Rewrites comparisons such as `d < DATE '1998-12-01' - INTERVAL '90 days'`, which compare
/// timestamps, as comparisons of dates, which can use statistics and indexes.
public final class DateBounds {
  private static final long MICROS_PER_DAY = 86_400_000_000L;

  /// Far from the infinities, and within what both types can hold.
  private static final long MICROS_MAX = 1L << 60;

  private DateBounds() {}

  public static Expression simplified(Expression expression) {
    if (!(expression instanceof Call call)
        || !call.function().isOperator()
        || call.arguments().size() != 2) {
      return expression;
    }
    Expression left = call.arguments().get(0);
    Expression right = call.arguments().get(1);
    String operator = call.function().name();
    Long behind = isDate(left) ? bound(right) : null;
    if (behind != null) {
      return simplified(call, operator, (Cast) left, behind);
    }
    Long before = isDate(right) ? bound(left) : null;
    if (before != null) {
      return simplified(call, Calls.mirrored(operator), (Cast) right, before);
    }
    return expression;
  }

  private static boolean isDate(Expression expression) {
    return expression instanceof Cast cast
        && cast.type().kind() == TypeKind.TIMESTAMP
        && cast.operand().type().kind() == TypeKind.DATE;
  }

  private static @Nullable Long bound(Expression expression) {
    return expression instanceof Constant constant
            && constant.type().kind() == TypeKind.TIMESTAMP
            && constant.value() instanceof Long micros
            && micros > -MICROS_MAX
            && micros < MICROS_MAX
        ? micros
        : null;
  }

  private static Expression simplified(Call call, String operator, Cast date, long micros) {
    long day = Math.floorDiv(micros, MICROS_PER_DAY);
    boolean midnight = Math.floorMod(micros, MICROS_PER_DAY) == 0;
    return switch (operator) {
      case "<" -> compare(midnight ? "<" : "<=", date.operand(), day);
      case ">=" -> compare(midnight ? ">=" : ">", date.operand(), day);
      case "<=", ">" -> compare(operator, date.operand(), day);
      case "=", "<>" -> midnight ? compare(operator, date.operand(), day) : call;
      default -> call;
    };
  }

  private static Expression compare(String operator, Expression date, long day) {
    ResolvedFunction resolved = Calls.resolve(operator, List.of(SqlType.DATE, SqlType.DATE));
    return new Call(
        resolved.function(), List.of(date, new Constant(day, SqlType.DATE)), resolved.result());
  }
}
