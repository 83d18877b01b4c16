package io.massifdb.expression.datatype;

import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.type.SqlType;

/// PostgreSQL's output text of values, in the session's [TextStyle].
public final class TextFormat {

  private TextFormat() {}

  public static String format(Object value, SqlType type, EvaluationContext context) {
    return DataTypes.of(type.kind()).format(value, type, context);
  }
}
