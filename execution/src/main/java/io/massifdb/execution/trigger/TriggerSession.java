package io.massifdb.execution.trigger;

import io.massifdb.catalog.descriptor.ForeignKey;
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

  /// Whether the parents of this foreign key are neither looked for nor locked before its deferred
  /// check.
  default boolean defersParents(long keyOid, ForeignKey.Timing timing) {
    return false;
  }

  /// Runs work during which no routine may change the table's shape.
  default void using(long tableId, Runnable work) {
    work.run();
  }

  /// A number that grows whenever a statement of the session begins to write to a table.
  default long writes() {
    return 0;
  }

  /// What [#writes] was after the last such statement on this table, or at some later time.
  default long lastWriteTo(long tableId) {
    return 0;
  }
}
