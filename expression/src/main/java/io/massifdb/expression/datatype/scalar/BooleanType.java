package io.massifdb.expression.datatype.scalar;

import io.massifdb.expression.bytes.ByteReader;
import io.massifdb.expression.bytes.ByteWriter;
import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.datatype.DataType;
import io.massifdb.expression.text.TextEncoding;
import io.massifdb.expression.text.Texts;
import io.massifdb.expression.type.SqlType;
import java.util.Locale;

/// `boolean`.
public final class BooleanType implements DataType {
  @Override
  public Object parse(String text, SqlType type, EvaluationContext context) {
    String word = Texts.trim(text).toLowerCase(Locale.ROOT);
    if (!word.isEmpty()) {
      if ("true".startsWith(word)
          || "yes".startsWith(word)
          || word.equals("on")
          || word.equals("1")) {
        return true;
      }
      if ("false".startsWith(word)
          || "no".startsWith(word)
          || word.equals("off")
          || word.equals("of")
          || word.equals("0")) {
        return false;
      }
    }
    throw SqlType.BOOLEAN.invalidInput(text);
  }

  @Override
  public String format(Object value, SqlType type, EvaluationContext context) {
    return (Boolean) value ? "t" : "f";
  }

  @Override
  public void send(ByteWriter out, Object value, SqlType type, TextEncoding encoding) {
    out.writeByte((Boolean) value ? 1 : 0);
  }

  @Override
  public Object receive(ByteReader in, SqlType type, TextEncoding encoding) {
    return in.readByte() != 0;
  }

  @Override
  public Object convert(
      Object value, SqlType from, SqlType to, boolean explicit, EvaluationContext context) {
    return value instanceof Long number ? number != 0 : JsonType.scalar(value, to);
  }
}
