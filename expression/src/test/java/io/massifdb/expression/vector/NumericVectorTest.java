package io.massifdb.expression.vector;

import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.codec.BatchCodec;
import io.massifdb.expression.eval.CompiledExpression;
import io.massifdb.expression.eval.Evaluator;
import io.massifdb.expression.hashtable.KeyBytes;
import io.massifdb.expression.registry.FunctionLibrary;
import io.massifdb.expression.registry.ResolvedFunction;
import io.massifdb.expression.tree.Expression;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.value.Numeric;
import io.massifdb.expression.value.NumericArithmetic;
import java.math.BigDecimal;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/// Numbers in vectors, with digits that fit into a long and that do not, and what is no number.
class NumericVectorTest {
  private static final List<@Nullable Numeric> NUMBERS =
      Arrays.asList(
          number("0"),
          number("0.00"),
          number("-1.50"),
          number("-1.5"),
          number("24"),
          number("24.00"),
          number("2400"),
          number("9223372036854775807"),
          number("-9223372036854775808"),
          number("922337203685477580.7"),
          number("92233720368547758070"),
          number("1e-200"),
          number("12345678901234567890.123"),
          null,
          Numeric.NAN,
          Numeric.INFINITY,
          Numeric.NEGATIVE_INFINITY);

  private static Numeric number(String text) {
    return Numeric.of(new BigDecimal(text));
  }

  private static Vector vector() {
    Vector vector = Vector.create(SqlType.NUMERIC, 1);
    NUMBERS.forEach(vector::append);
    return vector;
  }

  @Test
  void everyNumberComesBackWithItsScale() {
    Vector vector = vector();
    Batch decoded =
        BatchCodec.decode(
            BatchCodec.encode(new Batch(vector.size(), vector)), List.of(SqlType.NUMERIC));
    Vector copy = Vector.create(SqlType.NUMERIC, 1);
    for (int row = 0; row < vector.size(); row++) {
      copy.appendFrom(vector, row);
      String text = String.valueOf(NUMBERS.get(row));
      assertThat(String.valueOf(vector.get(row))).isEqualTo(text);
      assertThat(String.valueOf(copy.get(row))).isEqualTo(text);
      assertThat(String.valueOf(decoded.column(0).get(row))).isEqualTo(text);
    }
  }

  /// Sources without NULLs and large numbers take a loop of their own.
  @Test
  void appendsChosenRowsBehindThoseThatAreThere() {
    for (int size = 4; size <= NUMBERS.size(); size++) {
      Vector source = Vector.create(SqlType.NUMERIC, 1);
      NUMBERS.subList(0, size).forEach(source::append);
      Vector copy = Vector.create(SqlType.NUMERIC, 1);
      copy.appendNull();
      copy.appendFrom(source, new int[] {0, size - 1, 2, 1}, 1, 3);
      copy.appendFrom(source, null, 1, 4);
      List<String> expected =
          IntStream.of(NUMBERS.indexOf(null), size - 1, 2, 1, 2, 3)
              .mapToObj(row -> String.valueOf(NUMBERS.get(row)))
              .toList();
      assertThat(IntStream.range(0, copy.size()).mapToObj(row -> String.valueOf(copy.get(row))))
          .isEqualTo(expected);
    }
  }

  @Test
  void equalNumbersHaveOneKey() {
    Vector vector = vector();
    for (int a = 0; a < vector.size(); a++) {
      for (int b = 0; b < vector.size(); b++) {
        Numeric left = NUMBERS.get(a);
        Numeric right = NUMBERS.get(b);
        boolean equal = left == null ? right == null : left.equals(right);
        assertThat(Arrays.equals(key(vector, a), key(vector, b)))
            .as(left + " and " + right)
            .isEqualTo(equal);
      }
    }
  }

  /// A product may have one digit more than a number that is read.
  @Test
  void howANumberCameAboutDoesNotShowInItsKey() {
    Vector vector = Vector.create(SqlType.NUMERIC, 2);
    vector.append(Numeric.of(1_000_000_007_000_000_000L, 9));
    vector.append(number("1000000007.000000000"));
    assertThat(key(vector, 0)).isEqualTo(key(vector, 1));
  }

  private static byte[] key(Vector vector, int row) {
    KeyBytes key = new KeyBytes();
    key.add(vector, row);
    return Arrays.copyOf(key.bytes(), key.length());
  }

  @Test
  void arithmeticAndComparisonsAreThoseOfNumbersAlone() {
    for (String operator : new String[] {"+", "-", "*", "<", "=", ">="}) {
      ResolvedFunction function =
          FunctionLibrary.resolveOrThrow(operator, List.of(SqlType.NUMERIC, SqlType.NUMERIC));
      CompiledExpression compiled =
          Evaluator.compile(
              new Expression.Call(
                  function.function(),
                  List.of(
                      new Expression.Column(0, SqlType.NUMERIC),
                      new Expression.Column(1, SqlType.NUMERIC)),
                  function.result()));
      Vector left = vector();
      for (Numeric other : NUMBERS) {
        Vector right = Vector.create(SqlType.NUMERIC, left.size());
        NUMBERS.forEach(_ -> right.append(other));
        Vector result =
            compiled.evaluate(new Batch(left.size(), left, right), EvaluationContext.NONE);
        for (int row = 0; row < left.size(); row++) {
          assertThat(String.valueOf(result.get(row)))
              .as(NUMBERS.get(row) + " " + operator + " " + other)
              .isEqualTo(String.valueOf(expected(operator, NUMBERS.get(row), other)));
        }
      }
    }
  }

  private static @Nullable Object expected(
      String operator, @Nullable Numeric left, @Nullable Numeric right) {
    if (left == null || right == null) {
      return null;
    }
    return switch (operator) {
      case "+" -> NumericArithmetic.add(left, right);
      case "-" -> NumericArithmetic.subtract(left, right);
      case "*" -> NumericArithmetic.multiply(left, right);
      case "<" -> left.compareTo(right) < 0;
      case "=" -> left.equals(right);
      default -> left.compareTo(right) >= 0;
    };
  }
}
