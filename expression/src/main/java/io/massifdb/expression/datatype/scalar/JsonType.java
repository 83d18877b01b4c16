package io.massifdb.expression.datatype.scalar;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.bytes.ByteReader;
import io.massifdb.expression.bytes.ByteWriter;
import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.codec.BinaryFormat;
import io.massifdb.expression.datatype.DataType;
import io.massifdb.expression.json.JsonPathParser;
import io.massifdb.expression.json.JsonPathText;
import io.massifdb.expression.json.JsonText;
import io.massifdb.expression.text.TextEncoding;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.type.TypeKind;
import io.massifdb.expression.value.NumberText;
import io.massifdb.expression.value.Numeric;
import java.util.List;
import java.util.Map;

/// `json`, `jsonb` and `jsonpath`. A value is its text, which is canonical for the last two.
public final class JsonType implements DataType {
  @Override
  public Object parse(String text, SqlType type, EvaluationContext context) {
    if (type.kind() == TypeKind.JSON) {
      JsonText.check(text);
      return text;
    }
    if (type.kind() == TypeKind.JSONB) {
      return JsonText.canonical(text);
    }
    return JsonPathText.of(JsonPathParser.parse(text));
  }

  @Override
  public void send(ByteWriter out, Object value, SqlType type, TextEncoding encoding) {
    if (type.kind() != TypeKind.JSON) {
      out.writeByte(1); // the version
    }
    out.writeBytes(encoding.encode((String) value));
  }

  @Override
  public Object receive(ByteReader in, SqlType type, TextEncoding encoding) {
    if (type.kind() != TypeKind.JSON && in.readByte() != 1) {
      throw BinaryFormat.malformed("unsupported " + type.kind().sqlName() + " version number");
    }
    return parse(encoding.decode(in.readBytes(in.remaining())), type, EvaluationContext.NONE);
  }

  @Override
  public Object convert(
      Object value, SqlType from, SqlType to, boolean explicit, EvaluationContext context) {
    return to.kind() == TypeKind.JSONB ? JsonText.canonical((String) value) : value;
  }

  /// The boolean or the number that a jsonb holds, for a cast to the type.
  static Object scalar(Object value, SqlType to) {
    String json = (String) value;
    boolean isNumber = json.charAt(0) == '-' || Character.isDigit(json.charAt(0));
    Object parsed = isNumber ? NumberText.parseNumeric(json) : JsonText.parse(json);
    if (to.kind() == TypeKind.BOOLEAN ? parsed instanceof Boolean : parsed instanceof Numeric) {
      return parsed;
    }
    String found =
        parsed instanceof String
            ? "string"
            : parsed instanceof List<?>
                ? "array"
                : parsed instanceof Map<?, ?>
                    ? "object"
                    : parsed instanceof Numeric
                        ? "numeric"
                        : parsed instanceof JsonText.Null ? "null" : "boolean";
    throw new SqlException(
        SqlState.INVALID_PARAMETER_VALUE,
        "cannot cast jsonb " + found + " to type " + to.displayName());
  }
}
