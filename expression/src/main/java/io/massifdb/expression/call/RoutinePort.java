package io.massifdb.expression.call;

import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.vector.Accumulator;
import java.util.Iterator;
import java.util.List;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/// Port to the routines that users defined; the session implements it.

public interface RoutinePort {
  @Nullable Object call(long id, @Nullable Object[] arguments, Function.CallSite site);

  Iterator<? extends @Nullable Object> rows(
      long id, @Nullable Object[] arguments, Function.CallSite site);

  Accumulator accumulator(long id, Function.CallSite site);

  /// Runs a query that a built-in function was given as a text, with the rights of the caller.
  void query(String sql, BiConsumer<List<SqlType>, @Nullable Object[]> rows);
}
