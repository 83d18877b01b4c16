package io.massifdb.execution.write.partition;

import io.massifdb.execution.operator.BatchBuilder;
import io.massifdb.execution.operator.Operator;
import io.massifdb.execution.operator.OperatorBuilder;
import io.massifdb.execution.profile.MeasuredOperator;
import io.massifdb.execution.reference.ReferenceEvents;
import io.massifdb.execution.write.InsertOperator;
import io.massifdb.expression.vector.Batch;
import io.massifdb.planner.plan.Distribution;
import io.massifdb.planner.plan.PhysicalPlan;
import java.util.IdentityHashMap;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Runs the plans of a partitioned table's leaves, each as often as there are rows for it.
public final class LeafWriters {
  private final OperatorBuilder factory;
  private final ReferenceEvents statement;

  /// Created on first use, because a statement may write to only one of hundreds of partitions.
  private final IdentityHashMap<PhysicalPlan, Operator> operators = new IdentityHashMap<>();

  private @Nullable Batch pending;

  public LeafWriters(OperatorBuilder factory, ReferenceEvents statement) {
    this.factory = factory;
    this.statement = statement;
  }

  Batch run(PhysicalPlan.Mutation plan, Batch rows) {
    statement.willWrite(plan.table().tableId());
    BatchBuilder returned = new BatchBuilder(plan.types());
    pending = rows;
    try (Operator operator = operators.computeIfAbsent(plan, this::create)) {
      operator.open();
      for (Batch batch = operator.next(); batch != null; batch = operator.next()) {
        for (int i = 0; i < batch.size(); i++) {
          returned.append(batch.columns(), batch.row(i));
        }
      }
    }
    return returned.take();
  }

  /// Whether the last run of the plan returned a row for the given row at this place.
  boolean hasReturned(PhysicalPlan.Insert plan, int place) {
    return ((InsertOperator) MeasuredOperator.unwrap(Objects.requireNonNull(operators.get(plan))))
        .hasReturned(place);
  }

  private Operator create(PhysicalPlan plan) {
    factory.give(Distribution.stages(plan).getLast(), new Pending());
    return factory.create(plan);
  }

  private final class Pending implements Operator {
    @Override
    public void open() {}

    @Override
    public @Nullable Batch next() {
      Batch rows = pending;
      pending = null;
      return rows;
    }

    @Override
    public void close() {}
  }
}
