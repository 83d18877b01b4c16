package io.massifdb.sqlfrontend.tree;

/// Whether a cursor can move backward.
public enum Scrolling {
  /// SCROLL.
  ALWAYS,
  /// NO SCROLL, and a cursor that locks its rows.
  NEVER,
  /// Neither is written. PostgreSQL then goes back if that costs nothing, which short scripts rely
  /// on, while a client that streams a large result must not pay for keeping it.
  WHILE_SMALL;

  public static Scrolling of(boolean scrolls) {
    return scrolls ? ALWAYS : NEVER;
  }
}
