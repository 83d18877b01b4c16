package io.massifdb.planner.plan;

import io.massifdb.expression.tree.Expression;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The values that one key column of an index may have. The bounds are expressions without columns,
/// evaluated when the plan runs. They need not have the column's type (a bigint parameter against
/// an int column, say), because the encoder narrows them safely. A NULL bound matches nothing.
public sealed interface ColumnSpan {
  /// Returns the estimated number of key spans that it expands to.
  default int count() {
    return switch (this) {
      case Points points -> points.values().size();
      case Elements _, Each _ -> 10;
      case Null _, Range _ -> 1;
    };
  }

  record Points(List<Expression> values) implements ColumnSpan {
    public Points {
      values = List.copyOf(values);
    }
  }

  /// One of the elements of an array: `column = ANY (array)`.
  record Elements(Expression array) implements ColumnSpan {}

  /// Each value that the index has, for a first key column with few of them: a skip scan. It may
  /// read more than the later columns allow.
  record Each() implements ColumnSpan {}

  record Null() implements ColumnSpan {}

  /// Not NULL, and between the bounds; a bound that is null is open.
  record Range(
      @Nullable Expression lower,
      boolean lowerInclusive,
      @Nullable Expression upper,
      boolean upperInclusive)
      implements ColumnSpan {
    public static final Range NOT_NULL = new Range(null, false, null, false);
  }
}
