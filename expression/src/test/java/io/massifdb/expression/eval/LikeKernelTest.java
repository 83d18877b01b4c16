package io.massifdb.expression.eval;

import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.expression.Expression;
import io.massifdb.expression.function.FunctionLibrary;
import io.massifdb.expression.function.ResolvedFunction;
import io.massifdb.expression.function.regex.LikeMatcher;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.vector.Batch;
import io.massifdb.expression.vector.Vector;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** A constant pattern is searched for in the bytes, with the answers of the general matcher. */
class LikeKernelTest {
  private static String text(Random random, String letters) {
    StringBuilder text = new StringBuilder();
    for (int length = random.nextInt(8); length > 0; length--) {
      text.append(letters.charAt(random.nextInt(letters.length())));
    }
    return text.toString();
  }

  @Test
  void agreesWithTheGeneralMatcher() {
    ResolvedFunction like =
        FunctionLibrary.resolveOrThrow("~~", List.of(SqlType.TEXT, SqlType.TEXT));
    Random random = new Random(11);
    int matches = 0;
    for (int i = 0; i < 20_000; i++) {
      String value = text(random, "abé");
      String pattern = text(random, "abé%%");
      Expression call =
          new Expression.Call(
              like.function(),
              List.of(
                  new Expression.Column(0, SqlType.TEXT),
                  new Expression.Constant(pattern, SqlType.TEXT)),
              like.result());
      Vector column = Vector.create(SqlType.TEXT, 1);
      column.append(value);
      CompiledExpression compiled = Evaluator.compile(call);
      assertThat(compiled).isInstanceOf(LikeKernel.class);
      boolean expected = LikeMatcher.matches(value, pattern);
      matches += expected ? 1 : 0;
      assertThat(compiled.evaluate(new Batch(1, column), EvaluationContext.NONE).get(0))
          .as("'%s' LIKE '%s'", value, pattern)
          .isEqualTo(expected);
    }
    assertThat(matches).isBetween(2_000, 18_000);
  }
}
