package io.massifdb.execution.write.step;

import io.massifdb.execution.context.ExecutionContext;
import io.massifdb.execution.operator.Operator;
import io.massifdb.execution.operator.SingleRows;
import io.massifdb.execution.spill.RowSpool;
import io.massifdb.execution.write.MutationOperator;
import io.massifdb.expression.type.SqlType;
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
  private final @Nullable Operator returning;

  /// Whether that query runs after each row, because its functions could notice.
  private final boolean returnsEachRow;

  private final List<SqlType> types;
  private final StepRows returned = new StepRows();
  private final Operator result = returned.reader();
  private final PhysicalPlan.Mutation firstClause;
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
    this.returning = plan.body() instanceof PhysicalPlan.Mutation ? null : body;
    this.returnsEachRow = returning != null && context.isRowByRow(plan.body());
    this.types = plan.types();
    if (returning == null) {
      PhysicalPlan.Step last = new PhysicalPlan.Step("", plan.body(), null);
      clauses.add(new StepsOperator.Part(last, body, new StepRows(), Set.of()));
    }
    this.firstClause = (PhysicalPlan.Mutation) plan.children().get(1);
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
      RowSpool rows = new RowSpool(types, context.workspace());
      returned.set(rows);
      context.references().session().using(firstClause, () -> merge(rows));
      result.open();
    }
    return result.next();
  }

  private void merge(RowSpool results) {
    emptyClauses();
    runClauses(null); // Statement triggers fire before the first row, and also without one.
    try (Operator rows = new SingleRows(join.operator())) {
      rows.open();
      for (Batch row = rows.next(); row != null; row = rows.next()) {
        context.evaluation().checkCancelled();
        runClauses(row);
        if (returnsEachRow) {
          computeReturning(results);
        }
      }
    }
    computeReturning(results);
  }

  private void computeReturning(RowSpool results) {
    if (returning != null) {
      results.drain(returning);
      emptyClauses();
    }
  }

  private void emptyClauses() {
    for (StepsOperator.Part clause : clauses) {
      clause.rows().discard();
      clause.rows().set(new RowSpool(clause.step().plan().types(), context.workspace()));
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
      Batch row = write.next();
      if (row != null) {
        clause.rows().append(row);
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
    result.close();
    returned.discard();
    clauses.forEach(it -> it.rows().discard());
  }
}
