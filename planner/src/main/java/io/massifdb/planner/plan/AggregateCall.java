package io.massifdb.planner.plan;

import io.massifdb.expression.call.Function;
import io.massifdb.expression.type.SqlType;
import java.util.List;

/// An aggregate over columns of the input.
///
/// @param arguments the columns that hold the arguments
/// @param distinct whether each combination of arguments counts once in a group
/// @param filterColumn a boolean column that selects the rows; -1 for all rows
/// @param order the order in which a group's rows are fed; empty for any order
/// @param merges whether the argument holds partial states of the same aggregate, from a
///   [PhysicalPlan.PartialAggregate], instead of values
public record AggregateCall(
    Function function,
    List<Integer> arguments,
    SqlType type,
    boolean distinct,
    int filterColumn,
    List<SortKey> order,
    boolean merges) {
  public AggregateCall {
    arguments = List.copyOf(arguments);
    order = List.copyOf(order);
  }

  public AggregateCall(
      Function function,
      List<Integer> arguments,
      SqlType type,
      boolean distinct,
      int filterColumn,
      List<SortKey> order) {
    this(function, arguments, type, distinct, filterColumn, order, false);
  }

  /// Returns a call that merges the partial states in column `states`.
  public static AggregateCall merging(Function function, int states, SqlType type) {
    return new AggregateCall(function, List.of(states), type, false, -1, List.of(), true);
  }
}
