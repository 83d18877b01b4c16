package io.massifdb.expression.datatype.embedding;

import static io.massifdb.expression.function.Arguments.bytes;

import io.massifdb.expression.distance.Metric;
import io.massifdb.expression.function.FunctionRegistry;
import io.massifdb.expression.type.TypeKind;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The functions and operators of the extension `vector`.
public final class EmbeddingFunctions {
  private EmbeddingFunctions() {}

  public static void register(FunctionRegistry registry) {
    for (TypeKind kind : List.of(TypeKind.VECTOR, TypeKind.HALFVEC)) {
      registerDistances(registry, kind);
    }
  }

  private static void registerDistances(FunctionRegistry registry, TypeKind kind) {
    String type = kind.catalogName();
    String operands = "(" + type + "," + type + ") float8";
    for (Metric metric : Metric.values()) {
      String function =
          switch (metric) {
            case L2 -> "l2_distance";
            case NEGATIVE_INNER_PRODUCT -> type + "_negative_inner_product";
            case COSINE -> "cosine_distance";
            case L1 -> "l1_distance";
          };
      for (String name : List.of(metric.operator(), function)) {
        registry.strict(name + operands, (a, _) -> distance(metric, a, kind));
      }
    }
    registry.strict(
        "inner_product" + operands, (a, _) -> -distance(Metric.NEGATIVE_INNER_PRODUCT, a, kind));
  }

  private static double distance(Metric metric, @Nullable Object[] a, TypeKind kind) {
    byte[] left = bytes(a, 0);
    byte[] right = bytes(a, 1);
    int dimensions = Embeddings.dimensions(left, kind);
    Embeddings.checkSame(dimensions, Embeddings.dimensions(right, kind), kind);
    return kind == TypeKind.VECTOR
        ? metric.between(left, 0, right, 0, dimensions)
        : metric.between(Embeddings.floats(left, kind), Embeddings.floats(right, kind));
  }
}
