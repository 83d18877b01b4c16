package io.massifdb.expression.datatype.scalar;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.bytes.ByteReader;
import io.massifdb.expression.bytes.ByteWriter;
import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.datatype.Casts;
import io.massifdb.expression.datatype.DataType;
import io.massifdb.expression.text.TextEncoding;
import io.massifdb.expression.text.Texts;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.type.TypeKind;
import io.massifdb.expression.value.Lsns;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// `xid8`, the id of a transaction: an unsigned number, held as a `pg_lsn` is.
public final class Xid8Type implements DataType {
  private static final Pattern TEXT =
      Pattern.compile("([+-]?)(?:0[xX](\\p{XDigit}+)|(0[0-7]*)|([1-9][0-9]*))");

  /// Takes the forms of C's `strtoull`, as PostgreSQL does.
  @Override
  public Object parse(String text, SqlType type, EvaluationContext context) {
    Matcher parts = TEXT.matcher(Texts.trim(text));
    if (!parts.matches()) {
      throw new SqlException(
          SqlState.INVALID_TEXT_REPRESENTATION,
          "invalid input syntax for type xid8: \"" + text + "\"");
    }
    try {
      long number =
          parts.group(2) != null
              ? Long.parseUnsignedLong(parts.group(2), 16)
              : parts.group(3) != null
                  ? Long.parseUnsignedLong(parts.group(3), 8)
                  : Long.parseUnsignedLong(parts.group(4));
      return Lsns.datum(parts.group(1).equals("-") ? -number : number);
    } catch (NumberFormatException _) {
      throw new SqlException(
          SqlState.NUMERIC_VALUE_OUT_OF_RANGE,
          "value \"" + text + "\" is out of range for type xid8");
    }
  }

  @Override
  public String format(Object value, SqlType type, EvaluationContext context) {
    return Long.toUnsignedString(Lsns.number((byte[]) value));
  }

  @Override
  public void send(ByteWriter out, Object value, SqlType type, TextEncoding encoding) {
    out.writeBytes((byte[]) value);
  }

  @Override
  public Object receive(ByteReader in, SqlType type, TextEncoding encoding) {
    return in.readBytes(Long.BYTES);
  }

  /// PostgreSQL has no casts from and to `bigint`. Release 0.3.0 took `xid8` for a name of
  /// `bigint`, and its columns, defaults and routines need them.
  @Override
  public String casts(Casts.Context context) {
    return switch (context) {
      case IMPLICIT -> "xid8>int8";
      case ASSIGNMENT -> "int8>xid8";
      case EXPLICIT -> "xid8>xid";
    };
  }

  @Override
  public Object convert(
      Object value, SqlType from, SqlType to, boolean explicit, EvaluationContext context) {
    long number = value instanceof byte[] id ? Lsns.number(id) : (Long) value;
    if (to.kind() == TypeKind.XID) {
      return number & 0xffff_ffffL;
    }
    if (number < 0) {
      throw new SqlException(
          SqlState.NUMERIC_VALUE_OUT_OF_RANGE, to.displayName() + " out of range");
    }
    return to.kind() == TypeKind.XID8 ? Lsns.datum(number) : number;
  }
}
