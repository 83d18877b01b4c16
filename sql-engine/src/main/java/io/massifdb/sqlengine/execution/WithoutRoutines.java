package io.massifdb.sqlengine.execution;

import io.massifdb.execution.operator.ScopedEvaluation;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.call.RoutinePort;

/// The session's context for work that has named no role for stored code, and so must run none.
final class WithoutRoutines extends ScopedEvaluation {
  WithoutRoutines(EvaluationContext session) {
    super(session);
  }

  @Override
  public RoutinePort routines() {
    throw new SqlException(
        SqlState.FEATURE_NOT_SUPPORTED, "cannot call a routine in this operation");
  }
}
