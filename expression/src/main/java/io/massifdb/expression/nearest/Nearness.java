package io.massifdb.expression.nearest;

import io.massifdb.expression.datatype.embedding.Embeddings;
import io.massifdb.expression.distance.Kernels;
import io.massifdb.expression.inverted.IndexScheme;
import io.massifdb.expression.type.TypeKind;
import org.jspecify.annotations.Nullable;

/// The distance that a vector index serves.
///
/// The index turns each value into a *point* and ranks points by a *score*: the squared Euclidean
/// distance, or the negative inner product. For L1 and Jaccard that order only resembles the
/// operator's, so a search ranks more rows by the operator itself.
public enum Nearness implements IndexScheme {
  L2("<->", 1),
  INNER_PRODUCT("<#>", 1),
  COSINE("<=>", 1),
  L1("<+>", 4),
  HAMMING("<~>", 1),
  JACCARD("<%>", 4);

  /// Larger coordinates are cut to this, so that no sum of squares overflows.
  private static final float COORDINATE_MAX = 1e16f;

  private final String operator;
  private final int oversampling;

  Nearness(String operator, int oversampling) {
    this.operator = operator;
    this.oversampling = oversampling;
  }

  public String operator() {
    return operator;
  }

  /// How many times more candidates a search needs than if the score were the distance.
  public int oversampling() {
    return oversampling;
  }

  public boolean scoresByInnerProduct() {
    return this == INNER_PRODUCT;
  }

  /// Returns null for a value that the index does not list: NULL, one with other dimensions, and
  /// one without a direction where only directions count.
  public float @Nullable [] point(@Nullable Object value, TypeKind kind, int dimensions) {
    if (!(value instanceof byte[] datum)) {
      return null;
    }
    float[] point =
        kind == TypeKind.VECTOR || kind == TypeKind.HALFVEC
            ? Embeddings.floats(datum, kind)
            : bits(datum);
    if (point.length != dimensions) {
      return null;
    }
    if (this == COSINE || this == JACCARD) {
      return normalized(point);
    }
    for (int i = 0; i < point.length; i++) {
      point[i] = Math.clamp(point[i], -COORDINATE_MAX, COORDINATE_MAX);
    }
    return point;
  }

  /// The last byte of a bit string counts the unused bits before it.
  private static float[] bits(byte[] datum) {
    float[] point = new float[(datum.length - 1) * Byte.SIZE - datum[datum.length - 1]];
    for (int i = 0; i < point.length; i++) {
      point[i] = (datum[i / Byte.SIZE] >> (Byte.SIZE - 1 - i % Byte.SIZE)) & 1;
    }
    return point;
  }

  private static float @Nullable [] normalized(float[] point) {
    double squares = 0;
    for (float coordinate : point) {
      squares += (double) coordinate * coordinate;
    }
    if (squares == 0) {
      return null;
    }
    double scale = 1 / Math.sqrt(squares);
    for (int i = 0; i < point.length; i++) {
      point[i] = (float) (point[i] * scale);
    }
    return point;
  }

  public float score(float[] query, float[] point) {
    return scoresByInnerProduct()
        ? -Kernels.best().dot(query, 0, point, 0, point.length)
        : Kernels.best().squaredL2(query, 0, point, 0, point.length);
  }
}
