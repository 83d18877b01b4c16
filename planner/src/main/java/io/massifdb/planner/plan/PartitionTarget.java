package io.massifdb.planner.plan;

import io.massifdb.catalog.layout.TableLayout;
import io.massifdb.expression.tree.Expression;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// How a statement on a partitioned table writes to one leaf. Its plans read rows of the
/// partitioned table, which the executor gives them in place of their innermost input, and return
/// the rows that they wrote in that same form.
///
/// @param insert null for DELETE; of an UPDATE for the rows that move in. With ON CONFLICT it
///   returns `new row ++ replaced row`
/// @param update over `new row ++ input row`, of which it returns a new first half
/// @param delete over the input row, which it returns; of an UPDATE over `new row ++ input row`,
///   for the rows that move out
/// @param before null unless triggers fire before a row is updated
/// @param pinnedBy a table between the leaf and the statement's one that a foreign key refers to;
///   it would take a row that moves for deleted
public record PartitionTarget(
    TableLayout table,
    PhysicalPlan.@Nullable Insert insert,
    PhysicalPlan.@Nullable Update update,
    PhysicalPlan.@Nullable Delete delete,
    @Nullable BeforeUpdate before,
    @Nullable String pinnedBy) {
  /// The BEFORE UPDATE triggers of the leaf. They are no duty of its plans, since the row that they
  /// leave decides where it goes.
  ///
  /// @param fromParent the leaf's table row over that of the partitioned table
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
