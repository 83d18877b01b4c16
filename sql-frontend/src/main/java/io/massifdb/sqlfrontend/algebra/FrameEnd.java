package io.massifdb.sqlfrontend.algebra;

/// The unit of a window frame's offset. Calcite lacks GROUPS and supports less of RANGE than
/// PostgreSQL, so every explicit frame is given to it as ROWS. Each bound's offset is a call of one
/// of these operators: with `n`, or without an operand for the current row and its peers.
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
