package io.massifdb.expression.tree;

import io.massifdb.expression.type.TypeKind;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/// Orders the operands of an AND cheapest first, so that a row rejected by a date comparison never
/// has its texts decoded and compared.
///
/// Only conditions that cannot raise an error move to the front. The others may rely on the
/// conditions written before them.
public final class ConditionOrder {
  private static final int LAST = Integer.MAX_VALUE;

  private ConditionOrder() {}

  public static List<Expression> cheapestFirst(List<Expression> conditions) {
    List<Expression> ordered = new ArrayList<>(conditions);
    ordered.sort(Comparator.comparingInt(ConditionOrder::cost));
    return ordered;
  }

  /// Only moves conditions that may fail behind those that cannot. PostgreSQL ends up with the same
  /// order, because they cost more there.
  public static List<Expression> harmlessFirst(List<Expression> conditions) {
    if (conditions.size() < 2) {
      return conditions;
    }
    List<Expression> ordered = new ArrayList<>(conditions);
    ordered.sort(Comparator.comparing(condition -> cost(condition) == LAST));
    return ordered;
  }

  private static int cost(Expression condition) {
    return switch (condition) {
      case Expression.Call call when isComparison(call) -> cost(call.arguments());
      case Expression.Call call when isLike(call) ->
          (int) Math.min(LAST, 2L * cost(call.arguments()));
      case Expression.Column _ -> 1;
      case Expression.Not not -> cost(not.operand());
      case Expression.In in -> cost(in.children());
      case Expression.IsNull isNull -> cost(isNull.children());
      default -> LAST;
    };
  }

  private static boolean isComparison(Expression.Call call) {
    return call.function().isOperator()
        && switch (call.function().name()) {
          case "=", "<>", "<", "<=", ">", ">=" -> true;
          default -> false;
        };
  }

  /// Excludes patterns with a backslash: a trailing escape character is an error.
  private static boolean isLike(Expression.Call call) {
    return call.function().isOperator()
        && (call.function().name().equals("~~") || call.function().name().equals("!~~"))
        && call.arguments().get(1) instanceof Expression.Constant constant
        && constant.value() instanceof String pattern
        && pattern.indexOf('\\') < 0;
  }

  private static int cost(List<Expression> operands) {
    int cost = 0;
    for (Expression operand : operands) {
      if (withoutWidening(operand) instanceof Expression.Column column) {
        cost +=
            switch (column.type().kind().representation()) {
              case LONG, DOUBLE -> 1;
              case OBJECT -> 3;
              case BYTES -> 4;
            };
      } else if (!isGiven(operand)) {
        return LAST;
      }
    }
    return cost;
  }

  private static Expression withoutWidening(Expression operand) {
    if (operand instanceof Expression.Cast cast && cast.type().user() == null) {
      TypeKind from = cast.operand().type().kind();
      TypeKind to = cast.type().kind();
      if ((from == TypeKind.VARCHAR && to == TypeKind.TEXT)
          || (from.isInteger() && to == TypeKind.INT8)) {
        return cast.operand();
      }
    }
    return operand;
  }

  private static boolean isGiven(Expression operand) {
    return operand instanceof Expression.Constant
        || withoutWidening(operand) instanceof Expression.Correlation
        || operand instanceof Expression.Parameter
        || (operand instanceof Expression.Cast cast
            && cast.operand() instanceof Expression.Parameter);
  }
}
