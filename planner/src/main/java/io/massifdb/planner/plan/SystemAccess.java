package io.massifdb.planner.plan;

import io.massifdb.expression.tree.Expression;
import io.massifdb.systemcatalog.table.SystemKey;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Which rows of a system table a scan has to deliver. The filter above tests them again.
///
/// @param lookup null for all rows
/// @param rows how many rows the scan is expected to deliver
/// @param cost of one run, in the unit of the planner's costs
public record SystemAccess(@Nullable Lookup lookup, double rows, double cost) {
  public enum Match {
    EQUAL,
    /// The operand is an array of values.
    ANY_ELEMENT,
    LIKE,
    REGEX
  }

  /// A read through an access path.
  ///
  /// @param operands without columns; they may hold parameters and correlations
  public record Lookup(SystemKey key, Match match, List<Expression> operands) {
    public Lookup {
      operands = List.copyOf(operands);
    }
  }

  /// Returns the text that EXPLAIN prints after the name of the table.
  public String describe() {
    return lookup == null ? "" : " by " + lookup.key().column();
  }
}
