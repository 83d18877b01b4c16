package io.massifdb.sqlengine.execution;

import io.massifdb.catalog.descriptor.Trigger;
import io.massifdb.execution.trigger.TriggerCall;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.codec.RowCodec;
import io.massifdb.expression.value.RecordValue;
import org.jspecify.annotations.Nullable;

/// The trigger functions that need no definition.
final class BuiltInTriggers {
  static final SqlState PROTOCOL_VIOLATED = new SqlState("39P01");

  private BuiltInTriggers() {}

  static @Nullable RecordValue call(
      Trigger.BuiltIn function, TriggerCall call, PlanExecutor executor) {
    return switch (function) {
      case SUPPRESS_REDUNDANT_UPDATES_TRIGGER -> suppressRedundantUpdate(call);
      case TSVECTOR_UPDATE_TRIGGER -> new TsVectorUpdate(call, executor).run(false);
      case TSVECTOR_UPDATE_TRIGGER_COLUMN -> new TsVectorUpdate(call, executor).run(true);
      case MODDATETIME -> ModificationTime.stamp(call, executor);
    };
  }

  private static @Nullable RecordValue suppressRedundantUpdate(TriggerCall call) {
    RecordValue oldRow = call.oldRow();
    RecordValue newRow = call.newRow();
    if (oldRow == null || newRow == null || call.trigger().time() != Trigger.Time.BEFORE) {
      throw new SqlException(
          PROTOCOL_VIOLATED,
          "suppress_redundant_updates_trigger: must be called before update for each row");
    }
    return RowCodec.areIdentical(oldRow, newRow) ? null : newRow;
  }
}
