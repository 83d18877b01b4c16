package io.massifdb.execution.profile;

import io.massifdb.execution.operator.OnDemandOperator;
import io.massifdb.execution.operator.Operator;
import io.massifdb.expression.hashtable.KeyFilter;
import io.massifdb.expression.vector.Batch;
import io.massifdb.planner.plan.PhysicalPlan;
import org.jspecify.annotations.Nullable;

/// Counts and times what goes through an operator.
public final class MeasuredOperator implements OnDemandOperator {
  private final Operator operator;
  private final NodeMeasure measure;
  private final PhysicalPlan node;
  private final PlanProfile profile;
  private boolean first;

  MeasuredOperator(Operator operator, PhysicalPlan node, PlanProfile profile) {
    this.operator = operator;
    this.measure = profile.measure(node);
    this.node = node;
    this.profile = profile;
  }

  public Operator operator() {
    return operator;
  }

  @Override
  public void restrict(int column, KeyFilter keys) {
    operator.restrict(column, keys);
  }

  @Override
  public void open() {
    long started = profile.enter(node);
    measure.loops++;
    first = true;
    operator.open();
    long spent = profile.leave() - started;
    measure.nanos += spent;
    measure.nanosToFirst += spent;
  }

  @Override
  public @Nullable Batch next(int wanted) {
    long started = profile.enter(node);
    Batch batch = operator.next(wanted);
    long spent = profile.leave() - started;
    measure.nanos += spent;
    if (first) {
      measure.nanosToFirst += spent;
      first = false;
    }
    if (batch != null) {
      measure.rows += batch.size();
    }
    return batch;
  }

  @Override
  public void close() {
    operator.close();
  }

  /// Unwraps the operator if it is measured.
  public static Operator unwrap(Operator operator) {
    return operator instanceof MeasuredOperator measured ? measured.operator() : operator;
  }
}
