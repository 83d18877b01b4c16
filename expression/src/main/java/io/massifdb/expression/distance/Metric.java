package io.massifdb.expression.distance;

import org.jspecify.annotations.Nullable;

/// The distances that pgvector's operators compute. Sums are floats and the last steps doubles, as
/// there.
public enum Metric {
  L2("<->"),
  NEGATIVE_INNER_PRODUCT("<#>"),
  COSINE("<=>"),
  L1("<+>");

  private final String operator;

  Metric(String operator) {
    this.operator = operator;
  }

  public String operator() {
    return operator;
  }

  public static @Nullable Metric ofOperator(String symbol) {
    for (Metric metric : values()) {
      if (metric.operator.equals(symbol)) {
        return metric;
      }
    }
    return null;
  }

  /// The arrays have the same length.
  public double between(float[] a, float[] b) {
    Kernels kernels = Kernels.best();
    int length = a.length;
    return switch (this) {
      case L2 -> Math.sqrt(kernels.squaredL2(a, 0, b, 0, length));
      case NEGATIVE_INNER_PRODUCT -> -kernels.dot(a, 0, b, 0, length);
      case COSINE ->
          cosine(
              kernels.dot(a, 0, b, 0, length),
              kernels.dot(a, 0, a, 0, length),
              kernels.dot(b, 0, b, 0, length));
      case L1 -> kernels.l1(a, 0, b, 0, length);
    };
  }

  /// The same for little-endian floats; see [Kernels].
  public double between(byte[] a, int aOffset, byte[] b, int bOffset, int length) {
    Kernels kernels = Kernels.best();
    return switch (this) {
      case L2 -> Math.sqrt(kernels.squaredL2(a, aOffset, b, bOffset, length));
      case NEGATIVE_INNER_PRODUCT -> -kernels.dot(a, aOffset, b, bOffset, length);
      case COSINE ->
          cosine(
              kernels.dot(a, aOffset, b, bOffset, length),
              kernels.dot(a, aOffset, a, aOffset, length),
              kernels.dot(b, bOffset, b, bOffset, length));
      case L1 -> kernels.l1(a, aOffset, b, bOffset, length);
    };
  }

  /// The cosine distance, from the inner product and the squared norms. NaN if a norm is zero.
  public static double cosine(float dot, float aSquared, float bSquared) {
    double similarity = dot / Math.sqrt((double) aSquared * bSquared);
    return 1 - Math.clamp(similarity, -1.0, 1.0);
  }
}
