package io.massifdb.planner.plan;

import io.massifdb.expression.call.Function;
import io.massifdb.expression.type.SqlType;
import java.util.List;

/// An aggregate over columns of the input.
///
/// @param arguments columns that hold the arguments
/// @param distinct each combination of arguments counts once in a group
/// @param filterColumn boolean column: only rows where it is true count; -1 = all rows
/// @param order order in which the rows of a group are fed; empty = as they come
/// @param merges the argument holds no values but the states of the same aggregate over parts of
///   the rows, as a [PhysicalPlan.PartialAggregate] delivers them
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

  /// A call over values.
  public AggregateCall(
      Function function,
      List<Integer> arguments,
      SqlType type,
      boolean distinct,
      int filterColumn,
      List<SortKey> order) {
    this(function, arguments, type, distinct, filterColumn, order, false);
  }

  /// A call over the column that holds its states.
  public static AggregateCall merging(Function function, int states, SqlType type) {
    return new AggregateCall(function, List.of(states), type, false, -1, List.of(), true);
  }
}
