package io.massifdb.expression.datatype.scalar;

import io.massifdb.expression.bytes.ByteReader;
import io.massifdb.expression.bytes.ByteWriter;
import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.datatype.DataType;
import io.massifdb.expression.text.TextEncoding;
import io.massifdb.expression.type.SqlType;

/// `refcursor`: the name of a cursor.
public final class CursorNameType implements DataType {
  @Override
  public Object parse(String text, SqlType type, EvaluationContext context) {
    return text;
  }

  @Override
  public String format(Object value, SqlType type, EvaluationContext context) {
    return (String) value;
  }

  @Override
  public void send(ByteWriter out, Object value, SqlType type, TextEncoding encoding) {
    out.writeBytes(encoding.encode((String) value));
  }

  @Override
  public Object receive(ByteReader in, SqlType type, TextEncoding encoding) {
    return encoding.decode(in.readBytes(in.remaining()));
  }

  @Override
  public boolean isOrdered() {
    return false;
  }
}
