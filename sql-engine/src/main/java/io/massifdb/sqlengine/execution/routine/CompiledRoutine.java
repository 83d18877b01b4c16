package io.massifdb.sqlengine.execution.routine;

import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// A body that is ready to run. It is confined to its session, and may be entered again while it
/// runs. The arguments are the values of the routine's inputs.
public interface CompiledRoutine {
  /// A value of the instance's result type; that of `void` is the empty string, or null in SQL.
  @Nullable Object call(@Nullable Object[] arguments);

  /// The same for each row of a set.
  void rows(@Nullable Object[] arguments, Consumer<@Nullable Object> sink);
}
