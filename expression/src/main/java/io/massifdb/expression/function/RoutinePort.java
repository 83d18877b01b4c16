package io.massifdb.expression.function;

import io.massifdb.expression.aggregate.Accumulator;
import java.util.Iterator;
import org.jspecify.annotations.Nullable;

/// Port to the routines that users defined; the session implements it.

public interface RoutinePort {
  @Nullable Object call(long id, @Nullable Object[] arguments, Function.CallSite site);

  Iterator<? extends @Nullable Object> rows(
      long id, @Nullable Object[] arguments, Function.CallSite site);

  Accumulator accumulator(long id, Function.CallSite site);
}
