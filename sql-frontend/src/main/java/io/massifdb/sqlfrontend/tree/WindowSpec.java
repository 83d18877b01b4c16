package io.massifdb.sqlfrontend.tree;

import java.util.List;
import org.jspecify.annotations.Nullable;

/// What stands behind OVER, or behind AS in a WINDOW clause.
///
/// @param name that the WINDOW clause gives it
/// @param base the window that it builds on
/// @param bare `OVER w`: it is its base, frame included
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

  /// What an offset counts.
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

  /// What EXCLUDE leaves out.
  public enum Exclusion {
    NO_OTHERS,
    CURRENT_ROW,
    GROUP,
    TIES
  }
}
