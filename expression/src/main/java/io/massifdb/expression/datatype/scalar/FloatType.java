package io.massifdb.expression.datatype.scalar;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.bytes.ByteReader;
import io.massifdb.expression.bytes.ByteWriter;
import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.datatype.DataType;
import io.massifdb.expression.text.TextEncoding;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.type.TypeKind;
import io.massifdb.expression.value.CheckedArithmetic;
import io.massifdb.expression.value.NumberText;
import io.massifdb.expression.value.Numeric;

/// `real` and `double precision`. A value of either is a `Double`.
public final class FloatType implements DataType {
  @Override
  public Object parse(String text, SqlType type, EvaluationContext context) {
    return NumberText.parseFloating(text, type.kind());
  }

  @Override
  public String format(Object value, SqlType type, EvaluationContext context) {
    int digits = context.textStyle().extraFloatDigits();
    return type.kind() == TypeKind.FLOAT4
        ? NumberText.formatFloat((Double) value, digits)
        : NumberText.formatDouble((Double) value, digits);
  }

  @Override
  public void send(ByteWriter out, Object value, SqlType type, TextEncoding encoding) {
    if (type.kind() == TypeKind.FLOAT4) {
      out.writeInt(Float.floatToIntBits(((Double) value).floatValue()));
    } else {
      out.writeLong(Double.doubleToLongBits((Double) value));
    }
  }

  @Override
  public Object receive(ByteReader in, SqlType type, TextEncoding encoding) {
    return type.kind() == TypeKind.FLOAT4
        ? (double) Float.intBitsToFloat(in.readInt())
        : Double.longBitsToDouble(in.readLong());
  }

  @Override
  public Object convert(
      Object value, SqlType from, SqlType to, boolean explicit, EvaluationContext context) {
    return to.kind() == TypeKind.FLOAT4 ? (Double) (double) toFloat(value) : toDouble(value);
  }

  private static Double toDouble(Object value) {
    return switch (value) {
      case Long number -> (double) number;
      case Double number -> number;
      case Numeric number -> {
        double result = number.doubleValue();
        if (number.isFinite() && Double.isInfinite(result)) {
          throw new SqlException(
              SqlState.NUMERIC_VALUE_OUT_OF_RANGE,
              "\"" + number + "\" is out of range for type double precision");
        }
        yield result;
      }
      case String json -> ((Numeric) JsonType.scalar(json, SqlType.FLOAT8)).doubleValue();
      default -> throw new AssertionError("no number: " + value.getClass());
    };
  }

  private static float toFloat(Object value) {
    double wide = toDouble(value);
    float result = value instanceof Long number ? (float) (long) number : (float) wide;
    if (Float.isInfinite(result) && !Double.isInfinite(wide)) {
      throw CheckedArithmetic.overflow();
    }
    if (result == 0 && wide != 0) {
      throw CheckedArithmetic.underflow();
    }
    return result;
  }
}
