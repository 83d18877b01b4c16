package io.massifdb.expression.datatype.cube;

import io.massifdb.expression.SqlState;
import io.massifdb.expression.bytes.ByteReader;
import io.massifdb.expression.bytes.ByteWriter;
import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.collation.KeyOrder;
import io.massifdb.expression.datatype.DataType;
import io.massifdb.expression.text.TextEncoding;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.value.NumberText;
import java.util.StringJoiner;
import java.util.function.IntToDoubleFunction;

/// The text and binary forms of `cube`. [Cube] describes the datums.
public final class CubeType implements DataType {
  private static final KeyOrder ORDER = new CubeOrder();

  @Override
  public Object parse(String text, SqlType type, EvaluationContext context) {
    return CubeParser.parse(text);
  }

  @Override
  public String format(Object value, SqlType type, EvaluationContext context) {
    Cube cube = new Cube(value);
    String first = corner(cube.dimensions(), cube::first, context);
    return cube.isPoint() ? first : first + "," + corner(cube.dimensions(), cube::second, context);
  }

  private static String corner(
      int dimensions, IntToDoubleFunction coordinate, EvaluationContext context) {
    StringJoiner text = new StringJoiner(", ", "(", ")");
    for (double each : Cube.corner(dimensions, coordinate)) {
      text.add(NumberText.formatDouble(each, context.textStyle().extraFloatDigits()));
    }
    return text.toString();
  }

  @Override
  public boolean hasStyledText() {
    return true;
  }

  @Override
  public void send(ByteWriter out, Object value, SqlType type, TextEncoding encoding) {
    out.writeBytes((byte[]) value);
  }

  @Override
  public Object receive(ByteReader in, SqlType type, TextEncoding encoding) {
    int header = in.readInt();
    int dimensions = header & Integer.MAX_VALUE;
    Cube.requireDimensions(
        dimensions, SqlState.PROGRAM_LIMIT_EXCEEDED, "cube dimension is too large");
    IntToDoubleFunction next = _ -> Double.longBitsToDouble(in.readLong());
    return header < 0
        ? Cube.point(Cube.corner(dimensions, next))
        : Cube.between(dimensions, next, next);
  }

  @Override
  public KeyOrder order(SqlType type) {
    return ORDER;
  }
}
