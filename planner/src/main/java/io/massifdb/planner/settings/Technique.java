package io.massifdb.planner.settings;

import java.util.Locale;

/// What the planner may do without: each has a setting, which changes plans and never answers.

public enum Technique {
  /// Secondary indexes.
  INDEX_SCAN,
  /// Else each row is tried with each.
  HASH_JOIN,
  /// Inputs in the order of the join keys are read side by side.
  MERGE_JOIN,
  /// The rows of a join's right side are fetched by their keys.
  LOOKUP_JOIN,
  /// Joins, groups and windows under a limit count on stopping early.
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
