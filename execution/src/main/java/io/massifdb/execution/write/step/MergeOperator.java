package io.massifdb.execution.write.step;

import io.massifdb.execution.context.ExecutionContext;
import io.massifdb.execution.operator.Operator;
import io.massifdb.execution.operator.SingleRows;
import io.massifdb.execution.spill.RowSpool;
import io.massifdb.execution.write.MutationOperator;
import io.massifdb.expression.vector.Batch;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A MERGE that works row by row: a clause writes each joined row before the next is computed.
/// Other MERGEs run clause by clause in [StepsOperator].
public final class MergeOperator implements MutationOperator {
  private final StepsOperator.Part join;
  private final List<Operator> clauses;
  private final long tableId;
  private final ExecutionContext context;
  private long affected;

  /// @param clauses each reads the rows of `join` and keeps those that are meant for it
  public MergeOperator(
      StepsOperator.Part join, List<Operator> clauses, long tableId, ExecutionContext context) {
    this.join = join;
    this.clauses = clauses;
    this.tableId = tableId;
    this.context = context;
  }

  @Override
  public void open() {
    affected = 0;
  }

  @Override
  public @Nullable Batch next() {
    context.references().session().using(tableId, this::merge);
    return null;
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
      for (Operator clause : clauses) {
        try (clause) {
          clause.open();
          var _ = clause.next();
          affected += StepsOperator.rows(clause, 0);
        }
      }
    }
  }

  @Override
  public long affectedRows() {
    return affected;
  }

  @Override
  public void close() {}
}
