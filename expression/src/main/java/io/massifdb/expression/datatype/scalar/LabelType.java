package io.massifdb.expression.datatype.scalar;

import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.datatype.DataType;
import io.massifdb.expression.type.SqlType;

/// The enums of users. A value is the place of its label.
public final class LabelType implements DataType.Textual {
  @Override
  public Object parse(String text, SqlType type, EvaluationContext context) {
    return type.place(text);
  }

  @Override
  public String format(Object value, SqlType type, EvaluationContext context) {
    return type.label((Long) value);
  }
}
