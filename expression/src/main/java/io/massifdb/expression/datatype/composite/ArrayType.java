package io.massifdb.expression.datatype.composite;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.bytes.ByteReader;
import io.massifdb.expression.bytes.ByteWriter;
import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.codec.BinaryFormat;
import io.massifdb.expression.datatype.DataType;
import io.massifdb.expression.datatype.TextFormat;
import io.massifdb.expression.memory.Headroom;
import io.massifdb.expression.memory.LongLoop;
import io.massifdb.expression.text.TextEncoding;
import io.massifdb.expression.text.Texts;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.value.ArrayValue;
import io.massifdb.kvapi.admission.Work;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Arrays, and the catalog's `int2vector` and `oidvector`.
public final class ArrayType implements DataType {
  private static final int LONG_PART = 1024;

  @Override
  public Object parse(String text, SqlType type, EvaluationContext context) {
    return type.isArray()
        ? ArrayParser.parse(text, type.elementType(), context)
        : ArrayParser.parseVector(text, type.elementType(), context);
  }

  @Override
  public String format(Object value, SqlType type, EvaluationContext context) {
    return type.isArray()
        ? formatArray((ArrayValue) value, context)
        : formatVector((ArrayValue) value);
  }

  private static String formatVector(ArrayValue array) {
    StringBuilder text = new StringBuilder();
    for (Object value : array.values()) {
      text.append(text.isEmpty() ? "" : " ").append(value);
    }
    return text.toString();
  }

  private static String formatArray(ArrayValue array, EvaluationContext context) {
    if (array.isEmpty()) {
      return "{}";
    }
    StringBuilder text = new StringBuilder();
    if (array.lowerBounds().stream().anyMatch(bound -> bound != 1)) {
      for (int i = 0; i < array.dimensions().size(); i++) {
        int low = array.lowerBounds().get(i);
        text.append('[').append(low).append(':').append(low + array.dimensions().get(i) - 1);
        text.append(']');
      }
      text.append('=');
    }
    appendDimension(text, array, 0, 0, context);
    return text.toString();
  }

  private static int appendDimension(
      StringBuilder text, ArrayValue array, int depth, int from, EvaluationContext context) {
    int at = from;
    text.append('{');
    for (int i = 0; i < array.dimensions().get(depth); i++) {
      text.append(i == 0 ? "" : Character.toString(array.element().kind().delimiter()));
      if (depth + 1 < array.dimensions().size()) {
        at = appendDimension(text, array, depth + 1, at, context);
      } else {
        appendElement(text, array.values().get(at++), array.element(), context);
      }
    }
    text.append('}');
    return at;
  }

  private static void appendElement(
      StringBuilder text, @Nullable Object value, SqlType type, EvaluationContext context) {
    if (value == null) {
      text.append("NULL");
      return;
    }
    String plain = TextFormat.format(value, type, context);
    requireRoom(text, plain);
    if (plain.isEmpty()
        || plain.equalsIgnoreCase("null")
        || plain
            .chars()
            .anyMatch(c ->
                c == type.kind().delimiter() || "{}\"\\".indexOf(c) >= 0 || Texts.isSpace(c))) {
      text.append('"').append(plain.replace("\\", "\\\\").replace("\"", "\\\"")).append('"');
    } else {
      text.append(plain);
    }
  }

  /// An array may hold one long value many times, and each level of nesting doubles its quotes.
  static void requireRoom(StringBuilder text, String part) {
    if (part.length() > LONG_PART) {
      Work.checkpoint();
      Headroom.require(3L * text.length() + 8L * part.length());
    }
  }

  @Override
  public void send(ByteWriter out, Object value, SqlType type, TextEncoding encoding) {
    ArrayValue array = (ArrayValue) value;
    out.writeInt(array.dimensions().size());
    out.writeInt(array.values().contains(null) ? 1 : 0);
    out.writeInt(array.element().oid());
    for (int i = 0; i < array.dimensions().size(); i++) {
      out.writeInt(array.dimensions().get(i));
      out.writeInt(array.lowerBounds().get(i));
    }
    for (Object element : array.values()) {
      writeElement(out, element, array.element(), encoding);
    }
  }

  static void writeElement(
      ByteWriter out, @Nullable Object value, SqlType type, TextEncoding encoding) {
    if (value == null) {
      out.writeInt(-1);
    } else {
      byte[] bytes = BinaryFormat.encode(value, type, encoding);
      out.writeInt(bytes.length);
      out.writeBytes(bytes);
    }
  }

  @Override
  public Object receive(ByteReader in, SqlType type, TextEncoding encoding) {
    int depth = in.readInt();
    in.readInt();
    int element = in.readInt();
    if (depth < 0 || depth > 6) {
      throw BinaryFormat.malformed("invalid array header");
    }
    // The oids of users' types differ between clusters, so only those of built-in ones must agree.
    int expected = type.elementType().oid();
    if (element != expected && isBuiltIn(element) && isBuiltIn(expected)) {
      throw new SqlException(SqlState.DATATYPE_MISMATCH, "wrong element type");
    }
    List<Integer> dimensions = new ArrayList<>();
    List<Integer> lowerBounds = new ArrayList<>();
    long count = depth == 0 ? 0 : 1;
    for (int i = 0; i < depth; i++) {
      int length = in.readInt();
      dimensions.add(length);
      int lowerBound = in.readInt();
      lowerBounds.add(lowerBound);
      if ((long) lowerBound + length > Integer.MAX_VALUE) {
        throw new SqlException(
            SqlState.PROGRAM_LIMIT_EXCEEDED, "array lower bound is too large: " + lowerBound);
      }
      count *= length;
      if (length < 0 || count * 4 > in.remaining()) {
        throw BinaryFormat.malformed("invalid array dimensions");
      }
    }
    List<@Nullable Object> values = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      LongLoop.turn(i);
      values.add(readElement(in, type.elementType(), encoding));
    }
    return count == 0
        ? new ArrayValue(type.elementType(), values, List.of(), List.of())
        : new ArrayValue(type.elementType(), values, dimensions, lowerBounds).requireBounds();
  }

  static @Nullable Object readElement(ByteReader in, SqlType type, TextEncoding encoding) {
    int length = in.readInt();
    if (length < -1) {
      throw BinaryFormat.malformed("invalid length of an element");
    }
    return length < 0 ? null : BinaryFormat.decode(in.readBytes(length), type, encoding);
  }

  static boolean isBuiltIn(int oid) {
    return Integer.toUnsignedLong(oid) < 10_000;
  }
}
