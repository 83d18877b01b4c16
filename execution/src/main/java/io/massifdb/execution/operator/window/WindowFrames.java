package io.massifdb.execution.operator.window;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.eval.Evaluator;
import io.massifdb.expression.tree.Expression;
import io.massifdb.expression.value.Interval;
import io.massifdb.expression.value.Numeric;
import io.massifdb.planner.plan.WindowFrame;
import org.jspecify.annotations.Nullable;

/// Start and end of the frame of each row of a partition.
final class WindowFrames {
  private final WindowFrame frame;
  private final WindowPartition partition;
  private final long startOffset;
  private final long endOffset;

  WindowFrames(WindowFrame frame, WindowPartition partition, EvaluationContext context) {
    this.frame = frame;
    this.partition = partition;
    this.startOffset = offset(frame.start().offset(), "starting", context);
    this.endOffset = offset(frame.end().offset(), "ending", context);
  }

  private long offset(@Nullable Expression expression, String which, EvaluationContext context) {
    if (expression == null) {
      return 0;
    }
    Object value = Evaluator.evaluateConstant(expression, context);
    if (value == null) {
      throw new SqlException(
          SqlState.NULL_VALUE_NOT_ALLOWED, "frame " + which + " offset must not be null");
    }
    boolean invalid =
        switch (value) {
          case Interval interval -> interval.compareTo(Interval.ZERO) < 0;
          case Numeric numeric -> numeric.isNaN() || numeric.compareTo(Numeric.ZERO) < 0;
          case Number number -> Double.isNaN(number.doubleValue()) || number.doubleValue() < 0;
          default -> throw new AssertionError("an offset of " + expression.type());
        };
    if (invalid) {
      throw new SqlException(
          new SqlState("22013"),
          frame.unit() == WindowFrame.Unit.RANGE
              ? "invalid preceding or following size in window function"
              : "frame " + which + " offset must not be negative");
    }
    // No partition is longer, and adding a row number must not overflow.
    return value instanceof Number number ? Math.min(number.longValue(), Integer.MAX_VALUE) : 0;
  }

  boolean hasExclusion() {
    return frame.exclude() != WindowFrame.Exclude.NO_OTHERS;
  }

  int start(int row) {
    if (frame.start().limit() != null) {
      return partition.first(frame.start().limit(), row, false);
    }
    return clamp(
        switch (frame.start().kind()) {
          case UNBOUNDED_PRECEDING -> 0;
          case UNBOUNDED_FOLLOWING -> partition.size();
          case CURRENT_ROW -> byRows() ? row : partition.groupStart(partition.group(row));
          case PRECEDING ->
              byRows() ? row - startOffset : groupStart(partition.group(row) - startOffset);
          case FOLLOWING ->
              byRows() ? row + startOffset : groupStart(partition.group(row) + startOffset);
        });
  }

  /// Exclusive.
  int end(int row) {
    if (frame.end().limit() != null) {
      return partition.first(frame.end().limit(), row, true);
    }
    return clamp(
        switch (frame.end().kind()) {
          case UNBOUNDED_PRECEDING -> 0;
          case UNBOUNDED_FOLLOWING -> partition.size();
          case CURRENT_ROW -> byRows() ? row + 1 : partition.groupStart(partition.group(row) + 1);
          case PRECEDING ->
              byRows() ? row - endOffset + 1 : groupStart(partition.group(row) - endOffset + 1);
          case FOLLOWING ->
              byRows() ? row + endOffset + 1 : groupStart(partition.group(row) + endOffset + 1);
        });
  }

  boolean isExcluded(int row, int other) {
    boolean peers = partition.group(row) == partition.group(other);
    return switch (frame.exclude()) {
      case NO_OTHERS -> false;
      case CURRENT_ROW -> other == row;
      case GROUP -> peers;
      case TIES -> peers && other != row;
    };
  }

  private boolean byRows() {
    return frame.unit() == WindowFrame.Unit.ROWS;
  }

  private long groupStart(long group) {
    if (group < 0) {
      return 0;
    }
    return group > partition.groups() ? partition.size() : partition.groupStart((int) group);
  }

  private int clamp(long row) {
    return (int) Math.max(0, Math.min(row, partition.size()));
  }
}
