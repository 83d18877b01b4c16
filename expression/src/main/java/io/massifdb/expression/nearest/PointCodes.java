package io.massifdb.expression.nearest;

import io.massifdb.expression.datatype.embedding.Embeddings;
import io.massifdb.expression.distance.Kernels;
import io.massifdb.expression.type.TypeKind;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;

/// The two stored forms of a point (docs/internals/formats/vectors.md).
///
/// The *exact* form has the coordinates as little-endian floats. A *code* has 4 bits for each
/// coordinate of the point's *residual*, its offset from the centroid of its cell:
///
///     residual[i] ≈ low + step × nibble[i]
///
/// Residuals are short, and no coordinate dominates them, so 16 even steps lose little.
public final class PointCodes {
  /// Up to this many dimensions a code would save little, and cells hold exact points.
  private static final int EXACT_DIMENSIONS_MAX = 32;

  private static final int STEPS = 15;
  private static final int NIBBLES_PER_WORD = 8;

  // A code begins with three floats.
  private static final int LOW = 0;
  private static final int STEP = 4;
  private static final int BIAS = 8;
  private static final int NIBBLES = 12;

  private static final VarHandle FLOATS =
      MethodHandles.byteArrayViewVarHandle(float[].class, ByteOrder.LITTLE_ENDIAN);

  private PointCodes() {}

  public static byte[] exact(float[] point) {
    return Embeddings.datum(point, TypeKind.VECTOR);
  }

  public static float[] fromExact(byte[] stored) {
    return Embeddings.floats(stored, TypeKind.VECTOR);
  }

  /// Returns the form in which a cell stores the point. Every node computes the same bytes.
  public static byte[] inCell(float[] point, float[] centroid) {
    if (point.length <= EXACT_DIMENSIONS_MAX) {
      return exact(point);
    }
    float low = Float.POSITIVE_INFINITY;
    float high = Float.NEGATIVE_INFINITY;
    for (int i = 0; i < point.length; i++) {
      low = Math.min(low, point[i] - centroid[i]);
      high = Math.max(high, point[i] - centroid[i]);
    }
    float step = (high - low) / STEPS;
    int words = words(point.length);
    byte[] code = new byte[NIBBLES + words * Integer.BYTES];
    double bias = 0;
    double scale = step == 0 ? 0 : 1.0 / step;
    for (int place = 0, i = 0; place < NIBBLES_PER_WORD; place++) {
      for (int word = 0; word < words && i < point.length; word++, i++) {
        double residual = point[i] - centroid[i];
        int nibble = Math.min(STEPS, (int) ((residual - low) * scale + 0.5));
        code[NIBBLES + word * Integer.BYTES + place / 2] |= (byte) (nibble << (place % 2 * 4));
        bias += residual * residual + 2.0 * centroid[i] * (low + (double) step * nibble);
      }
    }
    FLOATS.set(code, LOW, low);
    FLOATS.set(code, STEP, step);
    FLOATS.set(code, BIAS, (float) bias);
    return code;
  }

  private static int words(int dimensions) {
    return Math.ceilDiv(dimensions, NIBBLES_PER_WORD);
  }

  /// Scores stored points for one query. Immutable.
  static final class Scorer {
    private final Kernels kernels = Kernels.best();
    private final boolean byInnerProduct;
    private final byte[] exact;
    private final int dimensions;

    /// The query as multiples of [#unit], so that its product with a code is a sum of integers.
    private final int[] weights;

    private final double unit;
    private final double sum;

    Scorer(byte[] query, boolean byInnerProduct) {
      float[] point = fromExact(query);
      this.byInnerProduct = byInnerProduct;
      this.exact = query;
      this.dimensions = point.length;
      this.weights = new int[words(dimensions) * NIBBLES_PER_WORD];
      double magnitudes = Double.MIN_NORMAL;
      for (float coordinate : point) {
        magnitudes += Math.abs(coordinate);
      }
      // The weights add up to about 2^26, so no sum of their products with nibbles overflows.
      this.unit = magnitudes / (1 << 26);
      long total = 0;
      for (int i = 0; i < dimensions; i++) {
        weights[i] = (int) Math.rint(point[i] / unit);
        total += weights[i];
      }
      this.sum = total * unit;
    }

    boolean isExact(int storedLength) {
      return storedLength == exact.length;
    }

    boolean isCode(int storedLength) {
      return storedLength == NIBBLES + weights.length / 2;
    }

    float ofExact(byte[] bytes, int offset) {
      return byInnerProduct
          ? -kernels.dot(exact, 0, bytes, offset, dimensions)
          : kernels.squaredL2(exact, 0, bytes, offset, dimensions);
    }

    /// With q the query, c the centroid and r the residual, the squared distance is |q − c|² +
    /// (|r|² + 2 c·r) − 2 q·r. The code's bias is the part in parentheses.
    float ofCode(byte[] bytes, int offset, float ofCentroid) {
      double product =
          (float) FLOATS.get(bytes, offset + LOW) * sum
              + (float) FLOATS.get(bytes, offset + STEP)
                  * unit
                  * kernels.dotNibbles(weights, bytes, offset + NIBBLES);
      return (float)
          (byInnerProduct
              ? ofCentroid - product
              : ofCentroid + ((float) FLOATS.get(bytes, offset + BIAS) - 2 * product));
    }
  }
}
