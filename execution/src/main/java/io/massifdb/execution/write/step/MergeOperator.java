package io.massifdb.execution.write.step;

import io.massifdb.execution.context.ExecutionContext;
import io.massifdb.execution.operator.Operator;
import io.massifdb.execution.operator.SingleRows;
import io.massifdb.execution.spill.RowSpool;
import io.massifdb.execution.write.MutationOperator;
import io.massifdb.expression.vector.Batch;
import io.massifdb.planner.plan.PhysicalPlan;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// A MERGE that works row by row: a clause writes each joined row before the next is computed.
/// Other MERGEs run clause by clause in [StepsOperator].
public final class MergeOperator implements MutationOperator {
  private final StepsOperator.Part join;
  private final List<StepsOperator.Part> clauses;

  /// The query over the rows that the clauses return; null without RETURNING.
  private final @Nullable Operator result;

  private final long tableId;
  private final ExecutionContext context;
  private boolean done;
  private long affected;

  /// @param steps the join, and then the clauses, which each keep those of its rows that are meant
  ///   for them
  /// @param body the last clause, or the query of RETURNING
  public MergeOperator(
      PhysicalPlan.WithSteps plan,
      List<StepsOperator.Part> steps,
      Operator body,
      ExecutionContext context) {
    this.join = steps.getFirst();
    this.clauses = new ArrayList<>(steps.subList(1, steps.size()));
    this.result = plan.body() instanceof PhysicalPlan.Mutation ? null : body;
    if (result == null) {
      PhysicalPlan.Step last = new PhysicalPlan.Step("", plan.body(), null);
      clauses.add(new StepsOperator.Part(last, body, new StepRows(), Set.of()));
    }
    this.tableId = ((PhysicalPlan.Mutation) plan.children().get(1)).table().tableId();
    this.context = context;
  }

  @Override
  public void open() {
    done = false;
    affected = 0;
  }

  @Override
  public @Nullable Batch next() {
    if (!done) {
      done = true;
      clauses.forEach(
          it -> it.rows().set(new RowSpool(it.step().plan().types(), context.workspace())));
      context.references().session().using(tableId, this::merge);
      if (result != null) {
        result.open();
      }
    }
    return result == null ? null : result.next();
  }

  private void merge() {
    runClauses(null); // Statement triggers fire before the first row, and also without one.
    try (Operator rows = new SingleRows(join.operator())) {
      rows.open();
      for (Batch row = rows.next(); row != null; row = rows.next()) {
        context.evaluation().checkCancelled();
        runClauses(row);
      }
    }
  }

  private void runClauses(@Nullable Batch row) {
    try (RowSpool given = new RowSpool(join.step().plan().types(), context.workspace())) {
      if (row != null) {
        given.append(row);
      }
      join.rows().set(given);
      clauses.forEach(this::run);
    }
  }

  private void run(StepsOperator.Part clause) {
    try (Operator write = clause.operator()) {
      write.open();
      Batch returned = write.next();
      if (returned != null) {
        clause.rows().append(returned);
      }
      affected += StepsOperator.rows(write, 0);
    }
  }

  @Override
  public long affectedRows() {
    return affected;
  }

  @Override
  public void close() {
    try {
      if (result != null) {
        result.close();
      }
    } finally {
      clauses.forEach(it -> it.rows().discard());
    }
  }
}
