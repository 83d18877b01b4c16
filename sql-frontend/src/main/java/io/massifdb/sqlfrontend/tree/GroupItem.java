package io.massifdb.sqlfrontend.tree;

import java.util.List;

/// An element of GROUP BY: keys that are grouped together, or ROLLUP, CUBE or GROUPING SETS of
/// further elements.
public record GroupItem(Kind kind, List<Expr> keys, List<GroupItem> items) {
  /// Only KEYS has keys, and only the others have items.
  public enum Kind {
    KEYS,
    ROLLUP,
    CUBE,
    SETS
  }

  public static GroupItem of(List<Expr> keys) {
    return new GroupItem(Kind.KEYS, keys, List.of());
  }

  public static GroupItem of(Kind kind, List<GroupItem> items) {
    return new GroupItem(kind, List.of(), items);
  }
}
