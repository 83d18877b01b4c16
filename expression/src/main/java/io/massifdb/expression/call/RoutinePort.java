package io.massifdb.expression.call;

import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.vector.Accumulator;
import java.util.Iterator;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Port to the routines that users defined; the session implements it.

public interface RoutinePort {
  @Nullable Object call(long id, @Nullable Object[] arguments, Function.CallSite site);

  Iterator<? extends @Nullable Object> rows(
      long id, @Nullable Object[] arguments, Function.CallSite site);

  Accumulator accumulator(long id, Function.CallSite site);

  /// Converts a value that a routine assigns or returns, by the function of a user's cast if there
  /// is one for assignments, and else as `otherwise` does.
  @Nullable Object assigned(
      @Nullable Object value,
      SqlType from,
      SqlType to,
      EvaluationContext context,
      Supplier<@Nullable Object> otherwise);

  /// Runs a query that a built-in function was given as a text, with the rights of the caller.
  void query(String sql, BiConsumer<List<SqlType>, @Nullable Object[]> rows);
}
