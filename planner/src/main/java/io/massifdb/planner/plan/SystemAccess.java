package io.massifdb.planner.plan;

import io.massifdb.expression.Expression;
import org.jspecify.annotations.Nullable;

/// Which rows of a system table a scan has to build. The filter above tests them again.
///
/// @param relation the oid of the only relation whose rows pass the filter above; null for any
/// @param rows how many rows the scan is expected to deliver
/// @param cost of one run, in the unit of the planner's costs
public record SystemAccess(@Nullable Expression relation, double rows, double cost) {
  /// What EXPLAIN prints after the name of the table.
  public String describe() {
    return "";
  }
}
