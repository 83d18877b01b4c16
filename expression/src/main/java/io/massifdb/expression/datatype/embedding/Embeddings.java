package io.massifdb.expression.datatype.embedding;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.type.TypeKind;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;

/// The datums of `vector` and `halfvec`: little-endian floats of 32 and of 16 bits, without a
/// header. A datum has 1 to [#DIMENSIONS_MAX] elements, and all are finite.
public final class Embeddings {
  public static final int DIMENSIONS_MAX = 16_000;

  private static final VarHandle SHORTS =
      MethodHandles.byteArrayViewVarHandle(short[].class, ByteOrder.LITTLE_ENDIAN);

  private Embeddings() {}

  /// The size of an element in bytes.
  public static int width(TypeKind kind) {
    return kind == TypeKind.HALFVEC ? Short.BYTES : Float.BYTES;
  }

  public static int dimensions(byte[] datum, TypeKind kind) {
    return datum.length / width(kind);
  }

  public static float[] floats(byte[] datum, TypeKind kind) {
    float[] elements = new float[dimensions(datum, kind)];
    decode(datum, 0, kind, elements);
    return elements;
  }

  /// Fills `elements` from the datum that begins at the offset.
  public static void decode(byte[] bytes, int offset, TypeKind kind, float[] elements) {
    if (kind == TypeKind.HALFVEC) {
      for (int i = 0; i < elements.length; i++) {
        elements[i] = Float.float16ToFloat((short) SHORTS.get(bytes, offset + i * Short.BYTES));
      }
    } else {
      ByteBuffer.wrap(bytes, offset, elements.length * Float.BYTES)
          .order(ByteOrder.LITTLE_ENDIAN)
          .asFloatBuffer()
          .get(elements);
    }
  }

  /// The caller has checked the number of elements, and that each is finite when [#rounded].
  public static byte[] datum(float[] elements, TypeKind kind) {
    byte[] datum = new byte[elements.length * width(kind)];
    if (kind == TypeKind.HALFVEC) {
      for (int i = 0; i < elements.length; i++) {
        SHORTS.set(datum, i * Short.BYTES, Float.floatToFloat16(elements[i]));
      }
    } else {
      ByteBuffer.wrap(datum).order(ByteOrder.LITTLE_ENDIAN).asFloatBuffer().put(elements);
    }
    return datum;
  }

  /// The nearest value that an element of the type can have; infinite if it is too large.
  static float rounded(float value, TypeKind kind) {
    return kind == TypeKind.HALFVEC ? Float.float16ToFloat(Float.floatToFloat16(value)) : value;
  }

  static void checkDimensions(long dimensions, TypeKind kind) {
    if (dimensions < 1) {
      throw invalid(kind.catalogName() + " must have at least 1 dimension");
    }
    if (dimensions > DIMENSIONS_MAX) {
      throw new SqlException(
          SqlState.PROGRAM_LIMIT_EXCEEDED,
          kind.catalogName() + " cannot have more than " + DIMENSIONS_MAX + " dimensions");
    }
  }

  /// @param expected -1 admits any number
  static void checkExpected(int expected, int dimensions) {
    if (expected >= 0 && expected != dimensions) {
      throw invalid("expected " + expected + " dimensions, not " + dimensions);
    }
  }

  /// Refuses the operands of an operator unless they have the same number of dimensions.
  public static void checkSame(int left, int right, TypeKind kind) {
    if (left != right) {
      throw invalid("different " + kind.catalogName() + " dimensions " + left + " and " + right);
    }
  }

  static void checkElement(float value, TypeKind kind) {
    if (!Float.isFinite(value)) {
      throw invalid(
          (Float.isNaN(value) ? "NaN" : "infinite value")
              + " not allowed in "
              + kind.catalogName());
    }
  }

  static SqlException outOfRange(String number, TypeKind kind) {
    return new SqlException(
        SqlState.NUMERIC_VALUE_OUT_OF_RANGE,
        "\"" + number + "\" is out of range for type " + kind.catalogName());
  }

  static SqlException invalid(String message) {
    return new SqlException(SqlState.DATA_EXCEPTION, message);
  }
}
