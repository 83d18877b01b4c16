package io.massifdb.planner.translate;

import io.massifdb.expression.Expression;
import io.massifdb.expression.function.RoutineFunctions;
import io.massifdb.expression.type.TypeKind;
import io.massifdb.planner.plan.ExpressionTree;
import io.massifdb.sqlfrontend.system.SystemTable;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Finds the one relation that a read of a system table asks about, as in `attrelid = $1`.
final class RelationOids {
  private RelationOids() {}

  /// Its oid; null if the conditions name none.
  static @Nullable Expression of(SystemTable table, List<Expression> conditions) {
    for (Expression condition : conditions) {
      if (condition instanceof Expression.Call call
          && call.function().name().equals("=")
          && call.arguments().size() == 2
          && !ExpressionTree.any(call, RelationOids::callsRoutine)
          && !ExpressionTree.isVolatile(call)) {
        for (List<Expression> sides : List.of(call.arguments(), call.arguments().reversed())) {
          if (isKey(sides.getFirst(), table) && !ExpressionTree.hasColumns(sides.getLast())) {
            return sides.getLast();
          }
        }
      }
    }
    return null;
  }

  private static boolean callsRoutine(Expression node) {
    return node instanceof Expression.Call call && RoutineFunctions.idOf(call.function()) != 0;
  }

  private static boolean isKey(Expression side, SystemTable table) {
    return switch (side) {
      case Expression.Column column ->
          table.columns().get(column.index()).name().equals(table.relationColumn());
      case Expression.Cast cast -> holdsOids(cast.type().kind()) && isKey(cast.operand(), table);
      default -> false;
    };
  }

  private static boolean holdsOids(TypeKind kind) {
    return kind == TypeKind.OID || kind == TypeKind.REGCLASS || kind == TypeKind.INT8;
  }
}
