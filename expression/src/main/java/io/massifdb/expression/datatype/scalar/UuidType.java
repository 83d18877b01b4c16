package io.massifdb.expression.datatype.scalar;

import io.massifdb.expression.bytes.ByteReader;
import io.massifdb.expression.bytes.ByteWriter;
import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.datatype.DataType;
import io.massifdb.expression.text.TextEncoding;
import io.massifdb.expression.type.SqlType;
import java.math.BigInteger;
import java.util.UUID;
import java.util.regex.Pattern;

/// `uuid`.
public final class UuidType implements DataType {
  private static final Pattern UUID_TEXT =
      Pattern.compile("\\{?([0-9a-fA-F]{4}-?){7}[0-9a-fA-F]{4}\\}?");

  @Override
  public Object parse(String text, SqlType type, EvaluationContext context) {
    if (!UUID_TEXT.matcher(text).matches() || text.startsWith("{") != text.endsWith("}")) {
      throw SqlType.UUID.invalidInput(text);
    }
    String digits = text.replaceAll("[-{}]", "");
    BigInteger value = new BigInteger(digits, 16);
    return new UUID(value.shiftRight(64).longValue(), value.longValue());
  }

  @Override
  public void send(ByteWriter out, Object value, SqlType type, TextEncoding encoding) {
    UUID uuid = (UUID) value;
    out.writeLong(uuid.getMostSignificantBits());
    out.writeLong(uuid.getLeastSignificantBits());
  }

  @Override
  public Object receive(ByteReader in, SqlType type, TextEncoding encoding) {
    return new UUID(in.readLong(), in.readLong());
  }
}
