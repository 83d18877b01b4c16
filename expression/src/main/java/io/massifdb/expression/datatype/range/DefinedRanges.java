package io.massifdb.expression.datatype.range;

import io.massifdb.expression.bytes.ByteReader;
import io.massifdb.expression.bytes.ByteWriter;
import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.collation.KeyOrder;
import io.massifdb.expression.datatype.DataType;
import io.massifdb.expression.text.TextEncoding;
import io.massifdb.expression.type.SqlType;

/// The range and multirange types of users, whose subtype is in the type and not in its kind.
public final class DefinedRanges implements DataType {
  @Override
  public Object parse(String text, SqlType type, EvaluationContext context) {
    return RangeType.required(type).parse(text, type, context);
  }

  @Override
  public String format(Object value, SqlType type, EvaluationContext context) {
    return RangeType.required(type).format(value, type, context);
  }

  @Override
  public void send(ByteWriter out, Object value, SqlType type, TextEncoding encoding) {
    RangeType.required(type).send(out, value, type, encoding);
  }

  @Override
  public Object receive(ByteReader in, SqlType type, TextEncoding encoding) {
    return RangeType.required(type).receive(in, type, encoding);
  }

  @Override
  public KeyOrder order(SqlType type) {
    return RangeType.required(type).order(type);
  }

  /// The text of some subtypes depends on session settings.
  @Override
  public boolean hasStyledText() {
    return true;
  }

  /// From a range to its multirange.
  @Override
  public Object convert(
      Object value, SqlType from, SqlType to, boolean explicit, EvaluationContext context) {
    return value;
  }
}
