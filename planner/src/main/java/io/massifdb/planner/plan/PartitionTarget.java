package io.massifdb.planner.plan;

import io.massifdb.catalog.layout.TableLayout;
import io.massifdb.expression.tree.Expression;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// How a statement on a partitioned table writes to one leaf. Its plans read rows of the
/// partitioned table, which the executor supplies in place of their innermost input, and return the
/// written rows in the same form.
///
/// @param insert null for DELETE; for an UPDATE it inserts the rows that move in. With ON CONFLICT
///   it returns `new row ++ replaced row`
/// @param update reads `new row ++ input row`, and returns it with the new row as written
/// @param delete reads and returns the input row; for an UPDATE it reads `new row ++ input row` and
///   deletes the rows that move out
/// @param before null unless triggers fire before a row is updated
/// @param pinnedBy a table between the leaf and the statement's table that a foreign key refers to;
///   that key would treat a moved row as deleted
public record PartitionTarget(
    TableLayout table,
    PhysicalPlan.@Nullable Insert insert,
    PhysicalPlan.@Nullable Update update,
    PhysicalPlan.@Nullable Delete delete,
    @Nullable BeforeUpdate before,
    @Nullable String pinnedBy) {
  /// The BEFORE UPDATE triggers of the leaf. They fire outside its plans, because the row that they
  /// return decides the target leaf.
  ///
  /// @param fromParent computes the leaf's row from the partitioned table's
  /// @param toParent the reverse
  public record BeforeUpdate(
      WriteDuties duties, List<Expression> fromParent, List<Expression> toParent) {}

  /// Whether a row trigger may see in which order rows are written.
  public boolean hasTriggers() {
    return before != null
        || Stream.of(insert, update, delete)
            .anyMatch(it -> it != null && !it.duties().triggers().isEmpty());
  }
}
