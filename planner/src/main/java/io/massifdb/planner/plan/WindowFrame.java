package io.massifdb.planner.plan;

import io.massifdb.expression.tree.Expression;
import org.jspecify.annotations.Nullable;

/// The frame of a window: the rows around the current one that a function sees.
public record WindowFrame(Unit unit, Bound start, Bound end, Exclude exclude) {
  public enum Unit {
    ROWS,
    RANGE,
    GROUPS
  }

  public enum Exclude {
    NO_OTHERS,
    CURRENT_ROW,
    GROUP,
    TIES
  }

  /// One end of the frame.
  ///
  /// @param offset of PRECEDING and FOLLOWING, null when unbounded; constant
  /// @param limit for an offset of RANGE
  public record Bound(Kind kind, @Nullable Expression offset, @Nullable Limit limit) {
    public static Bound of(Kind kind) {
      return new Bound(kind, null, null);
    }
  }

  /// A RANGE bound with an offset. The frame of row `r` ends at the last row whose `position` is
  /// not beyond the `value` of `r`.
  ///
  /// @param position a column of the input
  /// @param value a column of the input, of the same type
  public record Limit(int position, int value) {}

  public enum Kind {
    UNBOUNDED_PRECEDING,
    PRECEDING,
    CURRENT_ROW,
    FOLLOWING,
    UNBOUNDED_FOLLOWING
  }
}
