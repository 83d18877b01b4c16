package io.massifdb.expression.datatype;

import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.type.TypeKind;

/// PostgreSQL's output text of values, in the session's [TextStyle].
public final class TextFormat {

  private TextFormat() {}

  public static String format(Object value, SqlType type, EvaluationContext context) {
    // Most values are of these types, and a call through the interface costs more than their text.
    TypeKind kind = type.kind();
    return kind == TypeKind.TEXT || kind.isInteger()
        ? value.toString()
        : DataTypes.of(kind).format(value, type, context);
  }
}
