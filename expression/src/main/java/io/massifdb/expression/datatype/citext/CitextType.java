package io.massifdb.expression.datatype.citext;

import io.massifdb.expression.bytes.ByteReader;
import io.massifdb.expression.bytes.ByteWriter;
import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.collation.KeyOrder;
import io.massifdb.expression.datatype.Casts;
import io.massifdb.expression.datatype.Comparisons;
import io.massifdb.expression.datatype.DataType;
import io.massifdb.expression.text.TextEncoding;
import io.massifdb.expression.type.SqlType;
import java.nio.charset.StandardCharsets;

/// `citext`.
public final class CitextType implements DataType, KeyOrder {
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
  public String casts(Casts.Context context) {
    return switch (context) {
      case IMPLICIT -> "citext>text,varchar";
      case ASSIGNMENT -> "citext>bpchar text>citext varchar>citext bpchar>citext";
      case EXPLICIT -> "";
    };
  }

  @Override
  public KeyOrder order() {
    return this;
  }

  @Override
  public byte[] key(Object value) {
    return folded((String) value).getBytes(StandardCharsets.UTF_8);
  }

  @Override
  public Object value(byte[] key) {
    return new String(key, StandardCharsets.UTF_8);
  }

  @Override
  public int compare(Object left, Object right) {
    return Comparisons.compareText(folded((String) left), folded((String) right));
  }

  /// Character by character, as `lower` under the database's collation.
  static String folded(String text) {
    StringBuilder lower = new StringBuilder(text.length());
    for (int at = 0; at < text.length(); ) {
      int point = text.codePointAt(at);
      lower.appendCodePoint(Character.toLowerCase(point));
      at += Character.charCount(point);
    }
    return lower.toString();
  }
}
