package io.massifdb.expression.datatype.scalar;

import io.massifdb.expression.bytes.ByteReader;
import io.massifdb.expression.bytes.ByteWriter;
import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.datatype.DataType;
import io.massifdb.expression.text.TextEncoding;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.value.Lsns;

/// `pg_lsn`, a position in a change stream.
public final class LsnType implements DataType {
  @Override
  public Object parse(String text, SqlType type, EvaluationContext context) {
    return Lsns.datum(Lsns.parse(text));
  }

  @Override
  public String format(Object value, SqlType type, EvaluationContext context) {
    return Lsns.format(Lsns.number((byte[]) value));
  }

  @Override
  public void send(ByteWriter out, Object value, SqlType type, TextEncoding encoding) {
    out.writeBytes((byte[]) value);
  }

  @Override
  public Object receive(ByteReader in, SqlType type, TextEncoding encoding) {
    return in.readBytes(8);
  }
}
