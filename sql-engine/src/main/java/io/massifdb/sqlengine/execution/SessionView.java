package io.massifdb.sqlengine.execution;

import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.sqlengine.execution.routine.SessionRoutines;
import io.massifdb.systemcatalog.state.SystemContext;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The part of a session that a running plan may use.
public interface SessionView {
  /// Returns the context in which one run of a statement evaluates its expressions.
  EvaluationContext evaluation(List<@Nullable Object> parameters);

  /// Returns for whom the system tables and catalog functions answer.
  SystemContext systemContext();

  SessionRoutines routines();
}
