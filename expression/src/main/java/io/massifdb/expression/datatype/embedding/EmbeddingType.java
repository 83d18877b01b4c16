package io.massifdb.expression.datatype.embedding;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.bytes.ByteReader;
import io.massifdb.expression.bytes.ByteWriter;
import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.collation.KeyOrder;
import io.massifdb.expression.datatype.Casts;
import io.massifdb.expression.datatype.DataType;
import io.massifdb.expression.text.TextEncoding;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.type.TypeKind;
import io.massifdb.expression.value.ArrayValue;
import io.massifdb.expression.value.NumberText;
import io.massifdb.expression.value.Numeric;
import java.util.ArrayList;
import java.util.List;

/// The text and binary forms of `vector` or `halfvec`, and the conversions from and to arrays.
/// [Embeddings] describes the datums.
public final class EmbeddingType implements DataType {
  private final TypeKind kind;

  public EmbeddingType(TypeKind kind) {
    this.kind = kind;
  }

  /// Returns the number of dimensions that the modifiers of a declaration state.
  public static int declaredDimensions(List<Integer> modifiers, TypeKind kind) {
    String subject = "dimensions for type " + kind.catalogName();
    int dimensions = modifiers.getFirst();
    if (modifiers.size() > 1) {
      throw new SqlException(SqlState.INVALID_PARAMETER_VALUE, "invalid type modifier");
    }
    if (dimensions < 1) {
      throw new SqlException(SqlState.INVALID_PARAMETER_VALUE, subject + " must be at least 1");
    }
    if (dimensions > Embeddings.DIMENSIONS_MAX) {
      throw new SqlException(
          SqlState.INVALID_PARAMETER_VALUE,
          subject + " cannot exceed " + Embeddings.DIMENSIONS_MAX);
    }
    return dimensions;
  }

  @Override
  public Object parse(String text, SqlType type, EvaluationContext context) {
    return Embeddings.datum(EmbeddingParser.parse(text, kind), kind);
  }

  /// Prints the shortest digits that give each element back, whatever `extra_float_digits` says.
  @Override
  public String format(Object value, SqlType type, EvaluationContext context) {
    float[] elements = Embeddings.floats((byte[]) value, kind);
    StringBuilder text = new StringBuilder(12 * elements.length).append('[');
    for (int i = 0; i < elements.length; i++) {
      text.append(i == 0 ? "" : ",").append(NumberText.formatFloat(elements[i], 1));
    }
    return text.append(']').toString();
  }

  @Override
  public void send(ByteWriter out, Object value, SqlType type, TextEncoding encoding) {
    byte[] datum = (byte[]) value;
    out.writeShort(Embeddings.dimensions(datum, kind));
    out.writeShort(0);
    out.writeBytes(inOtherByteOrder(datum));
  }

  @Override
  public Object receive(ByteReader in, SqlType type, TextEncoding encoding) {
    int dimensions = (short) in.readShort();
    int unused = (short) in.readShort();
    Embeddings.checkDimensions(dimensions, kind);
    Embeddings.checkExpected(type.precision(), dimensions);
    if (unused != 0) {
      throw Embeddings.invalid("expected unused to be 0, not " + unused);
    }
    byte[] datum = inOtherByteOrder(in.readBytes(dimensions * Embeddings.width(kind)));
    for (float element : Embeddings.floats(datum, kind)) {
      Embeddings.checkElement(element, kind);
    }
    return datum;
  }

  private byte[] inOtherByteOrder(byte[] elements) {
    int last = Embeddings.width(kind) - 1;
    byte[] swapped = new byte[elements.length];
    for (int i = 0; i < swapped.length; i++) {
      swapped[i] = elements[i ^ last];
    }
    return swapped;
  }

  @Override
  public KeyOrder order(SqlType type) {
    return new EmbeddingOrder(kind);
  }

  @Override
  public Object fit(Object value, SqlType type, boolean explicit) {
    Embeddings.checkExpected(type.precision(), Embeddings.dimensions((byte[]) value, kind));
    return value;
  }

  @Override
  public String casts(Casts.Context context) {
    return switch (context) {
      case IMPLICIT -> kind == TypeKind.VECTOR ? "vector>halfvec,_float4" : "";
      case ASSIGNMENT ->
          "_int4>T _float4>T _float8>T _numeric>T".replace("T", kind.catalogName())
              + (kind == TypeKind.HALFVEC ? " halfvec>vector,_float4" : "");
      case EXPLICIT -> "";
    };
  }

  @Override
  public Object convert(
      Object value, SqlType from, SqlType to, boolean explicit, EvaluationContext context) {
    float[] elements =
        value instanceof ArrayValue array
            ? elements(array, to)
            : Embeddings.floats((byte[]) value, from.kind());
    if (to.isArray()) {
      List<Double> values = new ArrayList<>(elements.length);
      for (float element : elements) {
        values.add((double) element);
      }
      return ArrayValue.of(SqlType.FLOAT4, values);
    }
    Embeddings.checkExpected(to.precision(), elements.length);
    for (float element : elements) {
      if (Float.isFinite(element) && Float.isInfinite(Embeddings.rounded(element, to.kind()))) {
        throw Embeddings.outOfRange(NumberText.formatFloat(element, 1), to.kind());
      }
    }
    for (float element : elements) {
      Embeddings.checkElement(element, to.kind());
    }
    return Embeddings.datum(elements, to.kind());
  }

  private static float[] elements(ArrayValue array, SqlType to) {
    if (array.dimensions().size() > 1) {
      throw Embeddings.invalid("array must be 1-D");
    }
    if (array.values().stream().anyMatch(it -> it == null)) {
      throw new SqlException(SqlState.NULL_VALUE_NOT_ALLOWED, "array must not contain nulls");
    }
    Embeddings.checkDimensions(array.values().size(), to.kind());
    float[] elements = new float[array.values().size()];
    for (int i = 0; i < elements.length; i++) {
      elements[i] =
          switch (array.values().get(i)) {
            case Number number -> number.floatValue();
            case Numeric number ->
                (float) NumberText.parseFloating(number.toString(), TypeKind.FLOAT4);
            case null, default -> throw new AssertionError("no array of numbers");
          };
    }
    return elements;
  }
}
