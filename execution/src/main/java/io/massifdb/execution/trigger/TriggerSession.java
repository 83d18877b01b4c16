package io.massifdb.execution.trigger;

import io.massifdb.expression.value.RecordValue;
import org.jspecify.annotations.Nullable;

/// What firing triggers needs of the session.
public interface TriggerSession {
  /// For plans that run without one.
  TriggerSession NONE =
      _ -> {
        throw new AssertionError("no trigger fires without a session");
      };

  /// Runs the trigger's function, and returns its result.
  @Nullable RecordValue call(TriggerCall call);

  /// Whether `session_replication_role` is `replica`, which also turns foreign keys off.
  default boolean isReplica() {
    return false;
  }

  /// Runs work during which no routine may change the table's shape.
  default void using(long tableId, Runnable work) {
    work.run();
  }

  /// A number that changes whenever a statement of the session begins to write to the table. It may
  /// change for other tables too.
  default long writesTo(long tableId) {
    return 0;
  }
}
