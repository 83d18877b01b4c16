package io.massifdb.sqlfrontend.algebra;

/// What the offset of a window frame counts. Calcite knows no GROUPS and wants less of RANGE than
/// PostgreSQL, so to it every written frame is of ROWS, and the offset of each end is a call of one
/// of these: with `n`, or with nothing for the current row and its peers.
public final class FrameEnd extends NamedOperator {
  /// Counts rows.
  public static final FrameEnd ROWS = new FrameEnd("ROWS");

  /// Counts the distance between values of the order.
  public static final FrameEnd RANGE = new FrameEnd("RANGE");

  /// Counts groups of rows that the order does not tell apart.
  public static final FrameEnd GROUPS = new FrameEnd("GROUPS");

  private FrameEnd(String unit) {
    super(unit);
  }
}
