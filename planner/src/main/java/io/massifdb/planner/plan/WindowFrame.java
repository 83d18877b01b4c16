package io.massifdb.planner.plan;

import io.massifdb.expression.tree.Expression;
import org.jspecify.annotations.Nullable;

/// The frame of a window: the rows around the current one that a function sees.
///
/// @param exclude what is left out of it
public record WindowFrame(Unit unit, Bound start, Bound end, Exclude exclude) {
  /// How offsets count.
  public enum Unit {
    ROWS,
    RANGE,
    GROUPS
  }

  /// EXCLUDE clause.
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
    /// An end without an offset.
    public static Bound of(Kind kind) {
      return new Bound(kind, null, null);
    }
  }

  /// Where the frame of a row ends on the scale of the order: rows are compared by `position`, and
  /// the last one of the frame of row `r` is the last one with a position not beyond the `value` of
  /// `r`.
  ///
  /// @param position column of the input
  /// @param value column of the input, of the same type
  public record Limit(int position, int value) {}

  /// Kinds of ends.
  public enum Kind {
    UNBOUNDED_PRECEDING,
    PRECEDING,
    CURRENT_ROW,
    FOLLOWING,
    UNBOUNDED_FOLLOWING
  }
}
