package io.massifdb.planner.plan;

import io.massifdb.expression.call.Function;
import io.massifdb.expression.type.SqlType;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A window function over columns of the input.
///
/// @param name lower-case name of the function
/// @param aggregate the aggregate of that name, null for a pure window function such as `rank`
/// @param filter column that tells which rows count, null for all
public record WindowCall(
    String name,
    @Nullable Function aggregate,
    List<Integer> arguments,
    @Nullable Integer filter,
    SqlType type) {
  public WindowCall {
    arguments = List.copyOf(arguments);
  }
}
