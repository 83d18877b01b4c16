package io.massifdb.expression.eval;

import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.registry.FunctionLibrary;
import io.massifdb.expression.registry.ResolvedFunction;
import io.massifdb.expression.tree.Expression;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.vector.Batch;
import io.massifdb.expression.vector.Vector;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;

/// Compares the kernel of a call with the function that it stands in for.
final class KernelCheck {
  private KernelCheck() {}

  static Expression.Call call(String name, Expression... arguments) {
    List<Expression> all = List.of(arguments);
    ResolvedFunction resolved =
        FunctionLibrary.resolveOrThrow(name, all.stream().map(Expression::type).toList());
    return new Expression.Call(resolved.function(), all, resolved.result());
  }

  /// Up to so many of the characters, which may lie beyond the basic plane.
  static String text(Random random, String letters, int lengthMax) {
    int[] points = letters.codePoints().toArray();
    StringBuilder text = new StringBuilder();
    for (int length = random.nextInt(lengthMax + 1); length > 0; length--) {
      text.appendCodePoint(points[random.nextInt(points.length)]);
    }
    return text.toString();
  }

  /// Evaluates a call on the values in both ways, and returns the answers. The values are every
  /// second row of the batch, so that each has neighbours in its buffer. An error is an answer too.
  static List<Object> agreed(Expression.Call call, Class<?> kernel, SqlType type, List<?> values) {
    Vector column = Vector.create(type, 2 * values.size());
    for (Object value : values) {
      column.append(value);
      column.append(value);
    }
    int[] rows = IntStream.range(0, values.size()).map(i -> 2 * i).toArray();
    Batch batch = new Batch(column.size(), new Vector[] {column}, rows, rows.length);
    CompiledExpression compiled = Evaluator.compile(call);
    assertThat(compiled).isInstanceOf(kernel);
    List<Object> expected = answers(general(call), batch);
    assertThat(answers(compiled, batch)).as("%s on %s", call, values).isEqualTo(expected);
    return expected;
  }

  private static CompiledExpression general(Expression expression) {
    return expression instanceof Expression.Call call
        ? new CallNode(
            call,
            call.arguments().stream().map(KernelCheck::general).toArray(CompiledExpression[]::new))
        : Evaluator.compile(expression);
  }

  private static List<Object> answers(CompiledExpression compiled, Batch batch) {
    List<Object> answers = new ArrayList<>();
    try {
      Vector result = compiled.evaluate(batch, EvaluationContext.NONE);
      for (int i = 0; i < batch.size(); i++) {
        answers.add(result.get(batch.row(i)));
      }
    } catch (SqlException error) {
      answers.add(error.state());
    }
    return answers;
  }
}
