package io.massifdb.planner.plan;

import io.massifdb.expression.collect.Each;
import io.massifdb.expression.tree.Expression;
import io.massifdb.sqlfrontend.bind.result.CheckKind;
import java.util.List;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/// A condition over a new table row, which must not be false.
///
/// @param name the name of the constraint or view; for a policy or a routed row, the error message
/// @param query null unless the condition has subqueries; then the query decides, and `condition`
///   is the constant false
public record RowCheck(String name, Expression condition, CheckKind kind, @Nullable Query query) {
  /// Reads new rows as the stored rows [#ROWS], and delivers those that fail.
  ///
  /// @param row computes the stored row from a table row
  public record Query(List<Expression> row, PhysicalPlan plan) {
    public static final String ROWS = "new rows";
  }

  /// Applies `change` to each expression over the table row.
  public RowCheck map(UnaryOperator<Expression> change) {
    return new RowCheck(
        name,
        change.apply(condition),
        kind,
        query == null ? null : new Query(Each.map(query.row(), change), query.plan()));
  }
}
