package io.massifdb.expression.datatype.embedding;

import static io.massifdb.expression.function.Arguments.bytes;
import static io.massifdb.expression.function.Arguments.integer;
import static io.massifdb.expression.function.Arguments.small;
import static io.massifdb.expression.function.Arguments.value;

import io.massifdb.expression.call.Function;
import io.massifdb.expression.datatype.Casts;
import io.massifdb.expression.datatype.bit.BitType;
import io.massifdb.expression.function.FunctionRegistry;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.type.TypeKind;
import io.massifdb.expression.value.CheckedArithmetic;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/// The functions, operators and aggregates of one of the two types. [DistanceFunctions] has its
/// distances.
public final class EmbeddingFunctions {
  private final FunctionRegistry registry;
  private final TypeKind kind;
  private final String type;

  private EmbeddingFunctions(FunctionRegistry registry, TypeKind kind) {
    this.registry = registry;
    this.kind = kind;
    this.type = kind.catalogName();
  }

  /// Registers all members of the extension.
  public static void register(FunctionRegistry registry) {
    for (TypeKind kind : List.of(TypeKind.VECTOR, TypeKind.HALFVEC)) {
      DistanceFunctions.register(registry, kind);
      EmbeddingFunctions functions = new EmbeddingFunctions(registry, kind);
      functions.registerFunctions();
      functions.registerOperators();
      functions.registerComparisons();
      functions.registerCasts();
    }
    DistanceFunctions.registerBits(registry);
  }

  private void registerFunctions() {
    String operand = "(" + type + ") ";
    registry.strict(
        "vector_dims" + operand + "int4",
        (a, _) -> (long) Embeddings.dimensions(bytes(a, 0), kind));
    registry.strict(
        (kind == TypeKind.VECTOR ? "vector_norm" : "l2_norm") + operand + "float8",
        (a, _) -> norm(floats(a, 0)));
    registry.strict("l2_normalize" + operand + type, (a, _) -> normalized(floats(a, 0)));
    registry.strict(
        "binary_quantize" + operand + "bit",
        (a, _) -> {
          float[] elements = floats(a, 0);
          return BitType.datum(elements.length, i -> elements[i] > 0);
        });
    registry.strict(
        "subvector(" + type + ",int4,int4) " + type,
        (a, _) -> part(bytes(a, 0), integer(a, 1), integer(a, 2)));
    registry.mergeable("sum" + operand + type, (_, _) -> new EmbeddingSums(kind, false));
    registry.mergeable("avg" + operand + type, (_, _) -> new EmbeddingSums(kind, true));
  }

  private void registerOperators() {
    operator("+", "add", (a, _) -> elementwise('+', floats(a, 0), floats(a, 1)));
    operator("-", "sub", (a, _) -> elementwise('-', floats(a, 0), floats(a, 1)));
    operator("*", "mul", (a, _) -> elementwise('*', floats(a, 0), floats(a, 1)));
    operator("||", "concat", (a, _) -> joined(bytes(a, 0), bytes(a, 1)));
  }

  private void operator(String symbol, String suffix, Function.Scalar code) {
    registry.strict(symbol + operands() + type, code);
    registry.strict(type + "_" + suffix + operands() + type, code);
  }

  /// Every ordered type has the operators. These are the names that pgvector gives their functions.
  private void registerComparisons() {
    EmbeddingOrder order = new EmbeddingOrder(kind);
    registry.strict(
        type + "_cmp" + operands() + "int4",
        (a, _) -> (long) Integer.signum(order.compare(bytes(a, 0), bytes(a, 1))));
    comparison("lt", order, it -> it < 0);
    comparison("le", order, it -> it <= 0);
    comparison("eq", order, it -> it == 0);
    comparison("ne", order, it -> it != 0);
    comparison("ge", order, it -> it >= 0);
    comparison("gt", order, it -> it > 0);
  }

  private void comparison(String suffix, EmbeddingOrder order, IntPredicate test) {
    registry.strict(
        type + "_" + suffix + operands() + "bool",
        (a, _) -> test.test(order.compare(bytes(a, 0), bytes(a, 1))));
  }

  /// The functions that `pg_cast` names. Their second argument is the modifier of the target.
  private void registerCasts() {
    String other = kind == TypeKind.VECTOR ? "halfvec" : "vector";
    cast(type, type, type);
    cast(type + "_to_" + other, type, other);
    cast(type + "_to_float4", type, "float4[]");
    for (String element : List.of("int4", "float4", "float8", "numeric")) {
      cast("array_to_" + type, element + "[]", type);
    }
  }

  private void cast(String name, String source, String target) {
    registry.strict(
        name + "(" + source + ",int4,bool) " + target,
        (a, site) -> {
          SqlType to =
              site.result().isArray() ? site.result() : site.result().withPrecision(small(a, 1));
          return Casts.cast(value(a, 0), site.arguments().getFirst(), to, true, site.context());
        });
  }

  private String operands() {
    return "(" + type + "," + type + ") ";
  }

  private float[] floats(@Nullable Object[] arguments, int index) {
    return Embeddings.floats(bytes(arguments, index), kind);
  }

  private static double norm(float[] elements) {
    double sum = 0;
    for (double element : elements) {
      sum += element * element;
    }
    return Math.sqrt(sum);
  }

  private byte[] normalized(float[] elements) {
    double norm = norm(elements);
    for (int i = 0; i < elements.length; i++) {
      elements[i] = norm > 0 ? (float) (elements[i] / norm) : 0;
    }
    return Embeddings.datum(elements, kind);
  }

  /// As `substring` does, this ignores the positions before the first and behind the last.
  private byte[] part(byte[] datum, long start, long count) {
    long from = Math.max(start, 1) - 1;
    long to = Math.min(start + count - 1, Embeddings.dimensions(datum, kind));
    Embeddings.checkDimensions(to - from, kind);
    int width = Embeddings.width(kind);
    return Arrays.copyOfRange(datum, (int) from * width, (int) to * width);
  }

  private byte[] joined(byte[] left, byte[] right) {
    byte[] datum = Arrays.copyOf(left, left.length + right.length);
    System.arraycopy(right, 0, datum, left.length, right.length);
    Embeddings.checkDimensions(Embeddings.dimensions(datum, kind), kind);
    return datum;
  }

  private byte[] elementwise(char operator, float[] left, float[] right) {
    Embeddings.checkSame(left.length, right.length, kind);
    float[] result = new float[left.length];
    for (int i = 0; i < result.length; i++) {
      float x = left[i];
      float y = right[i];
      result[i] =
          Embeddings.rounded(operator == '+' ? x + y : operator == '-' ? x - y : x * y, kind);
      if (Float.isInfinite(result[i])) {
        throw CheckedArithmetic.overflow();
      }
      if (operator == '*' && result[i] == 0 && x != 0 && y != 0) {
        throw CheckedArithmetic.underflow();
      }
    }
    return Embeddings.datum(result, kind);
  }
}
