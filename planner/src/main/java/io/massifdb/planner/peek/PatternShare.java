package io.massifdb.planner.peek;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.eval.Evaluator;
import io.massifdb.expression.tree.Expression;
import io.massifdb.expression.tree.Expression.Call;
import io.massifdb.expression.tree.Expression.Constant;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.vector.Batch;
import io.massifdb.expression.vector.Vector;
import io.massifdb.planner.plan.ExpressionTree;
import io.massifdb.planner.scalar.ConstantFolder;
import io.massifdb.planner.statistics.ColumnStatistics;
import io.massifdb.planner.statistics.ValueKey;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// The share of a table's rows whose value in an analysed column matches a pattern of LIKE or
/// ILIKE. The pattern is tried on the common values and on the bounds of the histogram, which stand
/// for all other values.
///
/// @param type of the column
/// @param match a built-in operator whose first argument is the column or a cast of it
public record PatternShare(ColumnStatistics column, SqlType type, Call match) implements Question {
  public static final double GUESS = 0.05;

  /// The guess is weighted as this many tried values, so that a pattern which matches no value is
  /// estimated as rare, not impossible.
  private static final double GUESS_WEIGHT = 2;

  /// A sample cannot distinguish smaller shares.
  private static final double RESOLUTION = 0x1p-10;

  Expression pattern() {
    return match.arguments().getLast();
  }

  @Override
  public int answer(RunValues values) {
    return Question.magnitude(Math.clamp(estimate(values), RESOLUTION, 0.99));
  }

  double estimate(RunValues values) {
    Constant known = values.of(pattern());
    if (known == null || !(known.value() instanceof String text) || hasPrefix(text)) {
      return GUESS;
    }
    try {
      return estimate(known);
    } catch (SqlException _) {
      // The statement raises the error itself if a row meets the pattern.
      return GUESS;
    }
  }

  /// An index can serve such a pattern, and then trying it would take longer than the query.
  private boolean hasPrefix(String text) {
    return !match.function().name().endsWith("*") && !text.startsWith("%") && !text.startsWith("_");
  }

  private double estimate(Constant pattern) {
    List<ColumnStatistics.CommonValue> common = column.common();
    Vector tried = Vector.create(type, common.size() + column.bounds().size());
    common.forEach(value -> tried.append(ValueKey.value(value.key(), type)));
    column.bounds().forEach(key -> tried.append(ValueKey.value(key, type)));
    int count = common.size() + column.bounds().size();
    Expression operand = ExpressionTree.mapColumns(match.arguments().getFirst(), _ -> 0);
    Vector matches =
        Evaluator.compile(new Call(match.function(), List.of(operand, pattern), match.type()))
            .evaluate(new Batch(count, tried), ConstantFolder.stepLimitedContext());
    double share = 0;
    double others = 1 - column.nullFraction();
    double otherMatches = GUESS * GUESS_WEIGHT;
    double othersTried = GUESS_WEIGHT;
    for (int i = 0; i < count; i++) {
      // The result is NULL for a value that was too long to be kept whole.
      if (matches.get(i) instanceof Boolean result) {
        boolean found = result != isNegated();
        if (i < common.size()) {
          others -= common.get(i).fraction();
          share += found ? common.get(i).fraction() : 0;
        } else {
          othersTried++;
          otherMatches += found ? 1 : 0;
        }
      }
    }
    return share + Math.max(0, others) * otherMatches / othersTried;
  }

  private boolean isNegated() {
    return match.function().name().startsWith("!");
  }

  /// Statistics are large and never change, so their identity is enough.
  @Override
  @SuppressWarnings("ReferenceEquality")
  public boolean equals(@Nullable Object other) {
    return other instanceof PatternShare share
        && column == share.column
        && match.equals(share.match);
  }

  @Override
  public int hashCode() {
    return Objects.hash(column.distinct(), match);
  }
}
