package io.massifdb.planner.plan;

/// Which rows a join delivers.
public enum JoinKind {
  INNER,
  LEFT,
  RIGHT,
  FULL,
  /// Left rows with a match, once each, left columns only.
  SEMI,
  /// Left rows without a match, left columns only.
  ANTI,
  /// SEMI with the sides exchanged: right rows with a match, right columns only.
  RIGHT_SEMI,
  /// ANTI with the sides exchanged.
  RIGHT_ANTI;

  /// Whether the output has the left columns followed by the right ones.
  public boolean outputsBothSides() {
    return this != SEMI && this != ANTI && !outputsRightOnly();
  }

  /// Whether the join only finds out which of the right rows to deliver.
  public boolean outputsRightOnly() {
    return this == RIGHT_SEMI || this == RIGHT_ANTI;
  }

  public boolean keepsLeft() {
    return this == LEFT || this == FULL;
  }

  public boolean keepsRight() {
    return this == RIGHT || this == FULL;
  }
}
