package io.massifdb.expression.call;

import io.massifdb.expression.value.RecordValue;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// What the function of an event trigger can learn about the statement that has called it. The rows
/// are computed only if it asks.
///
/// @param commands the rows of `pg_event_trigger_ddl_commands()`
/// @param dropped the rows of `pg_event_trigger_dropped_objects()`; null outside `sql_drop`
/// @param rewrite null outside `table_rewrite`
public record DdlEvent(
    Supplier<List<RecordValue>> commands,
    @Nullable Supplier<List<RecordValue>> dropped,
    @Nullable Rewrite rewrite) {
  /// The innermost event whose trigger runs on this thread.
  public static final ScopedValue<DdlEvent> CURRENT = ScopedValue.newInstance();

  /// A table whose rows are about to be written anew.
  ///
  /// @param reason a sum of [#FOR_DEFAULT] and [#FOR_TYPE]
  public record Rewrite(long tableId, int reason) {
    public static final int FOR_DEFAULT = 2;
    public static final int FOR_TYPE = 4;
  }
}
