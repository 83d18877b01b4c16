package io.massifdb.planner.peek;

import io.massifdb.expression.tree.Expression;
import io.massifdb.expression.tree.Expression.Constant;
import io.massifdb.expression.value.ArrayValue;
import java.util.OptionalDouble;

/// A question of the planner about the values of a run. An answer identifies a class of values, so
/// that many runs give the same one.
public sealed interface Question
    permits Question.Truth, Question.Count, ColumnShare, PatternShare, ChosenShare {
  /// The answer where a value is missing, or its computation fails.
  int UNKNOWN = Integer.MIN_VALUE;

  int answer(RunValues values);

  /// Whether a plan may give wrong results under another answer. Otherwise it is only slower.
  default boolean isFact() {
    return this instanceof Truth;
  }

  /// Estimates within a factor of four share a class.
  static int magnitude(double estimate) {
    return Math.getExponent(estimate) >> 1;
  }

  record Truth(Expression condition) implements Question {
    @Override
    public int answer(RunValues values) {
      Constant known = values.of(condition);
      if (known == null) {
        return UNKNOWN;
      }
      return known.value() instanceof Boolean truth ? (truth ? 1 : 0) : 2;
    }
  }

  /// How large a limit or an offset is, or how many elements an array has.
  record Count(Expression value) implements Question {
    /// `LIMIT NULL` is no limit.
    private static final double UNLIMITED = 0x1p62;

    @Override
    public int answer(RunValues values) {
      OptionalDouble count = estimate(values);
      return count.isEmpty() ? UNKNOWN : magnitude(Math.max(1, count.getAsDouble()));
    }

    OptionalDouble estimate(RunValues values) {
      Constant known = values.of(value);
      if (known == null) {
        return OptionalDouble.empty();
      }
      return switch (known.value()) {
        case Long number -> OptionalDouble.of(Math.max(0.0, number.doubleValue()));
        case ArrayValue array -> OptionalDouble.of(array.size());
        case null -> OptionalDouble.of(value.type().isArray() ? 0 : UNLIMITED);
        default -> OptionalDouble.empty();
      };
    }
  }
}
