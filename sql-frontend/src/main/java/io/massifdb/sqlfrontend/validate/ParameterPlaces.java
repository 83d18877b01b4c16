package io.massifdb.sqlfrontend.validate;

import io.massifdb.expression.type.SqlType;
import java.util.function.Supplier;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlDynamicParam;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.validate.SqlValidatorScope;

/// The types that parameters get from calls that Calcite validates, and [CallTyping] does not see.

final class ParameterPlaces {
  private final QueryValidator validator;
  private final SqlValidatorScope scope;

  private ParameterPlaces(QueryValidator validator, SqlValidatorScope scope) {
    this.validator = validator;
    this.scope = scope;
  }

  static void suggest(QueryValidator validator, SqlValidatorScope scope, SqlCall call) {
    new ParameterPlaces(validator, scope).in(call);
  }

  private void in(SqlCall call) {
    switch (call.getKind()) {
      case OVER -> in(call.operand(0));
      case NTILE -> operand(call, 0, () -> SqlType.INT4);
      case NTH_VALUE -> operand(call, 1, () -> SqlType.INT4);
      case LAG, LEAD -> {
        operand(call, 1, () -> SqlType.INT4);
        operand(call, 2, () -> typeOf(call.operand(0)));
      }
      case IN, NOT_IN, SOME, ALL -> operand(call, 0, () -> typeOf(call.operand(1)));
      default -> {}
    }
  }

  private SqlType typeOf(SqlNode node) {
    return validator.typing().operandType(scope, node);
  }

  private void operand(SqlCall call, int place, Supplier<SqlType> type) {
    if (place < call.operandCount() && call.operand(place) instanceof SqlDynamicParam parameter) {
      validator.parameters().suggest(parameter.getIndex(), type.get());
    }
  }
}
