package io.massifdb.sqlfrontend.bind.expression;

import io.massifdb.expression.function.system.MonitoringFunctions;
import io.massifdb.expression.type.TypeKind;
import io.massifdb.sqlfrontend.bind.scope.Value;
import io.massifdb.sqlfrontend.tree.Expr;

/// Earlier releases had text in place of the type `pg_lsn`, and programs may still subtract such
/// texts. Other texts have no difference, so positions are told by how they are written.
final class LogPositions {
  private LogPositions() {}

  static boolean are(Value left, Value right) {
    return isText(left)
        && isText(right)
        && !(left.isUnknown() && right.isUnknown())
        && (isMarked(left) || isMarked(right));
  }

  private static boolean isText(Value value) {
    return value.isUnknown() || value.type().kind() == TypeKind.TEXT;
  }

  private static boolean isMarked(Value value) {
    return switch (value.source()) {
      case Expr.Literal literal -> MonitoringFunctions.isPosition(literal.text());
      case Expr.ColumnRef column -> column.parts().getLast().endsWith("_lsn");
      case Expr.Call call -> call.name().getLast().endsWith("_lsn");
      case null, default -> false;
    };
  }
}
