package io.massifdb.expression.datatype.scalar;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.bytes.ByteReader;
import io.massifdb.expression.bytes.ByteWriter;
import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.datatype.DataType;
import io.massifdb.expression.text.TextEncoding;
import io.massifdb.expression.text.Texts;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.type.TypeKind;

/// `text` and all other types whose value is any string, such as `varchar`, `name` and `refcursor`.
public class StringType implements DataType {
  @Override
  public Object parse(String text, SqlType type, EvaluationContext context) {
    return switch (type.kind()) {
      case NAME -> Texts.cutName(text);
      case INTERNAL_CHAR -> parseInternalChar(text);
      default -> text;
    };
  }

  /// A value of `"char"` is the first character, or the one that an octal escape names.
  private static String parseInternalChar(String text) {
    if (text.length() == 4 && text.matches("\\\\[0-7]{3}")) {
      int code = Integer.parseInt(text, 1, 4, 8);
      if (code > Byte.MAX_VALUE) {
        throw new SqlException(
            SqlState.FEATURE_NOT_SUPPORTED,
            "an escape beyond ASCII is not supported for type \"char\"");
      }
      return code == 0 ? "" : Character.toString(code);
    }
    return text.isEmpty() ? "" : Character.toString(text.codePointAt(0));
  }

  @Override
  public void send(ByteWriter out, Object value, SqlType type, TextEncoding encoding) {
    out.writeBytes(encoding.encode(value.toString()));
  }

  @Override
  public Object receive(ByteReader in, SqlType type, TextEncoding encoding) {
    return encoding.decode(in.readBytes(in.remaining()));
  }

  @Override
  public Object fit(Object value, SqlType type, boolean explicit) {
    if (type.kind() != TypeKind.CHAR) {
      return type.kind() == TypeKind.VARCHAR ? fitLength((String) value, type, explicit) : value;
    }
    String fitted = fitLength((String) value, type, explicit);
    int length = fitted.codePointCount(0, fitted.length());
    return fitted + " ".repeat(Math.max(0, type.precision() - length));
  }

  /// Cuts blanks that exceed the length; other characters only in an explicit cast.
  private static String fitLength(String text, SqlType type, boolean explicit) {
    if (text.length() <= type.precision()
        || text.codePointCount(0, text.length()) <= type.precision()) {
      return text;
    }
    int end = text.offsetByCodePoints(0, type.precision());
    if (!explicit && !text.substring(end).isBlank()) {
      throw new SqlException(
          SqlState.STRING_DATA_RIGHT_TRUNCATION, "value too long for type " + type.sqlName());
    }
    return text.substring(0, end);
  }

  /// `refcursor`, the name of a cursor.
  public static final class CursorName extends StringType {
    @Override
    public boolean isOrdered() {
      return false;
    }
  }

  /// `void`, and the types that have no values of their own, such as `trigger` and `anyelement`.
  public static final class Pseudo extends StringType {
    @Override
    public Object parse(String text, SqlType type, EvaluationContext context) {
      if (type.kind() == TypeKind.VOID) {
        return "";
      }
      throw new SqlException(
          SqlState.FEATURE_NOT_SUPPORTED, "cannot accept a value of type " + type.displayName());
    }

    @Override
    public String format(Object value, SqlType type, EvaluationContext context) {
      return type.kind() == TypeKind.VOID ? "" : value.toString();
    }
  }
}
