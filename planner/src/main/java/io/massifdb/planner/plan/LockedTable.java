package io.massifdb.planner.plan;

import io.massifdb.catalog.layout.IndexLayout;
import io.massifdb.expression.program.ScanProgram.Source;
import io.massifdb.expression.tree.Expression;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// A table whose rows [PhysicalPlan.LockRows] locks.
///
/// @param storedIn over the input, the id of the table or partition that has the row
/// @param stores by that id
/// @param condition over the input, which rows are locked; null = all
/// @param outerRow the number of the [Retest.OuterRow] that takes the newest version
/// @param optional whether an outer join goes on without a row that is gone
public record LockedTable(
    String name,
    Locking locking,
    Expression storedIn,
    Map<Long, Store> stores,
    @Nullable Expression condition,
    int outerRow,
    boolean optional) {
  /// @param keys over the input, the primary key; NULL where an outer join found no row
  /// @param fields of the outer row, one for each of the sources
  public record Store(
      IndexLayout index, List<Expression> keys, List<Source> sources, List<Integer> fields) {}
}
