package io.massifdb.sqlfrontend.tree;

import java.util.List;
import org.jspecify.annotations.Nullable;

/// A window after OVER, or after AS in a WINDOW clause.
///
/// @param name its name in the WINDOW clause
/// @param base the window that it builds on
/// @param bare true for `OVER w`, which uses the base unchanged, including its frame
public record WindowSpec(
    @Nullable String name,
    @Nullable String base,
    boolean bare,
    List<Expr> partition,
    List<SortItem> order,
    @Nullable Frame frame,
    int position) {

  /// The rows of a partition that a function sees.
  public record Frame(Unit unit, Bound lower, Bound upper, Exclusion exclusion) {}

  public enum Unit {
    ROWS,
    RANGE,
    GROUPS
  }

  /// An end of a frame; only PRECEDING and FOLLOWING have an offset.
  public record Bound(Kind kind, @Nullable Expr offset) {
    /// In the order of the rows.
    public enum Kind {
      UNBOUNDED_PRECEDING,
      PRECEDING,
      CURRENT_ROW,
      FOLLOWING,
      UNBOUNDED_FOLLOWING
    }
  }

  public enum Exclusion {
    NO_OTHERS,
    CURRENT_ROW,
    GROUP,
    TIES
  }
}
