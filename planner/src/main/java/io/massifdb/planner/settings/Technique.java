package io.massifdb.planner.settings;

import java.util.Locale;

/// An optimization that a setting can switch off. That changes plans, never results.

public enum Technique {
  INDEX_SCAN,
  /// Hash joins. Without them, joins use nested loops.
  HASH_JOIN,
  MERGE_JOIN,
  LOOKUP_JOIN,
  /// Joins, groups and windows under a limit are planned to stop early.
  ROW_GOAL,
  /// Correlated sub-queries become joins; else they run row by row.
  DECORRELATION,
  /// Ranges aggregate their rows before they answer.
  PARTIAL_AGGREGATE,
  /// Joins, sorts and aggregations run on the nodes of a large scan.
  FLOWS;

  private final String setting = "enable_" + name().replace("_", "").toLowerCase(Locale.ROOT);

  /// The name of the session's setting: `enable_hashjoin`.
  public String setting() {
    return setting;
  }
}
