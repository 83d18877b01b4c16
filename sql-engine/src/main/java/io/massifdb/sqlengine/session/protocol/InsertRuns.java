package io.massifdb.sqlengine.session.protocol;

import static java.util.Objects.requireNonNull;

import io.massifdb.execution.ResultCursor;
import io.massifdb.execution.write.fastpath.PipelinedPlans;
import io.massifdb.execution.write.fastpath.PostponedWrites;
import io.massifdb.execution.write.fastpath.VectorInsert;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.planner.plan.PhysicalPlan;
import io.massifdb.sqlengine.execution.PlanExecutor;
import io.massifdb.sqlengine.state.plancache.PlannedStatement;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Computes the rows of consecutive runs of one INSERT, one run at a time with the same operators,
/// or many runs as one vector. Their writes and checks are only recorded.
final class InsertRuns {
  private final PlanExecutor executor;
  private final PlannedStatement plan;
  private final PhysicalPlan.Insert insert;
  private final PostponedWrites recorder;
  private final @Nullable VectorInsert vector;
  private @Nullable ResultCursor previous;

  InsertRuns(PlanExecutor executor, PlannedStatement plan) {
    this.executor = executor;
    this.plan = plan;
    this.insert = (PhysicalPlan.Insert) plan.plan();
    this.recorder = new PostponedWrites();
    this.vector = VectorInsert.of(insert, plan.parameterTypes());
  }

  @SuppressWarnings("ReferenceEquality")
  boolean continuesWith(PlannedStatement next) {
    return next == plan && PipelinedPlans.mayShareOperators(insert);
  }

  boolean formsVectors() {
    return vector != null;
  }

  long tableId() {
    return insert.table().tableId();
  }

  /// Opens one run. The run before it must have succeeded and be closed.
  ResultCursor open(EvaluationContext evaluation) {
    previous = executor.openPostponed(plan, evaluation, recorder, previous);
    return previous;
  }

  void moveWritesTo(PostponedWrites writes) {
    recorder.moveTo(writes);
  }

  /// Returns the writes of all the runs, or null if one of them fails or they exceed `bytesMax`.
  /// They are not counted in table statistics.
  @Nullable PostponedWrites together(List<List<@Nullable Object>> parameters, long bytesMax) {
    PostponedWrites writes = new PostponedWrites(bytesMax);
    try {
      executor.recordTogether(plan, requireNonNull(vector).plan(parameters), writes);
      return writes;
    } catch (SqlException e) {
      if (endsAWait(e)) {
        throw e;
      }
      return null;
    }
  }

  /// Whether the error ended a wait. Retrying the runs one by one would only wait again.
  private static boolean endsAWait(SqlException error) {
    String code = error.state().code();
    return code.startsWith("40")
        || code.startsWith("57")
        || error.state().equals(SqlState.LOCK_NOT_AVAILABLE);
  }
}
