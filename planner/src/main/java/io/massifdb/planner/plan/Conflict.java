package io.massifdb.planner.plan;

import io.massifdb.expression.tree.Expression;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The `ON CONFLICT` clause of an INSERT.
///
/// @param arbiters ids of the indexes whose conflicts are handled; empty means all, unless
///   `meetsDeferrableKey`
/// @param meetsDeferrableKey whether a deferrable key follows the arbiters. Such a key cannot tell
///   yet whether a row conflicts, so a row that passes the arbiters fails
/// @param readsStamp whether the stamp of the old row follows the two rows that the action sees
public record Conflict(
    List<Integer> arbiters, boolean meetsDeferrableKey, Action action, boolean readsStamp) {
  /// The correlation by which a [Query] sees `old table row ++ excluded table row`.
  public static final int ROW = -1;

  public Conflict {
    arbiters = List.copyOf(arbiters);
  }

  public boolean isArbiter(int indexId) {
    return arbiters.contains(indexId) || (arbiters.isEmpty() && !meetsDeferrableKey);
  }

  public sealed interface Action {}

  public record Nothing() implements Action {}

  /// DO UPDATE.
  ///
  /// @param row the new table row over `old table row ++ excluded table row`
  /// @param condition its WHERE, over the same input; null = always
  public record Assignments(List<Expression> row, @Nullable Expression condition)
      implements Action {}

  /// DO UPDATE with sub-queries.
  ///
  /// @param plan delivers the new table row, or none when the old one is to stay
  public record Query(PhysicalPlan plan) implements Action {}
}
