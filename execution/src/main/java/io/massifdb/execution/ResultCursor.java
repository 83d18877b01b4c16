package io.massifdb.execution;

import io.massifdb.execution.bulk.Load;
import io.massifdb.execution.context.ExecutionContext;
import io.massifdb.execution.operator.Operator;
import io.massifdb.execution.operator.ScopedEvaluation;
import io.massifdb.execution.profile.MeasuredOperator;
import io.massifdb.execution.reference.ReferenceEvents;
import io.massifdb.execution.write.ChangedRows;
import io.massifdb.execution.write.MutationOperator;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.vector.Batch;
import io.massifdb.planner.plan.OutputColumn;
import io.massifdb.planner.plan.PhysicalPlan;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The result of a running statement, fetched batch by batch. Confined to one thread at a time; may
/// be suspended between batches (portals). A statement that writes does all its work at the first
/// call of [#next].
public final class ResultCursor implements AutoCloseable {
  private final PhysicalPlan plan;
  private final Operator root;
  private final ChangedRows changed;
  private final ScopedEvaluation scope;
  private final ExecutionContext context;
  private Load load = Load.NONE;
  private boolean open;
  private boolean exhausted;
  private boolean failed;
  private long rows;

  ResultCursor(
      PhysicalPlan plan,
      Operator root,
      ChangedRows changed,
      ScopedEvaluation scope,
      ExecutionContext context) {
    this.scope = scope;
    this.changed = changed;
    this.plan = plan;
    this.root = root;
    this.context = context;
  }

  /// Finishes the load after the last row, and closes it with this cursor.
  public ResultCursor endingWith(Load target) {
    load = target;
    return this;
  }

  /// The columns of the rows; empty for a statement that gives none.
  public List<OutputColumn> columns() {
    return plan.columns();
  }

  /// The next rows (never an empty batch), valid until the next call; null at the end.
  public @Nullable Batch next() {
    if (exhausted) {
      return null;
    }
    scope.checkCancelled();
    Batch batch = pull();
    if (batch == null) {
      exhausted = true;
      load.finish();
    } else {
      rows += batch.size();
    }
    return batch;
  }

  private @Nullable Batch pull() {
    // A failed operator would resume after the rows that it was processing, and skip them.
    if (failed) {
      throw new SqlException(
          SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE,
          "a cursor cannot be run after its query has failed");
    }
    try {
      if (!open) {
        open = true;
        root.open();
      }
      return root.next();
    } catch (RuntimeException e) {
      failed = true;
      throw e instanceof SqlException error ? scope.deferredErrors().original(error) : e;
    }
  }

  public void drain() {
    while (next() != null) {
      scope.checkCancelled();
    }
  }

  /// Rows written, by a statement that writes; else rows delivered so far.
  public long rowCount() {
    return MeasuredOperator.unwrap(root) instanceof MutationOperator mutation
        ? mutation.affectedRows()
        : rows;
  }

  /// Returns the statement's changes so far to keys that take part in foreign keys. [#close]
  /// discards them.
  public ReferenceEvents references() {
    return context.references();
  }

  /// PostgreSQL's tag of CommandComplete: `SELECT 3`, `INSERT 0 1`, `UPDATE 2`, `DELETE 0`.
  public String commandTag() {
    return tag(plan);
  }

  private String tag(PhysicalPlan statement) {
    return switch (statement) {
      case PhysicalPlan.WithSteps steps ->
          switch (steps.outcome()) {
            case BODY -> tag(steps.body());
            case FIRST_STEP -> tag(steps.steps().getFirst().plan());
            case MERGE -> "MERGE " + rowCount();
          };
      case PhysicalPlan.PartitionedWrite write -> tag(write.statement());
      case PhysicalPlan.Insert _ -> "INSERT 0 " + rowCount();
      case PhysicalPlan.Update _ -> "UPDATE " + rowCount();
      case PhysicalPlan.Delete _ -> "DELETE " + rowCount();
      default -> "SELECT " + rowCount();
    };
  }

  @Override
  public void close() {
    exhausted = true;
    try (changed;
        var _ = context.references()) {
      if (open) {
        open = false;
        root.close();
      }
    }
    load.close();
  }
}
