package io.massifdb.sqlengine.execution.routine;

import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// A body that is ready to run. It is confined to its session, and may be entered again while it
/// runs. The arguments are the values of the routine's inputs.
public interface CompiledRoutine {
  /// Returns a value of the instance's result type. For `void` that is the empty string, or null in
  /// LANGUAGE sql.
  @Nullable Object call(@Nullable Object[] arguments);

  /// Runs a set-returning routine and passes each row to the sink.
  void rows(@Nullable Object[] arguments, Consumer<@Nullable Object> sink);
}
