package io.massifdb.expression.datatype.embedding;

import static io.massifdb.expression.function.Arguments.bytes;

import io.massifdb.expression.call.Extension;
import io.massifdb.expression.call.Function;
import io.massifdb.expression.datatype.bit.BitType;
import io.massifdb.expression.distance.Kernels;
import io.massifdb.expression.distance.Metric;
import io.massifdb.expression.function.FunctionRegistry;
import io.massifdb.expression.memory.LongLoop;
import io.massifdb.expression.type.TypeKind;
import java.util.List;
import java.util.function.IntBinaryOperator;
import org.jspecify.annotations.Nullable;

/// The distances between embeddings and between bit strings.
public final class DistanceFunctions {
  private DistanceFunctions() {}

  /// The metric that an operator of embeddings or its function computes; null for other functions.
  public static @Nullable Metric metricOf(Function function) {
    if (Extension.of(function) != Extension.VECTOR) {
      return null;
    }
    TypeKind kind = function.arguments().getFirst().kind();
    for (Metric metric : Metric.values()) {
      if (names(metric, kind).contains(function.name())) {
        return metric;
      }
    }
    return null;
  }

  private static List<String> names(Metric metric, TypeKind kind) {
    return List.of(
        metric.operator(),
        switch (metric) {
          case L2 -> "l2_distance";
          case NEGATIVE_INNER_PRODUCT -> kind.catalogName() + "_negative_inner_product";
          case COSINE -> "cosine_distance";
          case L1 -> "l1_distance";
        });
  }

  static void register(FunctionRegistry registry, TypeKind kind) {
    String type = kind.catalogName();
    String operands = "(" + type + "," + type + ") float8";
    for (Metric metric : Metric.values()) {
      for (String name : names(metric, kind)) {
        registry.strict(name + operands, (a, _) -> distance(metric, a, kind));
      }
    }
    registry.strict("inner_product" + operands, (a, _) -> innerProduct(a, kind));
    registry.strict(
        type + "_spherical_distance" + operands,
        (a, _) -> StrictMath.acos(Math.clamp(innerProduct(a, kind), -1.0, 1.0)) / Math.PI);
    registry.strict(
        type + "_l2_squared_distance" + operands,
        (a, _) -> {
          int dimensions = dimensions(a, kind);
          float[] left = Embeddings.floats(bytes(a, 0), kind);
          float[] right = Embeddings.floats(bytes(a, 1), kind);
          return (double) Kernels.best().squaredL2(left, 0, right, 0, dimensions);
        });
  }

  private static double innerProduct(@Nullable Object[] a, TypeKind kind) {
    return -distance(Metric.NEGATIVE_INNER_PRODUCT, a, kind);
  }

  private static double distance(Metric metric, @Nullable Object[] a, TypeKind kind) {
    int dimensions = dimensions(a, kind);
    return kind == TypeKind.VECTOR
        ? metric.between(bytes(a, 0), 0, bytes(a, 1), 0, dimensions)
        : metric.between(
            Embeddings.floats(bytes(a, 0), kind), Embeddings.floats(bytes(a, 1), kind));
  }

  private static int dimensions(@Nullable Object[] a, TypeKind kind) {
    int dimensions = Embeddings.dimensions(bytes(a, 0), kind);
    Embeddings.checkSame(dimensions, Embeddings.dimensions(bytes(a, 1), kind), kind);
    return dimensions;
  }

  static void registerBits(FunctionRegistry registry) {
    for (String name : List.of("<~>", "hamming_distance")) {
      registry.strict(name + "(bit,bit) float8", (a, _) -> (double) ones(a, (x, y) -> x ^ y));
    }
    for (String name : List.of("<%>", "jaccard_distance")) {
      registry.strict(
          name + "(bit,bit) float8",
          (a, _) -> {
            double shared = ones(a, (x, y) -> x & y);
            return shared == 0 ? 1.0 : 1 - shared / ones(a, (x, y) -> x | y);
          });
    }
  }

  /// Counts the ones in a bitwise combination of two bit strings.
  private static int ones(@Nullable Object[] a, IntBinaryOperator combination) {
    byte[] left = bytes(a, 0);
    byte[] right = bytes(a, 1);
    int length = BitType.length(left);
    if (length != BitType.length(right)) {
      throw Embeddings.invalid("different bit lengths " + length + " and " + BitType.length(right));
    }
    int count = 0;
    for (int i = 0; i < Math.ceilDiv(length, Byte.SIZE); i++) {
      LongLoop.turn(i);
      count += Integer.bitCount(combination.applyAsInt(left[i], right[i]) & 0xff);
    }
    return count;
  }
}
