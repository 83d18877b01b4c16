package io.massifdb.planner.plan;

import java.util.List;

/// How a row of [PhysicalPlan.LockRows] is computed again from newer versions of its locked rows
/// and the same rows of the other tables, as in PostgreSQL's EvalPlanQual.
///
/// @param query gives no row if the new one does not qualify; its CTEs serve all runs
/// @param places where the query's columns go in the row
public record Retest(PhysicalPlan.WithCtes query, List<OuterRow> outerRows, List<Integer> places) {
  /// Values that the query reads as a correlation. An extra last field tells whether a locked row
  /// exists.
  ///
  /// @param places the index in the row of each field; negative if the field is not read
  public record OuterRow(int id, List<Integer> places) {}
}
