package io.massifdb.expression.datatype.intarray;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.bytes.ByteReader;
import io.massifdb.expression.bytes.ByteWriter;
import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.datatype.DataType;
import io.massifdb.expression.text.TextEncoding;
import io.massifdb.expression.type.SqlType;

/// The text form of `query_int`. As in PostgreSQL, it has no binary form and no order.
public final class IntQueryType implements DataType {
  @Override
  public Object parse(String text, SqlType type, EvaluationContext context) {
    return IntQuery.parse(text);
  }

  @Override
  public String format(Object value, SqlType type, EvaluationContext context) {
    return IntQuery.text((byte[]) value);
  }

  @Override
  public boolean isOrdered() {
    return false;
  }

  @Override
  public void send(ByteWriter out, Object value, SqlType type, TextEncoding encoding) {
    throw noBinaryForm("output");
  }

  @Override
  public Object receive(ByteReader in, SqlType type, TextEncoding encoding) {
    throw noBinaryForm("input");
  }

  private static SqlException noBinaryForm(String direction) {
    return new SqlException(
        SqlState.UNDEFINED_FUNCTION,
        "no binary " + direction + " function available for type query_int");
  }
}
