package io.massifdb.sqlfrontend.bind.expression;

import io.massifdb.expression.SqlState;
import io.massifdb.expression.type.SqlType;
import io.massifdb.sqlfrontend.bind.scope.Errors;
import io.massifdb.sqlfrontend.bind.scope.Value;
import org.apache.calcite.rex.RexLiteral;

/// Casts to the pseudo-type `anyarray`, which leave an array as it is. Tools write them for the
/// columns of the system tables that have this type in PostgreSQL.
final class AnyArrayCasts {
  private static final String NAME = "anyarray";

  private AnyArrayCasts() {}

  static Value of(Value operand, int position, Coercion coercion) {
    if (operand.type().isArray()) {
      return Value.of(coercion.explicit(operand, operand.type().base(), position));
    }
    if (!operand.isUnknown()) {
      throw Errors.at(
          position,
          SqlState.CANNOT_COERCE,
          "cannot cast type " + operand.type().displayName() + " to " + NAME);
    }
    if (!RexLiteral.isNullLiteral(operand.rex())) {
      throw Errors.at(
          operand.position(),
          SqlState.FEATURE_NOT_SUPPORTED,
          "cannot accept a value of type " + NAME);
    }
    // Those columns are text[] here.
    return Value.of(coercion.explicit(operand, SqlType.array(SqlType.TEXT), position));
  }
}
