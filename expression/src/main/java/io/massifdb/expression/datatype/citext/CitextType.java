package io.massifdb.expression.datatype.citext;

import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.collation.KeyOrder;
import io.massifdb.expression.datatype.Casts;
import io.massifdb.expression.datatype.DataType;
import io.massifdb.expression.text.Texts;
import io.massifdb.expression.type.SqlType;
import java.nio.charset.StandardCharsets;

/// `citext`.
public final class CitextType implements DataType.Textual, KeyOrder {
  @Override
  public Object parse(String text, SqlType type, EvaluationContext context) {
    return text;
  }

  @Override
  public String casts(Casts.Context context) {
    return switch (context) {
      case IMPLICIT -> "citext>text,varchar";
      case ASSIGNMENT -> "citext>bpchar text>citext varchar>citext bpchar>citext";
      case EXPLICIT -> "";
    };
  }

  @Override
  public KeyOrder order(SqlType type) {
    return this;
  }

  @Override
  public byte[] key(Object value) {
    return Texts.lower((String) value).getBytes(StandardCharsets.UTF_8);
  }

  @Override
  public Object value(byte[] key) {
    return new String(key, StandardCharsets.UTF_8);
  }

  @Override
  public int compare(Object left, Object right) {
    return Texts.compareText(Texts.lower((String) left), Texts.lower((String) right));
  }
}
