package io.massifdb.planner.plan;

import io.massifdb.catalog.layout.IndexLayout;
import io.massifdb.expression.program.ScanProgram.Source;
import io.massifdb.expression.tree.Expression;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// A table whose rows [PhysicalPlan.LockRows] locks.
///
/// @param storedIn computes, over the input, the id of the table or partition that holds the row
/// @param stores keyed by that id
/// @param condition selects, over the input, the rows to lock; null for all
/// @param outerRow the number of the [Retest.OuterRow] that takes the newest version
/// @param optional whether an outer join continues without a deleted row
public record LockedTable(
    String name,
    Locking locking,
    Expression storedIn,
    Map<Long, Store> stores,
    @Nullable Expression condition,
    int outerRow,
    boolean optional) {
  /// @param keys the primary key, over the input; NULL where an outer join found no row
  /// @param fields the fields of the outer row, one for each source
  public record Store(
      IndexLayout index, List<Expression> keys, List<Source> sources, List<Integer> fields) {}
}
