package io.massifdb.execution.trigger;

import io.massifdb.catalog.descriptor.ForeignKey;
import io.massifdb.catalog.descriptor.Owner;
import io.massifdb.execution.spill.Workspace;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.value.RecordValue;
import io.massifdb.kvapi.Key;
import io.massifdb.planner.plan.PhysicalPlan;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The session services needed to fire triggers.
public interface TriggerSession {
  /// For plans that run without a session.
  TriggerSession NONE =
      _ -> {
        throw new AssertionError("no trigger fires without a session");
      };

  @Nullable RecordValue call(TriggerCall call);

  /// The role as which the AFTER triggers run that are queued now. It is null where there are no
  /// roles, as in tests of operators.
  default @Nullable Owner queuingRole() {
    return null;
  }

  /// Whether `session_replication_role` is `replica`, which also turns foreign keys off.
  default boolean isReplica() {
    return false;
  }

  /// Whether the parents of this foreign key are neither looked for nor locked before its deferred
  /// check.
  default boolean defersParents(long keyOid, ForeignKey.Timing timing) {
    return false;
  }

  /// Sets the error for the case that another transaction removes one of the parents that a check
  /// has just found, but not locked. Returns whether they may be without a lock.
  default boolean failIfGone(List<Key> parents, Supplier<SqlException> violation) {
    return false;
  }

  /// Keeps a reference to such a parent, so that the commit can ask whether a row still has it.
  default void noteUnlocked(
      long keyOid, List<SqlType> types, @Nullable Object[] values, Workspace workspace) {}

  /// Runs work during which no routine may change the shape of the tables that the plan writes.
  default void using(PhysicalPlan.Mutation write, Runnable work) {
    work.run();
  }

  /// A number that grows whenever a statement of the session begins to write to a table.
  default long writes() {
    return 0;
  }

  /// Records a write of the statement that began at this value of [#writes].
  default void noteWrite(long tableId, long began) {}

  /// Returns the value of [#writes] after the last write to this table, or some later value.
  default long lastWriteTo(long tableId) {
    return 0;
  }
}
