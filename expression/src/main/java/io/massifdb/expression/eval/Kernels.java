package io.massifdb.expression.eval;

import io.massifdb.expression.call.Function;
import io.massifdb.expression.tree.Expression;
import io.massifdb.expression.type.TypeKind;
import io.massifdb.expression.vector.Rows;
import io.massifdb.expression.vector.Vector;
import org.jspecify.annotations.Nullable;

/// Helpers shared by the kernels.
final class Kernels {
  private Kernels() {}

  /// Whether a call is of a built-in function whose first argument is declared with this type.
  static boolean isBuiltInOn(Expression.Call call, TypeKind kind) {
    return call.function().origin() instanceof Function.Origin.BuiltIn
        && !call.function().arguments().isEmpty()
        && call.function().arguments().getFirst().kind() == kind;
  }

  /// The value of a constant; null for NULL and for any other expression.
  static @Nullable Object constant(Expression expression) {
    return expression instanceof Expression.Constant constant ? constant.value() : null;
  }

  /// Sets the result to NULL wherever an operand is NULL.
  static void copyNulls(Rows rows, Vector a, Vector b, Vector result) {
    if (!a.hasNulls() && !b.hasNulls()) {
      return;
    }
    for (int i = 0; i < rows.count(); i++) {
      int row = rows.row(i);
      if (a.isNull(row) || b.isNull(row)) {
        result.setNull(row);
      }
    }
  }
}
