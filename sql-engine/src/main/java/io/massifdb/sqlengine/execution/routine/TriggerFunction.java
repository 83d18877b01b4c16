package io.massifdb.sqlengine.execution.routine;

import io.massifdb.execution.trigger.TriggerCall;
import io.massifdb.expression.value.RecordValue;
import org.jspecify.annotations.Nullable;

/// A compiled routine that a trigger can call.
public interface TriggerFunction {
  /// Returns the row that the function returned, or null.
  @Nullable RecordValue fire(TriggerCall call);

  /// Runs the function of an event trigger, with the values of TG_EVENT and TG_TAG.
  void fireForEvent(String event, String tag);
}
